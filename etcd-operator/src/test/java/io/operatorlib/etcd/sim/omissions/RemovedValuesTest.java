package io.operatorlib.etcd.sim.omissions;

import static io.operatorlib.etcd.sim.omissions.Site.BACKUP;
import static io.operatorlib.etcd.sim.omissions.Site.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.backup.Backups;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.internal.restore.Restores;
import io.operatorlib.etcd.internal.takeback.DeletionProtection;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The optional fields of the three kinds that are no blocks. A new one must be sorted into a group, so that somebody decides what its removal does. */
final class RemovedValuesTest {
    /** Protections whose removal changes nothing, or is reported. Each needs a test in this package. */
    private static final String GUARDED = """
            deletionProtection upgradeBackup options.autoCompactionMode options.autoCompactionRetention
            clientService.loadBalancerSourceRanges schedule.continuous store.kmsKeyId store.serverSideEncryption""";

    /** Protections that are on if they are omitted. */
    private static final String ON_BY_DEFAULT = """
            disruptionBudget.enabled keepPresentData maintenance.corruptionCheck.enabled maintenance.corruptionCheck.replace
            maintenance.defragmentation.automatic schedule.keep schedule.maxAgeDays tls.requireClientCertificate""";

    /** These can be stricter than their default, to which a removal leads back. */
    private static final String BACK_TO_DEFAULT = """
            disruptionBudget.maxUnavailable keepVolumes options.signedTokens paused
            scheduling.antiAffinity scheduling.topologySpreadConstraints storage.persistent.retention tls.updates""";

    private static final String NO_PROTECTION = """
            authentication.users backup bestVolume clientService.nodePort clientService.type clientTlsSecret cluster clusterId
            compression endpoints file image legacyDefaults maintenance.compactWhenFull maintenance.corruptionCheck.intervalSeconds
            maintenance.defragmentation.minimumGain maintenance.defragmentation.window.days
            maintenance.defragmentation.window.timeZone maintenance.requests.defragmentAt maintenance.requests.moveLeaderAt
            maintenance.requests.moveLeaderTo maintenance.requests.replaceMember maintenance.requests.restartAt member optional
            options.electionTimeoutMillis options.heartbeatIntervalMillis options.maxRequestBytes options.maxTxnOps
            options.quotaBackendBytes options.snapshotCount pod.ids pod.imagePullSecrets repository requireMarker schedule.cron
            schedule.intervalSeconds schedule.suspend schedule.timeZone scheduling.nodeGoneAfterSeconds
            scheduling.priorityClassName scheduling.tolerations serviceAccountName size snapshot snapshotOf
            storage.emptyDir.sizeLimit storage.persistent.storageClassName store.ca.configMap store.ca.key store.ca.secret
            store.endpoint store.forcePathStyle store.noProxy store.path store.proxy store.region store.secret store.type
            store.workloadIdentity timeoutSeconds tls.clusterDomain tls.extraNames tls.peers tls.secrets.client tls.secrets.layout
            tls.secrets.peer tls.secrets.server to.acceptUnproven to.latest to.revision to.time undo upgradePath userSecret
            volume.path""";

    private static final String CLIENTS = Site.CORE + "services/db-client";
    private static final String KEPT = "ProtectionKept";
    private static final String STATED = ", deletionProtection: true, upgradeBackup: db";
    private static final String ENDED = ", deletionProtection: false, upgradeBackup: ''";

    @Test
    void everyOptionalValueOfTheSchemasIsInOneGroup() {
        var values = Stream.of(CustomResources.CLUSTERS_TODAY, Backups.CRD, Restores.CRD)
                .flatMap(crd -> OptionalBlocks.listValues(crd).stream())
                .map(path -> path.replace("restoreFrom.", ""))
                .distinct();

        assertThat(values)
                .containsExactlyInAnyOrder(String.join(" ", GUARDED, ON_BY_DEFAULT, BACK_TO_DEFAULT, NO_PROTECTION)
                        .split("\\s+", -1));
    }

    private static JsonObject cluster(String version, String fields) {
        return Json.parse("{size: 1, version: '" + version + "', tls: {clients: Disabled}, options: {"
                + "autoCompactionMode: periodic, autoCompactionRetention: '0'}, storage: {persistent: {size: 1Gi}}"
                + fields + "}");
    }

    private static Site startAndRemove(Edit edit) {
        var site = new Site();
        site.write(edit.inV1(), CLUSTER, cluster("3.6.18", STATED));
        site.reports(CLUSTER, "Ready", "True");
        assertThat(site.condition(CLUSTER, KEPT)).isEqualTo("none");
        var pods = listUids(site, TestCluster.PODS);

        site.write(edit, CLUSTER, cluster("3.6.18", ""));

        site.pass(2);
        assertThat(hasFinalizer(site)).isTrue();
        site.pass(20);
        assertThat(listUids(site, TestCluster.PODS)).isEqualTo(pods);
        return site;
    }

