package io.operatorlib.etcd.sim.omissions;

import static io.operatorlib.etcd.sim.omissions.Site.BACKUP;
import static io.operatorlib.etcd.sim.omissions.Site.CLUSTER;
import static io.operatorlib.etcd.sim.omissions.Site.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.crd.Crd;
import io.operatorlib.etcd.internal.backup.Backups;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.internal.restore.Restores;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.tls.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/**
 * Sets each optional block of the three kinds, and removes it in each way. No protection may end, and no backup may stop in silence.
 * Some blocks exclude each other, so each kind has two specs, which together must have all blocks of its schema.
 */
@LargeOnly
final class RemovedBlocksTest {
    private static final String STORE = "store: {type: S3, path: 'backups/etcd', ca: {configMap: ca}}";
    private static final String VOLUME = "volume: {claimName: backups}";
    private static final String KEYS = "encryption: {secret: keys}";
    private static final String METADATA = "labels: {team: shop}, annotations: {team: shop}";
    private static final String TEMPLATE = "template: {spec: {hostAliases: [{ip: '192.0.2.7', hostnames: [store]}]}}";
    private static final String POD = "pod: {" + METADATA + ", " + TEMPLATE + ", resources: {limits: {memory: 512Mi}}}";
    private static final String COMPACTION = "autoCompactionMode: periodic, autoCompactionRetention: 1h";

    private static final List<JsonObject> CLUSTERS =
            parse("""
            size: 1, version: '3.6.18', userSecret: root, resources: {limits: {memory: 1Gi}},
            storage: {persistent: {size: 1Gi, retention: Retain, %1$s}},
            scheduling: {nodeSelector: {}, antiAffinity: Required},
            options: {%2$s, flags: {log-level: warn}},
            pod: {%1$s, %3$s},
            tls: {clients: Required, secrets: {server: ours, client: ours}},
            authentication: {enabled: true},
            clientService: {%1$s},
            disruptionBudget: {enabled: true},
            maintenance: {defragmentation: {automatic: true, window: {start: '22:00', end: '04:00'}},
                          corruptionCheck: {enabled: true}, requests: {defragmentAt: '2001-01-01T00:00:00Z'}},
            restoreFrom: {%4$s, %5$s, %6$s, to: {latest: true}}""".formatted(METADATA, COMPACTION, TEMPLATE, STORE, POD, KEYS), """
            size: 1, version: '3.6.18', storage: {emptyDir: {}}, options: {%s},
            scheduling: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
                {weight: 1, preference: {matchExpressions: [{key: disk, operator: Exists}]}}]}}},
            legacy: {TLS: {static: {member: {serverSecret: ours, peerSecret: ours}, operatorSecret: ours}}},
            restoreFrom: {%s, to: {latest: true}}""".formatted(COMPACTION, VOLUME));

    private static final List<JsonObject> BACKUPS = parse(
            "cluster: db, schedule: {intervalSeconds: 86400, continuous: true}, " + STORE + ", " + POD + ", " + KEYS,
            "cluster: db, schedule: {cron: '0 0 31 12 *'}, " + VOLUME + ", " + KEYS);

    private static final List<JsonObject> RESTORES = parse(
            "cluster: db, snapshot: 'snapshot-0.db', to: {latest: true}, " + STORE + ", " + POD + ", " + KEYS,
            "cluster: db, snapshot: 'snapshot-0.db', " + VOLUME + ", " + KEYS);

    private static List<JsonObject> parse(String... specs) {
        return Stream.of(specs).map(fields -> Json.parse("{" + fields + "}")).toList();
    }

    @Test
    @ShortCase
    void theSpecsHaveEveryBlockOfTheSchemas() {
        assertThat(OptionalBlocks.list(CustomResources.CLUSTERS_TODAY))
                .contains("tls", "storage.persistent", "restoreFrom.store.ca", "legacy")
                .allMatch(block -> CLUSTERS.stream().anyMatch(spec -> OptionalBlocks.has(spec, block)));
        assertThat(OptionalBlocks.list(Backups.CRD))
                .contains("encryption", "schedule")
                .allMatch(block -> BACKUPS.stream().anyMatch(spec -> OptionalBlocks.has(spec, block)));
        assertThat(OptionalBlocks.list(Restores.CRD))
                .contains("encryption", "to")
                .allMatch(block -> RESTORES.stream().anyMatch(spec -> OptionalBlocks.has(spec, block)));
    }

