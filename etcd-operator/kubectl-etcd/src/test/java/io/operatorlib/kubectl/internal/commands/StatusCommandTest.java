package io.operatorlib.kubectl.internal.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.io.Doc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatusCommandTest {
    private static final String DB = FakeHost.CLUSTER;
    private final FakeHost host = new FakeHost();

    @Test
    void theNodesComeFromThePodsIfAnEarlierReleaseWroteTheStatus() {
        assertThat(host.expect(0, "status"))
                .contains("Healthy", "db-a    node-a  Leader", "verified 9h ago", "observing");
    }

    @Test
    void aLostQuorumShowsTheScreenOfTheManual() throws IOException {
        host.report(
                DB,
                "Ready",
                false,
                "QuorumLost",
                "1 of 3 members have their data; lost: db-b, db-c. To go on with the data of db-a, create: {}");
        host.report(DB, "Available", false, "QuorumLost", "1 of 3 members have their data; lost: db-b, db-c");
        host.set(DB, "status.recovery.member", "db-a");
        host.set(DB, "status.reason", "MemberDataLost");
        host.set(DB, "status.leader", Doc.NONE);
        host.set(
                DB,
                "status.members",
                FakeHost.MEMBERS.stream()
                        .map(name -> Map.of(
                                "name",
                                name,
                                "role",
                                "Unknown",
                                "health",
                                "Unknown",
                                "message",
                                name.equals("db-a") ? "" : "its data directory has lost its content"))
                        .toList());

        assertThat(Files.readString(Path.of("../../docs/etcd-operator/kubectl-etcd.md")))
                .contains(host.expect(4, "status db -n shop"));
    }

    @Test
    void aGoodStatusIsNotHealthyWithoutAnOperator() {
        host.leaseRenewed = false;
        assertThat(host.expect(5, "status")).contains("NoOperator", "60m ago").doesNotContain("Serving");

        FakeHost.MEMBERS.forEach(name -> host.report("pods/" + name, "Ready", false, "", ""));
        assertThat(host.expect(4, "status -o json")).contains("0 of 3 members");
    }

    @Test
    void anOperatorOfOtherNamespacesDoesNotCount() {
        host.add("pods/operator-1", "{spec: {containers: [{env: [{name: WATCH_NAMESPACE, value: billing}]}]}}");
        assertThat(host.expect(5, "status")).contains("watches only billing");
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 3})
    void aWrongClockNeitherHidesNorInventsAnOperator(int hours) {
        host.clockError = Duration.ofHours(hours);
        host.expect(0, "status");
        host.leaseRenewed = false;
        host.expect(5, "status");
    }

    @Test
    void aStatusOfAnEarlierGenerationIsNotHealthy() {
        host.set(DB, "metadata.generation", 2);
        assertThat(host.expect(5, "status")).contains("StatusStale");
    }

    @Test
    void withoutPermissionForTheLeaseThePodsDecide() {
        host.forbidden = "get (leases|etcdbackups)";
        assertThat(host.expect(0, "status")).contains("Operator: unknown", "Backup:   unknown");
        host.objects.remove("pods/db-b");
        assertThat(host.expect(5, "status")).contains("StatusStale", "it has no pod");
        host.forbidden = "get (leases|pods)";
        assertThat(host.expect(5, "status")).contains("StatusUnconfirmed");
    }

    @ParameterizedTest
    @CsvSource({
        "Available,NoSpace,4,compactWhenFull",
        "DataConsistent,MemberCorrupt,3,etcd replace db db-b",
        "SpecAccepted,EditRefused,3,edit etcd db",
        "ClaimsIntact,ClaimTerminating,3,describe etcd db",
        "Ready,DataLost,3,etcd restore db",
        "Ready,OfALaterRelease,3,describe etcd db"
    })
    void eachCauseHasACommandForTheSameContext(String type, String reason, int exitCode, String command) {
        host.set(DB, "status.corruptMembers", List.of("db-b"));
        host.report(DB, type, false, reason, "the cause");
        assertThat(host.expect(exitCode, "--context it's status"))
                .contains(reason, "the cause", command, "-n shop '--context=it'\\''s'");
    }

    @Test
    void aCorruptMemberIsWaitedForOnlyIfTheOperatorReplacesIt() {
        host.set(DB, "status.corruptMembers", List.of("db-b"));
        host.report(DB, "DataConsistent", false, "MemberCorrupt", "the cause");
        host.report(DB, "Progressing", true, "Changing", "");
        assertThat(host.expect(3, "status")).contains("Wait").doesNotContain("etcd replace");

        host.set(DB, "spec.maintenance.corruptionCheck.replace", false);
        assertThat(host.expect(3, "status")).doesNotContain("Wait");
        host.expect(3, "status -o json");
        host.expect(1, Doc.parse(host.result()).text("next.command").replace("kubectl etcd ", "") + " --timeout 1s");
        assertThat(host.get(DB).text("spec.maintenance.requests.replaceMember")).isEqualTo("db-b");
    }

    @Test
    void aDrainGetsNoSecondRepairBesideThatOfTheOperator() {
        host.report("pods/db-b", "PodScheduled", false, "Unschedulable", "");
        host.report(DB, "Ready", false, "PodNotRunning", "after the drain, run kubectl uncordon node3");
        host.set(DB, "status.reason", "NodeDrained");
        assertThat(host.expect(3, "status"))
                .contains("uncordon node3", "Act on the cause above")
                .doesNotContain("get nodes");

        host.set(DB, "status.reason", "Unschedulable");
        assertThat(host.expect(3, "status")).contains("get nodes");
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 100, 120})
    void longMessagesWithControlCharactersFitOneCleanScreen(int columns) {
        host.columns = columns;
        String noise = ("word\033[2J\r\n\007" + (char) 0x9b + (char) 0x202e).repeat(300);
        for (String type :
                List.of("Ready", "FaultTolerant", "SettingsSafe", "SecretsValid", "Encrypted", "WithinQuota")) {
            host.report(DB, type, false, "Bad", type + noise);
        }
        FakeHost.MEMBERS.forEach(name -> host.set("pods/" + name, "spec.nodeName", "n".repeat(100) + "\033"));
        host.set(
                DB,
                "status.members",
                host.get(DB).list("status.members").stream()
                        .map(any -> any.with("message", noise))
                        .toList());

        String screen = host.expect(3, "status");

        assertThat(screen.lines()
                        .mapToInt(line -> Math.max(1, (line.length() + columns - 1) / columns))
                        .sum())
                .isLessThanOrEqualTo(30);
        assertThat(screen + host.expect(3, "status -o json")).doesNotContainPattern("[^\\n -~]");
        assertThat(Doc.parse(host.result()).text("message")).isEqualTo("Ready" + noise);
    }

    @Test
    void aBackupOfAnEarlierClusterIsMarked() {
        host.set(FakeHost.CLUSTER, "metadata.creationTimestamp", "2030-12-24T11:00:00Z");
        assertThat(host.expect(0, "status -o json")).contains("before this EtcdCluster was created");
    }

    @Test
    void aRestoreThatWillReplaceTheDataIsNamed() {
        host.add("etcdrestores/back", "{spec: {cluster: db}}");
        host.report("etcdrestores/back", "Ready", false, "PodNotRunning", "no such claim");
        assertThat(host.expect(0, "status")).contains("the EtcdRestore back", "PodNotRunning");
        host.report("etcdrestores/back", "Ready", false, "Expired", "");
        assertThat(host.expect(0, "status")).doesNotContain("EtcdRestore");
        host.forbidden = "get etcdrestores";
        host.expect(0, "status");
    }
}
