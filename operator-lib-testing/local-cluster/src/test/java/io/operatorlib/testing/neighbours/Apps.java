package io.operatorlib.testing.neighbours;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Neighbour;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.function.Function;

/** What the example operators for an {@code App} share. An app has a ConfigMap with the name of its image. */
final class Apps {
    record Spec(String image, String secret) {}

    record Status(String image) {}

    static final Kind<Spec, Status> KIND = Kind.of("zoo.operatorlib.io", "v1", "App", Spec.class, Status.class);
    static final String WEB = "/apis/zoo.operatorlib.io/v1/namespaces/default/apps/web";
    static final String MANIFEST = """
                        {"apiVersion": "zoo.operatorlib.io/v1", "kind": "App", "metadata": {"name": "web",
                         "namespace": "default"}, "spec": {"image": "web:1", "secret": "login"}}""";
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/default/leases/apps";

    private Apps() {}

    static Controller<Spec, Status> controller() {
        return Controller.of(KIND).owns(V1ConfigMap.class);
    }

    static ChaosScenario<SimCluster> scenario(String name, Function<SimPorts, Controller<Spec, Status>> controller) {
        return withApp(ChaosScenario.of(
                name, ports -> operator(controller.apply(ports)).start(ports.environment())));
    }

    static ChaosScenario<SimCluster> replicated(String name, Function<SimPorts, Controller<Spec, Status>> controller) {
        return withApp(ChaosScenario.replicated(
                name,
                LEASE,
                ports -> operator(controller.apply(ports))
                        .leaderElection(LeaderElection.lease("apps")
                                .namespace("default")
                                .identity(ports.incarnation()))
                        .start(ports.environment())));
    }

    static ChaosScenario<SimCluster> withWorkloads(ChaosScenario<SimCluster> scenario) {
        return scenario.setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster));
    }

    static Operator operator(Controller<Spec, Status> controller) {
        return Operator.named("apps").crd(Crd.hub(KIND)).controller(controller);
    }

    /** The expectation is about the status only: the checks of the neighbours must find the rest. */
    static ChaosScenario<SimCluster> withApp(ChaosScenario<SimCluster> scenario) {
        return scenario.given(MANIFEST)
                .patch("upgrade", WEB, "{\"spec\": {\"image\": \"web:2\"}}")
                .quietFor(Duration.ofMinutes(3))
                .eventually(
                        "the status has the image",
                        cluster -> cluster.get(WEB)
                                .filter(app ->
                                        Json.text(app, "spec", "image").equals(Json.text(app, "status", "image")))
                                .isPresent());
    }

    static Plan<Status> reported(Observed<Spec, Status> seen) {
        return Plan.of(new Status(seen.spec().image()));
    }

    static V1ConfigMap settings(Observed<Spec, Status> seen, V1ObjectMeta meta) {
        return new V1ConfigMap().metadata(meta).putDataItem("image", seen.spec().image());
    }

    static Plan<Status> withSettings(Observed<Spec, Status> seen) {
        return reported(seen).apply(settings(seen, seen.childMeta("settings")));
    }

    static V1PodTemplateSpec template(Observed<Spec, Status> seen) {
        return new V1PodTemplateSpec()
                .metadata(new V1ObjectMeta().putLabelsItem("app", seen.meta().name()))
                .spec(new V1PodSpec()
                        .addContainersItem(
                                new V1Container().name("app").image(seen.spec().image())));
    }

    static V1LabelSelector selector(Observed<Spec, Status> seen) {
        return new V1LabelSelector().putMatchLabelsItem("app", seen.meta().name());
    }

    static V1Deployment deployment(Observed<Spec, Status> seen, V1PodTemplateSpec template) {
        return new V1Deployment()
                .metadata(seen.ownedMeta(seen.meta().name()))
                .spec(new V1DeploymentSpec()
                        .replicas(2)
                        .selector(selector(seen))
                        .template(template));
    }

    /** The scenario with only one of the neighbours. */
    static <W> ChaosScenario<W> beside(Neighbour only, ChaosScenario<W> scenario) {
        var reduced = scenario;
        for (Neighbour other : Neighbour.values()) {
            reduced = other == only ? reduced : reduced.withoutNeighbour(other, "another test has it");
        }
        return reduced;
    }
}
