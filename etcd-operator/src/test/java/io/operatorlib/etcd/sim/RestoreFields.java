package io.operatorlib.etcd.sim;

import com.google.gson.JsonParser;
import java.util.stream.Stream;

/** Completes the spec of an EtcdRestore with what every restore must name, for the tests that are about something else. */
public final class RestoreFields {
    private RestoreFields() {}

    /** Stores a snapshot, and returns the fields of a restore of it. The cluster needs {@link TestCluster#withJobs()}. */
    public static String ofNewSnapshot(TestCluster cluster) {
        String store = "\"store\": {\"type\": \"S3\", \"path\": \"backups/etcd\"}";
        String backups = TestCluster.CLUSTERS.replace("etcdclusters", "etcdbackups");
        cluster.kubernetes().create(backups, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "once"},
                 "spec": {"cluster": "db", %s}}""".formatted(store));
        cluster.eventually(
                TestCluster.CONVERGED,
                "there is a snapshot",
                () -> !cluster.runtime().snapshots().stored().isEmpty());
        cluster.kubernetes().delete(backups + "/once");
        return store;
    }

    /**
     * Adds the ID of the newest etcd cluster, and the name of the first snapshot if the source is a backup without a state.
     *
     * @param fields those of the spec, without braces. The result has the same form, in strict JSON
     */
    public static String complete(TestCluster cluster, String fields) {
        var spec = JsonParser.parseString("{" + fields + "}").getAsJsonObject();
        if (!spec.has("clusterId")) {
            spec.addProperty("clusterId", Long.toHexString(cluster.state().newest()));
        }
        if (Stream.of("member", "bestVolume", "undo", "snapshot", "file", "to").noneMatch(spec::has)) {
            spec.addProperty("snapshot", "snapshot-0.db");
        }
        String json = spec.toString();
        return json.substring(1, json.length() - 1);
    }
}
