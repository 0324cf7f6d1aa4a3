package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** The questions about kept volumes, and what their answers mean for later clusters of that name. */
@LargeOnly
class AnswersTest {
    private static final String GROUP = "etcd.database.coreos.com/";
    private static final Duration UPKEEP = Duration.ofSeconds(20);

    private final Sim sim = Sim.seeded(1);
    private final Comeback site = new Comeback(sim, new TestCluster(sim, TestCluster.shippedRole()));

    @AfterEach
    void close() {
        sim.close();
    }

    private void run() {
        site.cluster.volumes("1Gi", null);
        site.cluster.editSpec("storage", "{\"persistent\":{\"size\":\"1Gi\"}}");
        site.cluster.create(1);
        site.settles();
        sim.pass(UPKEEP);
    }

    private static JsonObject change(JsonObject manifest, String patch) {
        return Json.merged(manifest.deepCopy(), Json.parse(patch)).getAsJsonObject();
    }

    private String question() {
        site.await("it asks", () -> site.cluster.state().condition("Ready").startsWith("False EarlierData"));
        return site.cluster.state().condition("Ready");
    }

    private String awaitId() {
        site.await("it is ready", () -> site.cluster.state().condition("Ready").startsWith("True"));
        sim.pass(UPKEEP);
        return Json.text(site.resource(), "status", "clusterId");
    }

    private List<String> listDeclinedIds() {
        return site.kubernetes.list(Comeback.CLAIMS).stream()
                .filter(claim -> Json.object(claim, "metadata", "labels").has(Labels.RETIRED))
                .map(claim -> Json.text(claim, "metadata", "annotations", Annotations.CLUSTER_ID))
                .toList();
    }

    /** Replaces the cluster with an empty one, and returns the manifest of both. */
    private JsonObject startAnew() {
        var manifest = site.loseAllButVolumes();
        site.kubernetes.create(change(manifest, "{spec: {version: '3.6.15'}}"));
        site.answer("To start empty");
        site.kubernetes.patch(Comeback.RESOURCE, "{\"spec\":{\"version\":\"3.6.18\"}}");
        return manifest;
    }

    @Test
    void declinedDataNeverCompetesAndComesBackOnlyByItsId() {
        run();
        String first = awaitId();
        var manifest = startAnew();
        String second = awaitId();
        assertThat(listDeclinedIds()).containsExactly(first);

        site.loseAllButVolumes();
        site.kubernetes.create(manifest);
        assertThat(awaitId()).isEqualTo(second).isNotEqualTo(first);
        assertThat(listDeclinedIds()).containsExactly(first);

        site.loseAllButVolumes();
        site.kubernetes.create(change(manifest, "{metadata: {annotations: {'" + GROUP + "take-back': 'abc'}}}"));
        assertThat(question()).as("after a typo").contains("names another cluster");
        site.delete();

        site.kubernetes.create(
                change(manifest, "{metadata: {annotations: {'" + GROUP + "take-back': '" + first + "'}}}"));
        assertThat(awaitId()).isEqualTo(first);
        assertThat(listDeclinedIds()).as("that answer declines the other one").containsExactly(second);
    }

    @Test
    void anAnswerThatAnEarlierReleaseHasNotRecordedIsRecordedAndOutlastsTheVolumesOfItsCluster() {
        run();
        String first = awaitId();
        String claim = Comeback.CLAIMS + "/"
                + TestCluster.name(site.kubernetes.list(Comeback.CLAIMS).get(0));
        var manifest = startAnew();
        awaitId();
        site.kubernetes.patch(claim, """
                {"metadata": {"labels": {"%1$sretired": null, "%1$sretired-by": null},
                              "annotations": {"%1$sretired": null, "%1$sdeclined": null}}}""".formatted(GROUP));
        site.edit("{\"storage\":{\"persistent\":{\"retention\":\"Delete\"}}}");
        sim.pass(UPKEEP);

        site.loseAllButVolumes();
        site.kubernetes.create(manifest);
        assertThat(question()).contains("declined it at", "take-back=" + first);
        assertThat(listDeclinedIds()).containsExactly(first);
    }

    @Test
    void aRetentionThatWasConfirmedOnceNeedsNoSecondAnswer() {
        run();
        site.retain();
        site.kubernetes.create(
                change(site.loseAllButVolumes(), "{spec: {storage: {persistent: {retention: Delete}}}}"));
        site.answer("To take back");
        site.isBack();
        sim.pass(UPKEEP);

        site.kubernetes.create(site.delete("orphan"));
        site.isBack();
    }

    @Test
    void thePasswordOfDeclinedVolumesOutlivesTheClusterThatReplacedThem() {
        runWithUsers();
        String password = Comeback.CORE + "secrets/db-operator-user";
        var before = site.kubernetes.get(password).orElseThrow().get("data");
        site.kubernetes.create(change(
                site.delete(),
                "{spec: {userSecret: null, authentication: null, storage: {persistent: {retention: Delete}}}}"));
        site.answer("To start empty");
        awaitId();

        site.delete();
        sim.pass(UPKEEP);

        assertThat(site.kubernetes.get(password).map(secret -> secret.get("data")))
                .contains(before);
    }

    private void runWithUsers() {
        site.kubernetes.create(Comeback.CORE + "secrets", """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "root"},
                 "stringData": {"username": "root", "password": "first"}}""");
        site.cluster.editSpec("userSecret", "\"root\"");
        site.cluster.editSpec("authentication", "{\"enabled\": true}");
        run();
    }

    @Test
    void otherUsersNeedAnAnswerAndTheSameOnesDoNot() {
        runWithUsers();
        var manifest = site.loseAllButVolumes();
        for (String other : List.of(
                "{authentication: {enabled: false}}",
                "{authentication: {users: [{name: guest, permissions: [{prefix: '', access: Read}]}]}}",
                "{userSecret: other}")) {
            site.kubernetes.create(change(manifest, "{spec: " + other + "}"));
            assertThat(question()).contains("spec.authentication");
            site.delete();
        }
        site.kubernetes.create(manifest);
        site.isBack();

        site.edit("{\"authentication\":{\"enabled\":false}}");
        sim.pass(UPKEEP);
        site.kubernetes.create(site.loseAllButVolumes());
        site.isBack();
    }
}
