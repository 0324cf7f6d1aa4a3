package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Resource;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Single plans for a cluster of three in which volume claims were deleted, and their pods still exist. */
final class TerminatingClaimsTest {
    private static final String SPEC = "{'size':%d,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";

    private final ClusterFixture cluster = new ClusterFixture(SPEC.formatted(3)).formed();

    private void deleteClaims(String... members) {
        for (String member : members) {
            Objects.requireNonNull(cluster.claims.get(member))
                    .getMetadata()
                    .deletionTimestamp(cluster.now.atOffset(ZoneOffset.UTC));
        }
    }

    private List<String> deletions() {
        return cluster.steps().stream()
                .filter(step -> step.startsWith("delete"))
                .toList();
    }

    @Test
    void theClusterIsReadyButNotFaultTolerantAndTheGaugeShowsIt() {
        cluster.known();
        List.of("a", "b", "c")
                .forEach(name -> Objects.requireNonNull(cluster.pods.get("db-" + name))
                        .getSpec()
                        .setNodeName(name));
        assertThat(cluster.reason("FaultTolerant")).isEqualTo("True OddSize");
        assertThat(measureClaims()).isZero();

        deleteClaims("db-b");

        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(cluster.reason("FaultTolerant")).isEqualTo("False ClaimTerminating");
        assertThat(cluster.message("ClaimsIntact")).contains("db-b").doesNotContain("db-a");
        assertThat(measureClaims()).isOne();
    }

    private double measureClaims() {
        var seen = cluster.seen();
        return ClusterGauges.of(
                        new Resource<>(seen.meta(), seen.spec(), cluster.plan().status()))
                .stream()
                .filter(measure -> measure.name().equals(ClusterGauges.CLAIMS_TERMINATING))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void aHibernationThatHasBegunGoesOnOnlyIfAQuorumKeepsItsVolumes() {
        cluster.edited(SPEC.formatted(0));
        cluster.maps.get(0).getMetadata().putAnnotationsItem(BootstrapRecord.HIBERNATING, "true");

        deleteClaims("db-a");
        assertThat(deletions()).hasSize(3);

        deleteClaims("db-b");
        assertThat(deletions()).isEmpty();
    }

    @Test
    void membersThatRestartInTheirPodsAreNotReportedAsLost() {
        deleteClaims("db-a", "db-b", "db-c");
        ClusterFixture.SEEDS.forEach(cluster::notReady);

        assertThat(cluster.reason("Ready")).doesNotContain("Lost");
    }

    @Test
    void aMemberWhosePodIsTerminatingTooIsNotMoved() {
        cluster.known();
        deleteClaims("db-a");
        cluster.now = cluster.now.plusSeconds(31);
        assertThat(cluster.steps()).contains("create Pod", "create PersistentVolumeClaim");

        Objects.requireNonNull(cluster.pods.get("db-a"))
                .getMetadata()
                .deletionTimestamp(cluster.now.atOffset(ZoneOffset.UTC));
        assertThat(cluster.steps()).noneMatch(step -> step.startsWith("create"));
    }
}
