package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.internal.restore.Restoration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Clusters whose certificates the operator issues. */
final class ClusterCertificatesTest {
    private static final String TLS = "{'size':3,'version':'3.6.18','tls':{},'storage':{'persistent':{'size':'1Gi'}}}";

    /** A cluster of three members that have their certificates. */
    private static ClusterFixture running() {
        var secrets = created(Planned.steps(new ClusterFixture(TLS).plan()));
        var authority = secrets.stream()
                .filter(secret -> secret.name().equals("db-ca"))
                .findFirst()
                .orElseThrow();
        var cluster = new ClusterFixture(TLS, ClusterTls.identify(authority.authorities()));
        cluster.secrets.addAll(secrets);
        cluster.formed().known();
        cluster.secrets.addAll(created(Planned.steps(cluster.plan())));
        assertThat(cluster.secrets).hasSize(6);
        assertThat(cluster.steps()).isEmpty();
        return cluster;
    }

    private static List<IssuedSecret> created(List<Planned> steps) {
        return steps.stream()
                .filter(step -> step instanceof Planned.Create create && create.object() instanceof V1Secret)
                .map(step -> IssuedSecret.of((V1Secret) ((Planned.Create) step).object()))
                .toList();
    }

    private static List<Planned> steps(ClusterFixture cluster) {
        return Planned.steps(cluster.plan(Optional.of("operator:2")));
    }

    @Test
    @SuppressWarnings("unchecked") // a patch of metadata
    void aMemberThatRestoresDataKeepsItsCertificate() {
        var cluster = running();
        cluster.restored("{'cluster':'db','store':{'type':'S3','path':'backups/etcd'},'snapshot':'a.db'}");
        var begun = (Planned.Patch) steps(cluster).stream()
                .filter(step -> step instanceof Planned.Patch && step.toString().contains(Restoration.ANNOTATION))
                .findFirst()
                .orElseThrow();
        var metadata = (Map<String, Map<String, String>>)
                Objects.requireNonNull(begun.patch().get("metadata"));
        cluster.maps.get(0).getMetadata().getAnnotations().putAll(metadata.get("annotations"));
        var creation = steps(cluster);
        cluster.secrets.addAll(created(creation));
        assertThat(cluster.secrets).hasSize(7);
        creation.stream()
                .filter(step -> step instanceof Planned.Create create && create.object() instanceof V1Pod)
                .map(step -> (V1Pod) ((Planned.Create) step).object())
                .forEach(pod -> cluster.pods.put(pod.getMetadata().getName(), ClusterFixture.observed(pod)));
        assertThat(cluster.pods).hasSize(4);
        assertThat(steps(cluster)).noneMatch(Planned.Delete.class::isInstance);
    }

    /** Without its key, no certificate can be issued that the members trust. */
    @Test
    void noMemberIsAddedWhileTheAuthorityIsReplacedThatWasDeleted() {
        var cluster = running();
        cluster.secrets.removeIf(secret -> secret.name().startsWith("db-ca"));
        cluster.secrets.addAll(created(steps(cluster)));
        cluster.edited(TLS.replace("'size':3", "'size':5"));
        assertThat(cluster.steps()).noneMatch(step -> step.startsWith("create"));
        assertThat(cluster.message("Progressing")).contains("protecting the other members");
    }

    /** They could not join: the others do not trust the new authority, and nothing makes them read it but a restart. */
    @Test
    void membersWithoutVolumesAreNotReplacedWhenTheirAuthorityWasDeleted() {
        String spec = TLS.replace(",'storage':{'persistent':{'size':'1Gi'}}", "");
        var secrets = created(Planned.steps(new ClusterFixture(spec).plan()));
        var cluster = new ClusterFixture(spec, Optional.of("former")).formed().known();
        cluster.secrets.addAll(secrets);
        cluster.secrets.removeIf(secret -> secret.name().startsWith("db-ca"));
        cluster.secrets.addAll(created(steps(cluster)));
        assertThat(cluster.steps()).noneMatch(step -> step.startsWith("create") || step.startsWith("Remove"));
        assertThat(cluster.message("SpecAccepted")).contains("db-ca");
    }

    @Test
    void aPausedClusterGetsItsCertificatesRenewedAndNothingElse() {
        var issued = new IssuedCluster("'version':'3.6.18','tls':{}");
        var before = issued.certificate("db-a", "tls");
        issued.cluster.edited(
                IssuedCluster.spec("'version':'3.6.18','paused':true,'tls':{'extraNames':['a.example']}"));
        assertThat(issued.cluster.steps()).isEmpty();

        issued.cluster.now = issued.cluster.now.plus(Duration.ofDays(300));
        issued.reconcile();
        assertThat(List.of("db-a", "db-client"))
                .noneMatch(name -> issued.certificate(name, "tls").isDue(issued.cluster.now));
        assertThat(issued.certificate("db-a", "tls").names()).isEqualTo(before.names());
    }
}
