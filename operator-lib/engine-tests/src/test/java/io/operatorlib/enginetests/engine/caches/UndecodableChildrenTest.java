package io.operatorlib.enginetests.engine.caches;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.plan.Workshop;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A child is decoded only when it is read, but no plan is carried out that was made after a failed read. */
class UndecodableChildrenTest {
    private static final String CHILD = "/apis/apps/v1/namespaces/default/deployments/a";

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var plan = Plan.of(Status.of("Running"));
        var desired = Workshop.deployment(seen, new V1Container().image("app"));
        try {
            return switch (Workshop.text(seen)) {
                case "ignores" -> plan.apply(desired);
                case "rolls out" -> plan.apply(Rollout.of(seen, desired));
                default -> seen.owned(V1Deployment.class, "a").map(plan::keep).orElse(plan.apply(desired));
            };
        } catch (RuntimeException e) {
            if (Workshop.text(seen).equals("catches")) {
                return plan.prune();
            }
            throw e;
        }
    }

    @ParameterizedTest
    @CsvSource({"ignores, false", "reads, true", "catches, true", "rolls out, true"})
    void aFailedReadFailsTheObservationUntilTheChildIsRepaired(String reconciler, boolean fails) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(
                    sim,
                    _ -> Operator.named("apps")
                            .crd(Crd.hub(APP))
                            .controller(Controller.of(APP)
                                    .owns(V1Deployment.class)
                                    .reconcile(UndecodableChildrenTest::reconcile)));
            cluster.create(APP, "a", new Spec(reconciler));
            sim.pass(Duration.ofSeconds(10));

            String broken = reportAfter(sim, cluster, "{observedGeneration:1,collisionCount:many}");
            assertThat(broken.contains("Observe")).as(broken).isEqualTo(fails);
            assertThat(cluster.takenAway()).isEmpty();
            assertThat(reportAfter(sim, cluster, "{observedGeneration:1,collisionCount:1}"))
                    .doesNotContain("False");
        }
    }

    /** Stores a status of the child without validation, and returns that of the resource. */
    private static String reportAfter(Sim sim, SimCluster cluster, String status) {
        var kind = cluster.server().served().stream()
                .filter(served -> served.kind().equals("Deployment"))
                .findFirst()
                .orElseThrow();
        JsonObject child = Json.with(cluster.get(CHILD).orElseThrow(), "status", Workshop.json(status));
        Json.object(child, "metadata").remove("resourceVersion");
        ApiServerInternals.put(cluster.server(), kind, child);
        sim.changed();
        sim.pass(Duration.ofSeconds(10));
        return Json.object(
                        cluster.get(Workshop.APPS.path(new ResourceKey("default", "a")))
                                .orElseThrow(),
                        "status")
                .toString();
    }
}
