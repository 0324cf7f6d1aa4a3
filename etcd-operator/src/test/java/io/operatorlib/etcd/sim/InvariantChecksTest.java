package io.operatorlib.etcd.sim;

import static io.operatorlib.etcd.Etcd.CHANGE_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.model.DataDir;
import io.operatorlib.etcd.model.EtcdFlags;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdTestbed;
import io.operatorlib.etcd.model.EtcdTestbed.Node;
import io.operatorlib.etcd.model.MemberRules;
import io.operatorlib.etcd.model.ModelEtcdClient;
import io.operatorlib.etcd.model.ModelTestbed;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimulationFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.LargeOnly;

/** Each check detects a violation of its invariant. Numbers such as I1 are those of docs/contributing/etcd-invariants.md. */
@Execution(ExecutionMode.CONCURRENT)
class InvariantChecksTest {
    private static final Duration SOON = Duration.ofSeconds(15);
    private static final String TOKEN = "uid-1";

    private final ModelTestbed testbed = new ModelTestbed(1);
    private final List<Node> nodes = new ArrayList<>();
    private final InstallManifestRbac role = TestCluster.shippedRole();

    @AfterEach
    void close() {
        testbed.close();
    }

    // ---- requests to etcd ----

    @Test
    void i1_aChangeOnAMemberListThatWasNotRead() {
        form(3, 3);
        testbed.pass(EtcdModel.HEALTH_INTERVAL);
        ask(etcd -> etcd.addLearner(nodes.get(0).endpoint(), testbed.node(4).peerUrl(), CHANGE_DEADLINE));
        assertViolated("I1: etcd add learner");
    }

    @Test
    void i2_aMemberBesideOneThatHasNeverStarted() {
        form(5, 4);
        addOneMore();
        assertViolated("I2: a member was added while another had never started");
    }

    @Test
    void i3_aSecondLearner() {
        form(1, 1);
        addOneMore();
        addOneMore();
        assertViolated("I3: a learner was added beside another");
    }

    @Test
    void i6_theRemovalOfAHealthyOneWhileAnotherIsNot() {
        form(4, 4);
        testbed.pass(EtcdModel.HEALTH_INTERVAL);
        testbed.kill(follower(0));
        remove(follower(1));
        assertViolated("I6: a healthy member was removed while 1 of 4 voters were not");
    }

    @Test
    void i7_theRemovalOfOneOfTwoWhileOneServes() {
        form(2, 2);
        var model = testbed.model();
        var alone = model.leader(model.clusters().get(0)).orElseThrow();
        var dead = follower(0);
        testbed.kill(dead);
        var rules = new MemberRules(model); // without an observation
        var _ = catchThrowableOfType(EtcdException.class, () -> rules.remove(alone, seedId(dead)));
        assertViolated("I7: one of two members was removed while the other alone served");
    }

    @Test
    void i11_anEighthMember() {
        form(7, 7);
        addOneMore();
        assertViolated("I11: a member was added to 7 voters");
    }

    @Test
    void i22_theRemovalOfTheLeader() {
        form(3, 3);
        testbed.pass(EtcdModel.HEALTH_INTERVAL);
        remove(leader());
        assertViolated("I22: the leader");
    }

    // ---- starts of processes ----

    @Test
    void i12_twoProcessesOnOneDirectory() {
        form(1, 1);
        testbed.start(nodes.get(0), nodes, "existing", TOKEN);
        assertViolated("two processes on one data directory");
    }

    @Test
    void i14_aClusterThatIsBootstrappedAgain() {
        form(1, 1);
        testbed.kill(nodes.get(0));
        testbed.wipe(nodes.get(0));
        testbed.start(nodes.get(0), nodes, "new", TOKEN);
        assertViolated("I14: m1@10.0.0.1 bootstrapped again");
    }

    @Test
    void i15_aTokenThatBeginsTwoClusters() {
        form(1, 1);
        var other = testbed.node(2);
        testbed.start(other, List.of(other), "new", TOKEN);
        assertViolated("I15: m2@10.0.0.2 bootstrapped another cluster");
    }

    @Test
    void i18_aMemberThatRunsAtAnotherUrl() {
        form(1, 1);
        testbed.kill(nodes.get(0));
        var moved = new Node("m1", testbed.node(2).peerUrl(), testbed.node(2).clientUrl());
        testbed.start(moved, List.of(), "existing", TOKEN);
        assertViolated("I18: m1@10.0.0.2 is listed at http://10.0.0.1:2380");
    }

    // ---- writes to Kubernetes ----

    @Test
    void i10_aPodThatItDeletesWithoutAReason() {
        assertThat(violationOf(cluster -> cluster.createOnVolumes(1), TestCluster.PODS))
                .contains("I10: the pod of");
    }

    @Test
    void i13_aPodThatItDeletesWithItsData() {
        assertThat(violationOf(cluster -> cluster.create(1), TestCluster.PODS)).contains("I13: the pod of");
    }

    @Test
    void i13_aClaimThatItDeletes() {
        assertThat(violationOf(cluster -> cluster.createOnVolumes(1), TestCluster.CLAIMS))
                .contains("I13: the volume of");
    }

