package io.operatorlib.kubectl.internal.migration;

import static io.operatorlib.kubectl.internal.migration.FakeSource.BACKUP;
import static io.operatorlib.kubectl.internal.migration.FakeSource.CLUSTER;
import static io.operatorlib.kubectl.internal.migration.FakeSource.MIGRATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.commands.FakeHost;
import io.operatorlib.kubectl.internal.commands.PrintedCommand;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Host;
import io.operatorlib.kubectl.internal.io.Interruption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

class MigrateCommandTest {
    private final FakeHost host = new FakeHost();
    private final FakeSource old = new FakeSource(host);

    @Test
    void theClusterRestoresTheNamedSnapshotAndOnlyItAndItsSecretRemain() {
        var before = listObjects(host);

        String screen = host.expect(0, MIGRATE);

        assertThat(host.created.get(host.created.size() - 1).text("spec.restoreFrom.snapshot"))
                .isEqualTo(FakeHost.SNAPSHOT);
        assertCompleted(host, before);
        assertThat(host.result()).startsWith("apiVersion").doesNotContain("restoreFrom");
        assertThat(screen + host.calls).doesNotContain("hunter2", FakeSource.encode("hunter2"));
        assertThat(PrintedCommand.find(host, screen, "Right before").runPlugin(0))
                .contains("No client has written");
        host.created.clear();
        host.expect(0, MIGRATE);
        assertThat(host.created).allMatch(object -> object.is("kind", "Job"));
    }

    @Test
    void theLastCommandNamesOnlyTheClaimsOfTheStatefulSet() {
        for (String claim : List.of("data-old-4", "data-old-archive-0", "data-older-0", "fresh-a")) {
            host.add("persistentvolumeclaims/" + claim, "{metadata: {labels: {app: etcd}}}");
        }
        assertThat(host.expect(0, MIGRATE)).contains("kubectl delete pvc data-old-0 data-old-4 -n shop\napiVersion");
    }

    @Test
    void budgetsAndPoliciesThatSelectBothClustersAreNamed() {
        host.add(
                "poddisruptionbudgets/wide",
                "{kind: PodDisruptionBudget, spec: {selector: {matchLabels: {app: etcd}}}}");
        host.add("poddisruptionbudgets/narrow", "{spec: {selector: {matchLabels: {release: old}}}}");
        host.add("networkpolicies/of-both", """
                {kind: NetworkPolicy, spec: {podSelector: {matchExpressions: [{key: app, operator: Exists}]}}}""");
        host.add("networkpolicies/of-the-new", "{spec: {podSelector: {matchLabels: {etcd_cluster: fresh}}}}");

        assertThat(host.expect(0, MIGRATE + " --dry-run"))
                .contains("warning: the PodDisruptionBudget wide also", "warning: the NetworkPolicy of-both also")
                .doesNotContain(" narrow also", "of-the-new");
        assertThat(host.expect(0, MIGRATE + " --dry-run --spec {\"pod\":{\"labels\":{\"release\":\"old\"}}}"))
                .contains(" narrow also");
    }

    @Test
    void aUserWhoMayNotListPoliciesStillMigrates() {
        host.forbidden = "get (networkpolicies|poddisruptionbudgets)";
        assertThat(host.expect(0, MIGRATE)).contains("you may not list networkpolicies");
    }

