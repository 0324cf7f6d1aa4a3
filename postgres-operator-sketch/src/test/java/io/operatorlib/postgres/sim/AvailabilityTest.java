package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Slow;

/** {@code Ready} tells what a new client gets, and a client gets a primary whenever there can be one. */
@LargeOnly
class AvailabilityTest {
    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster = new TestCluster(sim, TestCluster.shippedRole());

    @AfterEach
    void end() {
        sim.close();
    }

    private void create(int size) {
        cluster.createOnVolumes(size);
        cluster.converges();
    }

    @Test
    void aParameterWithWhichNoClientCanConnectStopsAtOneReplica() {
        create(2);
        cluster.edit("{\"parameters\":{\"session_preload_libraries\":\"auto_explian\"}}");

        cluster.awaitCondition("Ready", "True .*db-2 is not healthy.*auto_explian.*correct it");
        sim.pass(Duration.ofSeconds(10));
        assertThat(cluster.primary().parameters()).isEmpty();

        cluster.edit("{\"parameters\":null}");
        cluster.converges();
    }

    @Test
    void aPrimaryWhoseNewConnectionsHangIsRestarted() {
        create(2);
        cluster.primary().postmasterHangs = true;
        cluster.commits();
    }

    @Test
    void theClusterIsNotReadyWhileCommitsWaitForTheFirstStandby() {
        create(1);
        cluster.world().cut("db-1", "db-2");
        cluster.resize(2);
        sim.pass(Duration.ofSeconds(10));

        assertThat(cluster.condition("Ready")).startsWith("False ReplicaNotStreaming: commits wait");
        cluster.world().heal();
        cluster.converges();
    }

    @Test
    void aPrimaryThatTheOperatorCannotReachStaysInItsService() {
        create(1);
        cluster.instances().unreachable = true;

        cluster.awaitCondition("Ready", "Unknown Asking: .*port 8008");
        sim.pass(Duration.ofSeconds(5));
        cluster.commits();
    }

    @Test
    void aReplicaThatCopiesFromAFrozenPrimaryTurnsToTheNextOne() {
        create(2);
        cluster.resize(3);
        while (cluster.world().server("db-3").filter(ModelServer::copying).isEmpty()) {
            assertThat(sim.elapsed()).isLessThan(Duration.ofMinutes(2));
            sim.pass(Duration.ofMillis(100));
        }
        cluster.still(cluster.running("db-1"), true);
        cluster.awaitCondition("Ready", "False");

        cluster.commits();
    }

    @Test
    void aClaimWithAMistypedClassIsReplacedAfterTheCorrection() {
        create(1);
        cluster.edit("{\"storage\":{\"storageClassName\":\"typo\"}}");
        cluster.resize(2);
        sim.pass(Duration.ofSeconds(10));
        assertThat(cluster.isWhole()).isFalse();

        cluster.edit("{\"storage\":{\"storageClassName\":null}}");

        cluster.converges();
        assertThat(cluster.world().lostAtMost()).isZero();
    }

    @Test
    @Slow
    void aDeletedSecretStopsNoFailover() {
        create(3);
        cluster.cluster().delete("/api/v1/namespaces/default/secrets/db-passwords");
        cluster.awaitCondition("Reconciled", "False SecretLost");
        cluster.still(cluster.running("db-1"), true);
        cluster.awaitCondition("Ready", "False");

        cluster.commits();
    }
}
