package io.operatorlib.kubectl.internal.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.io.Doc;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Carries out each command that the plugin prints as advice, in the state in which it was printed. */
class AdviceTest {
    private static final String DB = FakeHost.CLUSTER;
    private static final String REQUESTS = "spec.maintenance.requests";
    private final FakeHost host = new FakeHost();

    AdviceTest() {
        host.terminal = true;
        host.answer = () -> "db";
    }

    private PrintedCommand copy(String screen, String label) {
        return PrintedCommand.find(host, screen, label);
    }

    private PrintedCommand adviseOn(String reason) {
        host.report(DB, "Ready", false, reason, "the cause");
        return copy(host.expect(3, "status"), "Next:");
    }

    private void completeRestores() {
        host.onSleep = () -> host.keys("etcdrestores").forEach(key -> {
            host.report(key, "Ready", true, "Restored", "");
            host.set(key, "status.restored", "the snapshot");
            host.set(key, "status.undo", "until tomorrow");
        });
    }

    private void proposeRecovery() {
        host.set(DB, "status.recovery", Map.of("member", "db-a", "manifest", "{spec: {member: db-a}}"));
    }

    private Doc lastCreated() {
        return host.created.get(host.created.size() - 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"QuorumLost", "DataLost", "NoMajority", "DataDiffers"})
    void lostDataIsRestoredToTheLatestStateOfTheSchedule(String reason) {
        host.set(DB, "status.reason", reason);
        completeRestores();

        adviseOn(reason).runPlugin(0);

        assertThat(lastCreated().at("spec").only("backup", "to"))
                .isEqualTo(Doc.parse("{backup: nightly, to: {latest: true}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"QuorumLost", "DataLost", "NoMajority", "DataDiffers"})
    void lostDataIsRestoredWithTheChangesOfAContinuousBackup(String reason) {
        host.set(DB, "status.reason", reason);
        host.set("etcdbackups/nightly", "spec.schedule.continuous", true);
        completeRestores();

        adviseOn(reason).runPlugin(0);

        assertThat(lastCreated().at("spec").only("backup", "snapshot", "to"))
                .isEqualTo(Doc.parse("{backup: nightly, to: {latest: true}}"));
    }

    @Test
    void ofTwoContinuousBackupsTheOneWithTheLaterStateIsRestored() {
        host.set("etcdbackups/nightly", "spec.schedule.continuous", true);
        host.add("etcdbackups/remote", """
                {spec: {cluster: db, store: {path: c}, schedule: {continuous: true}},
                 status: {continuous: {periods: [{until: '2030-12-24T11:00:00Z'}]}}}""");
        completeRestores();

        adviseOn("DataLost").runPlugin(0);

        assertThat(lastCreated().text("spec.backup")).isEqualTo("remote");
    }

    @Test
    void aContinuousBackupThatHasStoredNothingIsNotRestored() {
        host.add("etcdbackups/new", "{spec: {cluster: db, store: {path: b}, schedule: {continuous: true}}}");
        completeRestores();

        adviseOn("DataLost").runPlugin(0);

        assertThat(lastCreated().at("spec").only("backup", "to"))
                .isEqualTo(Doc.parse("{backup: nightly, to: {latest: true}}"));
    }

    @Test
    void aLostQuorumIsRecoveredFromTheProposedMember() {
        proposeRecovery();
        completeRestores();

        adviseOn("QuorumLost").runPlugin(0);

        assertThat(lastCreated().text("spec.member")).isEqualTo("db-a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MemberSilent", "MemberCorrupt"})
    void aFaultyMemberIsReplaced(String reason) {
        if (reason.equals("MemberCorrupt")) {
            host.set(DB, "status.corruptMembers", List.of("db-b"));
        } else {
            host.set(
                    DB,
                    "status.members",
                    host.get(DB).list("status.members").stream()
                            .map(any -> any.is("name", "db-b") ? any.with("health", "Silent") : any)
                            .toList());
        }
        host.onSleep = () -> {
            host.set(DB, "status.members", List.of(Map.of("name", "db-d", "role", "Voter")));
            host.report(DB, "RequestsCompleted", true, "Completed", "");
        };

        adviseOn(reason).runPlugin(0);

        assertThat(host.get(DB).at(REQUESTS).text("replaceMember")).isEqualTo("db-b");
    }

    @Test
    void aForeignMemberIsListedByEtcdctl() {
        adviseOn("ForeignMember").runPlugin(42);
        assertThat(host.calls.get(host.calls.size() - 1)).endsWith("--", "etcdctl", "member", "list");
    }

    @Test
    void aFullDatabaseIsCompactedAndThenGetsAnotherQuota() {
        adviseOn("NoSpace").runKubectl("patch");

        assertThat(host.get(DB).at("spec.maintenance.compactWhenFull")).isEqualTo(Doc.of(true));
        assertThat(adviseOn("NoSpace").runKubectl("edit")).containsExactly(DB);
    }

    @Test
    void aPausedClusterIsResumed() {
        host.set(DB, "spec.paused", true);

        adviseOn("Paused").runKubectl("patch");

        assertThat(host.get(DB).at("spec.paused")).isEqualTo(Doc.of(false));
    }

    @ParameterizedTest
    @CsvSource({
        "QuorumLost,describe,etcdclusters/db",
        "SecretInvalid,describe,etcdclusters/db",
        "Hibernated,edit,etcdclusters/db",
        "WrongVersion,edit,etcdclusters/db",
        "OfALaterRelease,get,etcdclusters/db",
        "Restoring,get,etcdrestores/back",
        "SnapshotPending,get,etcdbackups/nightly",
        "TooFewHealthy,get,pods/db-a pods/db-b pods/db-c"
    })
    void aCauseLeadsToItsObjects(String reason, String verb, String objects) {
        host.add("etcdrestores/back", "{spec: {cluster: db}}");
        host.add("pods/other", "{}");
        host.report(DB, "Progressing", true, "Changing", "");

        assertThat(adviseOn(reason).runKubectl(verb)).containsExactly(objects.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"ErrImagePull,edit,etcdclusters/db", "CrashLoopBackOff,logs,pods/db-b"})
    void aWaitingContainerLeadsToTheSpecOrToItsLog(String reason, String verb, String object) {
        host.set(
                "pods/db-b",
                "status.containerStatuses",
                List.of(Doc.parse("{name: etcd}").with("state.waiting.reason", reason)));
        assertThat(adviseOn("PodNotRunning").runKubectl(verb)).containsExactly(object);
    }

    @Test
    void anUnschedulablePodLeadsToTheNodes() {
        host.add("nodes/node-b", "{}");
        host.report("pods/db-b", "PodScheduled", false, "Unschedulable", "");
        assertThat(adviseOn("PodNotRunning").runKubectl("get")).containsExactly("nodes/node-b");
    }

    @ParameterizedTest
    @CsvSource({"false,5,status,Next:", "false,1,restart db,is observing", "true,1,restart db,has reacted"})
    void aSilentOperatorIsShownInItsOwnNamespace(boolean leaseRenewed, int exitCode, String command, String label) {
        host.leaseRenewed = leaseRenewed;
        var operator = List.of("deployments/operator", "pods/operator-2");
        for (String key : operator) {
            host.add(key, "{}");
            host.set(key, "metadata.namespace", "etcd-operator");
        }

        assertThat(copy(host.expect(exitCode, command), label).runKubectl("get"))
                .isEqualTo(operator);
    }

    @ParameterizedTest
    @CsvSource({"2,restart -n shop", "1,status other -n billing"})
    void aMissingOrWrongNameLeadsToTheClusters(int exitCode, String command) {
        assertThat(copy(host.expect(exitCode, command), "To list").runKubectl("get"))
                .containsExactly(DB);
    }

    @Test
    void aStoreThatCannotBeListedLeadsToItsBackup() {
        host.objects.remove("cronjobs/nightly-backup");
        assertThat(copy(host.expect(1, "snapshots"), "last snapshot:").runKubectl("describe"))
                .containsExactly("etcdbackups/nightly");
    }

    @ParameterizedTest
    @CsvSource({"backup,etcdbackups/", "restore --to latest,etcdrestores/"})
    void anUnfinishedBackupOrRestoreIsFollowedAndCancelled(String command, String plural) {
        String screen = host.expect(1, command + " db --timeout 1s");
        String key = plural + lastCreated().name();

        assertThat(copy(screen, "Follow it").runKubectl("get")).containsExactly(key);
        assertThat(copy(screen, "Cancel it").runKubectl("delete")).containsExactly(key);
    }

    @ParameterizedTest
    @CsvSource({
        "restart db,restartAt",
        "defragment db,defragmentAt",
        "move-leader db db-b,moveLeaderAt",
        "replace db db-b,replaceMember"
    })
    void anUnfinishedRequestIsFollowedAndCancelled(String command, String field) {
        host.onSleep = () -> host.report(DB, "Ready", true, "AllServing", "");
        String screen = host.expect(1, command + " --timeout 5s");
        assertThat(host.get(DB).at(REQUESTS).has(field)).isTrue();

        copy(screen, "Follow it").runPlugin(0);
        copy(screen, "Cancel the rest").runKubectl("patch");

        assertThat(host.get(DB).at(REQUESTS).fields()).isEmpty();
    }

    @Test
    void onlyTheRequestThatIsInTheWayIsCancelled() {
        host.set(DB, REQUESTS, Map.of("restartAt", "2031-01-01T00:00:00Z", "replaceMember", "db-a"));

        copy(host.expect(1, "restart db"), "cancel it").runKubectl("patch");

        assertThat(host.get(DB).at(REQUESTS)).isEqualTo(Doc.parse("{replaceMember: db-a}"));
    }

    @Test
    void aRestoreIsUndoneAndSoIsItsUndo() {
        completeRestores();
        var undo = copy(host.expect(0, "restore db --to latest"), "Restored:");
        String restored = lastCreated().name();

        undo.runPlugin(0);
        assertThat(lastCreated().text("spec.undo")).isEqualTo(restored);

        String undone = lastCreated().name();
        copy(undo.runPlugin(1), "To undo that undo").runPlugin(0);
        assertThat(lastCreated().text("spec.undo")).isEqualTo(undone);
    }

    @ParameterizedTest
    @CsvSource({
        "recover db,proposes no recovery",
        "recover db --member db-a,has a quorum",
        "replace db db-a,still a member",
        "restore db --to latest,Look again",
        "restore db -y --to latest,See the cluster"
    })
    void aCommandThatCannotGoOnLeadsToTheStatus(String command, String label) {
        host.answer = () -> {
            host.set(DB, "status.clusterId", "ff");
            return "db";
        };
        host.onSleep = () -> {
            host.keys("etcdrestores").forEach(host.objects::remove);
            host.report(DB, "RequestsCompleted", true, "Completed", "");
        };
        var status = copy(host.expect(1, command), label);
        host.report(DB, "Ready", true, "AllServing", "");

        assertThat(status.runPlugin(0)).contains("Healthy");
    }

    @Test
    void dataThatIsLostDuringARestoreIsRestoredAgain() {
        host.onSleep = () -> host.keys("etcdrestores").forEach(key -> {
            host.report(key, "Ready", false, "MembersJoin", "");
            host.set(key, "status.restored", "the snapshot");
            host.report(DB, "Ready", false, "DataLost", "");
        });
        String status = copy(host.expect(1, "restore db --to latest"), "lost its quorum")
                .runPlugin(3);
        completeRestores();

        copy(status, "Next:").runPlugin(0);

        assertThat(host.keys("etcdrestores")).hasSize(2);
    }

    @Test
    void theExampleForEtcdctlRunsInTheSameCluster() {
        copy(host.expect(1, "ctl db"), "as in").runPlugin(42);
        assertThat(host.calls.get(host.calls.size() - 1)).endsWith("--", "etcdctl", "member", "list");
    }
}
