package io.operatorlib.etcd.e2e.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.WriteLog;
import io.operatorlib.etcd.e2e.releases.ClusterOfReleases.Release;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.Conditions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Releases;
import testsupport.Slow;

/** Release 0.6.0 reads omitted fields as plain text, emptyDir and the deletion of volumes. Neither release may act on the other's meaning. */
@Slow
@Timeout(1200)
class DefaultsAcrossReleasesE2E {
    private static final String CLUSTERS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdclusters/";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String TLS = ", tls: {clients: Required}";
    private static final String VOLUMES = ", storage: {persistent: {size: 1Gi}}";
    private static final String HISTORY = ", options: {autoCompactionMode: periodic, autoCompactionRetention: '%s'}";

    private static final List<String> READABLE = List.of("plain", "production", "old", "reverted", "shortest");

    /** The earlier release leaves these alone, because their specs have {@code Disabled} or {@code legacyDefaults}. */
    private static final List<String> UNREADABLE = List.of("coreos", "volatile", "open");

    private static final String BACK_UP_AND_DELETE = """
            kubectl create -f - <<END
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: etcd.database.coreos.com/v1
            kind: EtcdBackup
            metadata: {name: last}
            spec: {cluster: db, volume: {claimName: backups}}
            END
            kubectl wait etcdbackup/last --for=condition=Ready --timeout=3m
            kubectl delete etcdbackup/last etcdcluster/db --timeout=3m
            """;

    private ClusterOfReleases cluster;
    private String version;

    @Test
    void noMemberRestartsAndNothingOpensInAnUpgradeOrARollback(@TempDir Path folder) throws Exception {
        try (var started = new ClusterOfReleases(folder, Programs.helm4())) {
            cluster = started;
            version = BuildOutput.programs().etcds().lastKey();
            Release earlier = cluster.add("earlier", Releases.named("0.6.0").checkout());
            Release today = cluster.add("today", Checkout.ROOT);
            cluster.run(earlier, OperatorUpgradeE2E.FIRST_APPLY);
            cluster.startNode(earlier);
            cluster.startGarbageCollector();
            cluster.awaitOperator(earlier);
            write(earlier, "create", "v1", "plain", "");
            write(earlier, "create", "v1", "production", TLS + VOLUMES + HISTORY.formatted("1h"));
            write(earlier, "create", "v1beta2", "old", "");
            write(earlier, "create", "v1", "reverted", VOLUMES);
            List.of("plain", "production", "old", "reverted").forEach(this::awaitSettled);

            change(today, "Upgrade the operator", List.of("plain", "production", "old", "reverted"));
            assertThat(reason("plain", "SettingsSafe")).isEqualTo("WeaknessNotStated");
            assertThat(reason("production", "SettingsSafe")).isEqualTo("Safe");
            write(today, "create", "v1", "shortest", "");
            write(today, "create", "v1beta2", "coreos", "");
            write(today, "create", "v1", "volatile", ", storage: {emptyDir: {}}" + HISTORY.formatted("0"));
            write(today, "create", "v1", "open", ", tls: {clients: Disabled}");
            write(today, "replace", "v1", "reverted", TLS + VOLUMES);
            READABLE.forEach(this::awaitSettled);
            UNREADABLE.forEach(this::awaitSettled);
            var members = describeMembers();
            write(today, "replace", "v1", "reverted", "");
            write(today, "replace", "v1", "production", "");
            write(today, "replace", "v1beta2", "volatile", "");
            List.of("reverted", "production", "volatile").forEach(this::awaitSettled);
            assertThat(describeMembers()).isEqualTo(members);
            assertThat(listEncrypted()).containsExactlyInAnyOrder("production", "reverted", "shortest", "volatile");

            change(earlier, "Roll back the operator", READABLE);
            assertThat(List.of("production", "reverted", "shortest"))
                    .allSatisfy(name -> assertThat(reason(name, "SpecAccepted")).isEqualTo("EditRefused"));
            change(today, "Upgrade the operator", READABLE);
            UNREADABLE.forEach(this::awaitSettled);
            change(earlier, "Roll back the operator", READABLE);

            cluster.run(earlier, "kubectl delete etcd shortest production --cascade=foreground --timeout=3m");
            Await.until(
                    "the members' Secrets are gone",
                    () -> list("secrets", "shortest").size() == 2);
            assertThat(list("secrets", "shortest"))
                    .map(secret -> Json.key(secret).name())
                    .containsExactly("shortest-ca", "shortest-client");
            assertThat(list("persistentvolumeclaims", "shortest")).hasSize(1);
            assertThat(list("persistentvolumeclaims", "production")).hasSize(1);
        }
    }

