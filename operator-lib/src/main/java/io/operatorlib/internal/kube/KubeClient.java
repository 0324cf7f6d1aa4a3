package io.operatorlib.internal.kube;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.JSON;
import io.operatorlib.PodClient;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.LargeSpecs;
import io.operatorlib.internal.json.Nesting;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The verbs of the Kubernetes API for JSON objects, on top of {@link KubeApi}.
 *
 * <p>Each method sends one request ({@link #list} one for each page) and retries nothing. If the server refuses the
 * request, the method throws {@link ApiException}. If no reply comes, it throws {@link KubeApi.NoReplyException}, and
 * it is unknown whether the request took effect. Thread-safe.
 */
public final class KubeClient {
    /** Large enough for few round trips, and small enough that the server builds a page in much less than a second. */
    public static final int PAGE = 500;

    static final String JSON = "application/json";
    static final String APPLY = "application/apply-patch+yaml";
    static final String MERGE_PATCH = "application/merge-patch+json";
    static final String JSON_PATCH = "application/json-patch+json";

    /** By default the server parses a body twice, for warnings that we do not read. An apply refuses unknown fields either way. */
    private static final String VALIDATION = "fieldValidation";

    private final KubeApi api;
    private final Optional<KindDiscovery> discovery;
    private final Predicate<KindRef> writable;

    /** A client for kinds whose plural and scope are known. */
    public KubeClient(KubeApi api) {
        this(api, Optional.empty(), _ -> true);
    }

    /**
     * A client for all kinds.
     *
     * @param writable whether the CRD of a kind is complete; otherwise each write of an object throws
     *     {@link IncompleteCrdException}
     */
    public KubeClient(KubeApi api, KindDiscovery discovery, Predicate<KindRef> writable) {
        this(api, Optional.of(discovery), writable);
    }

    private KubeClient(KubeApi api, Optional<KindDiscovery> discovery, Predicate<KindRef> writable) {
        this.api = api;
        this.discovery = discovery;
        this.writable = writable;
    }

    /** A client whose writes the server checks and answers, but does not store. */
    public KubeClient dryRun() {
        var dry = new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return api.send(request.with("dryRun", "All"));
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
        return new KubeClient(dry, discovery, writable);
    }

    /** A client for commands that change nothing. */
    public PodClient podsForPoll() {
        return new ApiPodClient(api, Method.GET, UnaryOperator.identity());
    }

    /**
     * A client for commands that count as writes.
     *
     * @param permit shortens the deadline of a request that begins now, or throws if none may begin
     */
    public PodClient podsForAction(UnaryOperator<ApiRequest> permit) {
        return new ApiPodClient(api, Method.POST, permit);
    }

    /** The kind with the plural and the scope at which the API server serves it; as given where it does not. */
    public KindRef located(KindRef kind) {
        return discovery.map(by -> by.locate(kind)).orElse(kind);
    }

    /** Tells whether the API server says that it does not serve a kind. If in doubt, it is not absent. */
    public boolean absent(KindRef kind) {
        return discovery.filter(by -> by.absent(kind)).isPresent();
    }

    private <R> R at(KindRef kind, Function<KindRef, R> request) {
        try {
            return request.apply(located(kind));
        } catch (ApiException e) {
            if (e.kindNotServed()) {
                discovery.ifPresent(by -> by.forget(kind));
            }
            throw e;
        }
    }

    private <R> R write(KindRef kind, Function<KindRef, R> request) {
        if (!writable.test(kind)) {
            throw new IncompleteCrdException(kind);
        }
        return at(kind, request);
    }

    /** Reads an object; empty if it does not exist. Throws if the kind is not served. */
    public Optional<JsonObject> find(KindRef kind, ResourceKey key) {
        return at(kind, located -> found(ApiRequest.of(Method.GET, located.path(key))));
    }

    /** Like {@link #find}, but a kind that is certainly not served has no objects. */
    public Optional<JsonObject> findIfServed(KindRef kind, ResourceKey key) {
        try {
            return find(kind, key);
        } catch (ApiException e) {
            if (e.kindNotServed() && absent(kind)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<JsonObject> found(ApiRequest request) {
        try (ApiResponse response = api.send(request)) {
            if (response.ok()) {
                return Optional.of(Json.parse(response.text()));
            }
            var refusal = ApiException.of(request, response);
            if (refusal.notFound()) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** Reads an object; throws if it does not exist. */
    public JsonObject get(KindRef kind, ResourceKey key) {
        return at(kind, located -> send(ApiRequest.of(Method.GET, located.path(key))));
    }

    /**
     * Lists objects page by page, and passes on each object as soon as it is read, so that no page is in memory as a
     * whole. Each item has an {@code apiVersion} and a {@code kind}: its own, or those of the list.
     *
     * @return the resource version of the whole list, from which a watch can continue
     * @throws ApiException 410 if the list took so long that the server no longer knows its version; the objects
     *     received so far must be discarded
     */
    public String list(ListQuery query, Consumer<JsonObject> each) {
        return at(query.kind(), located -> new ListRequest(api, query.at(located)).run(each));
    }

    /** The current resource version of the server, read from a list of at most one object. */
    public String version(ListQuery query) {
        return Json.text(head(query), "metadata", "resourceVersion");
    }

    /** A list of at most one object. Without selectors, its metadata tells how many more there are. */
    public JsonObject head(ListQuery query) {
        return at(query.kind(), located -> {
            var request = ListRequest.selecting(ApiRequest.of(Method.GET, located.collection(query.namespace())), query)
                    .with("limit", "1");
            return send(request);
        });
    }

    /**
     * Opens a watch for the changes after a resource version, with bookmarks.
     *
     * @param lasting the time after which the server ends the watch
     * @throws ApiException if the server refuses, for example with 410 if it no longer knows the version
     */
    public ApiWatch watch(ListQuery query, String resourceVersion, Duration lasting) {
        return at(
                query.kind(),
                located -> open(watching(query.at(located), lasting).with("resourceVersion", resourceVersion)));
    }

    /**
     * Opens a watch that begins with all existing objects, in the most recent state, followed by a bookmark.
     *
     * @param lasting the time after which the server ends the watch
     * @throws ApiException if the server refuses, with 422 or 400 if it does not support such watches
     */
    public ApiWatch watchAll(ListQuery query, Duration lasting) {
        return at(
                query.kind(),
                located -> open(watching(query.at(located), lasting)
                        .with("sendInitialEvents", "true")
                        .with("resourceVersionMatch", "NotOlderThan")));
    }

    private static ApiRequest watching(ListQuery query, Duration lasting) {
        var request = ApiRequest.of(Method.GET, query.kind().collection(query.namespace()));
        return ListRequest.selecting(request.with("watch", "true"), query)
                .with("allowWatchBookmarks", "true")
                .with("timeoutSeconds", String.valueOf(lasting.toSeconds()));
    }

    private ApiWatch open(ApiRequest request) {
        ApiWatch watch = api.watch(request);
        if (watch.status() != 200) {
            try (watch) {
                throw ApiException.of(request, watch.status(), Map.of(), watch.refusal());
            }
        }
        return watch;
    }

    /** Creates an object. */
    public JsonObject create(KindRef kind, String namespace, JsonObject object, String fieldManager) {
        return write(
                kind,
                located -> send(
                        ApiRequest.of(Method.POST, located.collection(namespace))
                                .with("fieldManager", fieldManager),
                        JSON,
                        typed(kind, object)));
    }

    /** Replaces an object; its {@code metadata.resourceVersion} must be the one that was read. */
    public JsonObject replace(KindRef kind, ResourceKey key, JsonObject object, String fieldManager) {
        return write(
                kind,
                located -> send(
                        ApiRequest.of(Method.PUT, located.path(key)).with("fieldManager", fieldManager),
                        JSON,
                        typed(kind, object)));
    }

    /** Server-side apply. */
    public JsonObject apply(KindRef kind, ResourceKey key, JsonObject object, String fieldManager, boolean force) {
        return apply(kind, key, "", object, fieldManager, force);
    }

    /** Server-side apply to a subresource, for example {@code status}; empty for the object itself. */
    public JsonObject apply(
            KindRef kind, ResourceKey key, String subresource, JsonObject object, String fieldManager, boolean force) {
        return write(
                kind,
                located -> send(
                        ApiRequest.of(Method.PATCH, located.path(key, subresource))
                                .with("fieldManager", fieldManager)
                                .with("force", String.valueOf(force))
                                .with(VALIDATION, "Ignore"),
                        APPLY,
                        typed(kind, object)));
    }

    /**
     * Merge-patches an object. A {@code metadata.uid} or {@code metadata.resourceVersion} in the patch is a
     * precondition; if it does not hold, the server answers 409.
     */
    public JsonObject mergePatch(KindRef kind, ResourceKey key, JsonObject patch, String fieldManager) {
        return mergePatch(kind, key, "", patch, fieldManager);
    }

    /** Merge-patches a subresource, for example {@code status}; empty for the object itself. */
    public JsonObject mergePatch(
            KindRef kind, ResourceKey key, String subresource, JsonObject patch, String fieldManager) {
        return write(
                kind,
                located -> send(
                        ApiRequest.of(Method.PATCH, located.path(key, subresource))
                                .with("fieldManager", fieldManager),
                        MERGE_PATCH,
                        patch));
    }

    /** Applies a JSON patch (RFC 6902). If a {@code test} fails, the server answers 422. */
    public JsonObject jsonPatch(
            KindRef kind, ResourceKey key, String subresource, JsonArray operations, String fieldManager) {
        return write(
                kind,
                located -> send(
                        ApiRequest.of(Method.PATCH, located.path(key, subresource))
                                .with("fieldManager", fieldManager)
                                .with(VALIDATION, "Ignore"),
                        JSON_PATCH,
                        operations));
    }

    /**
     * Deletes an object, or marks it for deletion if it has finalizers or a grace period.
     *
     * @return whether the object existed
     * @throws ApiException 409 if a precondition does not hold
     */
    public boolean delete(KindRef kind, ResourceKey key, DeleteOptions options) {
        try {
            JsonObject _ = at(
                    kind,
                    located -> send(ApiRequest.of(Method.DELETE, located.path(key))
                            .withBody(JSON, options.json().toString())));
            return true;
        } catch (ApiException e) {
            if (e.notFound()) {
                return false;
            }
            throw e;
        }
    }

    private JsonObject send(ApiRequest request, String mediaType, JsonElement body) {
        return send(JsonBody.attach(request, mediaType, body));
    }

    /**
     * Sends a request whose reply is one JSON object.
     *
     * @throws ApiException also 400, without a request, if the body {@linkplain Nesting nests too deeply}
     */
    public JsonObject send(ApiRequest request) {
        try {
            Nesting.checkBody(request.body());
        } catch (CodecException e) {
            var status = new JsonObject();
            status.addProperty("reason", "BadRequest");
            status.addProperty("message", "the operator does not write this object: " + e.getMessage());
            throw ApiException.of(request, 400, Map.of(), status.toString());
        }
        try (ApiResponse response = api.send(request)) {
            if (!response.ok()) {
                throw ApiException.of(request, response);
            }
            return LargeSpecs.parseObject(response.text());
        }
    }

    private static JsonObject typed(KindRef kind, JsonObject object) {
        var typed = new JsonObject();
        object.entrySet().forEach(member -> typed.add(member.getKey(), member.getValue()));
        typed.addProperty("apiVersion", kind.apiVersion());
        typed.addProperty("kind", kind.kind());
        return typed;
    }
}
