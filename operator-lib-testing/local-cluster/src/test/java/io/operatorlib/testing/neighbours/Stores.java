package io.operatorlib.testing.neighbours;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the example operators for a {@code Store} share. A store has an image, and an optional search server that a Job fills. */
final class Stores {
    record Spec(String image, boolean search, @Nullable String banner) {}

    record Status(String image) {}

    record Register(boolean present) implements ExternalAction {}

    static final Kind<Spec, Status> KIND = Kind.of("zoo.operatorlib.io", "v1", "Store", Spec.class, Status.class);

    private Stores() {}

    static ChaosScenario<SimCluster> scenario(Reconciler<Spec, Status> reconciler) {
        return scenario(ControllerOptions.of(KIND), () -> reconciler);
    }

    /** The expectation is about the status only: the checks of the user actions must find the rest. */
    static ChaosScenario<SimCluster> scenario(
            ControllerOptions options, Supplier<Reconciler<Spec, Status>> atEachStart) {
        return ChaosScenario.of(
                        "store",
                        ports -> Operator.named("stores")
                                .crd(Crd.hub(KIND))
                                .controller(Controller.of(KIND)
                                        .owns(V1ConfigMap.class)
                                        .owns(V1Secret.class)
                                        .owns(V1Pod.class)
                                        .owns(V1Service.class)
                                        .owns(V1Job.class)
                                        .owns(V1Deployment.class)
                                        .owns(V1PersistentVolumeClaim.class)
                                        .looksUp(
                                                V1ConfigMap.class,
                                                seen -> Set.of(seen.meta().name() + "-settings"))
                                        .handles(Register.class, (_, _, _) -> {})
                                        .reconcile(atEachStart.get()))
                                .options(options)
                                .start(ports.environment()))
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(cluster))
                .given(KIND, "books", new Spec("store:1", true, "sale"))
                .edit("upgrade", KIND, "books", spec -> new Spec("store:2", spec.search(), spec.banner()))
                .quietFor(Duration.ofMinutes(1))
                .convergesWithin(Duration.ofMinutes(1))
                .eventually(
                        "the status has the image",
                        cluster -> cluster.get("/apis/zoo.operatorlib.io/v1/namespaces/default/stores/books")
                                .filter(store ->
                                        Json.text(store, "spec", "image").equals(Json.text(store, "status", "image")))
                                .isPresent());
    }

    static Plan<Status> report(Observed<Spec, Status> seen) {
        return Plan.of(new Status(seen.spec().image()));
    }

    static V1ConfigMap settings(Observed<Spec, Status> seen, String value) {
        return new V1ConfigMap().metadata(seen.childMeta("settings")).putDataItem("value", value);
    }

    static V1PodSpec podSpec(String image) {
        return new V1PodSpec().addContainersItem(new V1Container().name("app").image(image));
    }

    static V1Pod pod(Observed<Spec, Status> seen, String image) {
        return new V1Pod().metadata(seen.childMeta("server")).spec(podSpec(image));
    }

    static Plan<Status> withSearch(Observed<Spec, Status> seen) {
        return seen.spec().search()
                ? report(seen).apply(search(seen)).apply(fill(seen)).prune()
                : report(seen).prune();
    }

    /** Its own record of the Job outlives the server that the Job has filled. */
    static Plan<Status> withSearchFilledOnce(Observed<Spec, Status> seen) {
        if (!seen.spec().search()) {
            return report(seen).prune();
        }
        var plan = report(seen).apply(search(seen));
        return seen.remembered("filled").isPresent()
                ? plan
                : plan.applyAndWait(fill(seen)).remember("filled", "yes");
    }

    private static Rollout search(Observed<Spec, Status> seen) {
        return Rollout.of(
                seen,
                Resources.deployment(
                        seen.childMeta("search"),
                        Map.of("store", seen.meta().name()),
                        1,
                        new V1PodTemplateSpec().spec(podSpec(seen.spec().image()))));
    }

    private static Rollout fill(Observed<Spec, Status> seen) {
        var pod = new V1PodTemplateSpec().spec(podSpec("fill:1").restartPolicy("Never"));
        return Rollout.of(seen, new V1Job().metadata(seen.childMeta("fill")).spec(new V1JobSpec().template(pod)));
    }

    static Rollout web(Observed<Spec, Status> seen) {
        return Rollout.of(
                seen,
                Resources.deployment(
                        seen.childMeta("web"),
                        Map.of("app", "web", "store", seen.meta().name()),
                        1,
                        new V1PodTemplateSpec().spec(podSpec(seen.spec().image()))));
    }
}
