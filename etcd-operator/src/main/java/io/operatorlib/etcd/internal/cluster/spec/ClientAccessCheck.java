package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.tls.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates how a spec lets clients reach the cluster. The API server validates the rest of the Service. */
public final class ClientAccessCheck {
    private static final Set<String> OWN_LABELS = Set.of(Labels.APP, Labels.CLUSTER, Labels.MEMBER);

    private ClientAccessCheck() {}

    /** All problems in one text; empty if there are none. */
    public static Optional<String> problem(ClusterSpec spec) {
        var problems = new ArrayList<>(serviceProblems(spec.service()));
        var tls = spec.tls();
        if (tls != null) {
            problems.addAll(nameProblems(tls));
        }
        userProblem(spec).ifPresent(problems::add);
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    public static Optional<String> userProblem(ClusterSpec spec) {
        var tls = spec.tls();
        var auth = spec.authentication();
        if (tls == null || tls.asksForCertificates() || auth == null) {
            return Optional.empty();
        }
        return auth.declared().stream()
                .filter(user -> user.secret() == null || user.secret().isEmpty())
                .findFirst()
                .map(user -> "spec.tls.requireClientCertificate is false, but the user " + user.name()
                        + " has no secret and is known by its certificate only: give it a password first");
    }

    /** The problems of the names for certificates. */
    public static List<String> nameProblems(TlsSpec tls) {
        var problems = new ArrayList<String>();
        tls.furtherNames().stream()
                .filter(name -> Certificate.parseName(name).isEmpty())
                .forEach(
                        name -> problems.add("spec.tls.extraNames has \"" + name + "\", which is neither a DNS name nor"
                                + " an IP address: write it in ASCII, without a scheme or a port"));
        if (Certificate.parseName("svc." + tls.domain()).isEmpty()
                || tls.domain().isEmpty()) {
            problems.add("spec.tls.clusterDomain is \"" + tls.clusterDomain()
                    + "\", but must be a DNS name such as cluster.local");
        }
        return problems;
    }

    /** The problems of the Service. */
    public static List<String> serviceProblems(ClientServiceSpec service) {
        var problems = new ArrayList<String>();
        service.labels().keySet().stream()
                .filter(label -> OWN_LABELS.contains(label) || label.startsWith(EtcdCluster.GROUP + "/"))
                .sorted()
                .forEach(label -> problems.add(
                        "spec.clientService.labels has " + label + ", which the operator sets: remove it"));
        boolean balanced = "LoadBalancer".equals(service.type());
        if (service.nodePort() != null && !balanced && !"NodePort".equals(service.type())) {
            problems.add("spec.clientService.nodePort needs the type NodePort or LoadBalancer: remove it");
        }
        if (!service.loadBalancerSourceRanges().isEmpty() && !balanced) {
            problems.add("spec.clientService.loadBalancerSourceRanges needs the type LoadBalancer: remove it");
        }
        return problems;
    }
}
