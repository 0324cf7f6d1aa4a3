package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.secrets.TlsCopies;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;

/**
 * The client certificate with which a container of the snapshot program asks etcd.
 *
 * @param secret the name of its Secret
 * @param files their names in the Secret
 * @param cluster whose {@link TlsCopies} hide the Secret; empty if there are none
 * @param source of the copy
 */
public record ClientCertificate(String secret, Files files, String cluster, String source) {
    private static final String VOLUME = "etcd-client-tls";
    private static final String MOUNT = "/etc/etcd-client-tls/";

    ClientCertificate(String secret, Files files) {
        this(secret, files, "", "");
    }

    /** The certificate for the clients of an EtcdCluster. */
    public static ClientCertificate of(String cluster, TlsSpec tls) {
        var named = tls.secrets();
        return named == null
                ? new ClientCertificate(SecretNames.client(cluster), Files.COMMON)
                : new ClientCertificate(named.client(), named.clientFiles(), cluster, TlsCopies.sourceOf(named));
    }

    /** Mounts the Secret. The program reads the variables of etcdctl. */
    public void mount(V1Container container) {
        container
                .addEnvItem(variable("ETCDCTL_CACERT", files.authorities()))
                .addEnvItem(variable("ETCDCTL_CERT", files.certificate()))
                .addEnvItem(variable("ETCDCTL_KEY", files.key()))
                .addVolumeMountsItem(
                        new V1VolumeMount().name(VOLUME).mountPath(MOUNT).readOnly(true));
    }

    private static V1EnvVar variable(String name, String file) {
        return new V1EnvVar().name(name).value(SnapshotAccess.escape(MOUNT + file));
    }

    /** The volume that {@link #mount} needs in the pod. */
    public V1Volume volume(boolean optional) {
        if (!cluster.isEmpty()) {
            // the copy takes the place of a deleted original
            return new V1Volume()
                    .name(VOLUME)
                    .projected(TlsCopies.overlay(
                            cluster, source, TlsCopies.Purpose.CLIENT, secret, files, /* optional= */ true));
        }
        return new V1Volume()
                .name(VOLUME)
                .secret(new V1SecretVolumeSource().secretName(secret).optional(optional ? true : null));
    }
}
