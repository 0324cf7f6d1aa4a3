package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import testsupport.LargeOnly;

/** The manual's recipe for running a failed Job again. */
class JobRetryTest {
    record ShopSpec(String image) {}

    record ShopStatus() {}

    private static final Kind<ShopSpec, ShopStatus> SHOP =
            Kind.of("example.com", "v1", "Shop", ShopSpec.class, ShopStatus.class);

    // region job-retry
    static Plan<ShopStatus> reconcile(Observed<ShopSpec, ShopStatus> seen) {
        var migration = Rollout.of(seen, migrationJob(seen));
        var plan = Plan.of(new ShopStatus()).condition(migration.readyCondition());
        if (migration.failed()) {
            String name = migration.desired().getMetadata().getName();
            V1Job failed = seen.owned(V1Job.class, name).orElseThrow();
            Instant created = failed.getMetadata().getCreationTimestamp().toInstant();
            Instant due = created.plus(Duration.ofMinutes(30));
            if (!seen.now().isBefore(due)) {
                return plan.delete(failed);
            }
            plan = plan.requeueAfter(Duration.between(seen.now(), due));
        }
        return plan.applyAndWait(migration);
    }
    // endregion

    private static V1Job migrationJob(Observed<ShopSpec, ShopStatus> seen) {
        var pod = new V1PodSpec()
                .restartPolicy("Never")
                .addContainersItem(
                        new V1Container().name("migrate").image(seen.spec().image()));
        return new V1Job()
                .metadata(seen.childMeta("migration"))
                .spec(new V1JobSpec().backoffLimit(1).template(new V1PodTemplateSpec().spec(pod)));
    }

    private static Operator operator() {
        return Operator.named("shops")
                .crd(Crd.hub(SHOP))
                .controller(Controller.of(SHOP).owns(V1Job.class).reconcile(JobRetryTest::reconcile));
    }

    @Test
    void aFailedJobRunsEveryHalfHourUntilItSucceeds() {
        try (var sim = Sim.seeded(1)) {
            var down = new AtomicBoolean(true);
            var cluster = SimCluster.running(sim, _ -> operator());
            SimulatedWorkloads.addTo(cluster, _ -> down.get());
            cluster.create(SHOP, "books", new ShopSpec("shop:1"));

            sim.pass(Duration.ofMinutes(45));
            assertThat(cluster.made()).containsEntry("jobs.batch", 2);
            assertThat(cluster.isReady(SHOP, "books")).isFalse();

            down.set(false);
            sim.pass(Duration.ofHours(2));
            assertThat(cluster.made()).containsEntry("jobs.batch", 3);
            assertThat(cluster.isReady(SHOP, "books")).isTrue();
        }
    }

    @LargeOnly
    @TestFactory
    List<DynamicTest> itPassesTheRulesForJobs() {
        var scenario = ChaosScenario.ofOperator("shop", JobRetryTest::operator)
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(SHOP, "books", new ShopSpec("shop:1"))
                .eventually("the shop is ready", cluster -> cluster.isReady(SHOP, "books"));
        List<DynamicTest> tests = Checks.tests(scenario)
                .filter(test -> test.getDisplayName().endsWith("Jobs"))
                .toList();
        assertThat(tests).hasSize(2);
        return tests;
    }
}
