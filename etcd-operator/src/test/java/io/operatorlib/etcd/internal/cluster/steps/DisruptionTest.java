package io.operatorlib.etcd.internal.cluster.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pods may be deleted, with a proposal and without one. */
final class DisruptionTest {
    private final ClusterFixture cluster =
            new ClusterFixture("{'size':3,'version':'3.6.18'}").formed().known();
    private final V1Pod pod = Objects.requireNonNull(cluster.pods.get("db-a"));

    private List<Planned> deleteIdle(V1Pod any) {
        return Planned.steps(Disruption.deleteIdlePod(Plan.withoutStatus(), cluster.view(), PodView.of(any)));
    }

    private void assertRefused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> deleteIdle(pod))
                .withMessageContaining("db-a may be serving");
    }

    private void failProbe() {
        pod.getStatus().getConditions().get(0).setStatus("False");
    }

    private List<Planned> propose(Impact impact, Contribution other) {
        var all = List.of(other.with(Proposal.of(Arbiter.Priority.REPAIR, impact, Plan.withoutStatus())
                .withDeletedPods(PodView.of(pod))));
        return Planned.steps(new Disruption(cluster.view(), all, new Arbiter(all, cluster.now)).plan());
    }

    @Test
    void aMemberThatAnswersIsRefusedAlsoIfItsPodIsNotReady() {
        assertRefused();
        failProbe();
        assertRefused();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberThatTheOperatorCannotReachIsRefusedWhileItsPodIsReady(boolean othersAnswer) {
        cluster.pods.remove("db-a");
        cluster.known().pods.put("db-a", pod);
        if (!othersAnswer) {
            cluster.failsWith(EtcdException.Reason.NO_ANSWER, "no route");
        }
        assertRefused();
        failProbe();
        assertThat(deleteIdle(pod)).singleElement().isInstanceOf(Planned.Delete.class);
    }

    @Test
    void anEvictedPodIsDeletedOnce() {
        pod.getStatus().setPhase("Failed");
        assertThat(deleteIdle(pod)).hasSize(1);
        pod.getMetadata().setDeletionTimestamp(cluster.now.atOffset(ZoneOffset.UTC));
        assertThat(deleteIdle(pod)).isEmpty();
    }

    @Test
    void aReadyPodThatIsNoMemberIsDeleted() {
        var other = ClusterFixture.running(cluster.pod().restored("db-d"));
        assertThat(deleteIdle(other)).as("of an earlier cluster").hasSize(1);
        cluster.pods.put("db-d", other);
        assertThat(deleteIdle(other)).as("of a removed member").hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"RESTART", "SHUTDOWN"})
    void aProposalWithAnotherImpactCannotDeleteAServingMember(Impact impact) {
        assertThatIllegalStateException().isThrownBy(() -> propose(impact, Contribution.NONE));
    }

    @Test
    void aNamedPodIsDeletedOnlyIfItsProposalIsGranted() {
        var hold = Hold.of(Hold.Kind.DEFRAGMENTATION, Report.routine(Reason.DEFRAGMENTING, "db-b is silent"));
        assertThat(propose(Impact.SHUTDOWN, Contribution.NONE.with(hold))).isEmpty();
        assertThat(propose(Impact.SHUTDOWN, Contribution.NONE).toString()).contains("Delete", "db-a");
    }
}
