package io.operatorlib.etcd.sim.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** A cluster that gives up its volumes between a restore and its undo. */
@LargeOnly
class UndoAfterStorageChangeTest {
    private static final String RESTORES = TestCluster.CLUSTERS.replace("etcdclusters", "etcdrestores");

    @Test
    void theUndoOfTheUndoReadsItsSnapshotFromTheOldVolume() {
        try (var sim = Sim.seeded(1)) {
            var cluster = TestCluster.converting(sim, TestCluster.shippedRole())
                    .withStorage()
                    .withJobs();
            cluster.createOnVolumes(1);
            cluster.converges(1);
            String old = cluster.state().listed().iterator().next();
            restore(cluster, "wrong", RestoreFields.ofNewSnapshot(cluster), "Restored");
            cluster.noVolumes();
            cluster.converges(1);
            restore(cluster, "back", "undo: wrong", "Restored");
            cluster.converges(1);

            restore(cluster, "forth", "undo: back", "Restoring");
            sim.eventually(
                    Duration.ofMinutes(1),
                    "a pod restores",
                    () -> cluster.kubernetes().list(TestCluster.PODS).size() == 2);

            assertThat(cluster.kubernetes().list(TestCluster.PODS).toString())
                    .contains("\"claimName\":\"" + old, "/snapshots/default/db.before-restore/");
        }
    }

    @Test
    void aRestoreIsUndoneWhoseClaimsNameOnlyTheUidOfItsRequest() {
        try (var sim = Sim.seeded(1)) {
            var cluster = TestCluster.converting(sim, TestCluster.shippedRole())
                    .withStorage()
                    .withJobs();
            cluster.createOnVolumes(1);
            cluster.converges(1);
            String old = cluster.state().listed().iterator().next();
            restore(cluster, "wrong", RestoreFields.ofNewSnapshot(cluster), "Restored");
            String claim = "/api/v1/namespaces/default/persistentvolumeclaims/" + old;
            assertThat(cluster.kubernetes().get(claim).toString()).contains("/replaced-by");
            cluster.kubernetes()
                    .patch(claim, "{\"metadata\":{\"annotations\":{\"etcd.database.coreos.com/replaced-by\":null}}}");

            restore(cluster, "back", "undo: wrong", "Restored");

            assertThat(cluster.kubernetes().get(RESTORES + "/back").toString()).contains(old);
        }
    }

    private static void restore(TestCluster cluster, String name, String source, String reason) {
        String manifest = """
                {apiVersion: 'etcd.database.coreos.com/v1', kind: EtcdRestore, metadata: {name: %s},
                 spec: {cluster: db, %s}}""".formatted(name, RestoreFields.complete(cluster, source));
        cluster.kubernetes().create(RESTORES, JsonParser.parseString(manifest).toString());
        cluster.eventually(
                Duration.ofMinutes(2),
                name + " reports " + reason,
                () -> cluster.kubernetes().get(RESTORES + "/" + name).toString().contains("\"" + reason + "\""));
    }
}
