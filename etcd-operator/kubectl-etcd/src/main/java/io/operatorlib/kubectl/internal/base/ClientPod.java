package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Doc;
import java.util.List;
import java.util.Map;

/** A pod that idles, so that etcdctl can be run in it. */
public final class ClientPod {
    /** The image has no sleep. This waits for connections that never come. */
    private static final List<String> IDLE =
            List.of("etcd", "gateway", "start", "--listen-addr=127.0.0.1:0", "--endpoints=127.0.0.1:2379");

    private ClientPod() {}

    /**
     * Returns the spec of a pod with the image and the security settings of a member.
     *
     * @param etcd the member's container, with the variables and mounts that etcdctl needs
     */
    public static Doc buildSpec(Doc member, Doc etcd, List<Doc> volumes) {
        // a quota may require requests and limits, and the nodes may have no room for those of another member
        var resources = Doc.NONE
                .with("requests", Map.of("cpu", "100m", "memory", "128Mi"))
                .with("limits", Map.of("cpu", "500m", "memory", "512Mi"));
        var container = etcd.only(
                        "name",
                        "image",
                        "imagePullPolicy",
                        "securityContext",
                        "terminationMessagePolicy",
                        "env",
                        "volumeMounts")
                .with("command", IDLE)
                .with("resources", resources);
        return member.at("spec")
                .only(
                        "securityContext",
                        "imagePullSecrets",
                        "serviceAccountName",
                        "automountServiceAccountToken",
                        "enableServiceLinks",
                        "nodeSelector",
                        "tolerations",
                        "dnsPolicy",
                        "dnsConfig",
                        "runtimeClassName")
                .with("terminationGracePeriodSeconds", 1)
                .with("containers", List.of(container))
                .with("volumes", volumes);
    }
}