    @Test
    @LargeOnly
    void afterCtrlCBeforeOrAfterAnyCallTheNextRunCompletes() {
        host.expect(0, MIGRATE);
        for (int point = 0; point < 2 * host.calls.size(); point++) {
            var other = new FakeHost();
            var source = new FakeSource(other);
            var before = listObjects(other);
            var left = new AtomicInteger(point);
            other.aroundCall = () -> {
                if (left.getAndDecrement() == 0) {
                    throw new Interruption();
                }
            };

            String screen = other.expect(130, MIGRATE);

            if (screen.contains("Nothing was changed")) {
                assertThat(listObjects(other)).isEqualTo(before);
            }
            source.operate();
            if (!other.get(CLUSTER).exists()) {
                source.put("/makes-the-first-snapshot-stale");
            }
            other.expect(0, MIGRATE);
            assertCompleted(other, before);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulsets/old", BACKUP})
    void aWriterIsNamedBeforeAClusterIsCreated(String since) {
        writeOnceThereIs(since);
        assertThat(host.expect(1, MIGRATE)).contains("old is still in use", "from 1 to 2", "/orders");
        assertThat(host.get(CLUSTER).exists()).isFalse();

        host.onSleep = old::operate;
        host.expect(0, MIGRATE);
    }

    @Test
    void aWriteDuringTheRestoreFailsEachRunUntilTheUserDeletesTheCopy() {
        writeOnceThereIs(CLUSTER);
        assertThat(host.expect(1, MIGRATE)).contains("/orders", "fresh lacks these changes");
        host.onSleep = old::operate;
        assertThat(host.expect(1, MIGRATE + " --check")).contains("not complete");

        deleteCopyAsAdvised("migrate again");

        assertThat(host.expect(0, MIGRATE)).contains("snapshot of revision 2");
    }

    /** The annotation is one that 0.5.0 has stored in a real cluster, with the ID and the name of this test's etcd. */
    @Test
    void aMigrationThatAnEarlierReleaseHasRecordedIsChecked() {
        host.expect(0, MIGRATE);
        host.set(CLUSTER, "metadata.annotations", Map.of("etcd.database.coreos.com/migrated-from", """
                {"clusterId":"9","revision":3,"authRevision":1,"statefulSet":"old","rehearsal":false,"complete":true}"""));
        old.put("/second");
        old.put("/third");
        assertThat(host.expect(0, MIGRATE + " --check")).contains("No client has written");

        old.put("/fourth");

        assertThat(host.expect(1, MIGRATE + " --check")).contains("from 3 to 4");
    }

    @Test
    void aRehearsalToleratesWritesAndNeverPassesForTheMigration() {
        writeOnceThereIs("statefulsets/old");
        host.expect(0, MIGRATE + " --rehearse");
        host.onSleep = old::operate;

        assertThat(host.expect(1, MIGRATE + " --check")).contains("from a rehearsal");
        PrintedCommand.find(host, host.expect(1, MIGRATE), "from a rehearsal").runKubectl("delete");
        host.expect(0, MIGRATE);
        assertThat(host.expect(1, MIGRATE + " --rehearse"))
                .contains("real migration")
                .doesNotContain("delete");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 27})
    void theCheckTellsAnExpiredLeaseFromADeletion(long leaseOfDeletedKey) {
        old.leases.put(27L, 3600);
        host.expect(0, MIGRATE);
        old.delete("/expired", 5);
        host.expect(0, MIGRATE + " --check");

        old.delete("/deleted", leaseOfDeletedKey);

        assertThat(host.expect(1, MIGRATE + " --check"))
                .contains("/deleted")
                .doesNotContain("/expired", "kubectl delete");
    }

    @Test
    void theCheckFailsForACompactedHistoryEditedUsersAndAnEmptiedCluster() {
        old.put("/first");
        host.expect(0, MIGRATE);
        old.delete("/expired", 5);
        old.compacted = true;
        assertThat(host.expect(1, MIGRATE + " --check")).contains("history no longer shows");
        old.authRevision++;
        assertThat(host.expect(1, MIGRATE + " --check")).contains("users or roles");
        new FakeSource(host).operate();
        assertThat(host.expect(1, MIGRATE + " --check")).contains("data was replaced");
    }

    @Test
    void theSnapshotWaitsForTheSessionOfAStoppedClient() {
        old.leases.put(27L, 60);
        var expiry = host.now().plusSeconds(60);
        host.onSleep = () -> {
            if (host.now().isAfter(expiry) && old.leases.remove(27L, 60)) {
                old.delete("/session", 27);
            }
            old.operate();
        };
        assertThat(host.expect(0, MIGRATE)).contains("snapshot of revision 2").doesNotContain("warning");
    }

    @Test
    void aRenewedLeaseIsAWarning() {
        old.leases.put(27L, 60);
        assertThat(host.expect(0, MIGRATE)).contains("renews the lease of /session");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --check"})
    void leasesThatAreNotCheckedAreCounted(String option) {
        if (!option.isEmpty()) {
            assertThat(host.expect(0, MIGRATE)).doesNotContain("not checked");
        }
        for (long id = 1; id <= 23; id++) {
            old.leases.put(id, 3600);
        }

        assertThat(host.expect(0, MIGRATE + option)).contains("3 of 23 leases are not checked");
    }

    @Test
    void theCheckFailsWhileAClientRenewsALease() {
        host.expect(0, MIGRATE);
        old.leases.put(27L, 10);
        assertThat(host.expect(1, MIGRATE + " --check"))
                .contains("renews the lease of /session")
                .doesNotContain("delete");

        host.onSleep = old.leases::clear;
        host.expect(0, MIGRATE + " --check");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{cluster_id: 8, revision: 2}", "{cluster_id: 9, revision: 1}", "{cluster_id: 9, revision: 3}"})
    void podsWithDifferentDataAreRefused(String header) {
        old.put("/first");
        old.configure("{args: ['--advertise-client-urls=http://old-0.peers:2379']}");
        host.objects.put("pods/old-1", host.get("pods/old-0").with("metadata.name", "old-1"));
        var oneCluster = host.onExec;
        host.onExec = command -> command.contains("--endpoints=http://old-1.peers:2379")
                ? new Host.Result(0, "{header: " + header + "}", "")
                : oneCluster.apply(command);
        assertThat(runWithoutEffect(1, MIGRATE)).contains("do not have the same data", "old-1 has revision");

        host.onExec = command -> {
            old.put("/between-any-two-reads");
            return oneCluster.apply(command);
        };
        host.expect(0, MIGRATE + " --rehearse");
    }

    @Test
    void aClusterThatStartedWithoutTheSnapshotNeverPassesForTheMigration() {
        host.onSleep = () -> {
            removeRestoreFrom();
            old.operate();
        };
        assertThat(host.expect(1, MIGRATE)).contains("did not start from the snapshot");
        assertThat(host.expect(1, MIGRATE + " --check")).contains("not complete");

        deleteCopyAsAdvised("migrate again");
        host.onSleep = () -> {
            old.operate();
            removeRestoreFrom(); // harmless after the restore
        };
        host.expect(0, MIGRATE);
        host.expect(0, MIGRATE + " --check");
    }

    @Test
    void aWrongPasswordNamesItsSecretAndAnotherSecretIsUsedAsItIs() {
        old.refusal = "etcdserver: authentication failed";
        assertThat(runWithoutEffect(1, MIGRATE))
                .contains(old.refusal, "the Secret old", "--user-secret")
                .doesNotContain("level");
        assertThat(runWithoutEffect(1, MIGRATE + " --user-secret mine")).contains("secrets/mine does not exist");

        old.refusal = "";
        host.add("secrets/mine", "{data: {username: YWJj, password: YWJj}}");
        assertThat(host.expect(0, MIGRATE + " --user-secret mine"))
                .contains("userSecret: mine", "--check --user-secret=mine");
        assertThat(host.keys("secrets")).containsExactly("secrets/old", "secrets/mine");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CLUSTER,
                BACKUP,
                "secrets/fresh-root",
                "persistentvolumeclaims/fresh-migration",
                "services/fresh",
                "services/fresh-client"
            })
    void anObjectOfSomebodyElseStays(String key) {
        host.add(key, "{}");
        assertThat(runWithoutEffect(1, MIGRATE)).contains(host.get(key).name() + " exists", "--to");
    }

    @Test
    void retainedVolumesOfTheSameNameAreRefused() {
        host.add("persistentvolumeclaims/fresh-a", "{metadata: {labels: {etcd_cluster: fresh}}}");
        assertThat(runWithoutEffect(1, MIGRATE)).contains("would adopt");
        assertThat(runWithoutEffect(0, MIGRATE + " --dry-run")).contains("warning: an earlier", "would adopt");
    }

    @Test
    void anOldServiceThatWouldSelectTheNewMembersIsRefused() {
        host.set("services/old", "spec.selector", Map.of("app", "etcd"));
        assertThat(runWithoutEffect(1, MIGRATE)).contains("Service old would also lead to the new members");
    }

    @Test
    void anOldServiceThatSelectsANewMemberLaterIsAWarning() {
        assertThat(host.expect(0, MIGRATE)).doesNotContain("leads to both");
        host.add(
                "pods/fresh-a",
                "{metadata: {labels: {app: etcd, etcd_cluster: fresh, etcd_node: fresh-a, release: old}}}");

        assertThat(host.expect(0, MIGRATE + " --check")).contains("the Service old leads to both old and fresh");
    }

    @Test
    void theRevisionIsOfferedAsALabelOnlyIfAllPodsHaveIt() {
        host.set("services/old", "spec.selector", Map.of("app", "etcd"));
        host.set("pods/old-0", "metadata.labels.controller-revision-hash", "old-7");
        host.set("statefulsets/old", "status", Map.of("replicas", 3, "updatedReplicas", 2));
        assertThat(runWithoutEffect(1, MIGRATE)).doesNotContain("kubectl patch");

        host.set("statefulsets/old", "status.updatedReplicas", 3);
        assertThat(runWithoutEffect(1, MIGRATE)).contains("kubectl patch service old", "old-7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {matchLabels: {app: etcd}}                                           | true
            {matchLabels: {app: etcd, release: old}}                             | false
            {matchExpressions: [{key: app, operator: In, values: [db, etcd]}]}   | true
            {matchExpressions: [{key: app, operator: NotIn, values: [etcd]}]}    | false
            {matchExpressions: [{key: release, operator: Exists}]}               | false
            {matchExpressions: [{key: release, operator: DoesNotExist}]}         | true
            """)
    void oldPodsThatRepelTheNewMembersAreAWarning(String selector, boolean repels) {
        host.set(
                "pods/old-0",
                "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution",
                List.of(Doc.parse("{topologyKey: zone, labelSelector: " + selector + "}")));

        assertThat(runWithoutEffect(0, MIGRATE + " --dry-run").contains("anti-affinity"))
                .isEqualTo(repels);
    }

    @Test
    void aClusterToWhichTheOperatorCouldNotLogInIsRefused() {
        old.configure("{}");
        old.needsLogin = true;
        assertThat(runWithoutEffect(1, MIGRATE + " --dry-run")).contains("--user-secret", "tls.secrets");
        assertThat(host.expect(1, withSpec("{tls: {clients: Required}}"))).contains("lacks the root role");
        assertThat(runWithoutEffect(0, MIGRATE + " --dry-run --spec {\"userSecret\":\"typo\"}"))
                .contains("warning: secrets/typo does not exist");
        assertThat(host.expect(1, withSpec("{tls: {clients: Required, secrets: {client: old}}}")))
                .contains("no certificate in tls.crt");

        old.rootUsers = List.of("root", "fresh-client");
        assertThat(host.expect(1, withSpec("{tls: {clients: Optional}}")))
                .contains("does not require client certificates");
        host.expect(0, withSpec("{tls: {clients: Required}}"));
    }

    @Test
    void aFullDatabaseIsReadWithAWarningAlthoughNoPodIsReady() {
        host.report("pods/old-0", "Ready", false, "", "");
        host.set("pods/old-0", "status.containerStatuses", List.of(Doc.parse("{name: etcd, state: {running: {}}}")));
        old.sizeBytes = 2L << 30;
        assertThat(runWithoutEffect(0, MIGRATE + " --dry-run")).contains("may refuse all writes", "4096Mi");

        assertThat(host.expect(0, withSpec("{options: {quotaBackendBytes: 4096Mi}}")))
                .doesNotContain("warning");
    }

    @Test
    void thePrintedServiceDoesNotSelectTheUid() {
        host.add("services/fresh-client", """
                {metadata: {labels: {etcd_cluster: fresh}},
                 spec: {selector: {etcd_cluster: fresh, 'etcd.database.coreos.com/cluster-uid': first}}}""");

        assertThat(host.expect(0, MIGRATE)).contains("\"selector\":{\"etcd_cluster\":\"fresh\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{options: {maxTxnOps: 1,280}}",
                "{options: {maxTxnOps: 1,000}}",
                "{storage: {persistent: {size: 1,5Gi}}}"
            })
    void aNumberWithACommaIsRefused(String spec) {
        assertThat(host.expect(2, withSpec(spec))).contains("without a comma");
    }

    private static List<String> withSpec(String spec) {
        return List.of("migrate", "old", "--to", "fresh", "--spec", spec);
    }

    @Test
    void anUnverifiedSnapshotIsNotRestored() {
        host.onSleep = () -> {
            old.operate();
            host.objects.computeIfPresent(BACKUP, (_, backup) -> backup.with("status.snapshot.verified", false));
        };
        assertThat(host.expect(1, MIGRATE)).contains("not verified");
        assertThat(host.get(CLUSTER).exists()).isFalse();
    }

    @Test
    void aSpecThatTheOperatorRefusesCanBeCorrectedInPlace() {
        host.onSleep = () -> {
            old.operate();
            if (host.get(CLUSTER).exists()) {
                host.report(CLUSTER, "SpecAccepted", false, "SpecInvalid", "");
                host.report(CLUSTER, "Ready", false, "SpecInvalid", "no such flag");
            }
        };
        assertThat(PrintedCommand.find(host, host.expect(1, MIGRATE), "no such flag")
                        .runKubectl("edit"))
                .containsExactly(CLUSTER);

        host.report(CLUSTER, "SpecAccepted", true, "", "");
        host.onSleep = old::operate;
        host.expect(0, MIGRATE);
    }

    @Test
    void givingUpLeavesNoCopyOfTheData() {
        host.onSleep = () -> {
            old.operate();
            if (host.get(CLUSTER).exists()) {
                host.report(CLUSTER, "SpecAccepted", false, "SpecInvalid", "");
            }
        };
        host.expect(1, MIGRATE);

        deleteCopyAsAdvised("To give up");
    }

    @Test
    void aDryRunShowsTheManifestsWithoutThePassword() {
        assertThat(runWithoutEffect(0, MIGRATE + " --dry-run"))
                .contains("kind: EtcdBackup", "kind: EtcdCluster", "http://[fd00::7]:2379")
                .doesNotContain(FakeSource.encode("hunter2"));
    }

    @Test
    void aMissingOperatorPodOrStatefulSetIsNamed() {
        host.leaseRenewed = false;
        assertThat(host.expect(1, MIGRATE)).contains("no operator is observing");
        host.report("pods/old-0", "Ready", false, "", "");
        assertThat(host.expect(1, MIGRATE)).contains("no pod in which etcd runs");
        assertThat(host.expect(1, "migrate other --to fresh")).contains("no StatefulSet other");
        assertThat(host.created).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "migrate old",
                "migrate --to fresh",
                MIGRATE + " --check --rehearse",
                MIGRATE + " --spec size=3",
                MIGRATE + " --spec {",
                MIGRATE + " --spec {size:3}",
                MIGRATE + " --endpoint old:2379",
                MIGRATE + " --endpoint http://old-0:2379,http://old-1:2379"
            })
    void wrongArgumentsReachNoServer(String command) {
        assertThat(host.expect(2, command)).startsWith("error: ");
        assertThat(host.calls).isEmpty();
    }

    /** The claim of a member outlives the EtcdCluster by default, and the next migration would refuse to start beside it. */
    private void deleteCopyAsAdvised(String label) {
        String claim = "persistentvolumeclaims/fresh-a";
        host.add(claim, "{metadata: {labels: {app: etcd, etcd_cluster: fresh}}}");
        host.add("persistentvolumeclaims/fresher-a", "{metadata: {labels: {app: etcd, etcd_cluster: fresher}}}");

        assertThat(PrintedCommand.findChain(host, host.expect(1, MIGRATE), label))
                .flatMap(command -> command.runKubectl("delete"))
                .containsExactly(CLUSTER, claim);
    }

    private void removeRestoreFrom() {
        host.objects.computeIfPresent(
                CLUSTER, (_, cluster) -> cluster.with("spec", cluster.at("spec").without("restoreFrom")));
    }

    private void writeOnceThereIs(String key) {
        host.onSleep = () -> {
            old.operate();
            if (host.get(key).exists()) {
                old.put("/orders");
            }
        };
    }

    private String runWithoutEffect(int exitCode, String command) {
        var before = listObjects(host);
        String screen = host.expect(exitCode, command);
        assertThat(listObjects(host)).isEqualTo(before);
        return screen;
    }

    private static void assertCompleted(FakeHost host, Map<String, Doc> before) {
        assertThat(listObjects(host))
                .containsAllEntriesOf(before)
                .containsKeys(CLUSTER, "secrets/fresh-root")
                .hasSize(before.size() + 2);
        assertThat(host.get(CLUSTER).has("spec.restoreFrom")).isFalse();
    }

    /** Without the operator's Lease and bootstrap record, and the pods that Kubernetes would delete with their Job. */
    private static Map<String, Doc> listObjects(FakeHost host) {
        var objects = new HashMap<>(host.objects);
        objects.keySet()
                .removeIf(key -> key.equals(FakeHost.LEASE)
                        || key.equals(FakeSource.RECORD)
                        || key.startsWith("pods/old-migrate-"));
        return objects;
    }
}
