package io.operatorlib.benchmarks;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;

/**
 * Measures a test of all crash points in a new JVM, as {@code mvn test} runs it. The operator keeps a password, a database, a
 * migration Job and a web server for each stage of a shop. {@code -Doperatorlib.sim.runs=single} measures it without shared runs.
 */
public final class CrashPointCost {
    record Spec(List<String> stages, String image) {}

    record Status(List<String> readyStages, String image) {}

    private static final Kind<Spec, Status> SHOP = Kind.of("example.com", "v1", "Shop", Spec.class, Status.class);

    private CrashPointCost() {}

    public static void main(String[] args) throws Throwable {
        LogManager.getLogManager().reset(); // the tests of a generated project have no log either
        var scenario = ChaosScenario.ofFixture("shop", CrashPointCost::startCluster, cluster -> cluster)
                .given(SHOP, "a", new Spec(List.of("dev", "test"), "shop:1"))
                .edit("add a stage", SHOP, "a", spec -> new Spec(List.of("dev", "test", "live"), spec.image()))
                .edit("upgrade", SHOP, "a", spec -> new Spec(spec.stages(), "shop:2"))
                .eventually("all stages are ready", CrashPointCost::isReady);
        long start = System.nanoTime();
        Checks.tests(scenario)
                .filter(test -> test.getDisplayName().equals("crashPoints"))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
        System.out.printf(
                "all crash points in %.0f s, with %d s of CPU time%n",
                (System.nanoTime() - start) / 1e9,
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toSeconds());
    }

    private static boolean isReady(SimCluster cluster) {
        var shop = cluster.get(SHOP, "a").orElseThrow();
        return new Status(shop.spec().stages(), shop.spec().image()).equals(shop.status());
    }

    private static SimCluster startCluster(Sim sim) {
        var cluster = SimCluster.running(
                sim,
                _ -> Operator.named("shop")
                        .crd(Crd.hub(SHOP))
                        .controller(Controller.of(SHOP)
                                .owns(V1Secret.class)
                                .owns(V1ConfigMap.class)
                                .owns(V1Deployment.class)
                                .owns(V1Job.class)
                                .reconcile(CrashPointCost::reconcile)));
        SimulatedWorkloads.addTo(cluster);
        return cluster;
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        String image = seen.spec().image();
        var ready = seen.spec().stages().stream()
                .filter(stage -> deploy(seen, stage + "-web", image).complete());
        var plan = Plan.of(new Status(ready.toList(), image));
        for (String stage : seen.spec().stages()) {
            var login = new V1Secret().metadata(seen.childMeta(stage + "-login"));
            var database = deploy(seen, stage + "-database", "database:1");
            var job = new V1Job()
                    .metadata(seen.childMeta(stage + "-migration"))
                    .spec(new V1JobSpec().template(describePod(image, "Never")));
            var migration = Rollout.of(seen, job).oncePer(image);
            plan = plan.independently(part -> part.generate(
                            GeneratedSecret.of(login).password("password").retained())
                    .apply(new V1ConfigMap().metadata(seen.childMeta(stage)).data(Map.of("image", image)))
                    .applyAndWait(database)
                    .applyAndWait(migration)
                    .apply(deploy(seen, stage + "-web", image)));
        }
        return plan.prune();
    }

    private static Rollout deploy(Observed<Spec, Status> seen, String name, String image) {
        return Rollout.of(
                seen, Resources.deployment(seen.childMeta(name), Map.of("app", name), 1, describePod(image, "Always")));
    }

    private static V1PodTemplateSpec describePod(String image, String restartPolicy) {
        var container = new V1Container().name("main").image(image);
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec().restartPolicy(restartPolicy).addContainersItem(container));
    }
}
