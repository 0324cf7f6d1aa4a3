package io.operatorlib.enginetests.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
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
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import testsupport.Await;

/**
 * A namespace with an operator whose reconciler a test chooses, on the API server for tests or on a real one. JSON in its
 * arguments may have single quotes.
 */
public final class Workshop implements AutoCloseable {
    public record Spec(@Nullable String text) {}

    public record Status(
            @Nullable String phase,
            @Nullable Map<String, String> notes,
            @Nullable List<String> parents) {
        public static Status of(String phase) {
            return new Status(phase, null, null);
        }
    }

    public static final Kind<Spec, Status> APP = Kind.of("plans.example.com", "v1", "App", Spec.class, Status.class);
    public static final KindRef APPS = KindRef.of(APP);
    public static final KindRef MAPS = KindRef.assumed("v1", "ConfigMap");
    public static final KindRef DEPLOYMENTS = KindRef.assumed("apps/v1", "Deployment");

    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Duration LOOK = Duration.ofMillis(20);

    final KubeClient client;
    final String namespace;

    private final @Nullable Sim sim;
    private final KubeApi api;
    private final Scheduler scheduler;
    private final List<String> namespaces = new ArrayList<>();
    private final List<RunningOperator> running = new ArrayList<>();
    private final List<ApiRequest> writes = new CopyOnWriteArrayList<>();
    private final List<String> forbidden = new CopyOnWriteArrayList<>();
    private final Map<String, String> refusals = new ConcurrentHashMap<>();
    private volatile Predicate<ApiRequest> trap = _ -> false;
    private volatile UnaryOperator<ApiRequest> mutation = UnaryOperator.identity();

    private Workshop(@Nullable Sim sim, KubeApi api, Scheduler scheduler, String namespace) {
        this.sim = sim;
        this.api = api;
        this.scheduler = scheduler;
        this.namespace = namespace;
        this.client = new KubeClient(api);
        addNamespace();
    }

    /** Creates one more namespace, which later operators watch too. */
    public String addNamespace() {
        String name = namespace + "-b".repeat(namespaces.size());
        client.create(KindRef.assumed("v1", "Namespace"), "", json("{'metadata':{'name':'" + name + "'}}"), "user");
        namespaces.add(name);
        return name;
    }

    public static Workshop simulated() {
        var sim = Sim.seeded(1);
        sim.allowRepeatedEffects();
        return new Workshop(sim, ApiServer.create(sim.scheduler()).as(Caller.ADMIN), sim.scheduler(), "shop");
    }

    static Workshop simulatedWithGarbageCollector() {
        var sim = Sim.seeded(1);
        sim.allowRepeatedEffects();
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        cluster.collectGarbage();
        return new Workshop(sim, cluster.server().as(Caller.ADMIN), sim.scheduler(), "shop");
    }

    static Workshop on(KubeApi api, String namespace) {
        return new Workshop(null, api, new RealScheduler(), namespace);
    }

    public static JsonObject json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    /** Starts an operator with these controllers of {@link #APP}. */
    public void start(Controller<?, ?>... controllers) {
        var operator = Operator.named("apps").crd(Crd.hub(APP));
        for (Controller<?, ?> controller : controllers) {
            operator = operator.controller(controller);
        }
        start(operator);
    }

    public void start(Operator operator) {
        await("the operator is ready", launch(operator)::ready);
    }

    /** Starts an operator, which need not become ready. */
    RunningOperator launch(Operator operator) {
        int count = running.size();
        Operator here = operator.namespaces(List.copyOf(namespaces));
        if (sim == null) {
            running.add(here.start(OperatorEnvironment.of(watched(), scheduler)));
        } else {
            sim.process("operator-" + count, this::watched, ports -> running.add(here.start(ports.environment())));
        }
        await("the operator has started", () -> running.size() > count);
        return running.get(count);
    }

    /** Stops the operators. */
    void stop() {
        var stopped = new CopyOnWriteArrayList<Boolean>();
        for (RunningOperator operator : running) {
            scheduler.fork("stop", () -> {
                try {
                    stopped.add(operator.stop(DEADLINE));
                } catch (InterruptedException _) {
                    stopped.add(false);
                }
            });
        }
        await("the operators have stopped", () -> stopped.size() == running.size());
        assertThat(stopped).doesNotContain(false);
    }

