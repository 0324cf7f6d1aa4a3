package io.operatorlib.etcd.model;

import static io.operatorlib.etcd.Etcd.CHANGE_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdException.Reason;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.model.EtcdTestbed.Node;
import io.operatorlib.testing.linearizability.Action;
import io.operatorlib.testing.linearizability.History;
import io.operatorlib.testing.linearizability.Linearizability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Starts members of etcd on a testbed, changes and observes them, and records what clients saw. */
abstract class EtcdFixture {
    static final Duration SOON = Duration.ofSeconds(15);

    static final String TOKEN = "contract";

    EtcdTestbed testbed;
    long clusterId;
    List<Node> known;
    private final AtomicLong moments = new AtomicLong();
    private final History history = new History(moments::incrementAndGet);

    abstract EtcdTestbed openTestbed() throws Exception;

    @BeforeEach
    void begin() throws Exception {
        testbed = openTestbed();
        known = new ArrayList<>();
    }

    @AfterEach
    void end() {
        testbed.close();
    }

    boolean put(Node node, String key, String value) {
        long called = history.now();
        boolean acknowledged = testbed.put(node, key, value);
        if (acknowledged) {
            history.answered(node.name(), key, new Action.Write(value), called);
        } else {
            history.unanswered(node.name(), key, new Action.Write(value), called);
        }
        return acknowledged;
    }

    Optional<String> get(Node node, String key) {
        long called = history.now();
        var found = testbed.get(node, key);
        history.answered(node.name(), key, new Action.Read(found.orElse(null)), called);
        return found;
    }

    /** Checks that the history of this register is not linearizable, and that the checker detects it. */
    void assertNotLinearizable(String register) {
        var violation = Linearizability.violation(history.operations());
        assertThat(violation).isPresent();
        assertThat(violation.get().operation().key()).isEqualTo(register);
    }

    final ClusterVersion version() {
        return testbed.etcd().version(clusterId, endpoints());
    }

    final void awaitVersion(int minor, boolean downgrading) {
        var expected = new ClusterVersion(minor, downgrading);
        testbed.await(SOON, "the version is " + expected, () -> {
            try {
                return version().equals(expected);
            } catch (EtcdException _) {
                return false; // the members do not agree yet
            }
        });
    }

    final List<Node> form(int size) {
        return form(IntStream.rangeClosed(1, size).mapToObj(testbed::node).toList());
    }

    final List<Node> form(List<Node> nodes) {
        known.addAll(nodes);
        clusterId = MemberIds.cluster(nodes.stream().map(EtcdFixture::seedId).toList());
        nodes.forEach(node -> testbed.start(node, nodes, "new", TOKEN));
        awaitServing(nodes.size());
        return nodes;
    }

    /** Adds, starts and promotes a member. */
    Node grow(Node asked, Node learner) {
        testbed.await(
                SOON,
                "added",
                () -> refusal(() -> testbed.etcd().addLearner(asked.endpoint(), learner.peerUrl(), CHANGE_DEADLINE))
                        .isEmpty());
        var initial = new ArrayList<>(known);
        initial.add(learner);
        known.add(learner);
        testbed.start(learner, initial, "existing", TOKEN);
        testbed.await(
                SOON, "promoted", () -> refusal(() -> promote(asked, learner)).isEmpty());
        return learner;
    }

    static long seedId(Node node) {
        return MemberIds.member(node.peerUrl(), TOKEN);
    }

    static Node testbed(List<Node> nodes, long id) {
        return nodes.stream().filter(node -> seedId(node) == id).findFirst().orElseThrow();
    }

    Membership observe() {
        return testbed.etcd().observe(clusterId, endpoints());
    }

    List<Etcd.Endpoint> endpoints() {
        return known.stream().map(Node::endpoint).toList();
    }

    Membership.Member member(Node node) {
        return observe().member(node.peerUrl()).orElseThrow();
    }

    void promote(Node asked, Node learner) {
        testbed.etcd().promote(asked.endpoint(), member(learner).id(), CHANGE_DEADLINE);
    }

    void awaitServing(int voters) {
        testbed.await(SOON, voters + " serve", () -> {
            try {
                var seen = observe();
                return seen.leader() != 0
                        && seen.voters().stream()
                                        .filter(Membership.Member::serving)
                                        .filter(Membership.Member::started)
                                        .count()
                                == voters;
            } catch (EtcdException _) {
                return false;
            }
        });
    }

    void awaitExit(Node node) {
        testbed.await(SOON, node.name() + " ends", () -> testbed.exitCode(node).isPresent());
    }

    void awaitExit(Node node, int code) {
        awaitExit(node);
        assertThat(testbed.exitCode(node)).hasValue(code);
    }

    static Optional<Reason> refusal(Runnable request) {
        return Optional.ofNullable(catchThrowableOfType(EtcdException.class, request::run))
                .map(EtcdException::reason);
    }
}
