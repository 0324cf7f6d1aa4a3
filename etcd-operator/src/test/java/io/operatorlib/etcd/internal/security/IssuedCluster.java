package io.operatorlib.etcd.internal.security;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.tls.Certificate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A running cluster of three members on volumes, with the Secrets that the operator has issued for it. */
final class IssuedCluster {
    final ClusterFixture cluster;
    final Map<String, V1Secret> secrets = new TreeMap<>();

    /** @param fields of the spec besides size and storage, with single quotation marks */
    IssuedCluster(String fields) {
        this(fields, ClusterFixture.NOW);
    }

    IssuedCluster(String fields, Instant now) {
        var created = new ClusterFixture(spec(fields));
        created.now = now;
        store(created.plan());
        cluster = new ClusterFixture(
                spec(fields),
                ClusterTls.identify(IssuedSecret.of(secret("db-ca")).authorities()));
        cluster.now = now;
        cluster.formed().known();
        reconcile();
    }

    static String spec(String fields) {
        return "{'size':3,'storage':{'persistent':{'size':'1Gi'}}," + fields + "}";
    }

    /** Writes the Secrets of the next plan. */
    void reconcile() {
        observe();
        store(cluster.plan());
        observe();
    }

    private void observe() {
        cluster.secrets.clear();
        secrets.values().forEach(secret -> cluster.secrets.add(IssuedSecret.of(secret)));
    }

    private void store(Plan<ClusterStatus> plan) {
        for (Planned step : Planned.steps(plan)) {
            if (step instanceof Planned.Create create && create.object() instanceof V1Secret secret) {
                secrets.put(secret.getMetadata().uid("uid").getName(), secret);
            } else if (step instanceof Planned.Patch patch && patch.patch().get("data") instanceof Map<?, ?> data) {
                data.forEach((file, text) -> secret(patch.name())
                        .putDataItem((String) file, Base64.getDecoder().decode((String) text)));
            }
        }
    }

    V1Secret secret(String name) {
        return Objects.requireNonNull(secrets.get(name), name);
    }

    String file(String secret, String file) {
        return new String(Objects.requireNonNull(secret(secret).getData().get(file), file), StandardCharsets.UTF_8);
    }

    /** @param stem of the names of the two files */
    Certificate certificate(String secret, String stem) {
        return new Certificate(file(secret, stem + ".crt"), file(secret, stem + ".key"));
    }

    /** Gives a member the pod and the certificate that earlier releases made, with further names. */
    void asBefore(String member, String... further) {
        var pod = Objects.requireNonNull(cluster.pods.get(member));
        pod.getMetadata().getAnnotations().remove(Annotations.PEER_PORT);
        pod.getSpec().getContainers().get(0).getArgs().removeIf(flag -> flag.startsWith("--peer-cert-allowed"));
        var names = new ArrayList<>(List.of(member + ".db.ns.svc", member, "db-client", "db-client.ns"));
        names.addAll(List.of("db-client.ns.svc", "db-client.ns.svc.cluster.local", "localhost", "127.0.0.1", "::1"));
        names.addAll(List.of(further));
        var former = certificate("db-ca", "tls").issue(member, names, cluster.now, Duration.ofDays(365));
        secret(member)
                .putDataItem("tls.crt", former.chain().getBytes(StandardCharsets.UTF_8))
                .putDataItem("tls.key", former.key().getBytes(StandardCharsets.UTF_8));
        observe();
    }
}
