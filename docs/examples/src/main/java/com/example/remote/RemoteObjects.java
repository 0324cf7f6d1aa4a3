package com.example.remote;

import com.example.remote.RemoteSiteOperator.RemoteSiteSpec;
import com.google.common.hash.Hashing;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.ClusterClient;
import io.operatorlib.KubeApiException;
import io.operatorlib.KubeApis;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.spi.KubeApi;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The objects of one Kubernetes kind that a RemoteSite has in the other cluster. A label takes the place of the owner reference.
 *
 * @param connect leads from the text of a kubeconfig to its cluster
 * @param build makes the object for a value
 * @param read finds the value in a stored object
 */
record RemoteObjects<O extends KubernetesObject, D>(
        Function<String, KubeApi> connect, Class<O> type, BiFunction<V1ObjectMeta, D, O> build, Function<O, D> read)
        implements ExternalClient<D> {
    private static final String OWNER = "example.com/owner";
    private static final String FIELD_MANAGER = "remote-site-operator";

    /** No stored object has this version. An apply with it creates an object, but changes none. */
    private static final String ONLY_IF_ABSENT = "1";

    @Override
    public Map<String, D> list(ExternalCall call) throws InterruptedException {
        var found = new TreeMap<String, D>();
        for (O object : client(call).list(Selection.of(type).withLabel(OWNER, hashOwner(call)), namespace(call))) {
            found.put(object.getMetadata().getName(), read.apply(object));
        }
        return found;
    }

    private ClusterClient client(ExternalCall call) throws InterruptedException {
        return KubeApis.client(connect.apply(call.credential("kubeconfig")), call.beginRequest());
    }

    @Override
    public void create(ExternalCall call, String name, D wanted) throws InterruptedException {
        try {
            client(call).apply(build.apply(meta(call, name).resourceVersion(ONLY_IF_ABSENT), wanted), FIELD_MANAGER);
        } catch (KubeApiException e) {
            if (e.reason().equals("Conflict")) {
                throw new ActionRejectedException(
                        "NameTaken", "the other cluster already has an object of this name", e);
            }
            throw e;
        }
    }

    @Override
    public void update(ExternalCall call, String name, D wanted) throws InterruptedException {
        O own = findOwn(call, name).orElseThrow(() -> new ActionRejectedException("Gone", name + " is gone"));
        client(call).apply(build.apply(meta(call, name).uid(own.getMetadata().getUid()), wanted), FIELD_MANAGER);
    }

    @Override
    public void delete(ExternalCall call, String name) throws InterruptedException {
        Optional<O> own = findOwn(call, name);
        if (own.isPresent()) {
            client(call).delete(own.get());
        }
    }

    /** Since the listing, somebody may have replaced the object by another one. */
    private Optional<O> findOwn(ExternalCall call, String name) throws InterruptedException {
        return client(call).get(type, new ResourceKey(namespace(call), name)).filter(object -> {
            Map<String, String> labels = object.getMetadata().getLabels();
            return labels != null && hashOwner(call).equals(labels.get(OWNER));
        });
    }

    private static V1ObjectMeta meta(ExternalCall call, String name) {
        return new V1ObjectMeta().namespace(namespace(call)).name(name).putLabelsItem(OWNER, hashOwner(call));
    }

    private static String namespace(ExternalCall call) {
        return call.spec(RemoteSiteSpec.class).targetNamespace();
    }

    /** The value of a label has at most 63 characters, and no slash. */
    private static String hashOwner(ExternalCall call) {
        return Hashing.sha256()
                .hashString(call.owner(), StandardCharsets.UTF_8)
                .toString()
                .substring(0, 32);
    }
}
