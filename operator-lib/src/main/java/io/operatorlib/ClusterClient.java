package io.operatorlib;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.CheckedReplies;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindDiscovery;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A typed client for a Kubernetes cluster other than the operator's own, from {@link KubeApis#client}. Use it in a poll or in an
 * {@link io.operatorlib.external.ExternalClient}, and not in a reconciler:
 *
 * <pre>{@code
 * KubeApi api = KubeApis.fromUntrustedKubeconfig(call.credential("kubeconfig"));
 * Optional<V1ConfigMap> page = KubeApis.client(api, call.beginRequest()).get(V1ConfigMap.class, new ResourceKey("web", "shop"));
 * }</pre>
 *
 * <p>The client caches nothing, retries nothing, and knows nothing of leadership. It is thread-safe. For a kind that is not
 * Kubernetes' own, each call first asks the server for the kind's plural and scope. Each method throws:
 *
 * <ul>
 *   <li>{@link KubeApiException} if the server refuses the request, or does not serve the kind. If the reply is not from
 *       Kubernetes, the reason is empty, and the message does not repeat the reply.
 *   <li>{@link KubeApi.NoReplyException} if the outcome is unknown, or if the replies of one call exceed 16 MiB.
 *   <li>{@link IllegalStateException} if an object does not fit its class.
 * </ul>
 */
public final class ClusterClient {
    private final KubeApi api;
    private final Duration timeout;

    ClusterClient(KubeApi api, Duration timeout) {
        if (!timeout.isPositive()) {
            throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
        }
        this.api = Objects.requireNonNull(api);
        this.timeout = timeout;
    }

    /** Reads an object of a built-in kind; empty if it does not exist. For another kind, {@link #list} by the field {@code metadata.name}. */
    public <O extends KubernetesObject> Optional<O> get(Class<O> type, ResourceKey key) {
        KindRef kind = KindRef.of(Selection.of(type));
        return call(kind, client -> client.find(kind, key).map(json -> Codec.SHARED.decode(type, json)));
    }

    /** Lists the selected objects of a namespace; with an empty namespace, of the whole cluster. */
    public <O extends KubernetesObject, V> List<V> list(Selection<O, V> selection, String namespace) {
        KindRef kind = KindRef.of(selection);
        return call(kind, client -> {
            var found = new ArrayList<V>();
            client.list(
                    ListQuery.matching(kind, selection.labels(), selection.fields())
                            .in(namespace),
                    json -> found.add(selection.projection().apply(ObjectCodec.decode(Codec.SHARED, selection, json))));
            return List.copyOf(found);
        });
    }

    /**
     * Creates or changes an object by server-side apply, and returns it as stored. It takes the object's fields over from other field
     * managers, and removes those that this manager has applied before and now leaves out.
     *
     * <p>A UID or a resource version in the object's metadata is a precondition: the server refuses to change an object that has
     * another one.
     *
     * @param object a new object with only the fields that you manage, and not one that was read
     * @param fieldManager keep it in later releases, or fields that you leave out will stay
     */
    public <O extends KubernetesObject> O apply(O object, String fieldManager) {
        Names.requirePrintable("a field manager", fieldManager);
        KindRef kind = findKind(object);
        JsonObject json = ObjectCodec.encode(Codec.SHARED, object);
        if (kind.group().isEmpty() && kind.kind().equals("Secret")) {
            ObjectCodec.moveStringData(json);
        }
        return call(
                kind,
                client -> ObjectCodec.decodeLike(
                        Codec.SHARED, object, client.apply(kind, Json.key(json), json, fieldManager, true)));
    }

    /**
     * Deletes an object that was read, if it still exists. Another object of the same name is left alone. The cluster deletes the
     * object's dependents in the background.
     *
     * @throws IllegalArgumentException if the object has no UID
     */
    public void delete(KubernetesObject object) {
        KindRef kind = findKind(object);
        JsonObject json = ObjectCodec.encode(Codec.SHARED, object);
        if (Json.uid(json).isEmpty()) {
            throw new IllegalArgumentException(Json.key(json) + " has no UID: read it with get or list first");
        }
        var options = DeleteOptions.DEFAULT.uid(Json.uid(json)).propagation(DeletionPropagation.BACKGROUND);
        call(kind, client -> {
            try {
                return client.delete(kind, Json.key(json), options);
            } catch (ApiException e) {
                if (e.conflict()) { // another object has the name now
                    return false;
                }
                throw e;
            }
        });
    }

    private <R> R call(KindRef kind, Function<KubeClient, R> requests) {
        var checked = new CheckedReplies(api, kind, timeout);
        try {
            return requests.apply(new KubeClient(checked, new KindDiscovery(checked, List.of()), _ -> true));
        } catch (ApiException e) {
            var refused = new KubeApiException(e.code(), e.reason(), e.status());
            refused.initCause(e);
            throw refused;
        } catch (CodecException e) {
            throw new IllegalStateException("a " + kind.kind() + " does not fit its class: " + e.getMessage(), e);
        }
    }

    private static KindRef findKind(KubernetesObject object) {
        return ObjectCodec.kindOf(object)
                .orElseThrow(() -> new IllegalArgumentException(
                        "set apiVersion and kind in the " + object.getClass().getSimpleName()));
    }
}
