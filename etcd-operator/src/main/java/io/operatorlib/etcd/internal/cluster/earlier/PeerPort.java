package io.operatorlib.etcd.internal.cluster.earlier;

import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.util.Map;

/**
 * The repair of members whose peer port accepts the certificates of applications. Every new pod has it, whatever its template is,
 * and works beside the old ones. So it is no part of the template, and an upgrade of the operator makes no member outdated.
 */
public final class PeerPort {
    private PeerPort() {}

    /** Tells whether the pod with these annotations accepts only members on its encrypted peer port. */
    public static boolean isRestricted(Map<String, String> annotations) {
        return annotations.containsKey(Annotations.PEER_PORT);
    }

    /** Tells whether the user has asked to change the pod with these annotations, and a new one could start. */
    public static boolean needsNewPod(Observed<ClusterSpec, ?> seen, Map<String, String> annotations) {
        var tls = seen.spec().tls();
        if (tls == null || !tls.restrictsPeers() || isRestricted(annotations)) {
            return false;
        }
        var secrets = ClusterTls.of(seen);
        return secrets.problems().isEmpty() && secrets.trust().isPresent();
    }
}
