package io.operatorlib.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Condition;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.coreos.ManifestImport;
import io.operatorlib.etcd.internal.coreos.conversion.BackupConversion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An EtcdRestore named db, of the cluster db. */
final class RestoreReconcilerTest {
    private static final String SPEC = "{'cluster':'db','store':{'type':'S3','path':'backups/etcd'}}";
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private RestoreSpec spec = parse(SPEC);
    private @Nullable RestoreStatus status;
    private Map<String, String> annotations = Map.of();
    private Instant now = NOW;
    private String name = "db";
    private Outcome lastOutcome = new Outcome.None();
    private final List<RestoredCluster> clusters = new ArrayList<>(List.of(cluster("uid-of-cluster")));
    private final List<RestoreRequest> requests = new ArrayList<>();
    private final List<Progress> progress = new ArrayList<>();

    private static RestoreSpec parse(String json) {
        return new Gson().fromJson(json.replace('\'', '"'), RestoreSpec.class);
    }

    private static RestoredCluster cluster(String uid) {
        return new RestoredCluster(
                "ns", "db", uid, "3.6.18", false, false, RestoredCluster.Failure.NONE, RestoredCluster.Failure.NONE);
    }

    private RestoreRequest request(@Nullable String outcome) {
        return new RestoreRequest(
                "ns",
                "db-restore",
                "uid-of-request",
                "db",
                "uid",
                "db",
                "uid-of-cluster",
                spec,
                NOW,
                false,
                outcome == null ? Map.of() : Map.of(RestoreRequest.OUTCOME, outcome),
                null,
                null,
                null);
    }

    private void restoring(@Nullable String source) {
        progress.add(new Progress(
                "ns",
                "db",
                new Restoration(
                        "uid-of-request",
                        "db",
                        "uid",
                        "db-new",
                        "token",
                        "{}",
                        "{}",
                        false,
                        List.of("db-old"),
                        source,
                        null,
                        null,
                        null,
                        null,
                        null),
                List.of()));
    }

    private Observed<RestoreSpec, RestoreStatus> seen() {
        var meta = new Meta("ns", name, "uid", "1", 1, Map.of(), annotations, List.of(), List.of(), NOW, null);
        return Observed.of(RestoreSpec.KIND, new Resource<RestoreSpec, RestoreStatus>(meta, spec, status))
                .owned(RestoreRequest.class, requests)
                .watched(RestoredCluster.class, clusters)
                .watched(Progress.class, progress)
                .watched(BackupSpec.KIND, List.of())
                .watched(PodView.class, List.of())
                .lastOutcome(lastOutcome)
                .now(now)
                .build();
    }

    private Plan<RestoreStatus> plan() {
        return RestoreReconciler.plan(seen(), Optional.of("operator:2"));
    }

    private String ready() {
        var condition = plan().conditions().get(0);
        return condition.status().text() + " " + condition.reason() + ": " + condition.message();
    }

    @Test
    void theRequestNamesTheClusterByItsUid() {
        var created = (V1ConfigMap) ((Planned.Create) Planned.steps(plan()).get(0)).object();
        assertThat(created.getData())
                .containsEntry("cluster-uid", "uid-of-cluster")
                .containsEntry("restore-uid", "uid");
        assertThat(created.getImmutable()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"to: {latest: true}", "encryption: {secret: keys}"})
    void earlierReleasesFindNoClusterInARequestThatTheyWouldMisread(String field) {
        assertThat(requested())
                .containsOnlyKeys("restore", "restore-uid", "cluster", "cluster-uid", "declared", "spec")
                .containsEntry("spec", SPEC.replace('\'', '"'));
        spec = parse("{" + field + "," + SPEC.substring(1));
        assertThat(requested().get("cluster-uid")).isNotEmpty().isNotEqualTo("uid-of-cluster");
        assertThat(RestoreRequest.of(new V1ConfigMap().data(requested())).clusterUid())
                .isEqualTo("uid-of-cluster");
    }