    @Test
    void aPlainClusterThatIsRebuiltFromGitAndItsBackupAsksBeforeItLocksItsClientsOut(@TempDir Path folder)
            throws Exception {
        try (var started = new ClusterOfReleases(folder, Programs.helm4())) {
            cluster = started;
            version = BuildOutput.programs().etcds().lastKey();
            Release earlier = cluster.add("earlier", Releases.named("0.6.0").checkout());
            Release today = cluster.add("today", Checkout.ROOT);
            cluster.run(earlier, OperatorUpgradeE2E.FIRST_APPLY);
            cluster.startNode(earlier);
            cluster.startGarbageCollector();
            cluster.awaitOperator(earlier);
            write(earlier, "create", "v1", "db", "");
            awaitSettled("db");
            var plainClient = new WriteLog(() -> cluster.admin().endpoints("db"));
            plainClient.write("before the backup");
            cluster.run(earlier, BACK_UP_AND_DELETE);
            Await.until("its pods are gone", () -> list("pods", "db").isEmpty());
            cluster.run(today, OperatorUpgradeE2E.command("Upgrade the operator", /* helm= */ false));
            cluster.awaitOperator(today);

            String source = ", restoreFrom: {volume: {claimName: backups}, to: {latest: true}}";
            write(today, "create", "v1", "db", source);
            Await.until(
                    "it asks",
                    () -> Conditions.describe(cluster.get(CLUSTERS + "db"), "Ready")
                            .matches(".*spec.tls.clients.*Required.*Disabled.*"),
                    () -> cluster.get(CLUSTERS + "db"));
            assertThat(list("pods", "db")).isEmpty();

            write(today, "replace", "v1", "db", source + ", tls: {clients: Disabled}");
            awaitSettled("db");
            plainClient.write("after the rebuild");
            plainClient.assertCompleteOnEveryMember();
        }
    }

    private void write(Release release, String verb, String apiVersion, String name, String fields) {
        cluster.run(release, """
                kubectl %s -f - <<END
                apiVersion: etcd.database.coreos.com/%s
                kind: EtcdCluster
                metadata: {name: %s}
                spec: {size: 1, version: %s%s}
                END
                """.formatted(verb, apiVersion, name, version, fields));
    }

    /** Changes the operator, and waits until the new one has reported on each of these clusters. */
    private void change(Release to, String heading, List<String> names) throws IOException {
        var members = describeMembers();
        cluster.run(to, OperatorUpgradeE2E.command(heading, /* helm= */ false));
        cluster.awaitOperator(to);
        for (String name : names) {
            cluster.run(
                    to,
                    "kubectl patch etcd " + name
                            + " --subresource=status --type=merge -p '{\"status\":{\"ready\":0}}'");
        }
        for (String name : names) {
            Await.until(
                    name + " is reported anew",
                    () -> Json.number(0, cluster.get(CLUSTERS + name), "status", "ready") == 1,
                    () -> cluster.get(CLUSTERS + name));
            assertThat(Json.object(cluster.get(CLUSTERS + name), "status", "rollout")
                            .isEmpty())
                    .as(name)
                    .isTrue();
        }
        assertThat(describeMembers()).as(heading).isEqualTo(members);
        assertThat(cluster.list(CORE + "persistentvolumeclaims"))
                .isNotEmpty()
                .allSatisfy(claim -> assertThat(Json.objects(claim, "metadata", "ownerReferences"))
                        .isEmpty());
    }

    private void awaitSettled(String name) {
        Await.until(
                name + " matches its spec",
                () -> {
                    var resource = cluster.get(CLUSTERS + name);
                    return Json.number(0, resource, "status", "observedGeneration")
                                    == Json.number(0, resource, "metadata", "generation")
                            && Conditions.isTrue(resource, "Ready")
                            && Conditions.find(resource, "SpecAccepted")
                                    .filter(accepted ->
                                            Json.text(accepted, "message").equals("the members match the spec"))
                                    .isPresent();
                },
                () -> cluster.get(CLUSTERS + name));
    }

    private String reason(String name, String type) {
        return Json.text(Conditions.find(cluster.get(CLUSTERS + name), type).orElseThrow(), "reason");
    }

    private List<JsonObject> list(String plural, String name) {
        return cluster.list(CORE + plural).stream()
                .filter(object ->
                        Json.text(object, "metadata", "labels", "etcd_cluster").equals(name))
                .toList();
    }

    private List<String> listEncrypted() {
        return cluster.list(CORE + "pods").stream()
                .filter(pod -> pod.toString().contains("--listen-client-urls=https://"))
                .map(pod -> Json.text(pod, "metadata", "labels", "etcd_cluster"))
                .toList();
    }

    private Map<String, String> describeMembers() {
        var members = new TreeMap<String, String>();
        for (JsonObject pod : cluster.list(CORE + "pods")) {
            var restarts = Json.objects(pod, "status", "containerStatuses").stream()
                    .map(container -> container.get("restartCount"))
                    .toList();
            members.put(
                    Json.key(pod).name(), Json.uid(pod) + Json.text(pod, "metadata", "deletionTimestamp") + restarts);
        }
        return members;
    }
}
