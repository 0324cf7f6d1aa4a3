package io.operatorlib.etcd.internal.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.operatorlib.ActionContext;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.leader.LeadershipLostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks right before a membership change. The members db-a, db-b and db-c vote, and db-c is the leader. */
final class MembershipActionHandlerTest {
    private static final long CLUSTER = 77;
    private static final long A = 1;
    private static final long B = 2;
    private static final long C = 3;
    private static final long D = 4;
    private static final ActionContext ALLOWED = () -> Duration.ofMinutes(1);
    private static final Membership.Health SERVING = new Membership.Serving("3.6.18", List.of());
    private static final Membership.Health SILENT = new Membership.Silent("no answer in time");

    private final ClusterFixture cluster = new ClusterFixture("{'size':3,'version':'3.6.18'}").formed();
    private final ScriptedEtcd etcd = new ScriptedEtcd();

    MembershipActionHandlerTest() {
        lists(voter(A, "db-a"), voter(B, "db-b"), voter(C, "db-c"));
    }

    /** Returns the membership that a test has set, and records the requests. */
    private static final class ScriptedEtcd implements Etcd {
        Membership membership = new Membership(CLUSTER, C, List.of());
        final List<String> asked = new ArrayList<>();

        @Override
        public Membership observe(long clusterId, List<Endpoint> endpoints) {
            return membership;
        }

        @Override
        public void addLearner(Endpoint ask, String peerUrl, Duration atMost) {
            note("add " + MembershipActionHandlerTest.name(peerUrl), ask);
        }

        @Override
        public void promote(Endpoint ask, long memberId, Duration atMost) {
            note("promote " + memberId, ask);
        }

        @Override
        public void remove(Endpoint ask, long memberId, Duration atMost) {
            note("remove " + memberId, ask);
        }

        @Override
        public void moveLeader(Endpoint leader, long memberId, Duration atMost) {
            note("lead " + memberId, leader);
        }

        private void note(String what, Endpoint ask) {
            asked.add(what + " at " + MembershipActionHandlerTest.name(ask.peerUrl()));
        }
    }

    private static String name(String peerUrl) {
        return peerUrl.substring("http://".length(), peerUrl.indexOf('.'));
    }

    @Test
    void aReplicaThatLostLeadershipAfterItsObservationChangesNothing() {
        ActionContext over = () -> {
            throw new LeadershipLostException("it is over");
        };
        assertThat(catchThrowableOfType(
                        LeadershipLostException.class,
                        () -> new MembershipActionHandler(etcd).handle(lost(A), cluster.seen(), over)))
                .isNotNull();
        assertThat(etcd.asked).isEmpty();
    }

    @Test
    void changesAreSentToTheLeader() {
        assertThat(performed(add("db-d"))).containsExactly("add db-d at db-c");
        assertThat(performed(lost(A))).containsExactly("remove 1 at db-c");
        assertThat(performed(surplus(B))).containsExactly("remove 2 at db-c");
        assertThat(performed(lead(C, A))).containsExactly("lead 1 at db-c");
        lists(voter(A, "db-a"), voter(B, "db-b"), voter(C, "db-c"), learner(D, SERVING));
        assertThat(performed(promote(D))).containsExactly("promote 4 at db-c");
    }

    @Test
    void withoutAKnownLeaderAnotherVotingMemberCoordinatesButNeverTheRemovedOne() {
        led(0, voter(A, "db-a"), voter(B, "db-b"), voter(C, "db-c"));
        assertThat(performed(add("db-d"))).containsExactly("add db-d at db-a");
        led(0, voter(A, "db-a", SILENT), voter(B, "db-b"), voter(C, "db-c"));
        assertThat(performed(lost(A))).containsExactly("remove 1 at db-b");
    }

    @Test
    void aChangeThatHasBeenMadeAlreadySucceedsWithoutARequest() {
        led(A, voter(A, "db-a", SILENT), voter(B, "db-b", SILENT), voter(D, "db-d"));
        for (EtcdAct act : List.of(add("db-d"), promote(D), lost(C), surplus(C), lead(C, B))) {
            assertThat(performed(act)).as(act.toString()).isEmpty();
        }
    }

