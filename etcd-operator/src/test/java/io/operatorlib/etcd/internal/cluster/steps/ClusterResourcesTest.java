package io.operatorlib.etcd.internal.cluster.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import org.junit.jupiter.api.Test;

/** The Services and the PodDisruptionBudget of a cluster. */
final class ClusterResourcesTest {
    private final ClusterFixture cluster = new ClusterFixture("{'size':3,'version':'3.6.18'}");

    @Test
    void i24PeersFindEachOtherBeforeTheyAreReady() {
        var service = ClusterResources.peers(cluster.seen());
        assertThat(service.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(service.getSpec().getClusterIP()).isEqualTo("None");
        var spec = cluster.pod().seed("db-a").getSpec();
        assertThat(spec.getHostname()).isEqualTo("db-a");
        assertThat(spec.getSubdomain()).isEqualTo("db");
    }

    @Test
    void i25TheClientServiceSelectsVotingMembersOnly() {
        assertThat(ClusterResources.clients(cluster.seen()).getSpec().getSelector())
                .containsEntry(Labels.ROLE, Labels.VOTER)
                .containsEntry(Labels.CLUSTER_UID, "uid-1");
        assertThat(cluster.pod().seed("db-a").getMetadata().getLabels()).doesNotContainKey(Labels.ROLE);
    }

    @Test
    void i10TheDisruptionBudgetKeepsAQuorum() {
        assertThat(ClusterResources.plan(cluster.seen(), 5).applied(V1PodDisruptionBudget.class))
                .filteredOn(budget -> budget.getSpec().getMinAvailable().getIntValue() == 3)
                .hasSize(1);
    }
}
