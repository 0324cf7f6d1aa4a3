package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.ToNumberPolicy;
import com.google.gson.reflect.TypeToken;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.etcd.JetcdEtcd;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.coreos.conversion.ClusterConversion;
import io.operatorlib.etcd.internal.operator.Controllers;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The name of a default cluster of release 0.7.0 is used again, with each kind of manifest and after each kind of deletion. */
final class KeptVolumesTest {
    private static final String ID = "ae79e6472df0bd53";
    private static final String GROUP = "etcd.database.coreos.com/";
    private static final List<String> CLAIMS = List.of("db-pdkct", "db-qqbf4", "db-vfl49");
    private static final String V1BETA2 = "v1beta2 ";

    /** What a manifest adds to that of the deleted cluster, and the words of the question; none if there is no question. */
    private static final String MANIFESTS = """
            {}                                                                     |
            {size: 5}                                                              |
            {size: 0}                                                              |
            {version: '3.7.3'}                                                     |
            {tls: {clients: Required}, storage: {persistent: {size: 8Gi}}}         |
            {storage: {persistent: {size: 9Gi, retention: Retain}}}                |
            {storage: {persistent: {size: 8Gi, storageClassName: local}}}          |
            {userSecret: root, authentication: {enabled: true}}                    |
            v1beta2 {size: 3, version: '3.6.16'}                                   |
            {tls: {clients: Disabled}}                                             | would admit plain text
            {tls: {clients: Optional}}                                             | would admit plain text
            {tls: {clients: Required, requireClientCertificate: false}}            | without a certificate
            {tls: {clients: Required, secrets: {server: a, client: b}}}            | other certificates
            {userSecret: root, authentication: {enabled: false}}                   | without a user
            {storage: {emptyDir: {}}}                                              | off the volumes
            {storage: {persistent: {size: 8Gi, retention: Delete}}}                | would delete its volumes
            {storage: {persistent: {size: 1Gi, retention: Delete}}}                | would replace its volumes
            {storage: {persistent: {size: 1Gi}}}                                   | would replace its volumes
            {storage: {persistent: {size: 8Gi, storageClassName: slow}}}           | would replace its volumes
            {version: '3.5.35'}                                                    | downgrade it from 3.6.16
            {version: '3.6.15'}                                                    | downgrade it from 3.6.16
            {size: 1}                                                              | remove 2 of its 3 members
            {options: {autoCompactionMode: periodic, autoCompactionRetention: '0'}} | compaction off
            v1beta2 {size: 3}                                                      | downgrade it from 3.6.16
            v1beta2 {size: 3, version: '3.6.16', pod: {pv: {volumeSizeInMB: 512}}} | would replace its volumes
            v1beta2 {size: 3, version: '3.6.16', TLS: {static: {member: {serverSecret: a, peerSecret: b}, operatorSecret: c}}} | other certificates
            """;

    enum Left {
        /** By {@code kubectl delete}. */
        CLAIMS,
        /** By a deletion with {@code --cascade=orphan}. */
        ORPHANS,
        /** Velero has restored all objects, and an EtcdCluster that notes the cluster ID. */
        VELERO
    }

    private final JetcdEtcd unusedEtcd = new JetcdEtcd();
    private final Controller<ClusterSpec, ClusterStatus> clusters =
            Controllers.clusters(unusedEtcd, OperatorImage.named("localhost/etcd-operator:today"));

    @AfterEach
    void close() {
        unusedEtcd.close();
    }

    static Stream<Arguments> twins() {
        return Stream.of(Left.values())
                .flatMap(left -> MANIFESTS
                        .lines()
                        .map(line -> line.split("\\|", -1))
                        .map(row -> Arguments.of(left, row[0].strip(), row[1].strip())));
    }

    @ParameterizedTest
    @MethodSource("twins")
    void aManifestThatWouldTakeSomethingFromTheDataNeedsAnAnswer(Left left, String manifest, String question)
            throws IOException {
        var stored = read(left);
        var cluster = declare(stored, manifest);
        if (left == Left.VELERO) {
            annotate(cluster, "cluster-id", ID);
        }
        if (!question.isEmpty()) {
            assertThat(ask(stored, cluster)).contains(question, "correct the spec", "take-back=" + ID);
            annotate(cluster, "take-back", ID);
        }
        assertThat(carryOut(stored, cluster)).containsAll(CLAIMS);
    }

    @Test
    void theQuestionNamesEachLossAndEndsWhenTheSpecIsCorrected() throws IOException {
        var stored = read(Left.CLAIMS);
        assertThat(ask(stored, declare(stored, "{size: 1, tls: {clients: Disabled}, storage: {emptyDir: {}}}")))
                .contains("spec.tls.clients", "spec.storage.emptyDir", "spec.size")
                .hasSizeLessThan(1024);
        assertThat(carryOut(stored, declare(stored, "{}"))).containsAll(CLAIMS);
    }

