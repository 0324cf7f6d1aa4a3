package io.operatorlib.etcd.sim.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** The restore of a cluster whose declared authentication cannot be enabled. */
@LargeOnly
class ClosedRestoreTest {
    @Test
    void aRestoreEndsOnlyWhenClientsAreAdmitted() {
        try (var sim = Sim.seeded(1)) {
            var cluster = TestCluster.converting(sim, TestCluster.shippedRole())
                    .withStorage()
                    .withJobs();
            cluster.createOnVolumes(1);
            cluster.converges(1);
            String source = RestoreFields.ofNewSnapshot(cluster);
            cluster.editSpec("userSecret", "\"root\"");
            cluster.editSpec("authentication", json("{enabled: true, users: [{name: shop, secret: typo}]}"));
            cluster.kubernetes().create("/api/v1/namespaces/default/secrets", json("""
                    {apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {username: root, password: r1}}"""));
            String restores = TestCluster.CLUSTERS.replace("etcdclusters", "etcdrestores");
            Supplier<String> restore = () -> cluster.kubernetes().list(restores).toString();

            cluster.kubernetes().create(restores, json("""
                    {apiVersion: 'etcd.database.coreos.com/v1', kind: EtcdRestore, metadata: {name: back},
                     spec: {cluster: db, %s}}""".formatted(RestoreFields.complete(cluster, source))));
            sim.pass(Duration.ofMinutes(1));

            assertThat(restore.get()).contains("MembersJoin", "typo", "admits no clients");
            cluster.editSpec("authentication", json("{users: null}"));
            sim.eventually(
                    Duration.ofMinutes(1), "it has ended", () -> restore.get().contains("\"Restored\""));
        }
    }

    private static String json(String lenient) {
        return JsonParser.parseString(lenient).toString();
    }
}