    /** The blocks of a spec that no earlier spec has. Of those whose removal gives the same manifest in {@code v1beta2}, one is enough. */
    private static List<String> listBlocks(Edit edit, Crd crd, List<JsonObject> specs, JsonObject spec) {
        var earlier = specs.subList(0, specs.indexOf(spec));
        var manifests = new HashSet<JsonObject>();
        return OptionalBlocks.list(crd).stream()
                .filter(block -> OptionalBlocks.has(spec, block)
                        && earlier.stream().noneMatch(other -> OptionalBlocks.has(other, block)))
                .filter(block ->
                        manifests.add(Site.render(edit, crd.kind().kind(), OptionalBlocks.remove(spec, block))))
                .toList();
    }

    /** Removes each block from the whole spec. A simulation is too slow to start one for each block. */
    private static void removeEach(
            Site site, Edit edit, String kind, JsonObject spec, List<String> blocks, Consumer<String> check) {
        for (String block : blocks) {
            site.write(edit.inV1(), kind, spec);
            site.reports(kind, "Ready", "True");
            var without = OptionalBlocks.remove(spec, block);
            if (edit == Edit.APPLY) { // it would turn an object without fields into null, which the API server refuses
                without.asMap().values().removeIf(new JsonObject()::equals);
            }
            site.write(edit, kind, without);
            if (edit != Edit.APPLY_V1BETA2) { // that leaves the fields that it cannot see
                assertThat(OptionalBlocks.has(Json.object(site.get(kind), "spec"), block))
                        .as("the resource still has %s", block)
                        .isFalse();
            }
            check.accept("without " + block);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"APPLY", "REPLACE_V1BETA2"})
    void aClusterKeepsItsProtectionsAndItsDataWithoutAnOuterBlock(Edit edit) {
        checkCluster(edit, block -> !block.contains("."));
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void aClusterKeepsItsProtectionsAndItsDataWithoutAnyBlock(Edit edit) {
        checkCluster(edit, _ -> true);
    }

    private static void checkCluster(Edit edit, Predicate<String> chosen) {
        for (var spec : CLUSTERS) {
            try (var site = new Site()) {
                createSecrets(site);
                site.write(edit.inV1(), CLUSTER, OptionalBlocks.remove(spec, "restoreFrom"));
                site.reports(CLUSTER, "Ready", "True");
                site.pass(30);
                var protections = listProtections(site);
                assertThat(protections).contains("TLS", "client certificates", "compaction", "a disruption budget");
                assertThat(protections.containsAll(List.of("volumes", "claims without an owner", "authentication")))
                        .isEqualTo(spec.has("authentication"));

                var blocks = listBlocks(edit, CustomResources.CLUSTERS_TODAY, CLUSTERS, spec).stream()
                        .filter(chosen)
                        .toList();
                removeEach(site, edit, CLUSTER, spec, blocks, what -> {
                    site.pass(20);
                    site.await(
                            "no member changes",
                            () -> !site.condition(CLUSTER, "Progressing").startsWith("True"));
                    assertThat(listProtections(site)).as(what).containsAll(protections);
                    assertThat(site.cluster.model().clusters()).as(what).hasSize(1);
                });
            }
        }
    }

    private static void createSecrets(Site site) {
        var validity = Duration.ofDays(36_500);
        var ca = Certificate.authority("ca", Instant.EPOCH, validity);
        var certificate = ca.issue("db", List.of("*.db.default.svc", "db-client.default.svc"), Instant.EPOCH, validity);
        var files = new JsonObject();
        for (String name : List.of("tls", "server", "peer", "etcd-client")) {
            files.addProperty(name + ".crt", certificate.chain());
            files.addProperty(name + ".key", certificate.key());
            files.addProperty(name.equals("tls") ? "ca.crt" : name + "-ca.crt", ca.chain());
        }
        site.createSecret("ours", files);
        site.createSecret("root", Json.parse("{username: root, password: secret}"));
    }

    private static List<String> listProtections(Site site) {
        var pods = site.kubernetes.list(TestCluster.PODS);
        var members = pods.stream()
                .map(pod -> MemberTemplate.parse(Json.text(pod, "metadata", "annotations", Annotations.TEMPLATE)))
                .toList();
        assertThat(members).isNotEmpty();
        var found = new ArrayList<String>();
        if (members.stream().allMatch(MemberTemplate::encryptsClients)) {
            found.add("TLS");
        }
        if (pods.stream().allMatch(pod -> pod.toString().matches(".*\"--client-cert-auth(=true)?\".*"))) {
            found.add("client certificates");
        }
        if (members.stream().allMatch(MemberTemplate::compacts)) {
            found.add("compaction");
        }
        if (members.stream().allMatch(member -> member.persistent() != null)) {
            found.add("volumes");
        }
        if (site.kubernetes.list(TestCluster.CLAIMS).stream()
                .allMatch(
                        claim -> Json.list(claim, "metadata", "ownerReferences").isEmpty())) {
            found.add("claims without an owner");
        }
        if (site.cluster.model().auth().isEnabled()) {
            found.add("authentication");
        }
        if (!site.kubernetes
                .list("/apis/policy/v1/namespaces/default/poddisruptionbudgets")
                .isEmpty()) {
            found.add("a disruption budget");
        }
        return found;
    }

    private static Site startWithBackupVolume() {
        var site = new Site().withCluster();
        site.kubernetes.create(Json.parse("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: default, name: backups},
                 spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}"""));
        return site;
    }

    @ParameterizedTest
    @EnumSource
    void aBackupStaysEncryptedAndGoesOnOrSaysWhyNot(Edit edit) {
        for (var spec : BACKUPS) {
            try (var site = startWithBackupVolume()) {
                site.sim.always(
                        "nothing is stored in plain text",
                        () -> assertThat(site.listWriters()).allMatch(writer -> writer.contains("--keys")));

                removeEach(site, edit, BACKUP, spec, listBlocks(edit, Backups.CRD, BACKUPS, spec), what -> {
                    site.pass(20);
                    boolean goesOn = !site.kubernetes.list(Site.CRON_JOBS).isEmpty()
                            && (Json.flag(spec, "schedule", "continuous")
                                    != site.kubernetes.list(Site.DEPLOYMENTS).isEmpty());
                    if (!goesOn) {
                        assertThat(List.of(site.condition(BACKUP, "Ready"), site.condition(BACKUP, "BackupStopped")))
                                .as(what)
                                .anyMatch(text -> text.matches("(False SpecInvalid|True FieldOmitted).*"));
                    }
                });
            }
        }
    }

    /** A restore has the protection that it replaces data only once, and its removed blocks make it another request. */
    @ParameterizedTest
    @EnumSource
    void aFinishedRestoreDoesNotReplaceTheDataAgain(Edit edit) {
        for (var fields : RESTORES) {
            try (var site = startWithBackupVolume()) {
                site.write(Edit.APPLY, BACKUP, Json.parse("{cluster: db, " + STORE + ", " + KEYS + "}"));
                site.reports(BACKUP, "Ready", "True");
                var spec = fields.deepCopy();
                spec.addProperty("clusterId", Json.text(site.get(CLUSTER), "status", "clusterId"));

                removeEach(site, edit, RESTORE, spec, listBlocks(edit, Restores.CRD, RESTORES, fields), what -> {
                    site.pass(20);
                    assertThat(site.cluster.model().clusters()).as(what).hasSize(2);
                    assertThat(site.condition(CLUSTER, "Ready")).as(what).startsWith("True");
                });
            }
        }
    }
}
