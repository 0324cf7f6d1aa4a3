package io.operatorlib.docs;

import static io.operatorlib.docs.GreetingOperator.GREETING;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.docs.GreetingOperator.GreetingSpec;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosReport;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.chaos.Fault;
import io.operatorlib.testing.chaos.Neighbour;
import io.operatorlib.testing.chaos.UserAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import testsupport.LargeOnly;
import testsupport.Slow;

@LargeOnly
class GreetingChaosTest {
    // region all-checks
    @TestFactory
    Stream<DynamicTest> thePageShowsTheText() {
        var scenario = ChaosScenario.ofOperator("greeting", GreetingOperator::operator)
                .given(GREETING, "hello", new GreetingSpec("hello"))
                .edit("say good morning", GREETING, "hello", _ -> new GreetingSpec("good morning"))
                .edit("say hello", GREETING, "hello", _ -> new GreetingSpec("hello"))
                .eventually("the page shows the text", GreetingChaosTest::showsTheText);
        return Checks.tests(scenario);
    }
    // endregion

    // region chaos-test
    @ChaosTest
    void theGreetingIsOnItsPageDespiteFaults(Chaos chaos) {
        var scenario = ChaosScenario.ofOperator("greeting", GreetingOperator::operator)
                .given(GREETING, "hello", new GreetingSpec("hello"))
                .edit("say good morning", GREETING, "hello", _ -> new GreetingSpec("good morning"))
                .edit("say hello", GREETING, "hello", _ -> new GreetingSpec("hello"))
                .eventually("the page shows the text", GreetingChaosTest::showsTheText);
        chaos.crashPoints(scenario).orThrow();
        chaos.missedEvents(scenario).orThrow();
        chaos.play(scenario.fault(pageIsDeleted()));
    }
    // endregion

    @ChaosTest(seeds = 3)
    void onlyTheLastEditCounts(Chaos chaos) {
        var scenario = ChaosScenario.ofOperator("edits", GreetingOperator::operator)
                .given(GREETING, "hello", new GreetingSpec("one"))
                .edit("two", GREETING, "hello", _ -> new GreetingSpec("two"))
                .edit("three", GREETING, "hello", _ -> new GreetingSpec("three"));
        // region edits
        chaos.freshStarts(scenario);
        chaos.overtakingEdits(scenario);
        chaos.withFreshStarts().withOvertakingEdits().play(scenario);
        // endregion
    }

    @Test
    void itGetsAlongWithItsNeighbours() {
        var chaos = Chaos.of(1);
        var scenario = ChaosScenario.ofOperator("neighbours", GreetingOperator::operator)
                .given(GREETING, "hello", new GreetingSpec("hello"))
                .edit("say good morning", GREETING, "hello", _ -> new GreetingSpec("good morning"))
                .eventually("the page shows the text", GreetingChaosTest::showsTheText);
        // region neighbours
        ChaosReport report = chaos.neighbours(scenario);
        System.out.println(report.table());
        // endregion
        // region without-neighbour
        var single = scenario.withoutNeighbour(Neighbour.SECOND_RESOURCE, "a cluster has only one Greeting");
        // endregion
        assertThat(report.times()).containsKey("SECOND_RESOURCE");
        assertThat(chaos.every(10).neighbours(single).times()).doesNotContainKey("SECOND_RESOURCE");
    }

    @Test
    void itCopesWithWhatUsersDo() throws IOException {
        var chaos = Chaos.of(1);
        var scenario = ChaosScenario.ofOperator("greeting", GreetingOperator::operator)
                .given(GREETING, "hello", new GreetingSpec("hello"))
                .edit("say good morning", GREETING, "hello", _ -> new GreetingSpec("good morning"))
                .eventually("the page shows the text", GreetingChaosTest::showsTheText);
        // region user-actions
        ChaosReport report = chaos.userActions(scenario);
        System.out.println(report.table());
        // endregion
        // region without-user-action
        var single = scenario.withoutUserAction(UserAction.EXPORTED_COPY, "a cluster has only one Greeting");
        // endregion
        assertThat(Files.readAllLines(Path.of("../testing/user-actions.md")))
                .containsSequence(report.table()
                        .lines()
                        .filter(line -> !line.startsWith("not checked"))
                        .toList());
        assertThat(chaos.userActions(single).times()).doesNotContainKey("EXPORTED_COPY");
    }

    @Slow
    @ChaosTest
    void onlyTheLeaderWrites(Chaos chaos) {
        chaos.play(twoReplicas());
    }

    @Slow
    @TestFactory
    Stream<DynamicTest> twoReplicasPassAllChecks() {
        return Checks.tests(
                twoReplicas(), Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }

    // region replicas
    static ChaosScenario<SimCluster> twoReplicas() {
        return ChaosScenario.replicated(
                        "greeting-replicas",
                        "/apis/coordination.k8s.io/v1/namespaces/default/leases/greeting-operator",
                        ports -> GreetingOperator.operator()
                                .leaderElection(LeaderElection.lease("greeting-operator")
                                        .identity(ports.incarnation()))
                                .start(ports.environment()))
                .given(GREETING, "hello", new GreetingSpec("hello"))
                .edit("say good morning", GREETING, "hello", _ -> new GreetingSpec("good morning"))
                .eventually("the page shows the text", GreetingChaosTest::showsTheText);
    }
    // endregion

    // region fault
    static Fault<SimCluster> pageIsDeleted() {
        return Fault.once(
                "the page is deleted",
                Fault.Kind.CONFIGURATION,
                (_, cluster, _) -> cluster.delete(V1ConfigMap.class, "hello-page"));
    }
    // endregion

    private static boolean showsTheText(SimCluster cluster) {
        Optional<String> desired =
                cluster.get(GREETING, "hello").map(hello -> hello.spec().text());
        Optional<String> shown = cluster.get(V1ConfigMap.class, "hello-page")
                .map(V1ConfigMap::getData)
                .map(data -> data.get("index.txt"));
        return desired.isPresent() && desired.equals(shown);
    }
}
