package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.kinds.Discovery;
import io.operatorlib.testing.apiserver.internal.kinds.Kinds;
import io.operatorlib.testing.apiserver.internal.kinds.KubernetesRules;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.verbs.Rbac;
import io.operatorlib.testing.apiserver.internal.verbs.Reply;
import io.operatorlib.testing.apiserver.internal.verbs.Verbs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes API server in memory.
 *
 * <p><b>Flow.</b> The request's path selects a kind and a verb, and RBAC authorizes the caller. The verb reads the
 * store, or computes the object's next state and stores it. Watches read the store's history.
 *
 * <p><b>Guarantees.</b> Thread-safe. Time, UIDs and generated names come from the scheduler alone, so the same requests
 * in the same order have the same replies. A feature that is not supported is refused with an error that names it.
 *
 * <p><b>Limits.</b> Objects are in memory only. Garbage collection and Deployments need controllers, as with a real API
 * server.
 */
public final class ApiServer {
    final Store store;
    final Kinds kinds;
    private final Rbac rbac;
    final Verbs verbs;
    final RequestLog log = new RequestLog();
    private final InProcessWebhooks webhooks = new InProcessWebhooks();
    private final Map<String, Subresource> subresources = new ConcurrentHashMap<>();
    private volatile @Nullable PodConnections connections;

    private ApiServer(Scheduler scheduler) {
        store = new Store(scheduler);
        kinds = new Kinds(KubernetesRules.shared(), () -> webhooks);
        rbac = new Rbac(store);
        verbs = new Verbs(scheduler, store, kinds, rbac, () -> webhooks);
    }

    /** Creates a server with the namespaces and roles that every cluster has. */
    public static ApiServer create(Scheduler scheduler) {
        var server = new ApiServer(scheduler);
        InitialObjects.create(request -> server.handle(Caller.ADMIN, request));
        return server;
    }

