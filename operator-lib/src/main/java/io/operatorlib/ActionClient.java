package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.spi.KubeApi;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A typed Kubernetes client for one external action, from {@link ActionContext#client}. Use it for what a plan cannot
 * contain, such as a token that an external system has just issued.
 *
 * <p>Reads go to the API server, not to a cache. Writes are fenced like the steps of a plan: none is sent after this replica
 * has lost the leadership or the action has ended, and the next observation shows them. Nothing is retried. Each method
 * throws {@link KubeApiException} if the API server refuses the request, and {@link KubeApi.NoReplyException} if its
 * outcome is unknown.
 */
public interface ActionClient {
    /** Reads an object of a built-in kind; empty if it does not exist. */
    <O extends KubernetesObject> Optional<O> get(Class<O> type, ResourceKey key);

    /** Reads an object of any kind; empty if it does not exist. */
    <O extends KubernetesObject> Optional<O> get(ObjectKind<O> kind, ResourceKey key);

    /** Lists the selected objects of a namespace; with an empty namespace, of the whole cluster. */
    <O extends KubernetesObject, V> List<V> list(Selection<O, V> selection, String namespace);

    /**
     * Creates an object as it is given, and returns it as stored.
     *
     * @throws IllegalArgumentException if it has no name: with a generated one, a repeated action would create it twice
     */
    <O extends KubernetesObject> O create(O object);

    /**
     * Changes an object that was read, by a JSON merge patch, and returns it as stored. The API server refuses with 409 if
     * the object has changed since.
     */
    <O extends KubernetesObject> O patch(O object, Map<String, ?> mergePatch);

    /** Deletes an object that was read, if it still exists. Another object of the same name is left alone. */
    void delete(KubernetesObject object);
}
