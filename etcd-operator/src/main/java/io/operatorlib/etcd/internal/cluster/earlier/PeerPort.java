package io.operatorlib.etcd.internal.cluster.earlier;

import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.util.Map;

/**
 * The repair of members whose peer port accepts the certificates of applications. Every new pod has it, whatever its template is,
 * and works beside the old ones. So it is no part of the template, and only the pods that lack it are replaced.
 */
public final class PeerPort {
    private PeerPort() {}

    /** Tells whether the pod with these annotations accepts only members on its encrypted peer port. */
    public static boolean isRestricted(Map<String, String> annotations) {
        return annotations.containsKey(Annotations.PEER_PORT);
    }

    /** Tells whether the pod with this template and these annotations lacks the repair, and a new one could start. */
    public static boolean needsNewPod(
            Observed<ClusterSpec, ?> seen, MemberTemplate template, Map<String, String> annotations) {
        if (template.tls() == null || isRestricted(annotations)) {
            return false;
        }
        var secrets = ClusterTls.of(seen);
        return secrets.problems().isEmpty() && secrets.trust().isPresent();
    }
}
