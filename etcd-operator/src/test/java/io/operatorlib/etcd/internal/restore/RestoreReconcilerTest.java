package io.operatorlib.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.Step;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An EtcdRestore named db, of the cluster db. */
final class RestoreReconcilerTest {
    private static final String SPEC = "{'cluster':'db','store':{'type':'S3','path':'backups/etcd'}}";
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private RestoreSpec spec = parse(SPEC);
    private final List<RestoredCluster> clusters = new ArrayList<>(List.of(cluster("uid-of-cluster")));
    private final List<RestoreRequest> requests = new ArrayList<>();
    private final List<Progress> progress = new ArrayList<>();

    private static RestoreSpec parse(String json) {
        return new Gson().fromJson(json.replace('\'', '"'), RestoreSpec.class);
    }

    private static RestoredCluster cluster(String uid) {
        return new RestoredCluster("ns", "db", uid, "3.6.16", false, false, RestoredCluster.Failure.NONE);
    }

    private RestoreRequest request(@Nullable String outcome) {
        return new RestoreRequest(
                "ns", "db-restore", "uid-of-request", "db", "uid", "db", "uid-of-cluster", spec, NOW, false, outcome);
    }

    private void restoring(@Nullable String source) {
        progress.add(new Progress(
                "ns",
                "db",
                new Restoration(
                        "uid-of-request", "db", "uid", "db-new", "token", "{}", "{}", false, List.of("db-old"), source),
                List.of()));
    }

    private Observed<RestoreSpec, RestoreStatus> seen() {
        var meta = new Meta("ns", "db", "uid", "1", 1, Map.of(), Map.of(), List.of(), List.of(), NOW, null);
        return Observed.of(RestoreSpec.KIND, new Resource<RestoreSpec, RestoreStatus>(meta, spec, null))
                .owned(RestoreRequest.class, requests)
                .watched(RestoredCluster.class, clusters)
                .watched(Progress.class, progress)
                .watched(PodView.class, List.of())
                .now(NOW)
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
        var created = (V1ConfigMap) ((Step.Create) plan().steps().get(0)).object();
        assertThat(created.getData())
                .containsEntry("cluster-uid", "uid-of-cluster")
                .containsEntry("restore-uid", "uid");
        assertThat(created.getImmutable()).isTrue();
    }

    @Test
    void aRestoreWaitsForItsCluster() {
        clusters.clear();
        assertThat(ready()).startsWith("False ClusterMissing").contains("create it");
        assertThat(plan().steps()).isEmpty();
    }

    @Test
    void aLaterClusterOfTheSameNameIsNotRestored() {
        requests.add(request(null));
        clusters.set(0, cluster("another uid"));
        assertThat(ready()).startsWith("False ClusterReplaced");
        assertThat(plan().steps()).isEmpty();
    }

    @Test
    void aFinishedRestoreNeverRequestsAnother() {
        requests.add(request("monday.db, revision 7"));
        spec = parse(SPEC.replace("backups", "other"));
        assertThat(ready()).startsWith("True Restored").contains("monday.db, revision 7");
        assertThat(plan().steps()).isEmpty();
        requests.clear();
        progress.add(new Progress("ns", "db", null, List.of("uid")));
        assertThat(ready()).as("a user deleted the request").startsWith("True Restored");
        assertThat(plan().steps()).isEmpty();
    }

    @Test
    void aCorrectionRepeatsTheRestoreOnlyUntilTheClusterHasTheData() {
        requests.add(request(null));
        restoring(null);
        assertThat(plan().steps()).isEmpty();
        spec = parse(SPEC.replace("backups", "other"));
        assertThat(plan().steps()).singleElement().isInstanceOf(Step.Delete.class);
        progress.clear();
        restoring("monday.db");
        assertThat(ready()).startsWith("False MembersJoin");
        assertThat(plan().steps()).isEmpty();
    }

    @Test
    void whatCannotBeRestoredIsRefusedWithWhatToWrite() {
        spec = parse(SPEC.replace("S3", "ABS"));
        assertThat(ready())
                .startsWith("False SpecInvalid: spec.store.type is ABS")
                .contains("a gateway that takes S3 requests");
        spec = parse("{'cluster':'db'}");
        assertThat(ready()).contains("set one of spec.store, spec.volume and spec.member");
        spec = parse("{'cluster':'db','member':'db-a','file':'x'}");
        assertThat(ready()).contains("remove snapshotOf, snapshot and file");
        assertThat(plan().steps()).isEmpty();
    }
}
