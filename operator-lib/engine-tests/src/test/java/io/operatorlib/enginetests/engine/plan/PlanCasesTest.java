package io.operatorlib.enginetests.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Ordinary situations of a plan, on the API server for tests. */
class PlanCasesTest
        implements AdoptionCases,
                OwnerCases,
                FieldCases,
                StatusCases,
                ChildCases,
                RolloutCases,
                JobCases,
                NameCases,
                SecretCases,
                SecretChangeCases,
                PruneCases,
                CleanupCases,
                CombinationCases,
                DryRunCases,
                RecoveryCases,
                MemoryCases {
    private final Workshop shop = Workshop.simulated();

    @Override
    public Workshop shop() {
        return shop;
    }

    @Test
    void aDryRunIsNoMutationOfASimulatedCluster() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            new KubeClient(cluster.server().as(SimCluster.OPERATOR))
                    .dryRun()
                    .create(Workshop.MAPS, "default", Workshop.json("{'metadata':{'name':'a'}}"), "apps");

            assertThat(cluster.mutationsByOperator()).isEmpty();
        }
    }

    record Words(List<String> conditions) {}

    @Test
    void conditionsThatCannotBeStoredAreRefusedAtTheStart() {
        var kind = Kind.of("plans.example.com", "v1", "Text", Workshop.Spec.class, Words.class);
        var operator = Operator.named("texts").controller(Controller.of(kind).reconcile(_ -> Plan.withoutStatus()));
        assertThatThrownBy(() -> shop.start(operator)).hasStackTraceContaining("the field conditions of Words");
    }

    @AfterEach
    void close() {
        shop.close();
    }
}
