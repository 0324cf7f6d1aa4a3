package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** What the operator does not know, it does not take for absent. The model fails a test if data is created twice. */
@LargeOnly
class DataSafetyTest {
    private static final String DESIGNATION = "/api/v1/namespaces/default/configmaps/db-designation";
    private static final long BEYOND_THE_LIMIT = 50L << 20;

    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster = new TestCluster(sim, TestCluster.shippedRole());

    @AfterEach
    void end() {
        sim.close();
    }

    private void createTwoAsynchronousInstances() {
        cluster.createOnVolumes(2, false);
        cluster.converges();
    }

    private void acceptLoss(String value) {
        cluster.cluster()
                .patch(
                        TestCluster.CLUSTERS + "/db",
                        "{\"metadata\":{\"annotations\":{\"postgres.operatorlib.io/accept-loss\":\"" + value + "\"}}}");
    }

    @ParameterizedTest(name = "{0} s after the cut")
    @ValueSource(ints = {2, 12})
    void aDeletedPrimaryReturnsOnItsVolumeIfItsReplicaIsFarBehind(int seconds) {
        createTwoAsynchronousInstances();
        cluster.world().cut("db-1", "db-2");
        cluster.primary().write(BEYOND_THE_LIMIT, "");
        sim.pass(Duration.ofSeconds(seconds));

        cluster.losePrimary();
        cluster.awaitCondition("Ready", "False");
        cluster.commits();
        cluster.world().heal();

        cluster.converges();
        assertThat(cluster.primary().name).isEqualTo("db-1");
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @ParameterizedTest(name = "{0} instances, edited: {1}")
    @CsvSource({"1, true", "1, false", "3, true", "3, false"})
    void instancesWhoseClaimsWereDeletedAreReplacedByNewOnes(int instances, boolean edited) {
        cluster.createOnVolumes(instances);
        cluster.converges();

        cluster.deleteAllClaims();
        sim.pass(Duration.ofSeconds(2));
        assertThat(cluster.condition("ClaimsIntact"))
                .startsWith("False ClaimTerminating")
                .contains(cluster.names());
        assertThat(cluster.names()).hasSize(instances);
        if (edited) {
            cluster.changePods("2Gi");
        }

        sim.eventually(
                Duration.ofMinutes(5),
                "the claims are gone",
                () -> cluster.terminatingClaims().isEmpty());
        cluster.converges();
        assertThat(cluster.world().lostAtMost()).isZero();
        assertThat(cluster.condition("ClaimsIntact")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNewInstanceWithoutAVolumeBlocksNeitherCommitsNorAFailover(int instances) {
        cluster.createOnVolumes(instances);
        cluster.converges();
        ModelVolumes.runOut(cluster.cluster());
        cluster.deleteAllClaims();
        sim.pass(Duration.ofMinutes(1));
        assertThat(cluster.names()).hasSize(instances + 1);
        if (instances > 1) {
            cluster.losePrimary();
        }

        cluster.commits();
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @ParameterizedTest(name = "the claim is gone at once: {0}")
    @ValueSource(booleans = {false, true})
    void aNewClaimThatIsDeletedBeforeItHasAVolumeIsCreatedAgain(boolean gone) {
        cluster.createOnVolumes(1);
        cluster.converges();
        ModelVolumes.runOut(cluster.cluster());
        cluster.deleteAllClaims();
        sim.pass(Duration.ofMinutes(1));

        if (gone) { // as when no node has taken the pod
            cluster.cluster().patch(TestCluster.CLAIMS + "/db-2", "{\"metadata\":{\"finalizers\":null}}");
        }
        cluster.deleteAllClaims();
        sim.pass(Duration.ofSeconds(10));
        ModelVolumes.addClass(cluster.cluster());

        cluster.converges();
        assertThat(cluster.names()).containsExactly("db-2");
    }

    @Test
    void theOnlyInstanceGetsACorrectedImageAlthoughItsClaimWasDeleted() {
        cluster.createOnVolumes(1);
        cluster.converges();
        cluster.deleteAllClaims();
        cluster.changeImage("postgres:nonexistent");
        sim.pass(Duration.ofMinutes(1));

        cluster.changeImage("postgres:15.9");

        cluster.converges();
        assertThat(cluster.terminatingClaims()).isEmpty();
    }

    @Test
    void aClusterThatShrinksKeepsTheInstanceWhoseClaimStays() {
        cluster.createOnVolumes(3);
        cluster.converges();
        ModelVolumes.runOut(cluster.cluster());
        List.of("db-1", "db-2").forEach(name -> cluster.cluster().delete(TestCluster.CLAIMS + "/" + name));
        sim.pass(Duration.ofMinutes(1));

        cluster.resize(1);

        cluster.converges();
        assertThat(cluster.names()).containsExactly("db-3");
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @Test
    void turningOnSynchronousDoesNotMakeAReplicaEligibleThatIsBehind() {
        createTwoAsynchronousInstances();
        cluster.world().cut("db-1", "db-2");
        sim.pass(Duration.ofSeconds(10));
        cluster.edit("{\"synchronous\":true}");
        cluster.awaitCondition("Ready", "False .*commits wait");
        assertThat(cluster.cluster()
                        .get(TestCluster.CLUSTERS + "/db")
                        .orElseThrow()
                        .getAsJsonObject("status")
                        .has("maximumLossBytes"))
                .isFalse();

        cluster.losePrimary();
        sim.pass(Duration.ofSeconds(10));
        cluster.world().heal();

        cluster.converges();
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @Test
    void aReplicaThatWasCutOffWhileTheOperatorWasAwayIsPromotedOnlyWhenAUserAcceptsTheLoss() {
        createTwoAsynchronousInstances();
        cluster.world().cut("db-1", "db-2");
        cluster.awaitCondition("Ready", "True ReplicaNotStreaming");
        sim.crash(Duration.ofSeconds(30));
        cluster.primary().write(BEYOND_THE_LIMIT, "");
        sim.pass(Duration.ofSeconds(10));

        cluster.still(cluster.running("db-1"), true);
        cluster.awaitCondition("Ready", "False ReplicasLag: .*lag is unknown.*accept-loss=db-2.2");
        sim.pass(Duration.ofSeconds(10));
        assertThat(cluster.world().primary()).isEmpty();

        acceptLoss("db-2.2");
        cluster.commits();
        assertThat(cluster.primary().name).isEqualTo("db-2");
    }

    @ParameterizedTest(name = "the pod is lost too: {0}")
    @ValueSource(booleans = {false, true})
    void aDeletedDesignationIsWrittenAgainForTheOnlyInstanceWhichIsNotTheFirst(boolean podLost) {
        createTwoAsynchronousInstances();
        cluster.switchOver();
        cluster.converges();
        cluster.resize(1);
        cluster.converges();

        sim.crash(Duration.ofSeconds(10));
        cluster.cluster().delete(DESIGNATION);
        if (podLost) {
            cluster.losePrimary();
        }
        sim.eventually(
                Duration.ofMinutes(1),
                "the designation is back",
                () -> cluster.cluster().get(DESIGNATION).isPresent());
        cluster.commits();
        cluster.killPrimary();
        sim.pass(Duration.ofSeconds(1));

        cluster.converges();
        assertThat(cluster.names()).containsExactly("db-2");
        assertThat(cluster.cluster().list(TestCluster.CLAIMS)).hasSize(1);
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @Test
    void withoutADesignationAPrimaryAndAReplicasTimelineTheUserConfirmsWhichVolumeIsTheNewest() {
        cluster.createOnVolumes(2);
        cluster.converges();
        cluster.running("db-2").server().data().hidesTimeline = true;
        sim.crash(Duration.ofSeconds(10));
        cluster.cluster().delete(DESIGNATION);
        List.of("db-1", "db-2").forEach(name -> cluster.lose(cluster.running(name)));

        cluster.awaitCondition("Ready", "Unknown DesignationLost: .*accept-loss=db-1.1");
        acceptLoss("db-1.1");

        cluster.converges();
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @Test
    void aVolumeWithTheDataOfAnotherClusterIsNotOverwritten() {
        createTwoAsynchronousInstances();
        var replica = cluster.running("db-2");
        var foreign = new ModelData.Files("another", Wal.first(), false);
        replica.kill();
        replica.server().data().files = foreign;

        cluster.awaitCondition("Ready", "True ReplicaNotStreaming: .*data of another cluster");
        sim.pass(Duration.ofSeconds(20));

        assertThat(replica.server().data().files).isSameAs(foreign);
        assertThat(foreign.standby).isFalse();
    }
}
