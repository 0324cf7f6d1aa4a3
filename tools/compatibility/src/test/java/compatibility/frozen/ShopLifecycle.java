package compatibility.frozen;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Defaults;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Consumer;

/** The program of {@link FrozenInferenceTest}: a resource is created, edited and cleaned up. */
public final class ShopLifecycle {
    record Spec(String version) {}

    record Status(String version) {}

    record Call(String name) implements ExternalAction {}

    private static final Kind<Spec, Status> SHOP = Kind.of("example.com", "v1", "Shop", Spec.class, Status.class);
    private static final Operator OPERATOR = Operator.named("shops").crd(Crd.hub(SHOP));
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private static final String SUCCEEDED = """
            {"status": {"succeeded": 1, "startTime": "2030-01-01T00:00:00Z", "completionTime": "2030-01-01T00:00:01Z",
              "conditions": [{"type": "SuccessCriteriaMet", "status": "True"}, {"type": "Complete", "status": "True"}]}}
            """;

    private ShopLifecycle() {}

    public static void playWithDefaults() {
        var calls = new ArrayList<String>();
        var controller = Controller.of(SHOP)
                .owns(V1ConfigMap.class)
                .owns(V1Secret.class)
                .owns(V1Job.class)
                .handles(Call.class, (call, seen, context) -> calls.add(call.name()))
                .cleanup("example.com/close", ShopLifecycle::close)
                .reconcile(ShopLifecycle::reconcile);
        try (var sim = Sim.seeded(1)) {
            SimCluster cluster = start(sim, OPERATOR.defaults(Defaults.V0_3).controller(controller));
            // the test kit's controller of Jobs would load the inference itself
            Consumer<String> finishJob = name -> {
                sim.pass(SETTLING);
                cluster.patch("/apis/batch/v1/namespaces/default/jobs/" + name + "/status", SUCCEEDED);
                sim.pass(SETTLING);
            };
            finishJob.accept("migration-1");
            cluster.edit(SHOP, "shop", spec -> new Spec("2"));
            finishJob.accept("migration-2");
            assertThat(cluster.get(V1ConfigMap.class, "settings-1")).isEmpty();
            cluster.delete(SHOP, "shop");
            finishJob.accept("backup");

            assertThat(calls).containsExactly("announce 1", "announce 2", "close");
            assertThat(cluster.list("/apis/example.com/v1/shops")).isEmpty();
        }
    }

    public static void playWithoutDefaults() {
        try (var sim = Sim.seeded(1)) {
            start(sim, OPERATOR.controller(Controller.of(SHOP).reconcile(seen -> Plan.withoutStatus())));
            sim.pass(SETTLING);
        }
    }

    private static SimCluster start(Sim sim, Operator operator) {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        cluster.operator(ports -> operator.start(ports.environment()));
        sim.pass(SETTLING);
        cluster.create(SHOP, "shop", new Spec("1"));
        return cluster;
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        String version = seen.spec().version();
        var login = GeneratedSecret.of(new V1Secret().metadata(seen.ownedMeta("login")))
                .password("password");
        return Plan.of(new Status(version))
                .generate(login.rotatedPer(version))
                .independently(part -> part.apply(new V1ConfigMap().metadata(seen.ownedMeta("settings-" + version))))
                .applyAndWait(Rollout.of(seen, buildJob(seen, "migration-" + version)))
                .runOnce("announced", version, new Call("announce " + version))
                .remember("version", version)
                .prune();
    }

    private static Plan<Status> close(Observed<Spec, Status> seen) {
        return Plan.<Status>withoutStatus().apply(buildJob(seen, "backup")).run(new Call("close"));
    }

    private static V1Job buildJob(Observed<Spec, Status> seen, String name) {
        var pod = new V1PodSpec()
                .restartPolicy("Never")
                .addContainersItem(new V1Container().name("main").image("shop:1"));
        return new V1Job()
                .metadata(seen.ownedMeta(name))
                .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod)));
    }
}
