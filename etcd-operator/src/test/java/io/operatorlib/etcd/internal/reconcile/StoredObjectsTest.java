package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.ValueInternals;
import io.operatorlib.crd.Crd;
import io.operatorlib.etcd.JetcdEtcd;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.Backups;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.coreos.conversion.ClusterConversion;
import io.operatorlib.etcd.internal.operator.Controllers;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.internal.restore.Restoration;
import io.operatorlib.etcd.internal.restore.RestoreRequest;
import io.operatorlib.etcd.internal.restore.Restores;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Today's operator on the objects that earlier releases have stored in real clusters. */
final class StoredObjectsTest {
    private static final OperatorImage IMAGE = OperatorImage.named("localhost/etcd-operator:today");

    /** Each round stores one annotation that an earlier release did not have. */
    private static final int ROUNDS = 6;

    private static final String AT_REST = "all . members serve|spec.authentication: .* the users are not in the file";

    private static final String DURING_UNDO = "0.2.0/restored-and-undone.yaml.gz";

    /** It lacks the Secrets, without which no member can be compared with its template. */
    private static final String WITHOUT_SECRETS = "0.3.0/restored.yaml.gz";

    private static final String WITHOUT_PODS = "0.4.0/restored.yaml.gz";
    private static final String WITHOUT_CLAIMS = "0.4.0/signed-tokens.yaml.gz";
    private static final String WITHOUT_CHILDREN = "0.4.0/clone.yaml.gz";
    private static final String RESTORED_WITHOUT_PODS = "0.5.0/restored.yaml.gz";
    private static final String MIGRATED_WITHOUT_PODS = "0.5.0/migrated.yaml.gz";

    private static final String RESTORED_BY_0_6 = "0.6.0/restored.yaml.gz";
    private static final String CLAIM_DELETED = "0.6.0/claim-deleted.yaml.gz";

    private static final String RESTORED_BY_0_7 = "0.7.0/restored.yaml.gz";
    private static final String PLAIN_WITHOUT_PODS = "0.7.0/plain.yaml.gz";
    private static final String WITH_DEFAULTS = "0.7.0/default.yaml.gz";
    private static final String LEFT_AFTER_DELETION = "0.7.0/default-deleted.yaml.gz";

    private final JetcdEtcd unusedEtcd = new JetcdEtcd();
    private final Controller<ClusterSpec, ClusterStatus> clusters = Controllers.clusters(unusedEtcd, IMAGE);

    @AfterEach
    void close() {
        unusedEtcd.close();
    }

