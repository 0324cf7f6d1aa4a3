package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Meta;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.secrets.TokenKey;
import java.time.Duration;
import java.util.Optional;

/** What the pod of a member needs to sign its tokens with the {@link TokenKey}. */
final class MemberTokens {

    private static final String VOLUME = "operator-token-key";
    private static final String FOLDER = MemberTlsFiles.FOLDER + VOLUME;

    /**
     * A signed token expires even while it is in use. jetcd then loses a lease that it only keeps alive, and the Go client can add no
     * watch to an open one. So the default outlasts any client.
     */
    private static final Duration LIFETIME = Duration.ofDays(3650);

    private MemberTokens() {}

    static void addTo(V1PodSpec pod, V1Container etcd, Meta cluster, MemberTemplate template) {
        etcd.addArgsItem("--auth-token=jwt,sign-method=HS256,priv-key=" + FOLDER + "/" + TokenKey.ENTRY + ",ttl="
                        + findLifetimeSeconds(template) + "s")
                .addVolumeMountsItem(
                        new V1VolumeMount().name(VOLUME).mountPath(FOLDER).readOnly(true));
        pod.addVolumesItem(new V1Volume()
                .name(VOLUME)
                .secret(new V1SecretVolumeSource()
                        .secretName(SecretNames.tokenKey(cluster))
                        .defaultMode(MemberTlsFiles.MODE)));
    }

    /** etcd applies this flag only to its default tokens, and takes 0 for no value. It exits on a lifetime of centuries. */
    private static long findLifetimeSeconds(MemberTemplate template) {
        return Optional.ofNullable(template.flags())
                .map(flags -> flags.get("auth-token-ttl"))
                .filter(seconds -> seconds.matches("[1-9][0-9]{0,8}"))
                .map(Long::valueOf)
                .orElse(LIFETIME.toSeconds());
    }
}