    static List<EtcdAct> all() {
        return List.of(add("db-d"), promote(B), lost(A), surplus(A), lead(C, A));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aChangeIsRefusedIfTheMemberListHasChangedSinceTheDecision(EtcdAct act) {
        lists(voter(A, "db-a"), learner(B, "db-b", SERVING), voter(C, "db-c"), voter(9, "db-x"));
        assertThat(refused(act)).isEqualTo("MembershipChanged");
    }

    @Test
    void aLearnerIsAddedOnlyIfAQuorumRemainsWithoutIt() {
        lists(voter(A, "db-a", SILENT), voter(B, "db-b"), voter(C, "db-c"));
        assertThat(refused(add("db-d"))).isEqualTo("PreconditionFailed");
    }

    @Test
    void aLearnerIsAddedOnlyIfNoOtherMemberIsJoining() {
        lists(voter(A, "db-a"), voter(B, "db-b"), learner(C, "db-c", SERVING));
        assertThat(refused(add("db-d"))).isEqualTo("PreconditionFailed");
        lists(voter(A, "db-a"), voter(B, "db-b"), unstarted(C, "db-c"));
        assertThat(refused(add("db-d"))).isEqualTo("PreconditionFailed");
    }

    @Test
    void aLearnerThatDoesNotAnswerIsNotPromoted() {
        lists(voter(A, "db-a"), voter(B, "db-b"), voter(C, "db-c"), learner(D, SILENT));
        assertThat(refused(promote(D))).isEqualTo("PreconditionFailed");
    }

    @Test
    void theLeaderIsNeverRemoved() {
        assertThat(refused(lost(C))).isEqualTo("PreconditionFailed");
        assertThat(refused(surplus(C))).isEqualTo("PreconditionFailed");
    }

    @Test
    void aLostMemberIsRemovedOnlyIfTheOthersHaveAQuorum() {
        lists(voter(A, "db-a", SILENT), voter(B, "db-b", SILENT), voter(C, "db-c"));
        assertThat(refused(lost(A))).isEqualTo("PreconditionFailed");
    }

    @Test
    void aHealthyMemberIsRemovedOnlyIfItAnswersTheLeaderIsKnownAndNoOtherIsDown() {
        lists(voter(A, "db-a", SILENT), voter(B, "db-b"), voter(C, "db-c"));
        assertThat(refused(surplus(A))).isEqualTo("PreconditionFailed");
        assertThat(refused(surplus(B))).isEqualTo("PreconditionFailed");
        led(0, voter(A, "db-a"), voter(B, "db-b"), voter(C, "db-c"));
        assertThat(refused(surplus(A))).isEqualTo("PreconditionFailed");
    }

    @Test
    void aRecoveredMemberCountsAsHealthy() {
        lists(voter(A, "db-a"), voter(B, "db-b", SILENT), voter(C, "db-c"));
        assertThat(refused(lost(A))).isEqualTo("PreconditionFailed");
        lists(voter(A, "db-a"), voter(B, "db-b"), voter(C, "db-c"));
        assertThat(performed(lost(A))).containsExactly("remove 1 at db-c");
    }

    @Test
    void leadershipMovesOnlyToAVotingMemberThatAnswers() {
        lists(voter(A, "db-a", SILENT), learner(B, "db-b", SERVING), voter(C, "db-c"));
        assertThat(refused(lead(C, A))).isEqualTo("PreconditionFailed");
        assertThat(refused(lead(C, B))).isEqualTo("PreconditionFailed");
    }

    @Test
    void anUnreachableEtcdHasItsOwnReason() {
        var unreachable = new MembershipActionHandler(new Etcd() {
            @Override
            public Membership observe(long clusterId, List<Endpoint> endpoints) {
                throw new EtcdException(EtcdException.Reason.NO_QUORUM, "no member serves");
            }

            @Override
            public void addLearner(Endpoint ask, String peerUrl, Duration atMost) {}

            @Override
            public void promote(Endpoint ask, long memberId, Duration atMost) {}

            @Override
            public void remove(Endpoint ask, long memberId, Duration atMost) {}

            @Override
            public void moveLeader(Endpoint leader, long memberId, Duration atMost) {}
        });
        assertThat(catchThrowableOfType(
                                ActionRejectedException.class,
                                () -> unreachable.handle(lost(A), cluster.seen(), ALLOWED))
                        .reason())
                .isEqualTo(EtcdException.Reason.NO_QUORUM.code());
    }

    private List<String> performed(EtcdAct act) {
        etcd.asked.clear();
        new MembershipActionHandler(etcd).handle(act, cluster.seen(), ALLOWED);
        return etcd.asked;
    }

    private String refused(EtcdAct act) {
        var refusal = catchThrowableOfType(ActionRejectedException.class, () -> performed(act));
        assertThat(etcd.asked).isEmpty();
        return refusal.reason();
    }

    private void lists(Membership.Member... members) {
        led(C, members);
    }

    private void led(long leader, Membership.Member... members) {
        etcd.membership = new Membership(CLUSTER, leader, List.of(members));
    }

    private Membership.Member voter(long id, String name) {
        return voter(id, name, SERVING);
    }

    private Membership.Member voter(long id, String name, Membership.Health health) {
        return new Membership.Member(id, name, cluster.url(name), true, false, health);
    }

    private Membership.Member unstarted(long id, String name) {
        return new Membership.Member(id, "", cluster.url(name), false, false, SILENT);
    }

    private Membership.Member learner(long id, Membership.Health health) {
        return learner(id, "db-d", health);
    }

    private Membership.Member learner(long id, String name, Membership.Health health) {
        return new Membership.Member(id, name, cluster.url(name), true, true, health);
    }

    private static List<Long> three() {
        return List.of(A, B, C);
    }

    private static EtcdAct add(String name) {
        return new EtcdAct.AddLearner(CLUSTER, three(), name, "http://" + name + ".db.ns.svc:2380");
    }

    private static EtcdAct promote(long id) {
        return new EtcdAct.Promote(CLUSTER, List.of(A, B, C, D), id, "db-d");
    }

    private static EtcdAct lost(long id) {
        return new EtcdAct.Remove(CLUSTER, three(), id, "gone", true);
    }

    private static EtcdAct surplus(long id) {
        return new EtcdAct.Remove(CLUSTER, three(), id, "surplus", false);
    }

    private static EtcdAct lead(long from, long to) {
        return new EtcdAct.MoveLeader(CLUSTER, three(), from, to, "successor");
    }
}
