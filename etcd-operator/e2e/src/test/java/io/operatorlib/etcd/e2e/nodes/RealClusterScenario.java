package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.InstalledRoles;
import io.operatorlib.etcd.e2e.WebhookScenario;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.OnCluster;
import io.operatorlib.quickstart.Upgrade;
import io.operatorlib.testing.internal.local.Kubectl;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import testsupport.KubectlSession;

/**
 * The tests of the operator on a real Kubernetes cluster.
 *
 * @param operator the directory of the operator's module, after a build
 * @param version of etcd
 */
record RealClusterScenario(RealCluster cluster, Path operator, String version, Teller teller) {
    /** Long enough for the eviction of a pod on a dead node, and its grace period of a minute. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(4);

    /** Long enough to check that nothing happens before, short enough to wait for. */
    private static final int GONE_AFTER_SECONDS = 20;

    private static final int WRITES = 200;

    /** The etcd version to which a cluster is upgraded. */
    static final String NEWER = "3.7.5";

    void theDemoRuns() throws Exception {
        OnCluster.run(cluster.kubeconfig(), cluster.kubectl(), operator, List.of(), teller);
    }

    void theImageIsSmallAndRestricted() throws Exception {
        new OperatorsImage(operator.resolve(RealCluster.IMAGE), cluster.namespace("image"), teller)
                .isSmallAndRestricted();
    }

    void membersAreOnThreeNodesAndComeBackWithTheirData() throws Exception {
        var admin = cluster.namespace("outages");
        create(admin, 3600);
        var members = admin.members("db");
        assertThat(members.stream().map(member -> admin.node(member.name())).distinct())
                .hasSize(RealCluster.NODES);
        String node = members.stream()
                .map(member -> admin.node(member.name()))
                .filter(other -> !other.equals(admin.operatorNode()))
                .findFirst()
                .orElseThrow();

        teller.chapter("A node dies and comes back: " + node);
        throughAnOutage(admin, () -> cluster.stop(node), () -> cluster.start(node));
        assertThat(admin.members("db")).isEqualTo(members);

        teller.chapter("A node is cut off, and runs on: " + node);
        throughAnOutage(admin, () -> cluster.cut(node), () -> cluster.join(node));
        assertThat(admin.members("db")).isEqualTo(members);
        end(admin);
    }

    void aNodeDiesInTheMiddleOfAnUpgrade() throws Exception {
        var admin = cluster.namespace("upgrade");
        create(admin, 3600);
        var members = admin.members("db");
        var upgrade = new Upgrade(admin, "db", List.of(version, NEWER));
        teller.chapter("An upgrade in which a node dies: " + version + " → " + NEWER);
        try (var writer = LoadWriter.start("upgrade/", () -> admin.endpoints("db"))) {
            teller.step("the application writes", STEP_LIMIT, () -> "", () -> writer.acknowledged() > WRITES);
            upgrade.begin();
            teller.step(
                    "a member is changed",
                    STEP_LIMIT,
                    upgrade::progress,
                    () -> upgrade.progress().matches(".*: [1-3]/3"));
            String node = members.stream()
                    .map(member -> admin.node(member.name()))
                    .filter(other -> !List.of("", admin.operatorNode()).contains(other))
                    .findFirst()
                    .orElseThrow();
            cluster.stop(node);
            teller.step("the node counts as not ready", STEP_LIMIT, () -> node, () -> !admin.nodeReady(node));
            long before = writer.acknowledged();
            teller.step(
                    "the application continues to write",
                    STEP_LIMIT,
                    upgrade::progress,
                    () -> writer.acknowledged() > before + WRITES);
            cluster.start(node);
            teller.step("all members run " + NEWER, STEP_LIMIT, upgrade::progress, upgrade::isComplete);
            noneLost(writer);
        }
        assertThat(admin.members("db")).isEqualTo(members);
        end(admin);
    }

