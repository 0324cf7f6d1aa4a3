package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Cloud.APP;
import static io.operatorlib.enginetests.engine.systems.Cloud.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.enginetests.engine.systems.Cloud.Database;
import io.operatorlib.enginetests.engine.systems.Cloud.Spec;
import io.operatorlib.external.Comparison;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** The checks against a cloud that is slow and has defaults. */
@LargeOnly
@Sampled
class CloudChecksTest {
    private static ChaosScenario<Cloud> changeDatabases() {
        return Cloud.scenario(DATABASE.comparedBy(Cloud::compare).holdsData().withoutIds())
                .edit("another database", APP, "a", _ -> new Spec(List.of("orders", "users"), 2, null))
                .edit("the first goes", APP, "a", _ -> new Spec(List.of("users"), 2, null))
                .edit("it returns", APP, "a", _ -> new Spec(List.of("orders"), 2, null))
                .eventually("the App has exactly its databases", CloudChecksTest::hasItsDatabases);
    }

    private static boolean hasItsDatabases(Cloud cloud) {
        Set<String> found = cloud.databases().objects().keySet().stream()
                .filter(name -> name.startsWith("default_a_"))
                .map(name -> name.substring("default_a_".length()))
                .collect(Collectors.toSet());
        return found.equals(Set.copyOf(
                cloud.cluster().get(APP, "a").map(app -> app.spec().names()).orElse(List.of())));
    }

    private static void runBusyObjects(ChaosScenario<?> scenario) throws Throwable {
        Checks.tests(scenario)
                .filter(test -> test.getDisplayName().equals("busyObjects"))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
    }

    @Test
    void noCrashOrLostReplyCausesAQuestionOrALeak() {
        var scenario = changeDatabases()
                .invariant("the operator asks nothing", cloud -> !cloud.status().matches(".*Object(Lost|Unknown).*"));
        int every = Samples.size(7, 1);

        assertThat(Chaos.of(1).every(every).crashPoints(scenario).orThrow().injected())
                .isGreaterThan(100 / every);
    }

    @Slow
    @TestFactory
    Stream<DynamicTest> aCorrectOperatorPassesAllChecks() {
        return Checks.tests(changeDatabases());
    }

    /** The expectation is true long before the database is usable, and the operator is silent for longer than a run takes to settle. */
    @Slow
    @TestFactory
    Stream<DynamicTest> aCorrectOperatorPassesAllChecksInAVerySlowCloud() {
        var kind = DATABASE.comparedBy(Cloud::compare);
        return Checks.tests(ChaosScenario.ofFixture(
                        "slow cloud",
                        sim -> Cloud.in(sim, kind, /* withPassword= */ false, Duration.ofMinutes(3)),
                        Cloud::cluster)
                .given(APP, "a", new Spec(List.of("orders"), 1, null))
                .edit("a larger size", APP, "a", spec -> new Spec(spec.names(), 2, null))
                .eventually("the App has exactly its databases", CloudChecksTest::hasItsDatabases));
    }

    @Test
    void anOperatorThatWaitsPassesTheRule() throws Throwable {
        runBusyObjects(Cloud.scenario(DATABASE.comparedBy(Cloud::compare)));
    }

    @Test
    void anOperatorThatLeavesTheStateOutIsFound() throws Throwable {
        var scenario = Cloud.scenario(DATABASE.comparing(Database::size));

        assertThatThrownBy(() -> runBusyObjects(scenario))
                .hasMessageContainingAll(
                        "Ready is true while the database default_a_orders is still being created",
                        "comparedBy",
                        "scenario.exempt(\"busyObjects\", \"database default_a_orders\", reason)");
        runBusyObjects(scenario.exempt("busyObjects", "database *", "intended"));
    }

    @Test
    void anOperatorThatUpdatesABusyObjectIsFound() {
        var scenario = Cloud.scenario(DATABASE.comparedBy((found, wanted) -> Comparison.asWanted()
                .updateIf(found.size() != wanted.size() || found.state().equals("busy"), "any")));

        assertThatThrownBy(() -> runBusyObjects(scenario)).hasMessageContaining("while it is busy");
    }

    @Test
    void anOperatorThatForgetsADefaultIsFound() {
        var scenario = Cloud.scenario(DATABASE.comparedBy((found, wanted) ->
                Cloud.compare(found, wanted).updateIf(!Objects.equals(found.window(), wanted.window()), "window")));

        assertThatThrownBy(() -> Checks.tests(scenario))
                .hasMessageContainingAll("an App that exists is ready", "update database");
    }
}
