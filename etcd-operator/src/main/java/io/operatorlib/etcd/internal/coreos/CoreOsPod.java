package io.operatorlib.etcd.internal.coreos;

import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.coreos.conversion.JsonTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member's pod that the CoreOS operator created. It has the labels of a member, but not the cluster's UID, which this
 * operator adds.
 *
 * @param cluster the name of its cluster, in its namespace
 * @param version the etcd release with which it was created; empty if it is not known
 * @param onVolume whether its data is on a volume, and survives the pod
 */
record CoreOsPod(
        String namespace,
        String name,
        String cluster,
        String phase,
        boolean ready,
        Optional<String> version,
        boolean onVolume,
        boolean tls) {

    /** Reads a manifest; empty if it is another object. */
    static Optional<CoreOsPod> of(Map<String, Object> object) {
        boolean member = "Pod".equals(object.get("kind"))
                && "etcd".equals(JsonTree.at(object, "metadata", "labels", Labels.APP))
                && JsonTree.at(object, "metadata", "labels", Labels.MEMBER) != null
                && JsonTree.at(object, "metadata", "labels", Labels.CLUSTER_UID) == null;
        return JsonTree.text(object, "metadata", "labels", Labels.CLUSTER)
                .filter(_ -> member)
                .map(cluster -> new CoreOsPod(
                        JsonTree.text(object, "metadata", "namespace").orElse("default"),
                        JsonTree.text(object, "metadata", "name").orElse(""),
                        cluster,
                        JsonTree.text(object, "status", "phase").orElse("Unknown"),
                        objects(object, "status", "conditions")
                                .anyMatch(condition -> "Ready".equals(condition.get("type"))
                                        && "True".equals(condition.get("status"))),
                        JsonTree.text(object, "metadata", "annotations", "etcd.version"),
                        objects(object, "spec", "volumes")
                                .anyMatch(volume -> volume.containsKey("persistentVolumeClaim")),
                        objects(object, "spec", "volumes")
                                .anyMatch(volume ->
                                        String.valueOf(volume.get("name")).endsWith("-tls"))));
    }

    private static Stream<Map<?, ?>> objects(Map<String, Object> in, String... path) {
        return JsonTree.at(in, path) instanceof List<?> list
                ? list.stream().filter(Map.class::isInstance).map(entry -> (Map<?, ?>) entry)
                : Stream.empty();
    }

    /** A description in one line. */
    String line() {
        return Stream.of(
                        name + "  " + phase + (ready ? ", ready" : ", not ready"),
                        "etcd " + version.orElse("of an unknown version"),
                        onVolume ? "data on a volume" : "data in its pod",
                        tls ? "TLS" : "no TLS")
                .collect(Collectors.joining(", "));
    }
}
