package io.operatorlib.etcd.internal.restore;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Selection;
import io.operatorlib.UntypedKind;
import io.operatorlib.etcd.EtcdCluster;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * The parts of an EtcdCluster that an EtcdRestore reports.
 *
 * @param version the desired version of etcd
 * @param failure the message of its condition {@code Reconciled} if that is false; else empty
 * @param unready the same of its condition {@code Ready}
 */
record RestoredCluster(
        String namespace,
        String name,
        String uid,
        String version,
        boolean hibernated,
        boolean paused,
        Failure failure,
        Failure unready) {

    /** A condition that is false. */
    record Failure(String reason, String message) {
        static final Failure NONE = new Failure("", "");
    }

    static final Selection<DynamicKubernetesObject, RestoredCluster> SELECTION = Selection.of(
                    UntypedKind.of(EtcdCluster.GROUP + "/v1", "EtcdCluster", "etcdclusters"))
            .transform(RestoredCluster.class, cluster -> of(cluster.getRaw()));

    static RestoredCluster of(JsonObject cluster) {
        var meta = cluster.getAsJsonObject("metadata");
        var spec = Optional.ofNullable(cluster.getAsJsonObject("spec")).orElseGet(JsonObject::new);
        return new RestoredCluster(
                text(meta, "namespace"),
                text(meta, "name"),
                text(meta, "uid"),
                text(spec, "version"),
                text(spec, "size").equals("0"),
                text(spec, "paused").equals("true"),
                failure(cluster, "Reconciled"),
                failure(cluster, "Ready"));
    }

    private static Failure failure(JsonObject cluster, String type) {
        return Optional.ofNullable(cluster.getAsJsonObject("status"))
                .map(status -> status.getAsJsonArray("conditions"))
                .stream()
                .flatMap(conditions -> StreamSupport.stream(conditions.spliterator(), false))
                .map(JsonElement::getAsJsonObject)
                .filter(condition -> text(condition, "type").equals(type)
                        && text(condition, "status").equals("False"))
                .map(condition -> new Failure(text(condition, "reason"), text(condition, "message")))
                .findFirst()
                .orElse(Failure.NONE);
    }

    private static String text(JsonObject object, String field) {
        var value = object.get(field);
        return value == null || !value.isJsonPrimitive() ? "" : value.getAsString();
    }
}
