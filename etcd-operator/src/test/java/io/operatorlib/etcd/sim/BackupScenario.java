package io.operatorlib.etcd.sim;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.model.snapshot.ModelSnapshots.Snapshot;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Fault;
import io.operatorlib.testing.chaos.Fault.Kind;
import java.util.Comparator;
import java.util.Optional;

/** A cluster with an EtcdBackup: a user changes it, and its store, its Jobs and their pods fail. */
final class BackupScenario {
    private static final String BACKUP = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdbackups/db";
    private static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";

    /** No time of it is in a run: runs end with a while without any write. */
    private static final String RARE = "{\"spec\": {\"schedule\": {\"cron\": \"0 0 31 12 *\"}}}";

    private BackupScenario() {}

    static ChaosScenario<TestCluster> of(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-backed-up",
                        sim -> TestCluster.converting(sim, role)
                                .withBudgets()
                                .withStorage()
                                .withJobs(),
                        TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.create(3))
                .given("""
                        {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup",
                         "metadata": {"name": "db", "namespace": "default"},
                         "spec": {"cluster": "db", "store": {"type": "S3", "path": "backups/first"}}}""")
                .destructiveEdit(
                        "a backup to another place",
                        cluster -> cluster.kubernetes()
                                .patch(
                                        BACKUP,
                                        "{\"spec\": {\"schedule\": null, \"store\": {\"path\": \"backups/other\"}}}"))
                .destructiveEdit("a schedule", cluster -> cluster.kubernetes().patch(BACKUP, RARE))
                .eventually("the desired members", TestCluster::isComplete)
                .eventually("the result of the last Job is reported", cluster -> isReported(cluster.kubernetes()))
                .invariant("a snapshot that is reported is in the store", BackupScenario::isStored);
        return EtcdFaults.ofStarts(EtcdFaults.ofProcesses(scenario))
                .fault(Fault.<TestCluster>lasting("a backup every minute", Kind.CONFIGURATION, (_, cluster, _) -> {
                            cluster.kubernetes().patch(BACKUP, RARE.replace("0 0 31 12 *", "* * * * *"));
                            return () -> cluster.kubernetes().patch(BACKUP, RARE);
                        })
                        .destructive())
                .fault(refusingStore())
                .fault(Fault.<TestCluster>deletion(TestCluster::kubernetes, JOBS)
                        .destructive());
    }

    static Fault<TestCluster> refusingStore() {
        return Fault.<TestCluster>lasting("the store refuses", Kind.PODS, (_, cluster, _) -> {
                    cluster.runtime().snapshots().available(false);
                    return () -> cluster.runtime().snapshots().available(true);
                })
                .destructive();
    }

    private static boolean isStored(TestCluster cluster) {
        return cluster.kubernetes()
                .get(BACKUP)
                .map(backup -> Json.text(backup, "status", "snapshot", "key"))
                .filter(key -> !key.isEmpty())
                .map(key -> cluster.runtime().snapshots().stored().stream()
                        .map(Snapshot::key)
                        .anyMatch(key::equals))
                .orElse(true);
    }

    /** Tells whether all Jobs have ended, and the condition {@code Ready} has the result of the last one. */
    private static boolean isReported(SimCluster kubernetes) {
        var jobs = kubernetes.list(JOBS);
        var backup = kubernetes.get(BACKUP);
        if (backup.isEmpty() || !jobs.stream().allMatch(job -> ended(job).isPresent())) {
            return false;
        }
        var last = jobs.stream()
                .max(Comparator.comparing((JsonObject job) -> Json.text(job, "metadata", "creationTimestamp"))
                        .thenComparing(TestCluster::name));
        boolean scheduled = Json.at(backup.get(), "spec", "schedule") != null;
        return last.map(job -> ended(job).equals(Optional.of("Complete")) == SimCluster.holds(backup.get(), "Ready"))
                .orElse(scheduled);
    }

    private static Optional<String> ended(JsonObject job) {
        return Json.objects(job, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "status").equals("True"))
                .map(condition -> Json.text(condition, "type"))
                .filter(type -> type.equals("Complete") || type.equals("Failed"))
                .findFirst();
    }
}
