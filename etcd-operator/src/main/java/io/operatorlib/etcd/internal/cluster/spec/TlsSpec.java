package io.operatorlib.etcd.internal.cluster.spec;

import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Pattern;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The encryption of a cluster. */
public record TlsSpec(
        @Description("Whether clients must use TLS. Optional also accepts plain text on the same port, so that you"
                + " can migrate clients. Peer traffic is encrypted in both cases. Disabled turns off TLS for clients and"
                + " peers, and the other fields then have no effect.")
        Clients clients,

        @Description("Secrets with your own certificates, for example from cert-manager. Default: the operator issues"
                + " and renews certificates, including one for applications in the NAME-client Secret.")
        @Nullable
        Secrets secrets,

        @Description("Whether clients must present a certificate (mutual TLS). If false, only passwords identify"
                + " clients. Default: true.")
        @Nullable
        Boolean requireClientCertificate,

        @Description("Additional DNS names and IP addresses (SANs), for example for a load balancer. The operator"
                + " adds them to the certificates that it issues, or checks that secrets.server has them. Default:"
                + " none.")
        @MaxItems(64)
        @Nullable
        List<@MaxLength(254) String> extraNames,

        @Description("DNS domain of the Kubernetes cluster, used in issued certificates. Default: cluster.local.")
        @MaxLength(253)
        @Nullable
        String clusterDomain,

        @Description("Has no effect, because the peer port accepts only members in any case.")
        @Pattern("^(MembersOnly)?$")
        @Nullable
        String peers,

        @Description(
                "How changes of your Secrets reach the members. Validated: only after the operator has checked them, so a"
                        + " renewal needs a running operator. Direct: at once, and the operator puts the last valid certificates back"
                        + " if the new ones do not work. Default: Direct.")
        @Pattern("^(Validated|Direct)?$")
        @Nullable
        String updates) {

    /** Empty texts, as templates write them, mean that a field is not set. */
    public TlsSpec {
        secrets = secrets == null
                        || (secrets.server().isEmpty() && secrets.client().isEmpty() && secrets.peer() == null)
                ? null
                : secrets;
    }

    /** The settings with which a client finds its certificate. */
    public static TlsSpec of(Clients clients, @Nullable Secrets secrets) {
        return new TlsSpec(clients, secrets, null, null, null, null, null);
    }

    /** Tells whether members ask clients for a certificate. */
    public boolean asksForCertificates() {
        return !Boolean.FALSE.equals(requireClientCertificate);
    }

    /** The further names, without empty ones. */
    public List<String> furtherNames() {
        return extraNames == null
                ? List.of()
                : extraNames.stream()
                        .filter(name -> name != null && !name.isEmpty())
                        .toList();
    }

    /** The domain of the Kubernetes cluster, without dots at its ends. */
    public String domain() {
        return clusterDomain == null || clusterDomain.isEmpty()
                ? "cluster.local"
                : clusterDomain.replaceAll("^[.]|[.]$", "");
    }

    /** Tells whether members see only what the operator has checked. */
    public boolean validatesUpdates() {
        return "Validated".equals(updates);
    }

    /** The field of {@code spec.legacy} with the settings of the CoreOS operator. */
    static final String LEGACY = "TLS";

    /** Tells whether members refuse clients in plain text. */
    public boolean isRequired() {
        return clients == Clients.REQUIRED;
    }

    /** Tells whether members have their certificates from the same place with the other settings. */
    public boolean hasMembersOf(TlsSpec other) {
        return secrets == null ? other.secrets == null : secrets.hasMembersOf(other.secrets);
    }

    /** Which connections clients may open. */
    public enum Clients {
        /** Plain text and TLS. */
        @SerializedName("Optional")
        OPTIONAL,
        /** TLS with a client certificate. */
        @SerializedName("Required")
        REQUIRED,
        /** Plain text only. No member's template has this value: it has no TLS settings instead. */
        @SerializedName("Disabled")
        DISABLED
    }

    /** The names of the files in Secrets. */
    public enum Layout {
        /** {@code tls.crt}, {@code tls.key} and {@code ca.crt}. */
        @SerializedName("CertManager")
        CERT_MANAGER,
        /** {@code server.crt}, {@code peer.crt}, {@code etcd-client.crt}, and their keys and authorities. */
        @SerializedName("CoreOS")
        CORE_OS
    }

    /** Secrets in the namespace of the cluster. */
    public record Secrets(
            @Description("Name of the Secret with the server certificate. It must be valid for *.NAME.NAMESPACE.svc"
                    + " and NAME-client.NAMESPACE.svc, and allow server and client authentication.")
            @MaxLength(253)
            @SerializedName("server")
            @Nullable
            String serverName,

            @Description("Name of the Secret with the peer certificate. Default: the server Secret.")
            @MaxLength(253)
            @Nullable
            String peer,

            @Description("Name of the Secret with the client certificate for the operator and its backups.")
            @MaxLength(253)
            @SerializedName("client")
            @Nullable
            String clientName,

            @Description("Key names in the Secrets: tls.crt, tls.key and ca.crt for CertManager; server.crt,"
                    + " server.key, server-ca.crt and so on for CoreOS. Default: CertManager.")
            @Nullable
            Layout layout) {

        public Secrets {
            peer = peer == null || peer.isEmpty() ? null : peer;
        }

        /** The certificate that members show to clients; empty if the field is not set. */
        public String server() {
            return serverName == null ? "" : serverName;
        }

        /** The certificate of the operator; empty if the field is not set. */
        public String client() {
            return clientName == null ? "" : clientName;
        }

        /** The certificate of members between them. */
        public String peers() {
            return peer == null ? server() : peer;
        }

        /** Tells whether members have the same Secrets with these ones; the client's may differ. */
        public boolean hasMembersOf(@Nullable Secrets other) {
            return other != null && server().equals(other.server()) && peers().equals(other.peers());
        }

        public Files serverFiles() {
            return layout == Layout.CORE_OS ? Files.of("server") : Files.COMMON;
        }

        public Files peerFiles() {
            return layout == Layout.CORE_OS ? Files.of("peer") : Files.COMMON;
        }

        public Files clientFiles() {
            return layout == Layout.CORE_OS ? Files.of("etcd-client") : Files.COMMON;
        }
    }

    /** The names of the files of one certificate. */
    public record Files(String certificate, String key, String authorities) {
        /** Those of the type {@code kubernetes.io/tls}, with the authority that cert-manager adds. */
        public static final Files COMMON = new Files("tls.crt", "tls.key", "ca.crt");

        /** The certificate without a common name in the Secret for applications, which etcd's JSON gateway needs. */
        public static final Files GATEWAY = new Files("gateway.crt", "gateway.key", "ca.crt");

        /** Those that the CoreOS operator requires. */
        public static Files of(String purpose) {
            return new Files(purpose + ".crt", purpose + ".key", purpose + "-ca.crt");
        }
    }

    /**
     * The settings of a manifest for the CoreOS operator: {@code TLS.static}, with the Secrets of members and of the operator.
     *
     * @return null if there are none, or if one of the Secrets is missing
     */
    public static @Nullable TlsSpec ofLegacy(@Nullable Map<String, ?> legacy) {
        if (legacy == null
                || !(legacy.get(LEGACY) instanceof Map<?, ?> tls)
                || !(tls.get("static") instanceof Map<?, ?> named)
                || !(named.get("member") instanceof Map<?, ?> member)
                || !(member.get("serverSecret") instanceof String server)
                || !(member.get("peerSecret") instanceof String peer)
                || !(named.get("operatorSecret") instanceof String client)) {
            return null;
        }
        return of(Clients.REQUIRED, new Secrets(server, peer, client, Layout.CORE_OS));
    }
}
