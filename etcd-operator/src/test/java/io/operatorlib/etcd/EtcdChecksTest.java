package io.operatorlib.etcd;

import static io.operatorlib.etcd.SimulatedEtcd.CLUSTER;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.chaos.Neighbour;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** The creation, a resize, an upgrade, a backup and the deletion of a cluster, under all checks of the test kit. */
class EtcdChecksTest {
    // region scenario
    static ChaosScenario<SimulatedEtcd> scenario() {
        return ChaosScenario.ofFixture("etcd", SimulatedEtcd::in, SimulatedEtcd::kubernetes)
                .given("""
                        apiVersion: etcd.database.coreos.com/v1
                        kind: EtcdCluster
                        metadata: {name: db}
                        spec: {size: 3, version: 3.6.18, storage: {persistent: {size: 1Gi}}}
                        ---
                        apiVersion: etcd.database.coreos.com/v1
                        kind: EtcdBackup
                        metadata: {name: db}
                        spec: {cluster: db, store: {type: S3, path: backups/etcd}}
                        """)
                .patch("grow", CLUSTER, "{\"spec\": {\"size\": 4}}")
                .patch("upgrade", CLUSTER, "{\"spec\": {\"version\": \"3.7.5\"}}")
                .patch("shrink", CLUSTER, "{\"spec\": {\"size\": 2}}")
                .invariant("no write is lost, and no step endangers the quorum", SimulatedEtcd::isSafe)
                .eventually("the declared members serve", SimulatedEtcd::servesAsDeclared)
                .eventually("the snapshot is in the store", SimulatedEtcd::isBackedUp)
                .quietFor(Duration.ofMinutes(1))
                // the bootstrap record keeps the spec of the first members
                .ignoreField("configmaps", "data.template")
                // it also notes the generation at which the spec began to omit a protection
                .ignoreField("configmaps", "metadata.annotations.*/refused-generation")
                // these outlive the cluster, with its claims
                .ignoreObjects("secrets", "*-ca")
                .ignoreObjects("secrets", "*-client")
                .exempt("regeneratedSecrets", "secrets/db-*", "etcd reads a new certificate without a restart")
                // an upgrade replaces a member that has not joined yet, so servesAsDeclared counts the claims instead
                .ignoreObjects("persistentvolumeclaims", "*")
                .ignoreObjects("persistentvolumes", "*")
                // a snapshot has the writes that the client has made by then
                .ignoreField("etcdbackups", "status.snapshot")
                // only the Job of the snapshot needs these, so they are not kept up after it
                .ignoreObjects("configmaps", "db-backup")
                .ignoreObjects("serviceaccounts", "db-backup")
                .withoutNeighbour(
                        Neighbour.NEW_UID, "a copy of a cluster that has lost its volumes must not start empty")
                .withoutCheck("conversions", "ClusterConversionTest and its siblings list what each version lacks");
    }
    // endregion

    @Slow
    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        return Checks.tests(scenario());
    }

    /** All checks take minutes, so {@code mvn verify} plays one seed of random faults. */
    @Test
    void itSurvivesRandomFaults() {
        Chaos.of(1).faults(4).edits(1).over(Duration.ofMinutes(1)).play(scenario());
    }
}
