package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** A new cluster gets the safe value, an omitted field never weakens a running cluster, and only an explicit value does. */
@LargeOnly
class SafeDefaultsTest {
    private static final String VOLUMES = ", \"storage\": {\"size\": \"1Gi\"}";
    private static final String RESOURCE = TestCluster.CLUSTERS + "/db";
    private static final String SECRET = "/api/v1/namespaces/default/secrets/db-passwords";
    private static final String DESIGNATION = "/api/v1/namespaces/default/configmaps/db-designation";
    private static final String LEASE = "/apis/coordination.k8s.io/v1/namespaces/default/leases/db-primary";
    private static final Duration MOMENT = Duration.ofSeconds(5);

    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster = new TestCluster(sim, TestCluster.shippedRole());

    @AfterEach
    void end() {
        sim.close();
    }

    private void createShortest(int instances) {
        cluster.provideVolumes();
        cluster.declare(instances, VOLUMES);
        cluster.converges();
    }

    private JsonObject get(String path) {
        return cluster.cluster().get(path).orElseThrow();
    }

    private void edit(String spec) {
        cluster.edit(spec);
        sim.pass(MOMENT);
    }

    private void deleteCluster() {
        cluster.cluster().collectGarbage();
        cluster.cluster().delete(RESOURCE);
        sim.eventually(
                Duration.ofMinutes(2),
                "the pods are gone",
                () -> cluster.names().isEmpty());
        sim.pass(MOMENT);
    }

    @Test
    void aNewClusterWaitsUntilItsSpecChoosesStorage() {
        cluster.declare(1, "");
        sim.pass(MOMENT);

        assertThat(cluster.condition("Ready")).startsWith("False").contains("storage.size", "storage.emptyDir");
        assertThat(cluster.names()).isEmpty();

        cluster.edit("{\"storage\": {\"emptyDir\": {}}}");
        cluster.converges();
        assertThat(cluster.condition("SettingsSafe")).isEmpty();
    }

    @Test
    void aSingleInstanceCommitsAndWaitsOnceItHasAReplica() {
        createShortest(1);
        cluster.commits();

        cluster.resize(2);
        cluster.converges();

        assertThat(cluster.primary().waitsFor()).containsExactly("db-2");
    }

