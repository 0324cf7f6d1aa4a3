package io.operatorlib.etcd.model;

import static io.operatorlib.etcd.Etcd.CHANGE_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.EtcdException.Reason;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.model.EtcdTestbed.Node;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The behaviour of etcd on which the operator depends, including its dangers. The same tests run on real etcd and on the model,
 * so that the model stays correct. Numbers such as M4 refer to measurements of real etcd.
 */
abstract class EtcdContract extends EtcdFixture {
    /** Longer than etcd requires peers to be connected before a membership change. */
    private static final Duration CONNECTED_LONG_ENOUGH = Duration.ofMillis(5500);

    /** Longer than the start of a member with data and without reachable peers. */
    private static final Duration STARTED = Duration.ofSeconds(2);

    // ---- identity ----

    @Test
    void seedMembersAndTheirClusterHaveThePredictedIds() {
        var nodes = form(3);
        var seen = observe();
        assertThat(seen.clusterId()).isEqualTo(clusterId);
        assertThat(seen.ids())
                .containsExactlyInAnyOrderElementsOf(
                        nodes.stream().map(EtcdFixture::seedId).toList());
        assertThat(seen.members()).allMatch(Membership.Member::started).allMatch(Membership.Member::serving);
        assertThat(seen.members()).extracting(Membership.Member::name).containsExactlyInAnyOrder("m1", "m2", "m3");
        assertThat(seen.ids()).contains(seen.leader());
    }

    @Test
    void aRestartedMemberKeepsItsIdAndItsData() {
        var nodes = form(3);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        testbed.kill(nodes.get(2));
        awaitServing(2);
        testbed.start(nodes.get(2), List.of(nodes.get(2)), "existing", "another token");
        awaitServing(3);
        assertThat(observe().ids()).contains(seedId(nodes.get(2)));
        assertThat(get(nodes.get(2), "k")).contains("v");
    }

    @Test
    void aSeedMemberWithoutDataCannotBootstrapAgainWhileTheOthersRun() {
        var nodes = form(3);
        testbed.kill(nodes.get(1));
        testbed.wipe(nodes.get(1));
        testbed.start(nodes.get(1), nodes, "new", TOKEN);
        awaitExit(nodes.get(1), 1);
    }

    @Test
    void aSeedMemberThatBootstrapsAgainAloneAcknowledgesWritesAndPanicsWhenTheOthersReturn() {
        // M5: why initial-cluster-state=new is never rendered twice
        var nodes = form(1);
        var second = grow(nodes.get(0), testbed.node(2));
        var third = grow(nodes.get(0), testbed.node(3));
        awaitServing(3);
        // after another entry the members know that the promotions before it are committed
        assertThat(put(second, "first", "v")).isTrue();
        assertThat(put(third, "second", "v")).isTrue();
        testbed.kill(second);
        testbed.kill(third);
        testbed.kill(nodes.get(0));
        testbed.wipe(nodes.get(0));
        testbed.start(nodes.get(0), nodes, "new", TOKEN);
        testbed.await(SOON, "it serves alone", () -> put(nodes.get(0), "k", "v"));
        testbed.start(second, List.of(), "existing", TOKEN);
        testbed.start(third, List.of(), "existing", TOKEN);
        awaitExit(nodes.get(0), 2);
        testbed.await(SOON, "the others serve", () -> put(second, "other", "v"));
        assertThat(get(second, "k")).isEmpty();
        assertNotLinearizable("k");
    }

    /** Measured on etcd 3.4 and 3.5. */
    @Test
    void anAcknowledgedWriteIsLostIfAMemberWithoutDataReturnsUnderItsOldId() {
        // M4: why a member without its data is removed, and another one added
        var nodes = IntStream.rangeClosed(1, 3).mapToObj(testbed::node).toList();
        // newer versions exit, because the only reachable member does not know the cluster version without a quorum
        nodes.forEach(node -> testbed.runs(node, 4));
        form(nodes);
        // 3.4 exits too if that member has not stored the cluster version as committed, which it does with a later
        // entry
        awaitVersion(4, false);
        assertThat(put(nodes.get(2), "before", "v")).isTrue();
        testbed.kill(nodes.get(2));
        testbed.await(SOON, "written by two", () -> put(nodes.get(0), "k", "v"));
        testbed.kill(nodes.get(0));
        testbed.kill(nodes.get(1));
        testbed.wipe(nodes.get(1));
        testbed.start(nodes.get(2), nodes, "existing", TOKEN);
        testbed.pass(STARTED);
        testbed.start(nodes.get(1), nodes, "existing", TOKEN);
        testbed.await(SOON, "both accept writes", () -> put(nodes.get(2), "other", "v"));
        assertThat(get(nodes.get(2), "k")).isEmpty();
        assertNotLinearizable("k");
        writeLostThatTwoAcknowledged();
    }

