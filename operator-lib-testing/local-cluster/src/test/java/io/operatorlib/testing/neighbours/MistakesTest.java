package io.operatorlib.testing.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosFailure;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Neighbour;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Sampled;
import testsupport.Samples;

/** Each neighbour finds its example mistake, and lets the repaired twin pass. */
@Sampled
class MistakesTest {
    private static final String FINALIZER = "zoo.operatorlib.io/clean-up";

    /** No other test of the gate has a standby, so each sample has that neighbour. */
    static Stream<Neighbour> neighbours() {
        var sample = Samples.everyNth(5, List.of(Neighbour.values()));
        return Stream.concat(sample.stream(), Stream.of(Neighbour.LAGGING_STANDBY))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("neighbours")
    void theMistakeIsInTheFirstLineAndTheTwinPasses(Neighbour neighbour, @TempDir Path folder) {
        var example = Mistakes.beside(neighbour);
        var chaos = Chaos.of(1).into(folder);
        var failure = catchThrowable(
                () -> chaos.neighbours(Apps.beside(neighbour, example.scenario().apply(false))));
        assertThat(failure).isInstanceOf(ChaosFailure.class);
        List<String> lines =
                String.valueOf(failure.getMessage()).lines().limit(10).toList();
        System.out.println(String.join("\n", lines.subList(0, 3)));
        assertThat(lines.get(0)).contains("failed beside " + neighbour, example.report());
        assertThat(lines)
                .anyMatch(line -> line.startsWith("  replay: mvn test ") && line.contains("/" + neighbour + "/"));

        var twin = example.scenario().apply(true);
        var report = chaos.neighbours(Samples.LARGE ? twin : Apps.beside(neighbour, twin));
        assertThat(report.times()).containsKey(neighbour.name());
    }

    /** Mistakes that the other checks of a neighbour find. */
    static List<Arguments> furtherMistakes() {
        return Samples.everyNth(
                5,
                List.of(
                        Arguments.of(
                                Neighbour.SIDECAR,
                                "took the sidecar for its own container: it wrote the image",
                                Apps.scenario(
                                        "passes on the first image",
                                        _ -> Apps.controller()
                                                .owns(V1Deployment.class)
                                                .reconcile(MistakesTest::passesOnTheFirstImage))),
                        Arguments.of(
                                Neighbour.SECOND_RESOURCE,
                                "does not come to rest",
                                Apps.scenario(
                                        "shares a ConfigMap",
                                        _ -> Apps.controller()
                                                .referencesLocal(V1ConfigMap.class, _ -> Set.of("current"))
                                                .reconcile(MistakesTest::takesTheSharedMap))),
                        Arguments.of(
                                Neighbour.GARBAGE_COLLECTOR,
                                "the deletion of [apps.zoo.operatorlib.io default/web] ends",
                                Apps.scenario(
                                        "needs its child to clean up",
                                        _ -> Apps.controller()
                                                .reconcile(Apps::withSettings)
                                                .cleanup(FINALIZER, MistakesTest::needsItsChildToCleanUp))),
                        Arguments.of(
                                Neighbour.NEW_UID,
                                "made secrets a second time, beside the orphans",
                                OrdinaryOperatorsTest.createsAChildWithARandomName()),
                        Arguments.of(
                                Neighbour.OTHER_CONTROLLER,
                                "the operator wrote configmaps default/web-settings 100 times within",
                                Apps.scenario(
                                        "replaces a child that has other keys",
                                        _ -> Apps.controller()
                                                .reconcile(seen -> seen.owned(V1ConfigMap.class).stream()
                                                        .filter(map ->
                                                                map.getData().size() > 1)
                                                        .findFirst()
                                                        .map(Apps.reported(seen)::delete)
                                                        .orElse(Apps.withSettings(seen)))))));
    }

    private static Plan<Apps.Status> passesOnTheFirstImage(Observed<Apps.Spec, Apps.Status> seen) {
        String image = seen.owned(V1Deployment.class).stream()
                .map(there -> there.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getImage())
                .findFirst()
                .orElse("");
        return Apps.reported(seen)
                .apply(Apps.deployment(seen, Apps.template(seen)))
                .apply(Apps.settings(seen, seen.childMeta("settings")).putDataItem("running", image));
    }

    private static Plan<Apps.Status> needsItsChildToCleanUp(Observed<Apps.Spec, Apps.Status> seen) {
        boolean done = !seen.owned(V1ConfigMap.class).isEmpty()
                && seen.now()
                        .isAfter(Objects.requireNonNull(seen.meta().deletionTimestamp())
                                .plusSeconds(5));
        return Apps.reported(seen).waitUntil(done, "the settings are saved").requeueAfter(Duration.ofMinutes(1));
    }

    /** An apply alone would be refused while the map is another app's. */
    private static Plan<Apps.Status> takesTheSharedMap(Observed<Apps.Spec, Apps.Status> seen) {
        var data = Map.of("app", seen.meta().name());
        var plan = Apps.reported(seen).requeueAfter(Duration.ofMinutes(1));
        return seen.watched(V1ConfigMap.class).stream()
                .filter(map -> !data.equals(map.getData()))
                .filter(map -> map.getMetadata()
                        .getCreationTimestamp()
                        .toInstant()
                        .isBefore(seen.now().minusSeconds(30)))
                .findFirst()
                .map(plan::delete)
                .orElse(plan)
                .apply(new V1ConfigMap()
                        .metadata(new V1ObjectMeta().name("current"))
                        .data(data));
    }

    @ParameterizedTest
    @MethodSource("furtherMistakes")
    void aFurtherMistakeIsInTheFirstLine(
            Neighbour neighbour, String report, ChaosScenario<SimCluster> scenario, @TempDir Path folder) {
        assertThatThrownBy(() -> Chaos.of(1).into(folder).neighbours(Apps.beside(neighbour, scenario)))
                .satisfies(failure -> assertThat(String.valueOf(failure.getMessage())
                                .lines()
                                .findFirst()
                                .orElseThrow())
                        .contains("failed beside " + neighbour, report));
    }

    @Test
    void aNeighbourThatIsSwitchedOffOrCannotOccurIsReportedWithTheReason() {
        var scenario = Mistakes.beside(Neighbour.GARBAGE_COLLECTOR)
                .scenario()
                .apply(false)
                .ignoreObjects("configmaps", "*-settings")
                .withoutNeighbour(Neighbour.NEW_UID, "apps are never restored");
        var report = Chaos.of(1).every(10).neighbours(scenario);
        assertThat(report.missing())
                .containsExactly(
                        "SIDECAR: the scenario has no pods that run without end",
                        "NEW_UID: switched off: apps are never restored",
                        "LAGGING_STANDBY: the scenario has one replica, or the operator has no children");
        assertThat(report.times()).doesNotContainKeys("SIDECAR", "NEW_UID", "LAGGING_STANDBY");
        assertThat(report.line()).contains("6 neighbours planned, 6 injected");
        assertThatThrownBy(() -> scenario.withoutNeighbour(Neighbour.SIDECAR, " "))
                .hasMessageContaining("reason");
    }
}
