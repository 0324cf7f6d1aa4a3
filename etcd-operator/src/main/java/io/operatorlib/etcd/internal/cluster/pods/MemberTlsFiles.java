package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.CertificateNames;
import io.operatorlib.etcd.internal.cluster.secrets.TlsCopies;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Clients;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The certificates in a member's pod, and the ports on which it listens. The kubelet replaces the files when the Secret changes, and
 * etcd reads them again for each connection, except those of the authorities.
 */
final class MemberTlsFiles {
    private static final String SERVER = "server-tls";
    private static final String PEER = "peer-tls";
    static final String FOLDER = "/etc/etcd/";

    /** Before this minor version, some flags have a prefix. */
    private static final int WITHOUT_PREFIX = 6;

    /** Readable for the group of the volumes, in which etcd runs. */
    static final int MODE = 0440;

    private final MemberTemplate template;
    private final Meta cluster;
    private final String member;
    private final @Nullable MemberTls tls;
    private final TlsSpec.@Nullable Secrets secrets;
    private final boolean shared;

    MemberTlsFiles(MemberTemplate template, Meta cluster, String member) {
        this.cluster = cluster;
        this.template = template;
        this.member = member;
        this.tls = template.tls();
        this.secrets = tls == null ? null : tls.secrets();
        this.shared = tls != null && tls.acceptsSharedCertificate();
    }

    List<V1Volume> volumes(Observed<?, ?> seen) {
        if (tls == null) {
            return List.of();
        }
        if (!shared) {
            return List.of(new V1Volume()
                    .name(SERVER)
                    .secret(new V1SecretVolumeSource().secretName(member).defaultMode(MODE)));
        }
        String source = TlsCopies.sourceOf(secrets);
        // the kubelet removes the files of an optional Secret that is deleted, and keeps those of a required one
        boolean copied = secrets != null && TlsCopies.of(seen).mounted().contains(source);
        var server = TlsCopies.overlay(
                cluster.name(),
                source,
                TlsCopies.Purpose.SERVER,
                secrets == null ? member : secrets.server(),
                server(),
                copied);
        var peer = TlsCopies.overlay(
                cluster.name(),
                source,
                TlsCopies.Purpose.PEER,
                secrets == null ? member : secrets.peers(),
                peer(),
                copied);
        return List.of(
                new V1Volume().name(SERVER).projected(server.defaultMode(MODE)),
                new V1Volume().name(PEER).projected(peer.defaultMode(MODE)));
    }

    private List<String> volumeNames() {
        if (tls == null) {
            return List.of();
        }
        return shared ? List.of(SERVER, PEER) : List.of(SERVER);
    }

    /** Mounts the certificates, and sets the variables of etcdctl for {@code kubectl exec}. */
    void mount(V1Container container) {
        boolean encrypted = template.encryptsClients();
        container.addEnvItem(new V1EnvVar()
                .name("ETCDCTL_ENDPOINTS")
                .value((encrypted ? "https://" : "http://") + member + ":" + EtcdCluster.CLIENT_PORT));
        for (String volume : volumeNames()) {
            container.addVolumeMountsItem(
                    new V1VolumeMount().name(volume).mountPath(FOLDER + volume).readOnly(true));
        }
        if (encrypted) {
            container
                    .addEnvItem(variable("ETCDCTL_CACERT", server().authorities()))
                    .addEnvItem(variable("ETCDCTL_CERT", server().certificate()))
                    .addEnvItem(variable("ETCDCTL_KEY", server().key()));
            if (secrets != null) {
                // their certificate need not be valid for the pod's own name
                container.addEnvItem(
                        new V1EnvVar().name("ETCDCTL_INSECURE_SKIP_TLS_VERIFY").value("true"));
            }
        }
    }

    private static V1EnvVar variable(String name, String file) {
        return new V1EnvVar().name(name).value(FOLDER + SERVER + "/" + file);
    }

    private Files server() {
        return secrets == null ? Files.COMMON : secrets.serverFiles();
    }

    private Files peer() {
        return secrets == null ? Files.COMMON : secrets.peerFiles();
    }

    /** The flags for listening and for certificates. */
    List<String> arguments() {
        var arguments = new ArrayList<String>();
        arguments.add("--listen-peer-urls="
                + urls(tls == null ? null : tls.peers(), EtcdCluster.PEER_PORT, EtcdCluster.PEER_TLS_PORT));
        arguments.add("--listen-client-urls="
                + urls(tls == null ? null : tls.clients(), EtcdCluster.CLIENT_PORT, EtcdCluster.CLIENT_PORT));
        if (tls != null) {
            arguments.addAll(certificate("", SERVER, server(), tls.asksForCertificates()));
            arguments.addAll(certificate("peer-", shared ? PEER : SERVER, peer(), /* mutual= */ true));
            arguments.add("--peer-cert-allowed-hostname=" + nameOfMembers());
        }
        if (shared) {
            // one certificate for all members is not valid for the address of each
            arguments.add((template.isBefore(WITHOUT_PREFIX) ? "--experimental-" : "--")
                    + "peer-skip-client-san-verification=true");
        }
        return arguments;
    }

    /**
     * A name for which the certificates of all members are valid, and none of an application. etcd checks no user on the peer
     * port, and by itself accepts each certificate of the CA there. It asks for this name also when it dials, so the certificates
     * of earlier releases must have it: issued ones have that of the Service, and named ones a wildcard. While both
     * kinds meet, issued ones have the wildcard too.
     */
    private String nameOfMembers() {
        return shared ? Addresses.host(cluster, member) : CertificateNames.service(cluster);
    }

    private static String urls(@Nullable Clients access, int plain, int encrypted) {
        String http = "http" + Addresses.ALL_ADDRESSES + plain;
        String https = "https" + Addresses.ALL_ADDRESSES + encrypted;
        if (access == null) {
            return http;
        }
        return access == Clients.OPTIONAL ? http + "," + https : https;
    }

    /** @param mutual whether the other side needs a certificate; etcd asks for one as soon as it has a CA to trust */
    private static List<String> certificate(String purpose, String volume, Files files, boolean mutual) {
        String folder = FOLDER + volume + "/";
        var flags = new ArrayList<>(List.of(
                "--" + purpose + "cert-file=" + folder + files.certificate(),
                "--" + purpose + "key-file=" + folder + files.key()));
        if (mutual) {
            flags.add("--" + purpose + "trusted-ca-file=" + folder + files.authorities());
            flags.add("--" + purpose + "client-cert-auth=true");
        }
        return flags;
    }
}