    @Test
    void aFollowerOnAnOlderCopyOfItsDataPanicsUnderTheSameLeader() {
        var nodes = form(3);
        var leader = testbed(nodes, observe().leader());
        var follower = olderCopy(nodes, leader);
        testbed.start(follower, nodes, "existing", TOKEN);
        awaitExit(follower, 2);
        testbed.start(follower, nodes, "existing", TOKEN);
        awaitExit(follower, 2);
        assertThat(put(leader, "k", "third")).isTrue();
    }

    @Test
    void aFollowerOnAnOlderCopyOfItsDataCatchesUpUnderANewLeader() {
        var nodes = form(3);
        var leader = testbed(nodes, observe().leader());
        var follower = olderCopy(nodes, leader);
        var successor = nodes.stream()
                .filter(node -> !node.equals(leader) && !node.equals(follower))
                .findFirst()
                .orElseThrow();
        testbed.etcd().moveLeader(leader.endpoint(), seedId(successor), CHANGE_DEADLINE);
        testbed.await(SOON, "the successor leads", () -> observe().leader() == seedId(successor));
        testbed.start(follower, nodes, "existing", TOKEN);
        awaitServing(3);
        assertThat(get(follower, "k")).contains("second");
        assertThat(observe().ids()).contains(seedId(follower));
    }

    /** A stopped follower with an older copy of its data, which lacks a write that it has acknowledged. */
    private Node olderCopy(List<Node> nodes, Node leader) {
        var follower =
                nodes.stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
        assertThat(put(leader, "k", "first")).isTrue();
        testbed.stop(follower);
        testbed.keep(follower);
        testbed.start(follower, nodes, "existing", TOKEN);
        awaitServing(3);
        assertThat(put(leader, "k", "second")).isTrue();
        assertThat(get(follower, "k")).contains("second");
        assertThat(observe().leader()).isEqualTo(seedId(leader));
        testbed.kill(follower);
        testbed.setBack(follower);
        return follower;
    }

    // ---- joining ----

    @Test
    void aLearnerIsAddedStartedAndPromoted() {
        var nodes = form(1);
        var learner = testbed.node(2);
        testbed.etcd().addLearner(nodes.get(0).endpoint(), learner.peerUrl(), CHANGE_DEADLINE);
        known.add(learner);

        var added = member(learner);
        assertThat(added.learner()).isTrue();
        assertThat(added.started()).isFalse();
        assertThat(added.name()).isEmpty();
        assertThat(added.serving()).isFalse();
        assertThat(refusal(() -> promote(nodes.get(0), learner))).contains(Reason.NOT_IN_SYNC);
        assertThat(refusal(
                        () -> testbed.etcd().addLearner(nodes.get(0).endpoint(), learner.peerUrl(), CHANGE_DEADLINE)))
                .contains(Reason.ALREADY);
        assertThat(refusal(() -> testbed.etcd()
                        .addLearner(nodes.get(0).endpoint(), testbed.node(3).peerUrl(), CHANGE_DEADLINE)))
                .contains(Reason.TOO_MANY_LEARNERS);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();

        testbed.start(learner, List.of(nodes.get(0), learner), "existing", "any");
        testbed.await(
                SOON,
                "the learner serves",
                () -> member(learner).started() && member(learner).serving());
        assertThat(put(learner, "k", "not at a learner")).isFalse();
        promote(nodes.get(0), learner);
        assertThat(refusal(() -> promote(nodes.get(0), learner))).contains(Reason.ALREADY);
        testbed.await(SOON, "two voters", () -> observe().voters().size() == 2);
        assertThat(get(learner, "k")).contains("v");
    }

    @Test
    void aMemberThatJoinsWithAWrongMemberListExits() {
        var nodes = form(1);
        var learner = testbed.node(2);
        testbed.etcd().addLearner(nodes.get(0).endpoint(), learner.peerUrl(), CHANGE_DEADLINE);
        testbed.start(learner, List.of(nodes.get(0), learner, testbed.node(3)), "existing", "any");
        awaitExit(learner, 1);
        testbed.start(learner, List.of(learner), "existing", "any");
        awaitExit(learner, 1);
    }

    @Test
    void addingAMemberIsRefusedUntilPeersHaveBeenConnectedForAWhile() {
        var nodes = form(3);
        var learner = testbed.node(4);
        assertThat(refusal(
                        () -> testbed.etcd().addLearner(nodes.get(0).endpoint(), learner.peerUrl(), CHANGE_DEADLINE)))
                .contains(Reason.UNHEALTHY);
        testbed.pass(CONNECTED_LONG_ENOUGH);
        testbed.etcd().addLearner(nodes.get(0).endpoint(), learner.peerUrl(), CHANGE_DEADLINE);
        assertThat(member(learner).learner()).isTrue();
    }

    // ---- leaving ----