    private KubeApi watched() {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                if (request.method().mutating()) {
                    writes.add(request);
                    for (var refusal : refusals.entrySet()) {
                        if (request.path().endsWith(refusal.getKey())) {
                            return ApiResponse.of(403, refusal.getValue());
                        }
                    }
                    if (trap.test(request)) {
                        trap = _ -> false;
                    }
                }
                return forbidden.stream().anyMatch(request.path()::contains)
                        ? ApiResponse.of(403, "{}")
                        : api.send(mutation.apply(request));
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return forbidden.stream().anyMatch(request.path()::contains)
                        ? new ForbiddenWatch(403, "{}")
                        : api.watch(request);
            }
        };
    }

    private record ForbiddenWatch(int status, String refusal) implements ApiWatch {
        @Override
        public Next next(Duration atMost) {
            return new Ended();
        }

        @Override
        public void close() {}
    }

    /** Refuses the operator's requests for a resource, such as {@code pods}. */
    public void forbid(String resource) {
        forbidden.add("/" + resource);
    }

    /** Ends what {@link #forbid} has begun. */
    public void allowAll() {
        forbidden.clear();
    }

    /** Answers the operator's writes to a path with this end with the code 403 and these fields of a Status. */
    public void refuse(String pathEnd, String fields) {
        JsonObject status = json(fields);
        status.addProperty("kind", "Status");
        refusals.put(pathEnd, status.toString());
    }

    /** Replaces a text in the objects that the operator applies, as a mutating webhook would. */
    void rewriteApplies(String text, String replacement) {
        mutation = request ->
                request.body().contains(text) && request.contentType().contains("apply-patch")
                        ? request.withBody(request.contentType(), request.body().replace(text, replacement))
                        : request;
    }

    /** Does something once, just before the operator's next write to a path with this end arrives. */
    void beforeWrite(String pathEnd, Runnable interference) {
        trap = request -> {
            boolean meant = request.path().endsWith(pathEnd);
            if (meant) {
                interference.run();
            }
            return meant;
        };
    }

    /** The number of the operator's writes to a path with this end. */
    public long writes(String pathEnd) {
        return writes.stream()
                .filter(request -> request.path().endsWith(pathEnd))
                .count();
    }

    void await(String what, BooleanSupplier holds) {
        if (sim != null) {
            sim.changed();
            sim.eventually(DEADLINE, what, holds);
            return;
        }
        Await.within(DEADLINE).every(LOOK).until(what, holds);
    }

    public void pass(Duration time) {
        try {
            if (sim == null) {
                scheduler.sleep(time);
            } else {
                sim.changed();
                sim.pass(time);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Creates or edits a resource, and waits until its generation is reconciled or has failed. */
    public void declare(String name, String text) {
        submit(name, text);
        await(
                name + " is reconciled",
                () -> Json.number(0, condition(name, "Reconciled"), "observedGeneration")
                        == Json.number(0, get(APPS, name), "metadata", "generation"));
    }

    /** Creates or edits a resource. */
    void submit(String name, String text) {
        client.apply(
                APPS,
                key(name),
                json("{'metadata':{'name':'" + name + "'},'spec':{'text':'" + text + "'}}"),
                "user",
                true);
    }

    /** Waits until the condition Reconciled of the resource {@code a} begins with this status and reason. */
    void awaitOutcome(String start) {
        await(start, () -> said("a", "Reconciled").startsWith(start));
    }

    /** Creates a saved object without its UID, owners and status. Velero then restores the managed fields. */
    void restore(KindRef kind, JsonObject saved, String into, boolean managedFields) {
        JsonObject object = saved.deepCopy();
        object.remove("status");
        Json.object(object, "metadata").keySet().retainAll(List.of("name", "labels", "annotations", "finalizers"));
        JsonObject created = client.create(kind, into, object, "restore");
        if (managedFields) {
            String entries = "{'metadata':{'managedFields':" + Json.at(saved, "metadata", "managedFields") + "}}";
            client.mergePatch(kind, Json.key(created), json(entries), "restore");
        }
    }

    ResourceKey key(String name) {
        return new ResourceKey(namespace, name);
    }

    /** An object; an empty one if it does not exist. */
    public JsonObject get(KindRef kind, String name) {
        return client.find(kind, key(name)).orElseGet(JsonObject::new);
    }

    public void create(KindRef kind, String object) {
        client.create(kind, namespace, json(object), "user");
    }

    public void patch(KindRef kind, String name, String patch) {
        client.mergePatch(kind, key(name), json(patch), "user");
    }

    public void patchStatus(KindRef kind, String name, String status) {
        client.mergePatch(kind, key(name), "status", json("{'status':" + status + "}"), "other");
    }

    /** A condition of a resource; an empty object if it has none. */
    JsonObject condition(String name, String type) {
        return condition(get(APPS, name), type);
    }

    static JsonObject condition(JsonObject object, String type) {
        return Json.objects(object, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    /** A condition of a resource as its status, reason and message. */
    public String said(String name, String type) {
        JsonObject condition = condition(name, type);
        return (Json.text(condition, "status") + " " + Json.text(condition, "reason") + ": "
                + Json.text(condition, "message"));
    }

    /** The Warning Events, as their reasons and messages. */
    List<String> warnings() {
        var found = new ArrayList<String>();
        client.list(
                ListQuery.all(KindRef.assumed("events.k8s.io/v1", "Event")).in(namespace),
                event -> found.add(Json.text(event, "reason") + ": " + Json.text(event, "note")));
        return found;
    }

    /** A Deployment of the resource's name, with one container. */
    public static V1Deployment deployment(Observed<?, ?> seen, V1Container container) {
        var labels = Map.of("app", "a");
        return new V1Deployment()
                .metadata(seen.ownedMeta(seen.meta().name()))
                .spec(new V1DeploymentSpec()
                        .selector(new V1LabelSelector().matchLabels(labels))
                        .template(new V1PodTemplateSpec()
                                .metadata(new V1ObjectMeta().labels(labels))
                                .spec(new V1PodSpec().addContainersItem(container.name("app")))));
    }

    public static String text(Observed<Spec, ?> seen) {
        return String.valueOf(seen.spec().text());
    }

    @Override
    public void close() {
        if (sim != null) {
            sim.close();
        } else {
            stop();
        }
    }
}