    /** On a real network, members check the names in the certificates of the others by DNS. */
    void aRunningClusterChangesToTls() throws Exception {
        var admin = cluster.namespace("tls");
        create(admin, 3600);
        var members = admin.members("db");
        teller.chapter("A running cluster changes to TLS");
        admin.edit("db", "{\"tls\":{\"clients\":\"Required\"}}");
        teller.step(
                "all members require TLS and serve",
                STEP_LIMIT,
                () -> String.valueOf(admin.members("db")),
                () -> admin.healthy("db", 3) && admin.cluster("db").toString().contains("\"reason\":\"TlsRequired\""));
        assertThat(admin.members("db")).isEqualTo(members);
        end(admin);
    }

    void aScheduleGoesOnWithoutTheOperator(Path folder) throws Exception {
        new RealBackupScenario(cluster.namespace("backups"), version, teller)
                .aScheduleGoesOnWithoutTheOperatorAndIsRestoredOnAnotherNode(folder, RealCluster.MACHINE);
    }

    void theWebhookRecovers() throws Exception {
        new WebhookScenario(cluster.admin(), teller).run();
    }

    void theOperatorsOwnNodeDies() throws Exception {
        var admin = cluster.namespace("operators-node");
        create(admin, 3600);
        teller.step(
                "two operators are ready",
                STEP_LIMIT,
                () -> "",
                () -> admin.operatorNodes().size() == 2);
        String node = admin.operatorNode();
        teller.chapter("The leading operator's node dies: " + node + "; operators are on " + admin.operatorNodes());
        try (var writer = LoadWriter.start("operators-node/", () -> admin.endpoints("db"))) {
            teller.step("the application writes", STEP_LIMIT, () -> "", () -> writer.acknowledged() > WRITES);
            cluster.stop(node);
            teller.step(
                    "an operator on another node leads",
                    STEP_LIMIT,
                    () -> "",
                    () -> !List.of("", node).contains(admin.operatorNode()));
            admin.apply(EtcdAdmin.plainCluster("new", 1, version));
            teller.step(
                    "it makes another cluster",
                    STEP_LIMIT,
                    () -> "",
                    () -> admin.healthyVoters("new").size() == 1);
            cluster.start(node);
            teller.step("the node is ready again", STEP_LIMIT, () -> "", () -> admin.nodeReady(node));
            teller.step("the same three members are healthy", STEP_LIMIT, () -> "", () -> admin.healthy("db", 3));
            var victim = admin.members("db").get(0);
            admin.loseData(victim.name());
            teller.step(
                    "a member whose data is lost is replaced",
                    STEP_LIMIT,
                    () -> "",
                    () -> admin.healthy("db", 3)
                            && admin.members("db").stream()
                                    .noneMatch(member -> member.id().equals(victim.id())));
            noneLost(writer);
        }
        admin.delete("new");
        end(admin);
    }

    private void noneLost(LoadWriter writer) throws Exception {
        var gap = writer.longestGap();
        assertThat(writer.stopAndCountLost())
                .as("acknowledged writes that are lost")
                .isZero();
        teller.note(writer.acknowledged() + " writes acknowledged, 0 lost, longest gap " + gap);
    }

