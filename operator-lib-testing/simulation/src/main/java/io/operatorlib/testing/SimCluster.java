package io.operatorlib.testing;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.CommandResult;
import io.operatorlib.Kind;
import io.operatorlib.ObjectKind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorInternals;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Tracing;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.apiserver.RoleUse;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.internal.EscalationCheck;
import io.operatorlib.testing.internal.Manifests;
import io.operatorlib.testing.internal.SecondEdits;
import io.operatorlib.testing.internal.SimCallers;
import io.operatorlib.testing.internal.SimInstallation;
import io.operatorlib.testing.internal.api.ErrorStatus;
import io.operatorlib.testing.internal.api.SimPods;
import io.operatorlib.testing.internal.gc.GarbageCollector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A simulated Kubernetes cluster: an API server in memory, the operator, and a user who edits objects. The functions of
 * a chaos scenario get the cluster as their argument, to act as that user or to check the result:
 *
 * <pre>{@code
 * scenario.edit("the Service is deleted", cluster -> cluster.delete(V1Service.class, "hello"))
 *         .eventually("the Service exists", cluster -> cluster.get(V1Service.class, "hello").isPresent())
 * }</pre>
 *
 * <p>{@link #get} and {@link #list} read the server's state directly, without letting other threads run first. So you
 * can call both methods in expectations and invariants.
 *
 * <p>Methods that take a kind name an object as {@code "namespace/name"}, or as {@code "name"} if it is in {@code default} or
 * has no namespace.
 */
public final class SimCluster {
    /** How long a test waits until the API server serves the kind of an object. */
    private static final Duration SERVED = Duration.ofMinutes(5);

    /** The identity of an operator that may do everything. */
    public static final Caller OPERATOR = Caller.user("operator", Caller.MASTERS);

    /** One replica leads, and one waits. A third one would behave like the second. */
    private static final int REPLICAS = 2;

    private static final String JSON = "application/json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String MERGE = "application/merge-patch+json";

    final Sim sim;
    private final ApiServer server;
    private final KubeApi reader;
    private final KubeApi user;
    private final RoleUse roleUse;
    private final List<LoggedRequest> mutations = new ArrayList<>();
    private final Map<String, Integer> made = new TreeMap<>();
    private final Map<String, Integer> takenAway = new TreeMap<>();
    private final Set<String> inUse = new HashSet<>();
    private List<KindRef> collected = List.of();
    private Runnable onNewKind = () -> {};

    // see SimInternals
    final Caller operator;
    Tracing tracing = Tracing.NONE;
    boolean programsReadOnly;
    boolean dropsUnknownFields;
    boolean collects;
    List<Conversion<?, ?>> conversions = List.of();
    final SecondEdits secondEdits = new SecondEdits();
    final Set<String> byWorkloads = new HashSet<>();
    UnaryOperator<String> readFilter = UnaryOperator.identity();
    BiFunction<ApiRequest, ApiWatch, ApiWatch> watchFilter = (_, watch) -> watch;

    private SimCluster(Sim sim, Caller operator) {
        this.sim = sim;
        this.operator = operator;
        this.server = ApiServer.create(sim.scheduler());
        this.reader = server.as(Caller.ADMIN);
        this.user = sim.client(server.as(SimCallers.USER));
        this.roleUse = server.roleUse(operator);
        server.subresource(
                "pods",
                "exec",
                (_, _, _) -> ErrorStatus.response(
                        501, "NotImplemented", "a simulation runs no program: call SimCluster.onExec"));
        sim.knownCause =
                () -> EscalationCheck.describe(this).map(text -> text + "\n").orElse("");
        ApiServerInternals.observeWrites(server, request -> {
            if (isByOperator(request)) {
                mutations.add(request);
            }
        });
        sim.firstCluster = sim.firstCluster.or(() -> Optional.of(this));
        server.observe(request -> {
            if (request.made()) {
                count(request);
            }
            if (request.verb().equals("delete")
                    && request.changed()
                    && request.caller().equals(SimCallers.USER.name())) {
                takenAway.merge(request.qualifiedResource(), 1, Integer::sum);
            }
        });
    }

    private void count(LoggedRequest creation) {
        String resource = creation.qualifiedResource();
        if (creation.caller().equals(SimCallers.WORKLOADS.name())) {
            byWorkloads.add(resource + " " + new ResourceKey(creation.namespace(), creation.name()));
        } else if (!creation.caller().equals(SimCallers.NEIGHBOUR.name())) {
            made.merge(resource, 1, Integer::sum);
        }
        // each kind costs the garbage collector a thread, and Leases change all the time
        if (!creation.resource().equals("leases") && inUse.add(resource)) {
            collected = listKinds(kind -> inUse.contains(kind.resource()));
            onNewKind.run();
        }
    }

    /**
     * A new cluster.
     *
     * @param operator the identity of the operator's requests, which decides what it may do
     */
    public static SimCluster in(Sim sim, Caller operator) {
        return new SimCluster(sim, operator);
    }

    /**
     * A new cluster in which an operator runs as it is installed: with its generated roles, its conversions and its admission
     * webhooks.
     *
     * <pre>{@code
     * SimCluster.running(sim, ports -> SiteOperator.operator(new SimulatedDns(records, ports)))
     * }</pre>
     *
     * @param operator is called once for the installation, and once for each start
     */
    public static SimCluster running(Sim sim, Function<SimPorts, Operator> operator) {
        var definition = new OperatorInternals(operator.apply(sim.ports()));
        var installation = new SimInstallation(definition);
        var cluster = new SimCluster(sim, installation.account());
        // only Checks reads what a second call changes, and only its runs follow calls
        boolean repeatsEdits = sim.kernel.external().followsCalls();
        installation.install(cluster.server, repeatsEdits ? Optional.of(cluster.secondEdits) : Optional.empty());
        cluster.conversions = definition.conversions();
        cluster.operator(
                ports -> new OperatorInternals(operator.apply(ports)).start(ports.environment()),
                request -> !definition.elects() || !request.path().contains("/leases"));
        return cluster;
    }

    /** Serves a kind of another project without its CRD file. The API server then neither validates its objects nor sets defaults. */
    public void serve(ObjectKind<?> kind) {
        if (!serves(kind.apiVersion(), kind.kind())) {
            create(Manifests.openCrd(KindRef.of(kind)));
        }
    }

    /**
     * Answers the commands of a {@link io.operatorlib.PodClient} with a model of the program. The pod's status must show the container as running,
     * as it does with {@code SimulatedWorkloads}. Each command of an action is a crash point.
     *
     * @param model returns the result. If it returns none, the command hangs until its timeout, or until it is killed with its pod
     */
    public void onExec(BiFunction<V1Pod, PodCommand, Optional<CommandResult>> model) {
        server.subresource("pods", "exec", new SimPods(sim.scheduler(), this::get).serveExec(model));
    }

    /**
     * Answers requests for the logs of pods.
     *
     * @param model gets the pod and the name of a container, and returns the whole log
     */
    public void onLog(BiFunction<V1Pod, String, String> model) {
        server.subresource("pods", "log", new SimPods(sim.scheduler(), this::get).serveLog(model));
    }

    /** The API server. */
    public ApiServer server() {
        return server;
    }

    /** Starts the operator, and restarts it after each crash. */
    public void operator(Program program) {
        operator(program, _ -> true);
    }

    /**
     * Starts the operator, or one more replica of it, and restarts it after each crash.
     *
     * @param counts which of its writes count as effects; see {@link Sim#operator(java.util.function.Supplier, Program,
     *     Predicate)}
     */
    public void operator(Program program, Predicate<ApiRequest> counts) {
        sim.operator(
                OperatorConnection::new,
                ports -> {
                    ports.tracing = (controller, namespace, name) -> tracing.reconcile(controller, namespace, name);
                    program.start(ports);
                },
                counts);
    }

    private final class OperatorConnection implements KubeApi {
        @Override
        public ApiResponse send(ApiRequest request) {
            return server.handle(operator, request);
        }

        @Override
        public ApiWatch watch(ApiRequest request) {
            return watchFilter.apply(request, server.watch(operator, request));
        }
    }

    /**
     * Starts two replicas of an operator that elects a leader, and restarts each after each crash. Writes to Leases do not
     * count as effects.
     */
    public void replicas(Program program) {
        for (int i = 0; i < REPLICAS; i++) {
            operator(program, request -> !request.path().contains("/leases"));
        }
    }

    /** Starts a program that never crashes and may do everything, for example a controller of built-in kinds. */
    public void program(String name, Program program) {
        program(name, Caller.ADMIN, program);
    }

    void program(String name, Caller caller, Program program) {
        KubeApi connection = new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return programsReadOnly && request.method().mutating()
                        ? ApiResponse.of(503, "{}")
                        : server.handle(caller, request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return server.watch(caller, request);
            }
        };
        sim.program(name, () -> connection, program);
    }

    /**
     * Starts the garbage collector, unless it runs already. It deletes objects whose owners are gone, and serves the
     * propagation policies {@code Foreground} and {@code Orphan}. It also empties and removes deleted Namespaces.
     * Without it, children outlive their owners, and a deleted Namespace stays.
     *
     * <pre>{@code
     * scenario.setup((sim, cluster, choice) -> cluster.collectGarbage())
     * }</pre>
     */
    public void collectGarbage() {
        if (!collects) {
            collects = true;
            program(
                    "garbage-collector",
                    SimCallers.GARBAGE_COLLECTOR,
                    ports -> new GarbageCollector(ports.kubeApi(), ports.scheduler(), () -> collected)
                            .deletingNamespaces(this::listKindsWithObjects)
                            .toldOfKinds(wake -> onNewKind = wake)
                            .run());
        }
    }

    private List<KindRef> listKindsWithObjects() {
        return listKinds(kind -> !ApiServerInternals.list(server, kind).isEmpty());
    }

    private List<KindRef> listKinds(Predicate<ServedKind> wanted) {
        return server.served().stream()
                .filter(kind -> kind.version().equals(kind.storageVersion()) && wanted.test(kind))
                .map(kind -> new KindRef(kind.group(), kind.version(), kind.kind(), kind.plural(), kind.namespaced()))
                .toList();
    }

    /** Which permissions the operator has used, and which it lacked. */
    public RoleUse roleUse() {
        return roleUse;
    }

    /** The writes of the operator that reached the server, in order, including rejected ones. */
    public List<LoggedRequest> mutationsByOperator() {
        return List.copyOf(mutations);
    }

    /**
     * How many objects of each resource, {@code plural.group}, were created so far, by the operator and all others except
     * simulated workloads and neighbours.
     */
    public Map<String, Integer> made() {
        return new TreeMap<>(made);
    }

    /**
     * How many objects of each resource the user has deleted so far.
     *
     * @hidden
     */
    public Map<String, Integer> takenAway() {
        return new TreeMap<>(takenAway);
    }

    /** Whether the operator sent a request. */
    public boolean isByOperator(LoggedRequest request) {
        return request.caller().equals(operator.name());
    }

    /** Waits until the API server serves a kind. */
    void awaitServed(String apiVersion, String kind) {
        sim.eventually(
                SERVED,
                "served: \"" + kind + "\" of " + apiVersion
                        + " (for another project's kind, call SimCluster.serve first)",
                () -> serves(apiVersion, kind));
    }

    private boolean serves(String apiVersion, String kind) {
        return server().served().stream()
                .anyMatch(served ->
                        served.apiVersion().equals(apiVersion) && served.kind().equals(kind));
    }

    /** Creates a resource as the user, as soon as the API server serves its kind. */
    public <S> void create(Kind<S, ?> kind, String name, S spec) {
        awaitServed(kind.apiVersion(), kind.kind());
        create(Manifests.of(kind, name, spec));
    }

    /** Creates an object as the user. The manifest has {@code apiVersion} and {@code kind}; the default namespace is {@code default}. */
    public JsonObject create(JsonObject manifest) {
        return create(collectionOf(manifest), manifest.toString());
    }

    void createStrictly(JsonObject manifest) {
        changed(ApiRequest.of(ApiRequest.Method.POST, collectionOf(manifest))
                .with("fieldValidation", dropsUnknownFields ? "Ignore" : "Strict")
                .withBody(JSON, manifest.toString()));
    }

    private String collectionOf(JsonObject manifest) {
        var meta = manifest.getAsJsonObject("metadata");
        var kind = server.served().stream()
                .filter(served -> apiVersion(served).equals(text(manifest, "apiVersion"))
                        && served.kind().equals(text(manifest, "kind")))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the API server does not serve the kind of " + manifest));
        var root = kind.group().isEmpty() ? "/api/" : "/apis/";
        var namespace = Json.text(meta, "namespace");
        var place = kind.namespaced() ? "/namespaces/" + (namespace.isEmpty() ? Manifests.NAMESPACE : namespace) : "";
        return root + apiVersion(kind) + place + "/" + kind.plural();
    }

    private static String apiVersion(ServedKind kind) {
        return kind.group().isEmpty() ? kind.version() : kind.group() + "/" + kind.version();
    }

    private static String text(JsonObject object, String field) {
        return object.has(field) ? object.get(field).getAsString() : "";
    }

    /** Creates an object as the user. It is an error if the object exists. */
    public JsonObject create(String collection, String json) {
        return changed(ApiRequest.of(ApiRequest.Method.POST, collection).withBody(JSON, json));
    }

    /** Applies an object as the user, by server-side apply. */
    public JsonObject apply(String path, String json) {
        return changed(ApiRequest.of(ApiRequest.Method.PATCH, path)
                .with("fieldManager", "user")
                .with("force", "true")
                .withBody(APPLY, json));
    }

    /** Patches an object as the user, by a JSON merge patch. */
    public JsonObject patch(String path, String json) {
        return changed(ApiRequest.of(ApiRequest.Method.PATCH, path).withBody(MERGE, json));
    }

    /**
     * Patches an object as the user, if it exists.
     *
     * @return whether the server accepted the patch
     */
    public boolean patchIfThere(String path, String json) {
        try (var reply = user.send(ApiRequest.of(ApiRequest.Method.PATCH, path).withBody(MERGE, json))) {
            return reply.ok();
        }
    }

    /** Changes the spec of an existing resource as the user. Fields that the Java type lacks stay, unless they are in a changed list. */
    public <S> void edit(Kind<S, ?> kind, String name, UnaryOperator<S> change) {
        S spec = get(kind, name)
                .orElseThrow(() -> new IllegalStateException("cannot edit the " + kind.kind() + " " + name
                        + ": it does not exist. If another edit deletes it, use SimCluster.patchIfThere"))
                .spec();
        JsonObject before = Manifests.of(kind, name, spec); // first, because the function may modify its argument
        patch(
                path(KindRef.of(kind), name),
                Json.diff(before, Manifests.of(kind, name, change.apply(spec))).toString());
    }

    private static String path(KindRef kind, String name) {
        return kind.path(Manifests.key(kind, name));
    }

    /** Deletes a custom resource as the user, if it exists. */
    public void delete(ObjectKind<?> kind, String name) {
        delete(path(KindRef.of(kind), name));
    }

    /** Deletes an object of a built-in kind as the user, if it exists. */
    public void delete(Class<? extends KubernetesObject> type, String name) {
        delete(path(BuiltInKinds.of(type), name));
    }

    /** Deletes an object as the user, if it exists. */
    public void delete(String path) {
        try (var reply = user.send(ApiRequest.of(ApiRequest.Method.DELETE, path))) {
            if (!reply.ok() && reply.status() != 404) {
                throw new IllegalStateException("DELETE " + path + ": " + reply.text());
            }
        }
    }

    /**
     * Evicts a pod as the user, like a drain of its node.
     *
     * @return false if the pod does not exist or its PodDisruptionBudget does not allow it
     */
    public boolean evict(String path) {
        var eviction = "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \""
                + path.substring(path.lastIndexOf('/') + 1) + "\"}}";
        var request = ApiRequest.of(ApiRequest.Method.POST, path + "/eviction").withBody(JSON, eviction);
        try (var reply = user.send(request)) {
            if (!reply.ok() && reply.status() != 404 && reply.status() != 429) {
                throw new IllegalStateException(request + ": " + reply.text());
            }
            return reply.ok();
        }
    }

    private JsonObject changed(ApiRequest request) {
        try (var reply = user.send(request)) {
            if (!reply.ok()) {
                throw new IllegalStateException(request + ": " + reply.text());
            }
            return object(reply.text());
        }
    }

    /** The current state of an object; empty if it does not exist. */
    public Optional<JsonObject> get(String path) {
        try (var reply = reader.send(ApiRequest.of(ApiRequest.Method.GET, path))) {
            return reply.ok() ? Optional.of(object(readFilter.apply(reply.text()))) : Optional.empty();
        }
    }

    /** The current state of a custom resource; empty if it does not exist. */
    public <O extends KubernetesObject> Optional<O> get(ObjectKind<O> kind, String name) {
        return read(Selection.of(kind), name);
    }

    /** The current state of an object of a built-in kind; empty if it does not exist. */
    public <O extends KubernetesObject> Optional<O> get(Class<O> type, String name) {
        return read(Selection.of(type), name);
    }

    private <O extends KubernetesObject> Optional<O> read(Selection<O, O> selection, String name) {
        var request = ApiRequest.of(ApiRequest.Method.GET, path(KindRef.of(selection), name));
        try (var reply = reader.send(request)) {
            if (reply.status() == 404) {
                return Optional.empty();
            }
            if (!reply.ok()) {
                throw new IllegalStateException(request + ": " + reply.text());
            }
            return Optional.of(ObjectCodec.decode(Codec.SHARED, selection, object(readFilter.apply(reply.text()))));
        }
    }

    /** The objects of a built-in kind in all namespaces, ordered by namespace and name. */
    public <O extends KubernetesObject> List<O> list(Class<O> type) {
        Selection<O, O> selection = Selection.of(type);
        return list(KindRef.of(selection).collection("")).stream()
                .map(json -> ObjectCodec.decode(Codec.SHARED, selection, json))
                .toList();
    }

    /** The objects of a collection, ordered by name; none if the server does not know the kind. */
    public List<JsonObject> list(String collection) {
        var items = get(collection).map(list -> list.getAsJsonArray("items")).orElse(new JsonArray());
        var objects = new ArrayList<JsonObject>();
        items.forEach(item -> objects.add(item.getAsJsonObject()));
        return objects;
    }

    /**
     * Whether a custom resource exists and has the condition {@code Ready=True} for its present spec. As for {@code kubectl wait},
     * a condition of a former generation does not count.
     *
     * <pre>{@code
     * scenario.eventually("the wiki is ready", cluster -> cluster.isReady(WIKI, "team"))
     * }</pre>
     */
    public boolean isReady(ObjectKind<?> kind, String name) {
        JsonObject object = get(path(KindRef.of(kind), name)).orElseGet(JsonObject::new);
        long generation = Json.number(0, object, "metadata", "generation");
        long ofStatus = Json.number(generation, object, "status", "observedGeneration");
        return Json.objects(object, "status", "conditions").stream()
                .anyMatch(condition -> Json.text(condition, "type").equals("Ready")
                        && Json.text(condition, "status").equals("True")
                        && Json.number(ofStatus, condition, "observedGeneration") == generation);
    }

    /** Whether an object has a condition of this type with status {@code True}, of any generation. See also {@link #isReady}. */
    public static boolean holds(JsonObject object, String condition) {
        var status = object.getAsJsonObject("status");
        if (status == null || !status.has("conditions")) {
            return false;
        }
        for (var item : status.getAsJsonArray("conditions")) {
            var one = item.getAsJsonObject();
            if (one.get("type").getAsString().equals(condition)) {
                return one.get("status").getAsString().equals("True");
            }
        }
        return false;
    }

    private static JsonObject object(String json) {
        return JsonValues.parseReply(json);
    }
}