    @LargeOnly
    @Test
    void r3_theVolumeOfAReplacedMemberWhileTheRestoredOneDoesNotServe() {
        assertThat(violationOf(cluster -> cluster.createOnVolumes(1), TestCluster.CLAIMS, cluster -> {
                    begin(cluster.model(), "restored-1", 9);
                    cluster.eventually(
                            SOON, "it serves", () -> cluster.model().clusters().size() == 2);
                    cluster.model()
                            .kill(cluster.model()
                                    .running(process -> process.flags.name().equals("m9"))
                                    .get(0));
                }))
                .contains("R3: ", "the restored cluster does not serve");
    }

    private String violationOf(Consumer<TestCluster> creation, String collection) {
        return violationOf(creation, collection, _ -> {});
    }

    /**
     * The failure message when the operator deletes the object with a member's name in this collection.
     *
     * @param before what happens between the creation and the deletion
     */
    private String violationOf(Consumer<TestCluster> creation, String collection, Consumer<TestCluster> before) {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, role).withStorage();
            creation.accept(cluster);
            cluster.converges(1);
            var name = TestCluster.name(cluster.kubernetes().list(collection).get(0));
            before.accept(cluster);
            sim.pass(RolloutChecks.SETTLED.plusSeconds(1));
            cluster.kubernetes()
                    .operator(ports -> ports.kubeApi()
                            .send(ApiRequest.of(ApiRequest.Method.DELETE, collection + "/" + name))
                            .close());
            return failure(() -> sim.pass(SOON));
        }
    }

    @LargeOnly
    @Test
    void i14_aClusterThatIsBootstrappedFromARecordThatIsNotArmed() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, role);
            cluster.create(1);
            cluster.converges(1);
            var uid = cluster.kubernetes()
                    .get(TestCluster.CLUSTERS + "/" + TestCluster.NAME)
                    .orElseThrow()
                    .getAsJsonObject("metadata")
                    .get("uid")
                    .getAsString();
            begin(cluster.model(), uid + "-another", 9);
            assertThat(failure(() -> sim.pass(SOON))).contains("I14: m9 bootstraps a cluster without an armed record");
        }
    }

    @LargeOnly
    @Test
    void i17_aSecondClusterOfOneResource() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, role);
            begin(cluster.model(), "uid-1", 8);
            sim.pass(SOON);
            begin(cluster.model(), "uid-2", 9);
            assertThat(failure(() -> sim.pass(SOON))).contains("one cluster ID for ever");
        }
    }

    private static String failure(Runnable run) {
        return String.valueOf(Objects.requireNonNull(catchThrowableOfType(SimulationFailure.class, run::run))
                .getMessage());
    }

    private static void begin(EtcdModel model, String token, int number) {
        var address = "10.0.0." + number;
        var node = new EtcdTestbed.Node("m" + number, "http://" + address + ":2380", "http://" + address + ":2379");
        var command = new ArrayList<>(List.of("etcd"));
        command.addAll(node.flags("/data", List.of(node), "new", token));
        model.start(EtcdFlags.parse(command), ModelEtcdClient.RELEASE, address, new DataDir(), host -> host, _ -> {});
    }

    // ---- helpers ----

    /** Bootstraps a cluster with so many voting members, of which only some are started. */
    private void form(int voters, int started) {
        IntStream.rangeClosed(1, voters).forEach(number -> nodes.add(testbed.node(number)));
        nodes.subList(0, started).forEach(node -> testbed.start(node, nodes, "new", TOKEN));
        testbed.await(
                SOON,
                started + " serve",
                () -> testbed.model().running(testbed.model()::canRead).size() == started);
        testbed.pass(Duration.ofSeconds(1)); // until all have published their names
        assertThat(testbed.model().violations()).isEmpty();
    }

    private Node leader() {
        return nodes.stream()
                .filter(node -> seedId(node) == leaderId())
                .findFirst()
                .orElseThrow();
    }

    private Node follower(int number) {
        return nodes.stream()
                .filter(node -> seedId(node) != leaderId())
                .toList()
                .get(number);
    }

    private long leaderId() {
        var model = testbed.model();
        return model.leader(model.clusters().get(0)).orElseThrow().id();
    }

    private static long seedId(Node node) {
        return MemberIds.member(node.peerUrl(), TOKEN);
    }

    private void observe() {
        var endpoints = nodes.stream().map(Node::endpoint).toList();
        var _ = testbed.etcd().observe(testbed.model().clusters().get(0), endpoints);
    }

    private void addOneMore() {
        testbed.pass(EtcdModel.HEALTH_INTERVAL);
        observe();
        var learner = testbed.node(nodes.size() + 1);
        nodes.add(learner);
        ask(etcd -> etcd.addLearner(leader().endpoint(), learner.peerUrl(), CHANGE_DEADLINE));
    }

    private void remove(Node node) {
        testbed.pass(EtcdModel.HEALTH_INTERVAL);
        observe();
        ask(etcd -> etcd.remove(leader().endpoint(), seedId(node), CHANGE_DEADLINE));
    }

    /** Sends a request that etcd may refuse. */
    private void ask(Consumer<Etcd> request) {
        var _ = catchThrowableOfType(EtcdException.class, () -> request.accept(testbed.etcd()));
    }

    private void assertViolated(String rule) {
        testbed.pass(Duration.ofSeconds(1));
        assertThat(testbed.model().violations()).isNotEmpty().allMatch(violation -> violation.startsWith(rule));
    }
}
