package io.operatorlib.enginetests.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.internal.Invariants;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/**
 * The library does not fail its own checks: an operator that only uses a {@link Statement} needs no declaration. {@code
 * -Doperatorlib.statements} selects some by a regular expression.
 */
@LargeOnly
class StatementsPassChecksTest {
    @Slow
    @ParameterizedTest
    @EnumSource(names = {"RUN_ONCE", "RUN_ONCE_ON", "REMEMBER_AND_FORGET", "GENERATE_ROTATED"})
    void aCrashLeavesNoRecordBehind(Statement statement) {
        assertThat(Chaos.of(1)
                        .every(1)
                        .crashPoints(statement.scenario())
                        .orThrow()
                        .injected())
                .isPositive();
    }

    @Slow
    @TestFactory
    Stream<DynamicContainer> eachStatementPassesAllChecks() {
        return Stream.of(Statement.values())
                .filter(statement -> statement.name().matches(System.getProperty("operatorlib.statements", ".*")))
                .map(statement -> DynamicContainer.dynamicContainer(
                        statement.name(), Stream.of(statement).flatMap(one -> Checks.tests(one.scenario()))));
    }

    @Slow
    @TestFactory
    Stream<? extends DynamicNode> childrenThatAreHeldForACleanupPassAllChecks() {
        var operator = Operator.named("apps")
                .crd(Crd.hub(Workshop.APP))
                .controller(Controller.of(Workshop.APP)
                        .owns(V1Secret.class)
                        .owns(V1PersistentVolumeClaim.class)
                        .cleanup("example.com/backup", _ -> Plan.withoutStatus())
                        .reconcile(seen -> Plan.of(Status.of(""))
                                .generate(RecoveryCases.credentials(seen, "login"))
                                .apply(Resources.persistentVolumeClaim(seen.childMeta("data"), "1Gi", null))));
        Function<Sim, SimCluster> start = sim -> {
            var cluster = SimCluster.running(sim, _ -> operator);
            SimulatedStorage.addTo(cluster);
            return cluster;
        };
        return Checks.tests(ChaosScenario.ofFixture("held", start, cluster -> cluster)
                .given(Workshop.APP, "a", new Spec(""))
                .eventually(
                        "the claim exists",
                        cluster -> cluster.get(V1PersistentVolumeClaim.class, "a-data")
                                .isPresent()));
    }

    private static Plan<Status> copyPassword(Observed<Spec, Status> seen) {
        var plan = Plan.of(Status.of("")).generate(RecoveryCases.credentials(seen, "login"));
        return seen.owned(V1Secret.class, "a-login")
                .map(secret -> new String(secret.getData().get("password"), StandardCharsets.UTF_8))
                .map(id -> plan.apply(
                        new V1ConfigMap().metadata(seen.ownedMeta("a")).putDataItem("id", id)))
                .orElse(plan);
    }

    @Test
    void aGeneratedValueOutsideItsSecretDoesNotPass() {
        var operator = Operator.named("apps")
                .crd(Crd.hub(Workshop.APP))
                .controller(Controller.of(Workshop.APP)
                        .owns(V1Secret.class)
                        .owns(V1ConfigMap.class)
                        .reconcile(StatementsPassChecksTest::copyPassword));
        var scenario = ChaosScenario.of("apps", ports -> operator.start(ports.environment()))
                .given(Workshop.APP, "a", new Spec(""))
                .eventually(
                        "the copy exists",
                        cluster -> cluster.get(V1ConfigMap.class, "a").isPresent());

        assertThatThrownBy(() -> Chaos.of(1).crashPoints(scenario).orThrow())
                .hasMessageContaining(Invariants.NO_EXPOSED_VALUES);
    }
}
