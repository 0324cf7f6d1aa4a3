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
import java.util.Optional;

/** What the pod of a member needs to sign its tokens with the {@link TokenKey}. */
final class MemberTokens {

    private static final String VOLUME = "operator-token-key";
    private static final String FOLDER = MemberTlsFiles.FOLDER + VOLUME;

    private MemberTokens() {}

    static void addTo(V1PodSpec pod, V1Container etcd, Meta cluster, MemberTemplate template) {
        // etcd applies this flag only to its default tokens, and takes 0 for its default
        String lifetime = Optional.ofNullable(template.flags())
                .map(flags -> flags.get("auth-token-ttl"))
                .filter(seconds -> !seconds.matches("0+"))
                .map(seconds -> ",ttl=" + seconds + "s")
                .orElse("");
        etcd.addArgsItem("--auth-token=jwt,sign-method=HS256,priv-key=" + FOLDER + "/" + TokenKey.ENTRY + lifetime)
                .addVolumeMountsItem(
                        new V1VolumeMount().name(VOLUME).mountPath(FOLDER).readOnly(true));
        pod.addVolumesItem(new V1Volume()
                .name(VOLUME)
                .secret(new V1SecretVolumeSource()
                        .secretName(SecretNames.tokenKey(cluster))
                        .defaultMode(MemberTlsFiles.MODE)));
    }
}
