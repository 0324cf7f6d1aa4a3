package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Pods;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The flags that etcd uses when its data directory is empty. They must hold for the first start only: on an emptied volume, a
 * seed member would start an empty cluster, and any other member would vote without the writes that it has acknowledged.
 *
 * <p>The arguments of a container cannot change, so they refer to annotations of the pod, which the kubelet reads at each start.
 */
public final class JoinFlags {
    static final String STATE = "--initial-cluster-state=$(JOIN_STATE)";
    static final String MEMBERS = "--initial-cluster=$(JOIN_MEMBERS)";

    private JoinFlags() {}

    /**
     * The annotations of a new pod.
     *
     * @param members the peer URLs of all members, by their names
     */
    static Map<String, String> annotations(String state, Map<String, String> members) {
        return new TreeMap<>(Map.of(
                Annotations.JOIN_STATE,
                state,
                Annotations.JOIN_MEMBERS,
                members.entrySet().stream()
                        .map(member -> member.getKey() + "=" + member.getValue())
                        .collect(Collectors.joining(","))));
    }

    /** The annotations of a member that has joined. With them, etcd exits if its directory is empty. */
    public static Map<String, String> joined(String name, String peerUrl) {
        return annotations("existing", Map.of(name, peerUrl));
    }

    /** Tells whether a pod has these flags. Those of earlier releases have fixed ones. */
    public static boolean areIn(PodView pod) {
        return pod.annotations().containsKey(Annotations.JOIN_STATE);
    }

    /** Tells whether a pod still has the flags of its first start, and not those of a member that has {@link #joined}. */
    static boolean nameOtherMembers(V1Pod pod) {
        return readAnnotation(pod, Annotations.JOIN_MEMBERS).contains(",");
    }

    /** Tells whether a pod was created for a new member, and not for one that had its data already. */
    static boolean namedOtherMembersAtFirst(V1Pod pod) {
        return readAnnotation(pod, Annotations.INITIAL_CLUSTER).contains(" ");
    }

    private static String readAnnotation(V1Pod pod, String key) {
        return Optional.ofNullable(pod.getMetadata())
                .map(V1ObjectMeta::getAnnotations)
                .map(annotations -> annotations.get(key))
                .orElse("");
    }

    static void addVariables(V1Container etcd) {
        etcd.addEnvItem(variable("JOIN_STATE", Annotations.JOIN_STATE))
                .addEnvItem(variable("JOIN_MEMBERS", Annotations.JOIN_MEMBERS));
    }

    private static V1EnvVar variable(String name, String annotation) {
        return Pods.envFromField(name, "metadata.annotations['" + annotation + "']");
    }
}
