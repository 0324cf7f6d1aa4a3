package io.operatorlib.etcd.model;

import static io.operatorlib.etcd.Etcd.CHANGE_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.EtcdException.Reason;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.model.EtcdTestbed.Node;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * What members of different versions do to one another. The same tests run on real etcd and on the model. A version is given by
 * its second number: 5 stands for 3.5.
 */
abstract class UpgradeContract extends EtcdFixture {
    /** Longer than the leader takes to compare the versions of the members. */
    private static final Duration COMPARED = Duration.ofSeconds(6);

    /** A flag that etcd 3.6 and later do not know. */
    private static final String GUARD = "--enable-v2=false";

    private static final int ATTEMPTS = 3;

    // ---- upgrades ----

    @Test
    void aRollingUpgradeKeepsAllDataAndRaisesTheClusterVersion() {
        var nodes = formWith(3, 4);
        for (int minor = 5; minor <= 7; minor++) {
            assertThat(put(nodes.get(0), "before " + minor, "v")).isTrue();
            for (var node : nodes) {
                assertThat(version()).isEqualTo(new ClusterVersion(minor - 1, false));
                restart(node, minor);
                awaitServing(3);
            }
            awaitVersion(minor, false);
            for (var node : nodes) {
                assertThat(get(node, "before 5")).contains("v");
                assertThat(get(node, "before " + minor)).contains("v");
            }
        }
    }

    @Test
    void thereIsNoClusterVersionBeforeAllMembersHaveStarted() {
        var seeds = IntStream.rangeClosed(1, 3).mapToObj(testbed::node).toList();
        clusterId = MemberIds.cluster(seeds.stream().map(EtcdFixture::seedId).toList());
        for (var node : seeds.subList(0, 2)) {
            known.add(node);
            testbed.start(node, seeds, "new", TOKEN);
        }
        awaitServing(2);
        testbed.pass(COMPARED);
        assertThat(refusal(this::version)).contains(Reason.NO_ANSWER);

        known.add(seeds.get(2));
        testbed.start(seeds.get(2), seeds, "new", TOKEN);
        testbed.await(SOON, "there is a version", () -> refusal(this::version).isEmpty());
        assertThat(version().minor()).isGreaterThanOrEqualTo(4);
    }

    @Test
    void aMemberOf36InAClusterOf34KillsTheOthersUntilAllRun35() throws Exception {
        var nodes = runOneMemberOf34As36();
        // rarely 3.6 panics on the data of 3.4 before it reaches the others, which is not the case under test
        for (int attempt = 1;
                attempt < ATTEMPTS && testbed.exitCode(nodes.get(2)).isPresent();
                attempt++) {
            end();
            begin();
            nodes = runOneMemberOf34As36();
        }
        assertThat(testbed.exitCode(nodes.get(2)))
                .as("the exit code of the member of 3.6")
                .isEmpty();
        awaitExit(nodes.get(0), 2);
        awaitExit(nodes.get(1), 2);

        testbed.kill(nodes.get(2));
        nodes.forEach(node -> start(node, 4));
        awaitTwoPanics(nodes);

        nodes.forEach(testbed::kill);
        nodes.forEach(node -> start(node, 5));
        awaitServing(3);
        assertThat(get(nodes.get(0), "k")).contains("v");
    }

    /** Returns when the first member has ended. */
    private List<Node> runOneMemberOf34As36() {
        var nodes = formWith(3, 4);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        assertThat(get(nodes.get(2), "k")).contains("v"); // so that it has applied the write before it stops
        restart(nodes.get(2), 6);
        testbed.await(
                SOON,
                "a member ends",
                () -> nodes.stream().anyMatch(node -> testbed.exitCode(node).isPresent()));
        return nodes;
    }

    /** 3.7.3 and the model panic at the entries that 3.5 writes for its former store. 3.7.5 drops them, and runs on. */
    @Test
    void aMemberOf37InAClusterOf35HarmsNoOtherAndCanGoBack() {
        var nodes = formWith(3, 5);
        restart(nodes.get(2), 7);
        testbed.pass(COMPARED);
        assertThat(testbed.exitCode(nodes.get(2)).orElse(2)).isEqualTo(2);
        assertThat(nodes.subList(0, 2)).allMatch(node -> testbed.exitCode(node).isEmpty());
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        restart(nodes.get(2), 5);
        awaitServing(3);
        assertThat(get(nodes.get(2), "k")).contains("v");
    }

    @Test
    void aLearnerOf36EndsTheWritesOfAClusterOf34() {
        var nodes = formWith(3, 4);
        addLearner(nodes.get(0), 4, 6);
        awaitTwoPanics(nodes);
        assertThat(nodes).noneMatch(node -> put(node, "k", "v"));
    }

    @Test
    void theClusterVersionDoesNotRiseBeforeTheLearnersVersion() {
        var nodes = formWith(1, 5);
        var learner = addLearner(nodes.get(0), 2, 5);
        testbed.await(SOON, "the learner serves", () -> member(learner).serving());
        restart(nodes.get(0), 6);
        awaitServing(1);
        testbed.pass(COMPARED);
        assertThat(version()).isEqualTo(new ClusterVersion(5, false));
        restart(learner, 6);
        awaitVersion(6, false);
    }

