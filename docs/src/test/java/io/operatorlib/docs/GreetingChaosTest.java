package io.operatorlib.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosReport;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;
import io.operatorlib.testing.chaos.Fault;
import io.operatorlib.testing.chaos.Neighbour;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GreetingChaosTest {
    private static final String HELLO = "/apis/demo.operatorlib.io/v1/namespaces/default/greetings/hello";
    private static final String PAGE = "/api/v1/namespaces/default/configmaps/hello-page";

    // region chaos-test
    @ChaosTest
    void theGreetingIsOnItsPageDespiteFaults(Chaos chaos) {
        var scenario = ChaosScenario.of(
                        "greeting", ports -> GreetingOperator.operator().start(ports.environment()))
                .given("""
                        {"apiVersion": "demo.operatorlib.io/v1", "kind": "Greeting",
                         "metadata": {"name": "hello", "namespace": "default"}, "spec": {"text": "hello"}}""")
                .patch("say good morning", HELLO, "{\"spec\": {\"text\": \"good morning\"}}")
                .patch("say hello", HELLO, "{\"spec\": {\"text\": \"hello\"}}")
                .eventually("the page shows the text", GreetingChaosTest::showsTheText);
        chaos.crashPoints(scenario).orThrow();
        chaos.missedEvents(scenario).orThrow();
        chaos.play(scenario.fault(pageIsDeleted()));
    }
    // endregion

    @ChaosTest(seeds = 3)
    void onlyTheLastEditCounts(Chaos chaos) {
        var scenario = ChaosScenario.of(
                        "edits", ports -> GreetingOperator.operator().start(ports.environment()))
                .given("""
                        {"apiVersion": "demo.operatorlib.io/v1", "kind": "Greeting",
                         "metadata": {"name": "hello", "namespace": "default"}, "spec": {"text": "one"}}""")
                .patch("two", HELLO, "{\"spec\": {\"text\": \"two\"}}")
                .patch("three", HELLO, "{\"spec\": {\"text\": \"three\"}}");
        // region edits
        chaos.freshStarts(scenario);
        chaos.overtakingEdits(scenario);
        chaos.withFreshStarts().withOvertakingEdits().play(scenario);
        // endregion
    }

    @Test
    void itGetsAlongWithItsNeighbours() {
        var chaos = Chaos.of(1);
        var scenario = ChaosScenario.of(
                        "neighbours", ports -> GreetingOperator.operator().start(ports.environment()))
                .given("""
                        {"apiVersion": "demo.operatorlib.io/v1", "kind": "Greeting",
                         "metadata": {"name": "hello", "namespace": "default"}, "spec": {"text": "hello"}}""")
                .patch("say good morning", HELLO, "{\"spec\": {\"text\": \"good morning\"}}")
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

    // region replicas
    @ChaosTest
    void onlyTheLeaderWrites(Chaos chaos) {
        chaos.play(ChaosScenario.replicated(
                        "greeting-replicas",
                        "/apis/coordination.k8s.io/v1/namespaces/default/leases/greeting-operator",
                        ports -> GreetingOperator.operator()
                                .leaderElection(LeaderElection.lease("greeting-operator")
                                        .identity(ports.incarnation()))
                                .start(ports.environment()))
                .given("""
                        {"apiVersion": "demo.operatorlib.io/v1", "kind": "Greeting",
                         "metadata": {"name": "hello", "namespace": "default"}, "spec": {"text": "hello"}}""")
                .patch("say good morning", HELLO, "{\"spec\": {\"text\": \"good morning\"}}")
                .eventually("the page shows the text", GreetingChaosTest::showsTheText));
    }
    // endregion

    // region fault
    static Fault<SimCluster> pageIsDeleted() {
        return Fault.once(
                "the page is deleted", Fault.Kind.CONFIGURATION, (sim, cluster, choice) -> cluster.delete(PAGE));
    }
    // endregion

    private static boolean showsTheText(SimCluster cluster) {
        Optional<String> desired = cluster.get(HELLO).map(hello -> text(hello, "spec", "text"));
        Optional<String> shown = cluster.get(PAGE).map(page -> text(page, "data", "index.html"));
        return desired.isPresent() && desired.equals(shown);
    }

    private static String text(JsonObject object, String part, String field) {
        return object.getAsJsonObject(part).get(field).getAsString();
    }
}