    private static List<String> listUids(Site site, String collection) {
        return site.kubernetes.list(collection).stream()
                .map(object -> Json.text(object, "metadata", "uid"))
                .toList();
    }

    private static boolean hasFinalizer(Site site) {
        return Json.list(site.get(CLUSTER), "metadata", "finalizers").stream()
                .anyMatch(name -> name.getAsString().equals(DeletionProtection.FINALIZER));
    }

    /** An apply in {@code v1beta2} leaves the fields that it cannot see. */
    @ParameterizedTest
    @EnumSource(names = {"APPLY", "REPLACE", "REPLACE_V1BETA2"})
    void bothProtectionsLastUntilTheSpecStatesWhatTheConditionNames(Edit edit) {
        try (var site = startAndRemove(edit)) {
            assertThat(site.condition(CLUSTER, "DeletionProtected")).startsWith("True");
            assertThat(site.condition(CLUSTER, KEPT))
                    .startsWith("True FieldOmitted")
                    .contains("spec.deletionProtection: false", "spec.upgradeBackup: \"\"");
            site.write(edit.inV1(), CLUSTER, cluster("3.6.19", ""));
            site.reports(CLUSTER, "UpgradeSnapshot", "False SnapshotPending");
            assertThat(site.condition(CLUSTER, "UpgradeSnapshot")).endsWith("set spec.upgradeBackup to \"\"");

            site.write(edit.inV1(), CLUSTER, cluster("3.6.19", ENDED));
            site.await(
                    "the member is upgraded",
                    () -> Json.text(site.get(CLUSTER), "status", "version").equals("3.6.19"));
            site.write(edit.inV1(), CLUSTER, cluster("3.6.19", ""));
            site.pass(20);

            assertThat(hasFinalizer(site)).isFalse();
            assertThat(List.of(KEPT, "DeletionProtected", "UpgradeSnapshot"))
                    .allMatch(type -> site.condition(CLUSTER, type).equals("none"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"APPLY", "REPLACE"})
    void aLoadBalancerKeepsItsSourceRangesUntilTheSpecStatesAllAddresses(Edit edit) {
        try (var site = new Site()) {
            String service = ", clientService: {type: LoadBalancer%s}";
            String ranges = ", loadBalancerSourceRanges: ['%s']";
            site.write(edit, CLUSTER, cluster("3.6.18", service.formatted(ranges.formatted("10.0.0.0/8"))));
            site.reports(CLUSTER, "Ready", "True");

            site.write(edit, CLUSTER, cluster("3.6.18", service.formatted("")));
            site.kubernetes.delete(CLIENTS);
            site.pass(5);
            assertThat(readSourceRanges(site)).isEqualTo("[\"10.0.0.0/8\"]");
            assertThat(site.condition(CLUSTER, KEPT)).contains("accepts only 10.0.0.0/8", "[0.0.0.0/0]");

            site.write(edit, CLUSTER, cluster("3.6.18", service.formatted(ranges.formatted("0.0.0.0/0"))));
            site.pass(2);
            site.write(edit, CLUSTER, cluster("3.6.18", service.formatted("")));
            site.pass(2);
            assertThat(readSourceRanges(site)).isEqualTo("[]");
            assertThat(site.condition(CLUSTER, KEPT)).isEqualTo("none");
        }
    }

    private static String readSourceRanges(Site site) {
        return Json.list(site.kubernetes.get(CLIENTS).orElseThrow(), "spec", "loadBalancerSourceRanges")
                .toString();
    }

    @Test
    void theKeptBackupTakesTheSnapshotBeforeAnUpgrade() {
        try (var site = startAndRemove(Edit.APPLY)) {
            site.write(Edit.APPLY, BACKUP, Json.parse("{cluster: db, store: {type: S3, path: 'backups/etcd'}}"));

            site.write(Edit.APPLY, CLUSTER, cluster("3.6.19", ""));

            site.reports(CLUSTER, "UpgradeSnapshot", "True SnapshotVerified");
        }
    }

    @Test
    void theMembersOfAPausedClusterOutliveADeletionAfterAnotherReplace() {
        try (var site = startAndRemove(Edit.REPLACE)) {
            var pods = listUids(site, TestCluster.PODS);
            site.write(Edit.REPLACE, CLUSTER, cluster("3.6.18", ", paused: true"));
            site.pass(1);

            site.kubernetes.delete(Site.locate(CLUSTER));

            site.await(
                    "it is deleted",
                    () -> site.kubernetes.get(Site.locate(CLUSTER)).isEmpty());
            site.pass(60);
            assertThat(listUids(site, TestCluster.PODS)).isEqualTo(pods);
        }
    }
}