    @Test
    void theLongestNameGivesARequestThatKubernetesAccepts() {
        for (String end : List.of("a", ".a", "-a")) {
            name = "a".repeat(235) + end + "a".repeat(18 - end.length());
            var created = (V1ConfigMap) ((Planned.Create) Planned.steps(plan()).get(0)).object();
            assertThat(created.getMetadata().getName()).hasSizeLessThan(254).matches("[a-z0-9]+([-.][a-z0-9]+)*");
        }
    }

    @Test
    void aRequestThatCannotBeCreatedIsReported() {
        lastOutcome = FailedSteps.of(
                        plan -> plan.create(new V1ConfigMap().metadata(FailedSteps.named("db-restore"))),
                        "AlreadyExists",
                        "exists")
                .repeated(1, NOW);
        assertThat(ready()).startsWith("False NameTaken").contains("ConfigMap db-restore", "EtcdRestore");
        lastOutcome = FailedSteps.of(
                        plan -> plan.create(new V1ConfigMap().metadata(FailedSteps.named("db-restore"))),
                        "Forbidden",
                        "exceeded quota")
                .repeated(1, NOW);
        assertThat(ready()).startsWith("False ObjectRefused").contains("exceeded quota");
    }

    @Test
    void aRestoreNamesTheOneThatItWaitsFor() {
        requests.add(request(null));
        var other = new Restoration(
                "r", "stuck", "other", "db-new", "t", "{}", "{}", false, List.of(), null, null, null, null, null, null);
        progress.add(new Progress("ns", "db", other, List.of()));
        assertThat(ready()).startsWith("False Pending").contains("EtcdRestore stuck", "delete");
    }

    @Test
    void aRestoreWaitsForItsCluster() {
        clusters.clear();
        assertThat(ready()).startsWith("False ClusterMissing").contains("spec.restoreFrom");
        assertThat(requested()).containsEntry("cluster-uid", "");
    }

    @Test
    void aRestoreThatHadReplacedTheDataStillSaysSoBesideALaterCluster() {
        requests.add(request(null));
        clusters.set(0, cluster("another uid"));
        status = new RestoreStatus("the snapshot a.db", null, null, null, null);

        assertThat(ready()).startsWith("False ClusterReplaced").contains("had replaced the data", "spec.undo");
        assertThat(plan().status()).extracting(RestoreStatus::restored).isEqualTo("the snapshot a.db");
    }