    @Test
    void anOmittedTlsIsNoChangeOfTheCertificatesThatTheUserHasSupplied() throws IOException {
        var stored = read(Left.CLAIMS);
        for (var claim : stored.ofKind("PersistentVolumeClaim")) {
            var template = Json.parse(Json.text(claim, "metadata", "annotations", Annotations.TEMPLATE));
            Json.object(template, "tls").add("secrets", Json.parse("{server: a, client: b}"));
            annotate(claim, "template", template.toString());
        }
        assertThat(ask(stored, declare(stored, "{tls: {clients: Required}}"))).contains("other certificates");
        assertThat(carryOut(stored, declare(stored, "{}"))).containsAll(CLAIMS);
    }

    @Test
    void aDeclinedClaimIsRetiredForGoodAndNoClaimOfItsClusterExpires() throws IOException {
        var stored = read(Left.CLAIMS);
        var replaced = stored.find("PersistentVolumeClaim", "db-vfl49").orElseThrow();
        Json.object(replaced, "metadata", "labels").addProperty(Labels.RETIRED, "uid-of-a-restore");
        annotate(replaced, "keep-until", stored.now.toString());
        var cluster = declare(stored, "{}");
        annotate(cluster, "start-anew", "again");

        carryOut(stored, cluster);

        // what release 0.7.0 reads before it takes or deletes a claim
        assertThat(stored.ofKind("PersistentVolumeClaim")).hasSize(3).allSatisfy(claim -> {
            var meta = Json.object(claim, "metadata");
            assertThat(Json.text(meta, "labels", Labels.RETIRED)).isNotEmpty();
            assertThat(Json.text(meta, "labels", Labels.CLUSTER_UID)).isNotEqualTo("again");
            assertThat(Json.text(meta, "annotations", Annotations.KEEP_UNTIL)).isEmpty();
            assertThat(Json.objects(meta, "ownerReferences")).isEmpty();
        });
        assertThat(ask(stored, declare(stored, "{}"))).contains("a user declined it at 2027-");
    }

    private static StoredObjects read(Left left) throws IOException {
        var stored = new StoredObjects(left == Left.CLAIMS ? "0.7.0/default-deleted.yaml.gz" : "0.7.0/default.yaml.gz");
        if (left != Left.CLAIMS) {
            stored.all.removeAll(stored.ofKind("EtcdCluster"));
            stored.all.forEach(object -> Json.object(object, "metadata").remove("ownerReferences"));
        }
        if (left == Left.VELERO) {
            stored.all.forEach(object -> {
                Json.object(object, "metadata").addProperty("uid", "copy-" + Json.uid(object));
                object.remove("status");
            });
        }
        return stored;
    }

    private static JsonObject declare(StoredObjects stored, String manifest) {
        var cluster = Json.parse("""
                {apiVersion: 'etcd.database.coreos.com/v1', kind: EtcdCluster,
                 metadata: {name: db, namespace: kept9, uid: again, generation: 1, creationTimestamp: '%s', annotations: {}},
                 spec: {size: 3, version: '3.6.16', repository: 'localhost/etcd'}}""".formatted(stored.now));
        if (manifest.startsWith(V1BETA2)) {
            var gson = new Gson()
                    .newBuilder()
                    .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
                    .create();
            var old = gson.fromJson(
                    Json.parse("{spec: " + manifest.substring(V1BETA2.length()) + "}"),
                    new TypeToken<Map<String, Object>>() {});
            cluster.add("spec", gson.toJsonTree(ClusterConversion.toHub(old).get("spec")));
        } else {
            Json.parse(manifest).asMap().forEach(Json.object(cluster, "spec")::add);
        }
        return cluster;
    }

    private static void annotate(JsonObject object, String key, String value) {
        Json.object(object, "metadata", "annotations").addProperty(GROUP + key, value);
    }

    /** The message of the question, during which nothing is written. */
    private String ask(StoredObjects stored, JsonObject cluster) {
        var plan = plan(stored, cluster);
        assertThat(Planned.steps(plan)).isEmpty();
        var ready = plan.conditions().stream()
                .filter(condition -> condition.type().equals(Condition.READY))
                .findFirst()
                .orElseThrow();
        assertThat(ready.reason()).isEqualTo("EarlierData");
        return ready.message();
    }

    /** Applies the patches of the next plan, and returns the names of their objects. */
    private List<String> carryOut(StoredObjects stored, JsonObject cluster) {
        var patches = Planned.steps(plan(stored, cluster)).stream()
                .filter(Planned.Patch.class::isInstance)
                .map(Planned.Patch.class::cast)
                .toList();
        patches.forEach(stored::patch);
        return patches.stream().map(Planned.Patch::name).toList();
    }

    /** An hour later, the operator no longer waits for further objects. */
    private Plan<ClusterStatus> plan(StoredObjects stored, JsonObject cluster) {
        var seen = stored.observe(clusters, cluster).now(stored.now.plus(Duration.ofHours(1)));
        var declarations = ValueInternals.declarationsOf(clusters);
        declarations.polls().forEach(polled -> leavePending(seen, polled.type()));
        return declarations.reconciler().reconcile(seen.build());
    }

    private static <E> void leavePending(Observed.Builder<?, ?> seen, Class<E> type) {
        seen.externalState(type, ExternalState.pending("it is not in the file"));
    }
}