    @Test
    void aFailoverAfterAPartitionLosesNoCommit() {
        createShortest(3);
        cluster.world().cut("db-1", "db-2");
        cluster.world().cut("db-1", "db-3");

        cluster.cutPrimaryOff();
        cluster.world().heal();

        cluster.converges();
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @Test
    void onlyAnExplicitValueEndsTheWaitForAReplica() {
        cluster.createOnVolumes(2, true);
        cluster.converges();

        edit("{\"synchronous\": null}");
        assertThat(cluster.primary().waitsFor()).isNotEmpty();
        edit("{\"synchronous\": false}");
        assertThat(cluster.primary().waitsFor()).isEmpty();
        edit("{\"synchronous\": null}");
        assertThat(cluster.primary().waitsFor()).isNotEmpty();
    }

    @Test
    void aClusterOfAnEarlierReleaseKeepsWhatItHasAndNamesItsRisks() {
        cluster.create(2, false);
        cluster.converges();
        var stored = Json.parse(Json.text(get(DESIGNATION), "data", "notice"));
        stored.remove("synchronousByDefault");
        var patch = Json.parse("{\"data\": {}}");
        patch.getAsJsonObject("data").addProperty("notice", stored.toString());
        cluster.cluster().patch(DESIGNATION, patch.toString());
        sim.pass(MOMENT);
        var before = cluster.running();

        edit("{\"synchronous\": null, \"storage\": null}");

        assertThat(cluster.primary().waitsFor()).isEmpty();
        assertThat(cluster.running()).isEqualTo(before);
        assertThat(cluster.condition("SettingsSafe")).startsWith("False").contains("emptyDir", "synchronous");
    }

    @Test
    void aNewInstanceGetsAVolumeAlthoughStorageWasRemoved() {
        createShortest(1);

        cluster.edit("{\"storage\": null}");
        cluster.resize(2);

        cluster.converges();
        assertThat(cluster.cluster().list(TestCluster.CLAIMS)).hasSize(2);
        assertThat(get(TestCluster.PODS + "/db-2").toString()).contains("persistentVolumeClaim");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theSameManifestTakesBackTheDataAndThePasswordsOfADeletedCluster(int instances) {
        createShortest(instances);
        cluster.switchOver();
        cluster.converges();
        var passwords = get(SECRET).get("data");

        deleteCluster();
        cluster.declare(instances, VOLUMES);

        cluster.converges(); // the model also fails if the data is created a second time
        assertThat(cluster.world().lostAtMost()).isZero();
        assertThat(get(SECRET).get("data")).isEqualTo(passwords);
        assertThat(cluster.primary().waitsFor()).hasSize(instances - 1);
        assertThat(Json.list(get(LEASE), "metadata", "ownerReferences")).hasSize(1);
    }

    @Test
    void aClusterThatWasDeletedBeforeItHadDataStartsOnItsEmptyVolume() {
        cluster.provideVolumes();
        cluster.declare(2, VOLUMES + ", \"image\": \"postgres:nonexistent\"");
        cluster.awaitCondition("Ready", "False Bootstrapping: .*correct it");
        deleteCluster();
        assertThat(cluster.cluster().list(TestCluster.CLAIMS)).hasSize(1);

        cluster.declare(2, VOLUMES);

        cluster.converges();
    }

    @Test
    void aVolumeThatHasLostItsDataIsNotTakenBackAsAnEmptyDatabase() {
        createShortest(1);
        var volume = cluster.primary().data();
        deleteCluster();
        volume.files = null;

        cluster.declare(1, VOLUMES);

        cluster.awaitCondition("Ready", "Unknown DesignationLost: .*no instance has data");
        sim.pass(MOMENT);
        assertThat(volume.files).isNull();
    }

    @Test
    void aFormerPrimaryIsNotTakenBackAsThePrimaryIfAReplicaHasLaterCommits() {
        createShortest(3);
        cluster.world().cut("db-1", "db-2");
        cluster.world().cut("db-1", "db-3");
        cluster.cutPrimaryOff();
        cluster.commits();
        String last = cluster.primary().name;

        deleteCluster();
        cluster.cluster().delete(TestCluster.CLAIMS + "/" + last);
        sim.pass(MOMENT);
        cluster.world().heal();
        cluster.declare(3, VOLUMES);

        cluster.awaitCondition("Ready", "False ReplicasLag: .*accept-loss=db-[23].3");
        assertThat(cluster.world().primary()).isEmpty();
    }

    @Test
    void theClaimOfARemovedInstanceIsDeleted() {
        createShortest(2);

        cluster.resize(1);
        cluster.converges();
        sim.pass(MOMENT);

        assertThat(cluster.cluster().list(TestCluster.CLAIMS)).hasSize(1);
    }

    @ParameterizedTest(name = "paused: {0}")
    @ValueSource(booleans = {false, true})
    void aClaimAndASecretThatTheClusterOwnsAreRetained(boolean paused) {
        createShortest(1);
        edit("{\"paused\": " + paused + "}");
        String owned = """
                {"metadata": {"ownerReferences": [{"apiVersion": "postgres.operatorlib.io/v1beta1",
                 "kind": "PostgresCluster", "name": "db", "uid": "%s", "controller": true}]}}
                """.formatted(Json.uid(get(RESOURCE)));
        cluster.cluster().patch(TestCluster.CLAIMS + "/db-1", owned);
        cluster.cluster().patch(SECRET, owned);
        sim.pass(MOMENT);

        deleteCluster();

        assertThat(cluster.cluster().list(TestCluster.CLAIMS)).hasSize(1);
        assertThat(cluster.cluster().get(SECRET)).isPresent();
    }

    @Test
    void aNewPasswordInTheSecretIsReportedUntilTheUserConfirmsThatItIsSet() {
        createShortest(1);
        assertThat(cluster.condition("PasswordApplied")).isEmpty();

        cluster.cluster().patch(SECRET, "{\"data\": {\"superuser\": \"YW5vdGhlci1wYXNzd29yZA==\"}}");
        sim.pass(MOMENT);
        assertThat(cluster.condition("PasswordApplied"))
                .startsWith("False SecretChanged")
                .contains("ALTER USER");

        cluster.cluster()
                .patch(
                        RESOURCE,
                        "{\"metadata\": {\"annotations\": {\"remembered.operatorlib.io/superuser-digest\": null}}}");
        sim.pass(MOMENT);
        assertThat(cluster.condition("PasswordApplied")).isEmpty();
    }
}