    @Test
    void aLaterClusterOfTheSameNameIsNotRestored() {
        requests.add(request(null));
        clusters.set(0, cluster("another uid"));
        assertThat(ready()).startsWith("False ClusterReplaced");
        assertThat(Planned.steps(plan())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ClusterReplaced", "ClusterReplaced with data", "SpecInvalid", "AlreadyRestored", "Superseded"})
    void aRestoreThatWillNeverBeReadyHasFailed(String end) {
        requests.add(request(null));
        assertThat(plan().conditions()).extracting(Condition::type).containsExactly("Ready");

        switch (end) {
            case "SpecInvalid" -> spec = parse("{'cluster':'db'}");
            case "AlreadyRestored" -> progress.add(new Progress("ns", "db", null, List.of(spec.decision(name))));
            case "Superseded" -> {
                var map = new V1ConfigMap()
                        .metadata(new V1ObjectMeta()
                                .putAnnotationsItem(RestoreRequest.OUTCOME, "a.db")
                                .putAnnotationsItem("etcd.database.coreos.com/superseded-by", "next"));
                requests.set(0, RestoreRequest.of(map));
            }
            default -> {
                clusters.set(0, cluster("another uid"));
                status = end.endsWith("data") ? new RestoreStatus("a.db", null, null, null, null) : RestoreStatus.NONE;
            }
        }

        assertThat(plan().conditions())
                .map(condition -> condition.type() + " " + condition.status().text() + " " + condition.reason())
                .containsExactly("Ready False " + end.split(" ", -1)[0], "Failed True " + end.split(" ", -1)[0]);
    }

    @Test
    void aFinishedRestoreNeverRequestsAnother() {
        requests.add(request("monday.db, revision 7"));
        spec = parse(SPEC.replace("backups", "other"));
        assertThat(ready()).startsWith("True Restored").contains("monday.db, revision 7");
        assertThat(Planned.steps(plan())).isEmpty();
        requests.clear();
        progress.add(new Progress("ns", "db", null, List.of("uid")));
        assertThat(ready()).as("a user deleted the request").startsWith("True Restored");
        assertThat(Planned.steps(plan())).isEmpty();
    }

    @Test
    void aCorrectionRepeatsTheRestoreOnlyUntilTheClusterHasTheData() {
        requests.add(request(null));
        restoring(null);
        assertThat(Planned.steps(plan())).isEmpty();
        spec = parse(SPEC.replace("backups", "other"));
        assertThat(Planned.steps(plan())).hasExactlyElementsOfTypes(Planned.Delete.class, Planned.Create.class);
        progress.clear();
        restoring("monday.db");
        assertThat(ready()).startsWith("False MembersJoin");
        assertThat(Planned.steps(plan())).isEmpty();
    }

    @Test
    void whatCannotBeRestoredIsRefusedWithWhatToWrite() {
        spec = parse(SPEC.replace("'S3'", "'S3','proxy':'socks://a'"));
        assertThat(ready())
                .startsWith("False SpecInvalid: spec.store.proxy is no URL")
                .contains("http://HOST:PORT");
        spec = parse("{'cluster':'db'}");
        assertThat(ready()).contains("set one of spec.store, spec.volume and spec.member");
        spec = parse("{'cluster':'db','member':'db-a','file':'x'}");
        assertThat(ready()).contains("remove snapshotOf, snapshot and file");
        assertThat(requested()).as("no cluster is asked").containsEntry("cluster-uid", "");
    }

    private Map<String, String> requested() {
        var steps = Planned.steps(plan());
        return ((V1ConfigMap) ((Planned.Create) steps.get(steps.size() - 1)).object()).getData();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"other.example/", "other.example:80,http://db-a", "a@other.example#", "$(ETCDCTL_PASSWORD)", " "
            })
    void aMemberIsNothingButAName(String member) {
        spec = parse("{'cluster':'db','member':'" + member + "'}");

        assertThat(ready()).startsWith("False SpecInvalid: spec.member");
        assertThat(requested()).containsEntry("cluster-uid", "");
    }

    @Test
    void aRestoreThatTheCoreOsOperatorHasFinishedIsNotCarriedOutAgain() {
        String old = """
                {"apiVersion": "etcd.database.coreos.com/v1beta2", "kind": "EtcdRestore", "metadata": {"name": "db"},
                 "spec": {"etcdCluster": {"name": "db"}, "backupStorageType": "S3", "s3": {"path": "backups/etcd"}},
                 "status": {"succeeded": true}}""";
        var converted = JsonParser.parseString(BackupConversion.RESTORES.convert(old, "v1"));
        status = new Gson().fromJson(converted.getAsJsonObject().get("status"), RestoreStatus.class);
        assertThat(ready()).startsWith("True Restored");
        assertThat(Planned.steps(plan())).isEmpty();

        status = null;
        annotations = Map.of("kubectl.kubernetes.io/last-applied-configuration", old);
        assertThat(ready()).as("it was exported and applied").startsWith("True Restored");
        assertThat(Planned.steps(plan())).isEmpty();

        assertThat(ManifestImport.of(old).manifests()).isEmpty();
    }

    @Test
    void aRestoreCountsFromItsCreationAndFromEachEdit() {
        now = NOW.plus(Duration.ofDays(400));
        assertThat(requested()).containsEntry("declared", NOW.toString());

        requests.add(request(null));
        assertThat(ready()).startsWith("False Expired");

        spec = parse(SPEC.replace("backups", "other"));
        assertThat(requested()).containsEntry("declared", now.toString());
    }

    @Test
    void newFieldsDoNotChangeAStoredDecision() {
        String stored = "{\"cluster\":\"db\",\"undo\":\"wrong\"}";
        assertThat(parse("{'cluster':'db','undo':'wrong','backup':'','clusterId':''}")
                        .decision("back"))
                .isEqualTo(BackupNames.hash("back " + stored));
    }
}
