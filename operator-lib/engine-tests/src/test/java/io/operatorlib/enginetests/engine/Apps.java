package io.operatorlib.enginetests.engine;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.micrometer.core.instrument.MeterRegistry;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A simulated cluster with an operator for the kind App. Pods with the image {@code broken} fail, and so does the call {@code fail}. */
public final class Apps implements AutoCloseable {
    public record Spec(String text) {}

    public record Status(int count) {}

    public record Call(String what) implements ExternalAction {}

    public static final Kind<Spec, Status> APP = Kind.of("rules.example.com", "v1", "App", Spec.class, Status.class);
    public static final String PATH = "/apis/rules.example.com/v1/namespaces/default/apps";
    public static final String FINALIZER = "example.com/data";

    public final Sim sim = Sim.seeded(1);
    public final List<String> calls = new ArrayList<>();
    public final Set<String> brokenImages = new HashSet<>(Set.of("broken"));
    public final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    public UnaryOperator<OperatorEnvironment> surroundings = environment -> environment;
    private final List<OperatorEnvironment> environments = new ArrayList<>();
    private final List<Operator> releases = new ArrayList<>();
    private final List<RunningOperator> processes = new ArrayList<>();

    public Apps() {
        sim.allowRepeatedEffects();
        SimulatedWorkloads.addTo(
                cluster, pod -> brokenImages.contains(pod.getContainers().get(0).getImage()));
        cluster.collectGarbage();
    }

    public static Controller<Spec, Status> controller() {
        return Controller.of(APP)
                .owns(V1ConfigMap.class)
                .owns(V1Secret.class)
                .owns(V1Deployment.class)
                .owns(V1Job.class)
                .owns(V1PersistentVolumeClaim.class);
    }

    public void start(Reconciler<Spec, Status> reconciler) {
        start(controller().reconcile(reconciler));
    }

    /** Starts an operator, in place of the one that runs. */
    public void start(Controller<?, ?>... controllers) {
        start(ControllerOptions.of(controllers[0].kind()), controllers);
    }

    public void start(ControllerOptions options, Controller<?, ?>... controllers) {
        var operator = Operator.named("apps").crd(Crd.hub(controllers[0].kind()));
        for (Controller<?, ?> controller : controllers) {
            operator = operator.controller(controller.handles(Call.class, (call, _, _) -> {
                if (call.what().equals("fail")) {
                    throw new ActionRejectedException("Refused", "the test asks for it");
                }
                calls.add(call.what());
                if (call.what().equals("time-out")) {
                    throw new IOException("the reply was lost");
                }
            }));
        }
        releases.add(operator.options(options));
        if (releases.size() == 1) {
            cluster.operator(ports -> {
                environments.add(surroundings.apply(ports.environment()));
                processes.add(Iterables.getLast(releases).start(Iterables.getLast(environments)));
            });
        } else {
            sim.crash();
        }
        settle();
    }

    /** Creates or edits a resource, and lets all that follows happen. */
    public void declare(String name, String text) {
        if (exists(name)) {
            cluster.edit(APP, name, _ -> new Spec(text));
        } else {
            cluster.create(APP, name, new Spec(text));
        }
        settle();
    }

    public void delete(String name) {
        cluster.delete(APP, name);
        settle();
    }

    /** Merges JSON, which may have single quotes, into the metadata of a resource. */
    public void patchMetadata(String name, String json) {
        cluster.patch(PATH + "/" + name, "{\"metadata\":" + json.replace('\'', '"') + "}");
        settle();
    }

    /** What {@code kubectl get -o yaml} prints, without the fields that the server sets, and with this name. */
    public JsonObject export(String name, String newName) {
        JsonObject object = get(name).deepCopy();
        object.remove("status");
        Json.object(object, "metadata").keySet().retainAll(List.of("labels", "annotations", "finalizers"));
        Json.object(object, "metadata").addProperty("name", newName);
        return object;
    }

    public void create(JsonObject export) {
        cluster.create(PATH, export.toString());
        settle();
    }

    public MeterRegistry meters() {
        return Iterables.getLast(environments).meterRegistry();
    }

    public Scheduler scheduler() {
        return Iterables.getLast(environments).scheduler();
    }

    public void settle() {
        sim.pass(Duration.ofSeconds(90));
    }

    public JsonObject get(String name) {
        return cluster.get(PATH + "/" + name).orElseGet(JsonObject::new);
    }

    public boolean exists(String name) {
        return !get(name).isEmpty();
    }

    public boolean has(Class<? extends KubernetesObject> type, String name) {
        return cluster.get(type, name)
                .filter(object -> object.getMetadata().getDeletionTimestamp() == null)
                .isPresent();
    }

    public int countJobs() {
        return cluster.made().getOrDefault("jobs.batch", 0);
    }

    public String readSecret(String name, String key) {
        return new String(
                cluster.get(V1Secret.class, name).orElseThrow().getData().get(key), StandardCharsets.UTF_8);
    }

    /** A condition as its status, reason and message. */
    public String condition(String name, String type) {
        return Json.objects(get(name), "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type))
                .map(condition -> Json.text(condition, "status") + " " + Json.text(condition, "reason") + ": "
                        + Json.text(condition, "message"))
                .findFirst()
                .orElse("");
    }

    public String reconciled(String name) {
        return condition(name, "Reconciled");
    }

    public List<String> eventReasons() {
        return cluster.list("/api/v1/namespaces/default/events").stream()
                .map(event -> Json.text(event, "reason"))
                .toList();
    }

    public String explain(String name) {
        return Iterables.getLast(processes)
                .explain("apps", new ResourceKey("default", name))
                .orElseThrow();
    }

    public static Plan<Status> plan() {
        return Plan.of(new Status(0));
    }

    public static V1ConfigMap map(Observed<?, ?> seen, String suffix) {
        return new V1ConfigMap().metadata(seen.childMeta(suffix));
    }

    public static V1PersistentVolumeClaim claim(Observed<?, ?> seen, String suffix) {
        return Resources.persistentVolumeClaim(seen.childMeta(suffix), "1Gi", null);
    }

    public static GeneratedSecret login(Observed<?, ?> seen) {
        return GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password");
    }

    public static Rollout server(Observed<?, ?> seen, String image) {
        return Rollout.of(
                seen,
                Resources.deployment(
                        seen.childMeta("server"), Map.of("app", seen.meta().name()), 1, pods(image, "Always")));
    }

    public static Rollout job(Observed<?, ?> seen, String image) {
        return Rollout.of(seen, plainJob(seen.childMeta("job"), image));
    }

    public static V1Job plainJob(V1ObjectMeta meta, String image) {
        return new V1Job().metadata(meta).spec(new V1JobSpec().backoffLimit(0).template(pods(image, "Never")));
    }

    public static V1PodTemplateSpec pods(String image, String restartPolicy) {
        return new V1PodTemplateSpec()
                .spec(new V1PodSpec()
                        .restartPolicy(restartPolicy)
                        .addContainersItem(new V1Container().name("app").image(image)));
    }

    @Override
    public void close() {
        sim.close();
    }
}