    static List<String> files() throws IOException {
        try (var files = Files.walk(StoredObjects.FOLDER)) {
            return files.map(file -> StoredObjects.FOLDER.relativize(file).toString())
                    .filter(name -> name.endsWith(".yaml.gz"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyResourceKeepsItsFieldsInTheSchemaAndInTheJavaTypes(String file) throws IOException {
        var stored = new StoredObjects(file);
        var client = new KubeClient(ApiServer.create(new RealScheduler()).as(Caller.ADMIN));
        for (Crd crd : List.of(CustomResources.CLUSTERS_TODAY, Backups.CRD, Restores.CRD)) {
            client.create(
                    KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition"),
                    "",
                    Json.parse(crd.json()),
                    "test");
            KindRef kind = KindRef.of(crd.kind());
            for (JsonObject object : stored.ofKind(kind.kind())) {
                JsonObject named = Json.with(
                        object,
                        "metadata",
                        Json.parse("{name: " + Json.key(object).name() + "}"));
                JsonObject served = client.mergePatch(
                        kind, Json.key(client.create(kind, "default", named, "test")), "status", named, "test");
                assertKept("spec", object.get("spec"), served.get("spec"));
                assertKept("status", object.get("status"), served.get("status"));

                var resource = Codec.SHARED.resource(crd.kind(), object);
                JsonObject status = Json.object(object, "status").deepCopy();
                List.of("conditions", "observedGeneration").forEach(status::remove); // the library adds them
                assertKept("spec", object.get("spec"), Codec.SHARED.encode(resource.spec()));
                assertKept("status", status, resource.status() == null ? null : Codec.SHARED.encode(resource.status()));
            }
        }
    }

    private static Stream<String> listFilesExcept(String... others) throws IOException {
        return files().stream().filter(file -> Stream.of(others).map(Path::of).noneMatch(Path.of(file)::equals));
    }

    static Stream<String> filesWithChildren() throws IOException {
        return listFilesExcept(WITHOUT_CHILDREN);
    }

    @ParameterizedTest
    @MethodSource("filesWithChildren")
    void everyRecordedTemplateIsReadWhole(String file) throws IOException {
        List<String> templates = new StoredObjects(file)
                .all.stream()
                        .flatMap(object -> Stream.of(
                                Json.text(object, "data", "template"),
                                Json.text(object, "metadata", "annotations", "etcd.database.coreos.com/template")))
                        .filter(text -> !text.isEmpty())
                        .toList();

        assertThat(templates).isNotEmpty();
        templates.forEach(text -> assertKept(
                "template",
                Json.parse(text),
                Json.parse(MemberTemplate.parse(text).json())));
    }

    @Test
    void theRecordedSourceOfAMigrationIsReadWhole() throws IOException {
        String source = Json.text(
                new StoredObjects(MIGRATED_WITHOUT_PODS)
                        .find("ConfigMap", "db-latch")
                        .orElseThrow(),
                "data",
                BootstrapRecord.RESTORE);

        assertKept(
                "restore",
                Json.parse(source),
                Json.parse(SeedRestore.parse(source).json()));
    }

    @Test
    void clustersThatWereExportedInTheOldVersionConvertBackWhole() throws IOException {
        var stored = new StoredObjects("0.3.0/upgraded.yaml.gz");
        var exports =
                YamlReader.KUBECTL.objects(Files.readString(StoredObjects.FOLDER.resolve("0.3.0/as-v1beta2.yaml")));

        assertThat(exports).hasSize(2).allSatisfy(export -> {
            JsonObject original =
                    stored.find("EtcdCluster", Json.key(export).name()).orElseThrow();
            JsonObject converted = Json.parse(ClusterConversion.CONVERSION.convert(export.toString(), "v1"));
            // an export of that release meant a cluster without the defaults of today
            assertThat(converted
                            .getAsJsonObject("spec")
                            .remove(ClusterConversion.LEGACY_DEFAULTS)
                            .getAsBoolean())
                    .isTrue();
            assertThat(converted.get("spec")).isEqualTo(original.get("spec"));
        });
    }

    private static void assertKept(String path, @Nullable JsonElement stored, @Nullable JsonElement read) {
        if (stored instanceof JsonObject object) {
            object.asMap()
                    .forEach((name, value) ->
                            assertKept(path + "." + name, value, read == null ? null : Json.at(read, name)));
        } else if (stored != null && read != null && path.equals("spec.options.quotaBackendBytes")) {
            assertThat(read.getAsString()).isEqualTo(stored.getAsString()); // a quantity, which is written as text
        } else {
            assertThat(read).as(path).isEqualTo(stored);
        }
    }

    static Stream<String> filesAtRest() throws IOException {
        return listFilesExcept(
                DURING_UNDO,
                WITHOUT_SECRETS,
                WITHOUT_PODS,
                WITHOUT_CLAIMS,
                WITHOUT_CHILDREN,
                RESTORED_WITHOUT_PODS,
                MIGRATED_WITHOUT_PODS,
                RESTORED_BY_0_6,
                CLAIM_DELETED,
                RESTORED_BY_0_7,
                PLAIN_WITHOUT_PODS,
                WITH_DEFAULTS,
                LEFT_AFTER_DELETION);
    }

    @ParameterizedTest
    @MethodSource("filesAtRest")
    void everyClusterIsTakenOverWithoutARestart(String file) throws IOException {
        assertTakenOverWithoutARestart(new StoredObjects(file).withCertificates());
    }

    @Test
    void aRestoredClusterWithSignedTokensIsTakenOverWithoutARestartOrAnotherRestore() throws IOException {
        var stored = new StoredObjects(WITHOUT_CLAIMS)
                .with(WITHOUT_PODS, "PersistentVolumeClaim", "EtcdBackup", "EtcdRestore")
                .with("0.4.0/upgraded.yaml.gz", "Service", "PodDisruptionBudget")
                .withCertificates();

        assertRestoresAreFinished(stored);
        assertTakenOverWithoutARestart(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5.0/upgraded.yaml.gz", "0.6.0/upgraded.yaml.gz", "0.7.0/upgraded.yaml.gz"})
    void theSelectorOfTheScaleSubresourceStaysTheSame(String file) throws IOException {
        var stored = new StoredObjects(file).withCertificates();
        JsonObject cluster = stored.find("EtcdCluster", "db").orElseThrow();
        String selector = Json.object(cluster, "status").remove("selector").getAsString();
        var seen = stored.observeServing(clusters, cluster);

        var status = Objects.requireNonNull(
                ClusterReconciler.plan(seen, IMAGE.in(seen)).status());

        assertThat(Json.text(Codec.SHARED.encode(status), "selector")).isEqualTo(selector);
    }

    @Test
    void aPlainClusterFromBeforeTheSafeDefaultsIsToldWhatItsSpecOmits() throws IOException {
        var stored = new StoredObjects("7fe6d63/objects.yaml.gz");

        assertThat(stored.ofKind("EtcdCluster"))
                .map(cluster -> findCondition(stored, cluster, "SettingsSafe").reason())
                .containsOnly("WeaknessNotStated");
    }

    @Test
    void aClusterWhoseManifestOmitsTlsAndStorageIsTakenOverWithoutARestart() throws IOException {
        var stored = new StoredObjects(WITH_DEFAULTS).withCertificates();
        // two of its pods were not ready when the file was saved
        stored.ofKind("Pod").stream()
                .flatMap(pod -> Json.objects(pod, "status", "conditions").stream())
                .forEach(condition -> condition.addProperty("status", "True"));

        assertTakenOverWithoutARestart(stored);
    }

    @Test
    void theSameManifestTakesBackWhatIsLeftOfAClusterWithTheDefaults() throws IOException {
        var stored = new StoredObjects(LEFT_AFTER_DELETION).withCertificates();
        JsonObject cluster = Json.parse("""
                {apiVersion: 'etcd.database.coreos.com/v1', kind: EtcdCluster,
                 metadata: {name: db, namespace: kept9, uid: again, generation: 1, creationTimestamp: '%s'},
                 spec: {size: 3, version: '3.6.16', repository: 'localhost/etcd'}}""".formatted(stored.now));

        var adoption = planAnHourLater(stored, cluster);
        assertThat(adoption)
                .map(step -> ((Planned.Patch) step).name())
                .containsExactlyInAnyOrder("db-ca", "db-client", "db-pdkct", "db-qqbf4", "db-vfl49");
        adoption.forEach(step -> stored.patch((Planned.Patch) step));

        assertThat(planAnHourLater(stored, cluster))
                .map(step -> Codec.SHARED.encode(((Planned.Create) step).object()))
                .satisfiesExactly(
                        record -> {
                            assertThat(Json.text(record, "data", "clusterId")).isEqualTo("ae79e6472df0bd53");
                            assertThat(Json.text(record, "data", "template"))
                                    .contains(
                                            "\"clients\":\"Required\"",
                                            "\"size\":\"8Gi\"",
                                            "\"autoCompactionRetention\":\"1h\"");
                        },
                        spare ->
                                assertThat(Json.text(spare, "metadata", "name")).isEqualTo("db-ca-spare"));
    }

    /** By then the operator no longer waits for further objects of a deleted cluster. */
    private List<Planned> planAnHourLater(StoredObjects stored, JsonObject cluster) {
        var seen = stored.observe(clusters, cluster).now(stored.now.plus(Duration.ofHours(1)));
        ValueInternals.declarationsOf(clusters).polls().forEach(polled -> leavePending(seen, polled.type()));
        return changes(clusters, seen.build());
    }

    private void assertTakenOverWithoutARestart(StoredObjects stored) {
        List<JsonObject> running = stored.ofKind("EtcdCluster").stream()
                .filter(cluster -> !Json.objects(cluster, "status", "members").isEmpty())
                .toList();
        assertThat(running).isNotEmpty();
        for (JsonObject cluster : running) {
            replaceExposedPods(stored, cluster);
            for (int round = 0; round < ROUNDS; round++) {
                for (Planned step : changes(clusters, stored.observeServing(clusters, cluster))) {
                    if (step instanceof Planned.Create create && create.object() instanceof V1Secret secret) {
                        assertThat(secret.getMetadata().getName()).matches(".*-(tls-copies|ca-spare)");
                        assertThat(secret.getMetadata().getLabels())
                                .as("a release that would not renew it has to delete it after a rollback")
                                .containsEntry(
                                        Labels.MEMBER, secret.getMetadata().getName());
                        stored.create(secret);
                        continue;
                    }
                    assertThat(step).isInstanceOfSatisfying(Planned.Patch.class, patch -> {
                        assertThat(patch.patch().keySet()).isSubsetOf("metadata", "data");
                        stored.patch(patch);
                    });
                }
            }
            assertThat(changes(clusters, stored.observeServing(clusters, cluster)))
                    .isEmpty();

            assertThat(readiness(stored, cluster)).matches(AT_REST);

            // nothing holds a restart back: an edit causes one
            Json.object(cluster, "spec").add("resources", Json.parse("{requests: {cpu: 321m}}"));
            assertThat(readiness(stored, cluster)).doesNotMatch(AT_REST);
        }
    }

    /** The operator rolls the pods that let applications use their peer port, or could start empty. This stands in for that rollout. */
    private void replaceExposedPods(StoredObjects stored, JsonObject cluster) {
        var repairs = new ArrayList<Runnable>();
        for (JsonObject pod : stored.ofKind("Pod")) {
            if (!Json.text(pod, "metadata", "labels", Labels.CLUSTER)
                            .equals(Json.key(cluster).name())
                    || !Json.text(pod, "metadata", "labels", Labels.APP).equals("etcd")) {
                continue;
            }
            JsonObject annotations = Json.object(pod, "metadata", "annotations");
            String spec = Json.object(pod, "spec").toString();
            if (spec.contains("--peer-cert-file") && !annotations.has(Annotations.PEER_PORT)) {
                repairs.add(() -> annotations.addProperty(Annotations.PEER_PORT, "members-only"));
            }
            if (spec.contains("persistentVolumeClaim") && !annotations.has(Annotations.JOIN_STATE)) {
                repairs.add(() -> annotations.addProperty(Annotations.JOIN_STATE, "existing"));
            }
        }
        if (!repairs.isEmpty()) {
            assertThat(readiness(stored, cluster)).doesNotMatch(AT_REST);
        }
        repairs.forEach(Runnable::run);
    }

    private String readiness(StoredObjects stored, JsonObject cluster) {
        return findCondition(stored, cluster, "Ready").message();
    }

    private Condition findCondition(StoredObjects stored, JsonObject cluster, String type) {
        return ValueInternals.declarationsOf(clusters)
                .reconciler()
                .reconcile(stored.observeServing(clusters, cluster))
                .conditions()
                .stream()
                .filter(condition -> condition.type().equals(type))
                .findFirst()
                .orElseThrow();
    }

    /** The steps of a plan without its applies, which every plan repeats. */
    private static <S, T> List<Planned> changes(Controller<S, T> controller, Observed<S, T> seen) {
        return Planned.steps(
                        ValueInternals.declarationsOf(controller).reconciler().reconcile(seen))
                .stream()
                .filter(step -> !(step instanceof Planned.Apply))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "765abb2c/upgraded-and-restored.yaml.gz",
                "f42bc985/restored-and-undone.yaml.gz",
                WITHOUT_SECRETS,
                RESTORED_WITHOUT_PODS,
                RESTORED_BY_0_6,
                RESTORED_BY_0_7
            })
    void finishedRestoresKeepTheirResultsAndAreNotRepeated(String file) throws IOException {
        assertRestoresAreFinished(new StoredObjects(file).withCertificates());
    }

    @Test
    void restoresThatTheRecordNamesOnlyByTheirUidsAreRecordedByWhatTheyAskFor() throws IOException {
        var stored = new StoredObjects("765abb2c/upgraded-and-restored.yaml.gz").withCertificates();
        JsonObject record = stored.find("ConfigMap", "db-latch").orElseThrow();
        String[] decisions = {"6745d2c9", "aa3d7b2a"};
        assertThat(Json.text(record, "metadata", "annotations", BootstrapRecord.FINISHED_RESTORES))
                .doesNotContain(decisions);

        assertTakenOverWithoutARestart(stored);

        assertThat(Json.text(record, "metadata", "annotations", BootstrapRecord.FINISHED_RESTORES))
                .contains(decisions);
    }

    private void assertRestoresAreFinished(StoredObjects stored) {
        var cluster =
                stored.observe(clusters, stored.ofKind("EtcdCluster").get(0)).build();
        assertThat(cluster.watched(RestoreRequest.class))
                .hasSameSizeAs(stored.ofKind("EtcdRestore"))
                .allMatch(request ->
                        Restoration.isFinished(BootstrapRecord.find(cluster).orElseThrow(), request));
        assertRestoresKeepTheirResults(stored);
    }

    private static void assertRestoresKeepTheirResults(StoredObjects stored) {
        var restores = Controllers.restores(IMAGE);
        for (JsonObject restore : stored.ofKind("EtcdRestore")) {
            var seen = stored.observe(restores, restore).build();
            assertThat(changes(restores, seen)).isEmpty();
            assertKept(
                    "status",
                    Codec.SHARED.encode(seen.status().orElseThrow()),
                    Codec.SHARED.encode(Objects.requireNonNull(ValueInternals.declarationsOf(restores)
                            .reconciler()
                            .reconcile(seen)
                            .status())));
        }
    }

    @Test
    void aFinishedMaintenanceRequestIsRepeatedOnlyWithoutItsRecord() throws IOException {
        var stored = new StoredObjects("f42bc985/new-fields.yaml.gz").withCertificates();
        JsonObject cluster = stored.ofKind("EtcdCluster").get(0);
        Json.object(cluster, "spec").remove("authentication"); // maintenance waits for the users
        assertThat(changes(clusters, stored.observeServing(clusters, cluster)).toString())
                .doesNotContain("moveLeaderAt");

        Json.object(stored.find("ConfigMap", "db-latch").orElseThrow(), "metadata", "annotations")
                .remove("etcd.database.coreos.com/requests");

        assertThat(changes(clusters, stored.observeServing(clusters, cluster)).toString())
                .contains("moveLeaderAt");
    }

    @Test
    void anUndoUnderWayGoesOnWithItsLearnerAndTheRestoreBeforeItIsNotRepeated() throws IOException {
        var stored = new StoredObjects(DURING_UNDO).withCertificates();
        var cluster =
                stored.observeServing(clusters, stored.ofKind("EtcdCluster").get(0));
        var record = BootstrapRecord.find(cluster).orElseThrow();

        assertKept(
                "restoration",
                Json.parse(Json.text(Codec.SHARED.encode(record), "metadata", "annotations", Restoration.ANNOTATION)),
                new Gson().toJsonTree(Restoration.find(record).orElseThrow()));
        assertThat(cluster.watched(RestoreRequest.class))
                .filteredOn(request -> Restoration.isFinished(record, request))
                .map(RestoreRequest::restore)
                .containsExactly("db-restore-20261230-021541");
        assertThat(changes(clusters, cluster))
                .filteredOn(step -> !(step instanceof Planned.Patch))
                .singleElement()
                .asString()
                .containsIgnoringCase("promote");
        assertRestoresKeepTheirResults(stored);
    }

    @Test
    void aContinuousBackupKeepsItsUploaderAndItsSchedule() throws IOException {
        var stored = new StoredObjects("0.2.0/encrypted-continuous.yaml.gz");
        stored.all.addAll(
                YamlReader.KUBECTL.objects(Files.readString(StoredObjects.FOLDER.resolve("0.2.0/uploader.yaml"))));
        assertUploaderAndScheduleAreKept(stored, "localhost/etcd-operator:0.2.0-SNAPSHOT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.0", "0.7.0"})
    void aContinuousBackupOfAClusterWithSignedTokensKeepsItsUploaderAndItsSchedule(String release) throws IOException {
        var stored = new StoredObjects(release + "/upgraded.yaml.gz");
        assertUploaderAndScheduleAreKept(stored, "localhost/etcd-operator:" + release);
    }

    private static void assertUploaderAndScheduleAreKept(StoredObjects stored, String imageName) {
        var image = OperatorImage.named(imageName);
        var backups = Controllers.backups(image, _ -> "");
        var seen = stored.observe(backups, stored.find("EtcdBackup", "nightly").orElseThrow());
        ValueInternals.declarationsOf(backups).polls().forEach(polled -> leavePending(seen, polled.type()));

        var steps = Planned.steps(
                ValueInternals.declarationsOf(backups).reconciler().reconcile(seen.build()));

        assertThat(steps).noneMatch(step -> step instanceof Planned.Delete);
        assertThat(steps)
                .as("it keeps a release that cannot encrypt from changing the CronJob after a rollback")
                .anySatisfy(step -> assertThat(step).isInstanceOfSatisfying(Planned.Apply.class, apply -> {
                    JsonElement applied = Codec.SHARED.encode(apply.object());
                    JsonObject guard =
                            stored.find("ConfigMap", "nightly-backup").orElseThrow();
                    assertThat(Json.text(applied, "metadata", "name")).isEqualTo("nightly-backup");
                    assertThat(Json.flag(applied, "immutable")).isTrue();
                    assertThat(Json.at(applied, "data")).isEqualTo(guard.get("data"));
                }));
        for (String kind : List.of("Deployment", "CronJob")) {
            JsonElement applied = steps.stream()
                    .flatMap(step -> step instanceof Planned.Apply apply ? Stream.of(apply.object()) : Stream.empty())
                    .filter(object -> object.getClass().getSimpleName().equals("V1" + kind))
                    .map(Codec.SHARED::encode)
                    .findFirst()
                    .orElseThrow();
            assertThat(describeProgram(applied))
                    .isEqualTo(describeProgram(stored.ofKind(kind).get(0)))
                    .contains("--keys");
            assertThat(applied.toString())
                    .as("only the uploader runs for long enough to see a change of the password")
                    .contains(kind.equals("Deployment") ? "USER_SECRET_DIR" : "ETCDCTL_PASSWORD")
                    .doesNotContain(kind.equals("Deployment") ? "ETCDCTL_PASSWORD" : "USER_SECRET_DIR");
        }
    }

    private static <E> void leavePending(Observed.Builder<?, ?> seen, Class<E> type) {
        seen.externalState(type, ExternalState.pending("it is not in the file"));
    }

    /** The name of a workload, its immutable selector, and the arguments that say what it stores where. */
    private static String describeProgram(JsonElement workload) {
        JsonObject spec = Json.object(workload, "spec");
        JsonObject inner = spec.has("jobTemplate") ? Json.object(spec, "jobTemplate", "spec") : spec;
        return Json.text(workload, "metadata", "name")
                + Json.object(spec, "selector", "matchLabels")
                + Json.objects(inner, "template", "spec", "containers").get(0).get("args");
    }
}