    @Test
    void withOneOfThreeMembersDownOnlyThatOneCanBeRemoved() {
        var nodes = form(3);
        testbed.kill(nodes.get(2));
        testbed.pass(CONNECTED_LONG_ENOUGH);
        awaitServing(2);
        var asked = nodes.get(0).endpoint();
        assertThat(refusal(
                        () -> testbed.etcd().addLearner(asked, testbed.node(4).peerUrl(), CHANGE_DEADLINE)))
                .contains(Reason.UNHEALTHY);
        assertThat(refusal(() -> testbed.etcd().remove(asked, seedId(nodes.get(1)), CHANGE_DEADLINE)))
                .contains(Reason.UNHEALTHY);
        testbed.etcd().remove(asked, seedId(nodes.get(2)), CHANGE_DEADLINE);
        assertThat(observe().members()).hasSize(2);
        assertThat(refusal(() -> testbed.etcd().remove(asked, seedId(nodes.get(2)), CHANGE_DEADLINE)))
                .contains(Reason.NOT_FOUND);
        testbed.etcd().addLearner(asked, testbed.node(4).peerUrl(), CHANGE_DEADLINE);
        assertThat(observe().members()).hasSize(3);
    }

    @Test
    void aRemovedMemberExitsAndCannotRestart() {
        var nodes = form(3);
        testbed.pass(CONNECTED_LONG_ENOUGH);
        var gone = nodes.stream()
                .filter(node -> seedId(node) != observe().leader())
                .findFirst()
                .orElseThrow();
        var asked =
                nodes.stream().filter(node -> !node.equals(gone)).findFirst().orElseThrow();
        testbed.etcd().remove(asked.endpoint(), seedId(gone), CHANGE_DEADLINE);
        awaitExit(gone, 0);
        testbed.start(gone, nodes, "existing", TOKEN);
        // the exit code of real etcd is 0 or 1 here: it depends on whether its own log or a peer tells it first
        awaitExit(gone);
        assertThat(observe().members()).hasSize(2);
    }

    // ---- quorum and leader ----

    @Test
    void withoutAQuorumReadsAndChangesFail() {
        var nodes = form(3);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        testbed.kill(nodes.get(1));
        testbed.kill(nodes.get(2));
        testbed.await(SOON, "no quorum", () -> refusal(this::observe).isPresent());
        assertThat(refusal(this::observe)).contains(Reason.NO_QUORUM);
        assertThat(put(nodes.get(0), "k", "w")).isFalse();
        assertThat(get(nodes.get(0), "k")).isEmpty();
        assertThat(refusal(() -> testbed.etcd().remove(nodes.get(0).endpoint(), seedId(nodes.get(1)), CHANGE_DEADLINE)))
                .isPresent();
        testbed.start(nodes.get(1), nodes, "existing", TOKEN);
        awaitServing(2);
        assertThat(observe().members()).hasSize(3);
    }

    @Test
    void onlyTheLeaderTransfersLeadership() {
        var nodes = form(3);
        var leader = testbed(nodes, observe().leader());
        var others = nodes.stream().filter(node -> !node.equals(leader)).toList();
        assertThat(refusal(() ->
                        testbed.etcd().moveLeader(others.get(0).endpoint(), seedId(others.get(1)), CHANGE_DEADLINE)))
                .contains(Reason.NOT_LEADER);
        testbed.etcd().moveLeader(leader.endpoint(), seedId(others.get(1)), CHANGE_DEADLINE);
        testbed.await(SOON, "the other leads", () -> observe().leader() == seedId(others.get(1)));
        assertThat(refusal(() -> testbed.etcd().moveLeader(others.get(1).endpoint(), 4711, CHANGE_DEADLINE)))
                .contains(Reason.REFUSED);
    }

    @Test
    void afterTheDeathOfTheLeaderAnotherOneIsElectedAndNothingIsLost() {
        var nodes = form(3);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        var leader = testbed(nodes, observe().leader());
        var survivor =
                nodes.stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
        testbed.kill(leader);
        testbed.await(
                SOON,
                "another leads",
                () -> refusal(this::observe).isEmpty()
                        && observe().leader() != seedId(leader)
                        && observe().leader() != 0);
        assertThat(get(survivor, "k")).contains("v");
        assertThat(put(survivor, "k", "w")).isTrue();
    }

    @Test
    void anEndpointWhereAnotherMemberAnswersCountsAsSilent() {
        var nodes = form(1);
        var stranger = new Node("x", testbed.node(2).peerUrl(), nodes.get(0).clientUrl());
        testbed.etcd().addLearner(nodes.get(0).endpoint(), stranger.peerUrl(), CHANGE_DEADLINE);
        known.add(stranger);
        assertThat(member(stranger).serving()).isFalse();
        assertThat(refusal(() -> testbed.etcd().observe(clusterId + 1, endpoints())))
                .contains(Reason.NO_QUORUM);
    }

    @Test
    void aTerminatingLeaderTransfersLeadershipFirst() {
        var nodes = form(3);
        var leader = testbed(nodes, observe().leader());
        var survivor =
                nodes.stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
        testbed.stop(leader);
        testbed.await(Duration.ofMillis(900), "another leads at once", () -> put(survivor, "k", "v"));
    }

    /** Checks for the model what else must be recorded when a write was lost. */
    void writeLostThatTwoAcknowledged() {}
}
