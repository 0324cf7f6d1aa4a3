package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobCondition;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.PlannedSteps;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A unit test that follows the manual gets the plans that a running operator gets. */
class FailedJobTest {
    record ShopSpec(String image) {}

    record ShopStatus(boolean failed) {}

    private static final Kind<ShopSpec, ShopStatus> SHOP =
            Kind.of("example.com", "v1", "Shop", ShopSpec.class, ShopStatus.class);
    private static final Operator OPERATOR = Operator.named("shops").crd(Crd.hub(SHOP));

    // region failed-job-test
    private static Observed.Builder<ShopSpec, ShopStatus> shop(String image) {
        return Observed.by(OPERATOR, SHOP, "default", "books", new ShopSpec(image));
    }

    private static V1Job createFailedJob(String image) {
        var first = PlannedSteps.of(reconcile(shop(image).build()));
        V1Job job = first.objects(V1Job.class).getFirst();
        job.getMetadata().uid("1");
        var failed = new V1JobCondition().type("Failed").status("True").reason("BackoffLimitExceeded");
        return job.status(new V1JobStatus().addConditionsItem(failed));
    }

    @Test
    void aCorrectedImageReplacesTheFailedJob() {
        var seen = shop("importer:1").owned(V1Job.class, List.of(createFailedJob("typo:1")));

        var plan = reconcile(seen.build());

        assertThat(PlannedSteps.of(plan).deleted(V1Job.class)).containsExactly("books-import");
        assertThat(plan.conditions()).extracting(Condition::reason).containsExactly("RollingOut");
    }
    // endregion

    @Test
    void theSimulationMakesTheSamePlansBeforeAndAfterTheCorrection() {
        var simulated = new ArrayList<List<Object>>();
        var controller = Controller.of(SHOP).owns(V1Job.class).reconcile(seen -> {
            simulated.add(summarize(seen));
            return reconcile(seen);
        });
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> OPERATOR.controller(controller));
            SimulatedWorkloads.addTo(cluster, pod -> pod.toString().contains("typo"));
            cluster.create(SHOP, "books", new ShopSpec("typo:1"));
            sim.pass(Duration.ofMinutes(2));
            var failed = List.of(createFailedJob("typo:1"));
            assertThat(simulated.getLast())
                    .contains(new ShopStatus(true))
                    .isEqualTo(
                            summarize(shop("typo:1").owned(V1Job.class, failed).build()));

            simulated.clear();
            cluster.edit(SHOP, "books", _ -> new ShopSpec("importer:1"));
            sim.pass(Duration.ofMinutes(2));
            assertThat(simulated.getFirst())
                    .isEqualTo(summarize(
                            shop("importer:1").owned(V1Job.class, failed).build()));
        }
    }

    private static List<Object> summarize(Observed<ShopSpec, ShopStatus> seen) {
        var plan = reconcile(seen);
        return List.of(
                plan.status(),
                plan.conditions().getFirst().reason(),
                PlannedSteps.of(plan).deleted(V1Job.class));
    }

    private static Plan<ShopStatus> reconcile(Observed<ShopSpec, ShopStatus> seen) {
        var importer = new V1Container().name("import").image(seen.spec().image());
        var pod = new V1PodSpec().restartPolicy("Never").addContainersItem(importer);
        var job = new V1Job()
                .metadata(seen.childMeta("import"))
                .spec(new V1JobSpec().backoffLimit(0).template(new V1PodTemplateSpec().spec(pod)));
        var rollout = Rollout.of(seen, job).oncePer("first import");
        return Plan.of(new ShopStatus(rollout.failed())).apply(rollout).condition(Rollout.allReady(rollout));
    }
}
