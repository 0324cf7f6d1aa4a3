package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The etcd cluster of which snapshots are taken.
 *
 * @param name under which its snapshots are stored
 * @param members the client URLs of the voting members. The Service has no endpoints while they have no quorum
 * @param resource the EtcdCluster; empty if it is none of this namespace, or if an endpoint is not one of its own: its
 *     credentials must not go there
 * @param certificate of the cluster's clients, if it has TLS
 */
public record SnapshotSource(
        String name,
        List<String> endpoints,
        List<String> members,
        Optional<ClusterCopy> resource,
        Optional<ClientCertificate> certificate) {
    /** The Service of an EtcdCluster for its clients is named after it, here and with the CoreOS operator. */
    private static final String CLIENT = "-client";

    /**
     * Begins the names of clusters that are known by their endpoints only. No EtcdCluster has a dot in its name, so their
     * snapshots are never taken for its.
     */
    private static final String EXTERNAL = "external.";

    private static final Pattern HOST = Pattern.compile("(?:[a-z]+://)?([^/:]+).*");

    public static SnapshotSource of(Observed<BackupSpec, BackupStatus> seen) {
        String name = name(seen.resource());
        String domain = "." + seen.meta().namespace() + ".svc";
        var given = Objects.requireNonNullElse(seen.spec().endpoints(), List.<String>of());
        // the operator cannot tell the domain of the Kubernetes cluster from another one, and the short name needs
        // neither
        var endpoints = given.stream()
                .map(url -> url.replaceFirst(
                        "^(https?://" + Pattern.quote(name + CLIENT + domain)
                                + ")[.](?!cluster[.]local(:|/|$))[-.a-z0-9]+",
                        "$1"))
                .toList();
        var resource = seen.watched(ClusterCopy.class).stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst();
        if (resource.isEmpty() || !endpoints.stream().allMatch(url -> isOwn(url, name, seen.meta()))) {
            return new SnapshotSource(name, given, List.of(), Optional.empty(), Optional.empty());
        }
        // a Job cannot be changed, so it gets what members accept now and what they will accept after a rollout
        var members = seen.watched(MemberEncryption.class);
        var declared = resource.flatMap(ClusterCopy::tls)
                .or(() -> members.stream()
                        .flatMap(member -> member.required().stream())
                        .findFirst())
                .filter(tls -> tls.clients() != TlsSpec.Clients.DISABLED);
        var former = members.stream()
                .flatMap(member -> member.required().stream())
                .filter(used -> declared.filter(used::hasMembersOf).isEmpty())
                .findFirst();
        boolean required = declared.filter(TlsSpec::isRequired).isPresent();
        boolean plain = !required
                || members.stream().anyMatch(member -> member.required().isEmpty());
        var schemes = new ArrayList<String>();
        if (required || members.stream().anyMatch(member -> member.required().isPresent())) {
            schemes.add("https://");
        }
        if (plain) {
            schemes.add("http://");
        }
        String end = domain + ":" + EtcdCluster.CLIENT_PORT;
        return new SnapshotSource(
                name,
                endpoints.isEmpty()
                        ? schemes.stream()
                                .map(scheme -> scheme + name + CLIENT + end)
                                .toList()
                        : endpoints,
                members.stream()
                        .filter(MemberEncryption::voter)
                        .flatMap(member -> schemes.stream().map(scheme -> scheme + member.name() + "." + name + end))
                        .sorted()
                        .toList(),
                resource,
                former.or(() -> declared).map(tls -> ClientCertificate.of(name, tls)));
    }

    /** Tells whether a URL is nothing but the client Service, the headless Service or a member of a cluster. */
    private static boolean isOwn(String url, String cluster, Meta backup) {
        String name = Pattern.quote(cluster);
        String namespace = "[.]" + Pattern.quote(backup.namespace());
        String svc = "[.]svc([.]cluster[.]local)?";
        return url.matches("https?://(" + name + "(" + CLIENT + ")?(" + namespace + "(" + svc + ")?)?|[-a-z0-9]+[.]"
                + name + namespace + svc + ")(:[0-9]+)?/?");
    }

    /** Tells whether the EtcdCluster reports this ID of etcd. A restore changes it. */
    public boolean hasClusterId(String id) {
        return resource.filter(cluster -> cluster.clusterId().equals(id)).isPresent();
    }

    /** Tells whether it is an EtcdCluster that exists. */
    public boolean isManaged() {
        return resource.isPresent();
    }

    /** Tells whether it is an EtcdCluster none of whose members has voted yet. */
    boolean isStarting() {
        return resource.isPresent() && members.isEmpty();
    }

    /** Tells whether a snapshot can succeed without the certificate, whose Secret may not exist yet. */
    boolean acceptsPlainText() {
        return endpoints.stream().anyMatch(url -> url.startsWith("http://"));
    }

    /** Tells whether a backup is that of a member's cluster. */
    static boolean hasMember(Resource<BackupSpec, BackupStatus> backup, MemberEncryption member) {
        return member.namespace().equals(backup.meta().namespace())
                && member.cluster().equals(name(backup));
    }

    /** The Secret with the user with which the operator asks the cluster. */
    Optional<String> userSecret() {
        return resource.flatMap(ClusterCopy::userSecret);
    }

    /** The cluster of a backup. */
    static Set<String> cluster(Resource<BackupSpec, BackupStatus> backup) {
        return Set.of(name(backup));
    }

    private static String name(Resource<BackupSpec, BackupStatus> backup) {
        return name(backup.spec(), backup.meta());
    }

    /** The name under which the snapshots of a backup are stored. */
    public static String name(BackupSpec spec, Meta backup) {
        String cluster = spec.cluster();
        if (cluster != null && !cluster.isEmpty()) {
            return cluster;
        }
        return Objects.requireNonNullElse(spec.endpoints(), List.<String>of()).stream()
                .findFirst()
                .flatMap(url -> clusterAt(url, backup))
                .orElse(EXTERNAL + backup.name());
    }

    /** The cluster behind the Service of an endpoint, as manifests of the CoreOS operator name it. */
    private static Optional<String> clusterAt(String url, Meta backup) {
        String host = host(url);
        int dot = host.indexOf('.');
        String service = dot < 0 ? host : host.substring(0, dot);
        String rest = dot < 0 ? "" : host.substring(dot + 1);
        boolean here =
                rest.isEmpty() || rest.equals(backup.namespace()) || rest.startsWith(backup.namespace() + ".svc");
        return here && service.endsWith(CLIENT) && service.length() > CLIENT.length()
                ? Optional.of(service.substring(0, service.length() - CLIENT.length()))
                : Optional.empty();
    }

    /** The host of a URL; empty if there is none, which the program that takes the snapshot reports. */
    private static String host(String url) {
        var found = HOST.matcher(url);
        return found.matches() ? found.group(1) : "";
    }

    /** Tells whether the cluster has no members that could be asked. */
    public boolean hibernated() {
        return resource.filter(cluster -> cluster.size() == 0).isPresent();
    }
}
