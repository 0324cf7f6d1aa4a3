package io.operatorlib.testing.chaos;

import static io.operatorlib.testing.chaos.ChecksTest.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** A check that could not do its work does not pass. */
class FalseGreenTest {
    record Backup(String schedule) {}

    record Spec(@Nullable Backup backup) {}

    record Status(boolean done) {}

    record Remove() implements ExternalAction {}

    enum Signal implements ExternalAction {
        RELOAD
    }

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);

    private static ChaosScenario<SimCluster> scenario(Controller<Spec, Status> controller) {
        return ChaosScenario.ofOperator(
                        "app", () -> Operator.named("apps").crd(Crd.hub(APP)).controller(controller))
                .given(APP, "a", new Spec(new Backup("daily")));
    }

    @Test
    void aCleanupWhoseCallBypassesTheSimulationFailsUntilTheScenarioGivesAReason() {
        var scenario = scenario(Controller.of(APP)
                .handles(Remove.class, (_, _, _) -> {})
                .cleanup(
                        "example.com/account", _ -> Plan.<Status>withoutStatus().run(new Remove()))
                .reconcile(_ -> Plan.of(new Status(true))));

        assertThatThrownBy(() -> run("outages", scenario))
                .hasMessageContainingAll(
                        "the action Remove makes no call through SimPorts", "exempt(\"outages\", \"Remove\"");
        assertThat(Checks.tests(scenario.exempt("outages", "Remove", "the action only logs")))
                .map(DynamicTest::getDisplayName)
                .doesNotContain("outages");
    }

    @Test
    void anActionThatIsNoRecordAndBypassesTheSimulationFails() {
        var scenario = scenario(Controller.of(APP)
                .handles(Signal.class, (_, _, _) -> {})
                .reconcile(_ -> Plan.of(new Status(true)).runOnce("sent", "1", Signal.RELOAD)));

        assertThatThrownBy(() -> run("outages", scenario))
                .hasMessageContainingAll("actions make no call through SimPorts", "withoutCheck(\"outages\", reason)");
    }

    @Test
    void aPollWhoseCallBypassesTheSimulationFails() {
        var scenario = scenario(Controller.of(APP)
                .polls(Backup.class, Duration.ofMinutes(5), _ -> new Backup("daily"))
                .reconcile(_ -> Plan.of(new Status(true))));

        assertThatThrownBy(() -> run("outages", scenario)).hasMessageContaining("polls make no call through SimPorts");
    }

    @Test
    void anExceptionForASpecThatTheSchemaAcceptsFails() {
        var scenario = scenario(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> Plan.of(new Status(true))
                        .apply(new V1ConfigMap()
                                .metadata(seen.childMeta("backup"))
                                .putDataItem(
                                        "schedule",
                                        Objects.requireNonNull(seen.spec().backup())
                                                .schedule()))));

        assertThatThrownBy(() -> run("specEdits", scenario))
                .hasMessageContainingAll(
                        "in specEdits: the reconciler of App default/a threw java.lang.NullPointerException",
                        "the schema accepts a new resource with {\"backup\":null}");
    }

    @LargeOnly
    @Test
    void anActionThatBypassesTheSimulationFailsAlthoughThePollDoesNot() {
        var scenario = ChaosScenario.ofFixture(
                        "app",
                        sim -> SimCluster.running(
                                sim,
                                ports -> Operator.named("apps")
                                        .crd(Crd.hub(APP))
                                        .controller(Controller.of(APP)
                                                .polls(
                                                        Backup.class,
                                                        Duration.ofMinutes(5),
                                                        _ -> ports.call("get", () -> new Backup("daily")))
                                                .handles(Remove.class, (_, _, _) -> {})
                                                .reconcile(_ -> Plan.of(new Status(true))
                                                        .runOnce("removed", "1", new Remove())))),
                        cluster -> cluster)
                .given(APP, "a", new Spec(null));

        assertThatThrownBy(() -> run("outages", scenario))
                .hasMessageContaining("the action Remove makes no call through SimPorts");
        assertThatNoException()
                .isThrownBy(() -> run("outages", scenario.exempt("outages", "Remove", "the action only logs")));
    }

    @Test
    void theEffectsOfAnAgentAreNoActionsThatBypassTheSimulation() {
        var scenario = ChaosScenario.ofFixture("app", FalseGreenTest::startWithAgent, cluster -> cluster)
                .given(APP, "a", new Spec(null));

        assertThatNoException().isThrownBy(() -> run("outages", scenario));
    }

    private static SimCluster startWithAgent(Sim sim) {
        var cluster = SimCluster.running(
                sim,
                ports -> Operator.named("apps")
                        .crd(Crd.hub(APP))
                        .controller(Controller.of(APP)
                                .polls(
                                        Backup.class,
                                        Duration.ofMinutes(5),
                                        _ -> ports.call("get", () -> new Backup("daily")))
                                .reconcile(_ -> Plan.of(new Status(true)))));
        cluster.program("agent", ports -> ports.effect("starts", () -> "started", IllegalStateException::new));
        return cluster;
    }
}