    void aMemberOnALostNodeIsReplacedAfterTheConfiguredTimeAndNotBefore() throws Exception {
        var admin = cluster.namespace("gone");
        create(admin, GONE_AFTER_SECONDS);
        var lost = admin.members("db").stream()
                .filter(member -> !admin.node(member.name()).equals(admin.operatorNode()))
                .findFirst()
                .orElseThrow();
        String node = admin.node(lost.name());
        teller.chapter("A node is gone for good: " + node + ", with " + lost.name() + ", declared after "
                + GONE_AFTER_SECONDS + " s");
        try (var writer = LoadWriter.start("gone/", () -> admin.endpoints("db"))) {
            teller.step("the application writes", STEP_LIMIT, () -> "", () -> writer.acknowledged() > WRITES);
            long begin = System.nanoTime();
            cluster.stop(node);
            teller.step("the node counts as not ready", STEP_LIMIT, () -> "", () -> !admin.nodeReady(node));
            long notReady = System.nanoTime();
            teller.step(
                    "its ID " + lost.id() + " leaves the member list",
                    STEP_LIMIT,
                    () -> "",
                    () -> admin.members("db").stream()
                            .noneMatch(member -> member.id().equals(lost.id())));
            assertThat(Duration.ofNanos(System.nanoTime() - notReady))
                    .isGreaterThan(Duration.ofSeconds(GONE_AFTER_SECONDS));
            teller.step(
                    "three healthy voters",
                    STEP_LIMIT,
                    () -> "",
                    () -> admin.healthyVoters("db").size() == 3);
            teller.done("from the node's death", Duration.ofNanos(System.nanoTime() - begin));
            noneLost(writer);
        }
        cluster.start(node);
        teller.step(
                "the node is back, and what was left on it is cleared away",
                STEP_LIMIT,
                () -> "",
                () -> admin.healthy("db", 3) && admin.claims("db") == 3);
        end(admin);
    }

    void nothingWasRefusedUnderTheShippedRoles() throws Exception {
        var requests = cluster.operatorsRequests();
        assertThat(requests).isNotEmpty();
        var use = InstalledRoles.use(Files.readString(operator.resolve("deploy/install.yaml")), requests);
        teller.note(requests.size() + " requests, refused: " + use.forbidden().size() + ", grants not used here: "
                + InstalledRoles.unused(use));
        InstalledRoles.assertNoneRefused(use);
    }

    /** {@code -Dcontract.record=DIR} records the session again. */
    void kubectlPrintsTheSameAsOnALocalCluster(Path home) throws Exception {
        var kubeconfig = Files.copy(cluster.kubeconfig(), home.resolve("kubeconfig"));
        var kubectl = new Kubectl(cluster.kubectl(), kubeconfig, home);
        var recorded = KubectlSession.named(KubectlSession.PODS);
        var played = recorded.played(command -> kubectl.run(command).transcript());
        teller.note(played.steps().size() + " commands at kubectl");
        String record = System.getProperty("contract.record");
        if (record == null) {
            assertThat(played.differences(recorded)).isEmpty();
        } else {
            Files.writeString(Path.of(record, "kubectl-pods.session"), played.text());
        }
    }

    private void end(EtcdAdmin admin) throws Exception {
        admin.delete("db");
        admin.deleteClaims("db");
        teller.step("the cluster is gone", STEP_LIMIT, () -> "", () -> admin.remainingObjects("db") == 0);
        admin.close();
    }

    /** A change of the cluster. */
    private interface Action {
        void done() throws Exception;
    }

    private void create(EtcdAdmin admin, int nodeGoneAfterSeconds) throws Exception {
        admin.apply(EtcdAdmin.plainCluster("db", 3, version) + """
                  storage: {persistent: {size: 1Gi}}
                  scheduling: {nodeGoneAfterSeconds: %d}
                """.formatted(nodeGoneAfterSeconds));
        teller.step("three healthy voters on volumes", STEP_LIMIT, () -> "", () -> admin.healthy("db", 3));
    }

    private void throughAnOutage(EtcdAdmin admin, Action begin, Action end) throws Exception {
        try (var writer = LoadWriter.start("outage/", () -> admin.endpoints("db"))) {
            teller.step("the application writes", STEP_LIMIT, () -> "", () -> writer.acknowledged() > WRITES);
            begin.done();
            teller.step(
                    "the member is missed",
                    STEP_LIMIT,
                    () -> "",
                    () -> admin.healthyVoters("db").size() == 2);
            long before = writer.acknowledged();
            teller.step(
                    "the application continues to write",
                    STEP_LIMIT,
                    () -> "",
                    () -> writer.acknowledged() > before + WRITES);
            end.done();
            teller.step("the same three members are healthy", STEP_LIMIT, () -> "", () -> admin.healthy("db", 3));
            noneLost(writer);
        }
    }
}