    /** A client that calls this server directly, as the given user. */
    public KubeApi as(Caller caller) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return handle(caller, request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return ApiServer.this.watch(caller, request);
            }
        };
    }

    /** Answers one request that is not a watch. */
    public ApiResponse handle(Caller caller, ApiRequest request) {
        Call call = Call.of(request).orElse(null);
        if (call == null) {
            return document(caller, request);
        }
        try {
            rbac.check(caller, call);
            ServedKind kind = kind(call);
            Subresource external = subresources.get(kind.resource() + "/" + call.subresource());
            if (external != null) {
                return external(caller, call, kind, external);
            }
            Reply reply = verbs.answer(caller, call, kind);
            log.add(caller, call, reply);
            return reply.response();
        } catch (ApiError e) {
            Reply reply = Reply.of(e);
            log.add(caller, call, reply);
            return reply.response();
        }
    }

    private ApiResponse document(Caller caller, ApiRequest request) {
        Optional<String> document = request.method().mutating() ? Optional.empty() : readDocument(request.path());
        return document.isEmpty()
                ? Reply.of(ApiError.noSuchPath()).response()
                : refusal(caller, "get", request.path())
                        .orElseGet(() -> Reply.ok(document.get()).response());
    }

    private Optional<String> readDocument(String path) {
        return switch (path) {
            case "/version", "/version/" -> Optional.of(Discovery.version().toString());
            case "/healthz", "/livez", "/readyz" -> Optional.of("ok");
            default -> discovery(path).map(JsonObject::toString);
        };
    }

    private ApiResponse external(Caller caller, Call call, ServedKind kind, Subresource handler) {
        JsonObject object =
                verbs.reads().find(kind, call.namespace(), call.name()).json(kind);
        ApiResponse response = handler.serve(caller, call.request(), object);
        log.add(caller, call, new Reply(response.status(), "", false, "", List.of()));
        return response;
    }

    /** Opens a watch; a refusal is the stream's status. Threads that read it wait through the server's scheduler. */
    public ApiWatch watch(Caller caller, ApiRequest request) {
        Call call = Call.of(request).orElse(null);
        if (call == null) {
            return new RefusedWatch(ApiError.noSuchPath());
        }
        try {
            if (!call.verb().equals("watch")) {
                throw ApiError.badRequest("not a watch: " + request);
            }
            rbac.check(caller, call);
            ApiWatch stream = verbs.watches().open(call, kind(call));
            log.add(caller, call, Reply.ok(""));
            return stream;
        } catch (ApiError e) {
            log.add(caller, call, Reply.of(e));
            return new RefusedWatch(e);
        }
    }

    /** A watch that was refused. */
    private record RefusedWatch(ApiError error) implements ApiWatch {
        @Override
        public int status() {
            return error.code();
        }

        @Override
        public String refusal() {
            return error.body();
        }

        @Override
        public Next next(Duration atMost) {
            return new Ended();
        }

        @Override
        public void close() {}
    }

    private ServedKind kind(Call call) {
        return kinds.find(call.group(), call.version(), call.resource())
                .orElseThrow(() ->
                        kinds.serves(call.group(), call.version()) ? ApiError.noSuchPath() : ApiError.noSuchPage());
    }

    /**
     * Checks whether a caller may read a path that belongs to no resource, for example {@code /version}.
     *
     * @param verb the HTTP method in lower case
     * @return the error reply; empty if access is allowed
     */
    public Optional<ApiResponse> refusal(Caller caller, String verb, String path) {
        try {
            rbac.checkPath(caller, verb, path);
            return Optional.empty();
        } catch (ApiError e) {
            return Optional.of(Reply.of(e).response());
        }
    }

    /** The service account to which this server issued the token; empty if the token is not valid. */
    public Optional<Caller> caller(String token) {
        return verbs.tokens().caller(token);
    }

    /**
     * Registers a handler for a subresource, for example {@code log} of {@code pods}.
     *
     * @param resource {@code plural.group}, or the bare plural in the core group
     */
    public void subresource(String resource, String name, Subresource handler) {
        subresources.put(resource + "/" + name, handler);
    }

    /** Sets the client that calls webhooks. */
    public void webhooks(Webhooks caller) {
        webhooks.others(caller);
    }

    /**
     * Answers the calls of one webhook in this process. Other webhooks are still called through the {@linkplain #webhooks
     * client}.
     *
     * @param url as in the {@code clientConfig} of the webhook's configuration
     * @param answer turns the JSON of a review into that of its reply
     */
    public void webhook(String url, UnaryOperator<String> answer) {
        webhooks.answer(url, answer);
    }

    /**
     * Installs an admission webhook for all namespaces, which this server calls directly, without a network or certificates.
     * For simulations, in which operators serve no webhooks.
     */
    public void admission(AdmissionWebhook<?> webhook) {
        webhooks.install(as(Caller.ADMIN), webhook);
    }

    /** Sets the handler of {@code exec} and {@code portforward}. */
    public void connections(PodConnections podConnections) {
        connections = podConnections;
    }

    /**
     * Authorizes a connection to a pod.
     *
     * @param request a request for a subresource that is a connection, for example {@code exec}
     */
    public Connection connect(Caller caller, ApiRequest request) {
        Call call = Call.of(request).orElseThrow();
        Reply reply;
        try {
            rbac.check(caller, call);
            JsonObject pod = verbs.reads()
                    .find(kind(call), call.namespace(), call.name())
                    .json();
            if (Json.text(pod, "spec", "nodeName").isEmpty()) {
                throw ApiError.badRequest("pod " + call.name() + " does not have a host assigned");
            }
            PodConnections serving = connections;
            if (serving == null) {
                throw ApiError.notImplemented("the subresource " + call.qualifiedResource());
            }
            log.add(caller, call, new Reply(101, "", false, "", List.of()));
            return new Connection.Allowed(pod, serving);
        } catch (ApiError e) {
            reply = Reply.of(e);
        }
        log.add(caller, call, reply);
        return new Connection.Refused(reply.response());
    }

    /** The kinds that are served now, ordered by group, version and plural. */
    public List<ServedKind> served() {
        return kinds.all();
    }

    /** What the server says that it serves: the document at {@code /api}, {@code /apis} or a path below; empty if none. */
    public Optional<JsonObject> discovery(String path) {
        return new Discovery(served()).document(path);
    }

    /**
     * All kinds in one document of {@code apidiscovery.k8s.io}.
     *
     * @param core whether those of the core group, or those of all others
     */
    public JsonObject aggregatedDiscovery(boolean core) {
        return new Discovery(served()).aggregated(core);
    }

    /** The revision of the last change. */
    public long revision() {
        return store.revision();
    }

    /** Forgets all past changes, as a compaction of etcd does. Requests for an older revision then fail with 410. */
    public void compact() {
        store.compact();
    }

    /** Takes a backup. The returned function restores it, revision included, like a restored etcd. */
    public Runnable backup() {
        Store.Backup backup = store.backup();
        return () -> store.restore(backup);
    }

    /**
     * Calls the observer for each request, after it was processed and before its caller has the reply. No lock is held.
     */
    public void observe(Consumer<LoggedRequest> observer) {
        log.observe(observer);
    }

    /** Starts to record which permissions a caller uses. */
    public RoleUse roleUse(Caller caller) {
        var use = new RoleUse(store, rbac, caller);
        observe(use::note);
        return use;
    }

    /** The last requests, oldest first; at most ten thousand. */
    public List<LoggedRequest> requests() {
        return log.last();
    }
}