    @Test
    void aFlagThat36DoesNotKnowStopsItBeforeItWritesAnything() {
        var nodes = formWith(3, 4);
        var node = nodes.get(2);
        testbed.stop(node);
        testbed.wipe(node);
        testbed.runs(node, 6);
        testbed.start(node, nodes, "existing", TOKEN, GUARD);
        awaitExit(node, 2);
        assertThat(testbed.hasData(node)).isFalse();
        testbed.pass(COMPARED);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();

        testbed.stop(nodes.get(1));
        testbed.start(nodes.get(1), nodes, "existing", TOKEN, GUARD);
        awaitServing(2);
    }

    @Test
    void healthChecksOf34StopMembersOf36() {
        var node = formWith(1, 4).get(0);
        assertThat(testbed.isHealthy(node)).isTrue();
        restart(node, 5);
        awaitServing(1);
        awaitVersion(5, false);
        restart(node, 6);
        awaitExit(node, 2);
    }

    @Test
    void aClusterWithoutWritesReaches36AfterPreparations() {
        var nodes = formWith(3, 4);
        assertThat(nodes).allMatch(testbed::isHealthy);
        nodes.forEach(node -> {
            prepare(5);
            testbed.stop(node);
            testbed.runs(node, 5);
            testbed.start(node, nodes, "existing", TOKEN, "--snapshot-count=1000");
            awaitServing(3);
        });
        awaitVersion(5, false);
        prepare(6);
        nodes.forEach(node -> {
            restart(node, 6);
            awaitServing(3);
        });
        awaitVersion(6, false);
    }

    private void prepare(int minor) {
        testbed.etcd().prepareUpgrade(minor, known.get(0).endpoint(), endpoints(), () -> CHANGE_DEADLINE);
    }

    // ---- and back ----

    @Test
    void anOldBinaryExitsAfterTheUpgradeAndTheNewOneStartsAgain() {
        var nodes = formWith(3, 5);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        nodes.forEach(node -> {
            restart(node, 6);
            awaitServing(3);
        });
        awaitVersion(6, false);
        restart(nodes.get(1), 5);
        awaitExit(nodes.get(1), 1);
        start(nodes.get(1), 6);
        awaitServing(3);
        assertThat(get(nodes.get(1), "k")).contains("v");
    }

    @Test
    void anUpgradeThatHasBegunCanGoBack() {
        var nodes = formWith(3, 5);
        restart(nodes.get(0), 6);
        awaitServing(3);
        restart(nodes.get(1), 6);
        awaitServing(3);
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        restart(nodes.get(0), 5);
        awaitServing(3);
        restart(nodes.get(1), 5);
        awaitServing(3);
        assertThat(get(nodes.get(2), "k")).contains("v");
        assertThat(version()).isEqualTo(new ClusterVersion(5, false));
    }

    @Test
    void anEnabledDowngradeLetsMembersGoBackByOneMinorVersion() {
        var nodes = formWith(3, 5);
        nodes.forEach(node -> restart(node, 6));
        awaitServing(3);
        awaitVersion(6, false);
        var asked = nodes.get(0).endpoint();
        assertThat(put(nodes.get(0), "k", "v")).isTrue();
        assertThat(refusal(() -> testbed.etcd().enableDowngrade(asked, "3.4", CHANGE_DEADLINE)))
                .contains(Reason.REFUSED);
        testbed.etcd().enableDowngrade(asked, "3.5", CHANGE_DEADLINE);
        assertThat(refusal(() -> testbed.etcd().enableDowngrade(asked, "3.5", CHANGE_DEADLINE)))
                .contains(Reason.REFUSED);
        awaitVersion(5, true);
        nodes.forEach(node -> {
            restart(node, 5);
            awaitServing(3);
        });
        awaitVersion(5, false);
        assertThat(get(nodes.get(2), "k")).contains("v");
    }

    @Test
    void aDowngradeThatIsCancelledRaisesTheClusterVersionAgain() {
        var nodes = formWith(3, 6);
        awaitVersion(6, false);
        var asked = nodes.get(0).endpoint();
        testbed.etcd().cancelDowngrade(asked, CHANGE_DEADLINE); // there is none, and etcd accepts it
        testbed.etcd().enableDowngrade(asked, "3.5", CHANGE_DEADLINE);
        awaitVersion(5, true);
        testbed.etcd().cancelDowngrade(asked, CHANGE_DEADLINE);
        awaitVersion(6, false);
    }

    // ---- steps ----

    /** Forms a cluster of this minor version. */
    private List<Node> formWith(int size, int minor) {
        var nodes = IntStream.rangeClosed(1, size).mapToObj(testbed::node).toList();
        nodes.forEach(node -> testbed.runs(node, minor));
        form(nodes);
        awaitVersion(minor, false);
        return nodes;
    }

    private void restart(Node node, int minor) {
        testbed.stop(node);
        start(node, minor);
    }

    /** Starts a member on its data. */
    private void start(Node node, int minor) {
        testbed.runs(node, minor);
        testbed.start(node, known, "existing", TOKEN);
    }

    /** Adds a learner and starts it. */
    private Node addLearner(Node asked, int number, int minor) {
        var learner = testbed.node(number);
        testbed.await(
                SOON,
                "added",
                () -> refusal(() -> testbed.etcd().addLearner(asked.endpoint(), learner.peerUrl(), CHANGE_DEADLINE))
                        .isEmpty());
        known.add(learner);
        start(learner, minor);
        return learner;
    }

    /** The third member may be left: it does not learn what the others agreed on. */
    private void awaitTwoPanics(List<Node> three) {
        testbed.await(
                SOON,
                "two of three have panicked",
                () -> three.stream()
                                .filter(node -> testbed.exitCode(node).equals(OptionalInt.of(2)))
                                .count()
                        >= 2);
    }
}
