package io.operatorlib.etcd.sim;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A cluster that is backed up, and then restored, or recovered after it has lost its quorum. {@link InvariantChecks} sees whether
 * old data is deleted too early. It is made for one edit in each run.
 */
final class RestoreScenario {
    private static final String RESTORES = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdrestores";
    private static final String STORE = "\"store\": {\"type\": \"S3\", \"path\": \"backups/etcd\"}";

    /** The annotation in which the test notes the keys that a restore must bring. */
    private static final String KEYS = "example.com/keys";

    private RestoreScenario() {}

    static ChaosScenario<TestCluster> of(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-restored",
                        sim -> TestCluster.converting(sim, role).withStorage().withJobs(),
                        TestCluster::kubernetes)
                .setup((sim, cluster, _) -> {
                    if (sim.scheduler().random().nextBoolean()) {
                        cluster.createOnVolumes(3);
                    } else {
                        cluster.create(3);
                    }
                    cluster.eventually(
                            TestCluster.CONVERGED,
                            "there are keys",
                            () -> cluster.isComplete() && !keys(cluster).isEmpty());
                })
                .given("""
                        {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup",
                         "metadata": {"name": "db", "namespace": "default"}, "spec": {"cluster": "db", %s}}""".formatted(STORE))
                .destructiveEdit("a restore", RestoreScenario::restore)
                .destructiveEdit("a recovery", RestoreScenario::loseQuorumAndRecover)
                .eventually("the desired members", TestCluster::isComplete)
                .eventually(
                        "a snapshot",
                        cluster -> !cluster.runtime().snapshots().stored().isEmpty())
                .eventually(
                        "the restored keys",
                        cluster -> cluster.kubernetes().list(RESTORES).stream()
                                .allMatch(restore -> isDone(cluster, restore)));
        return EtcdFaults.ofStarts(EtcdFaults.ofProcesses(scenario))
                .fault(BackupScenario.refusingStore())
                .fault(Fault.<TestCluster>once(
                                "a restore is cancelled",
                                Fault.Kind.CONFIGURATION,
                                (_, cluster, _) -> cluster.kubernetes().delete(RESTORES + "/restore"))
                        .destructive());
    }

    private static void restore(TestCluster cluster) {
        declare(
                cluster,
                "restore",
                STORE,
                cluster.runtime().snapshots().stored().get(0).keys().keySet());
    }

    /** Also while a member is being replaced or does not serve. */
    private static void loseQuorumAndRecover(TestCluster cluster) {
        var members = cluster.model().running(cluster.state().newest());
        if (members.size() != 3
                || !members.get(2).applied().votes(members.get(2).id())) {
            return;
        }
        for (var lost : members.subList(0, 2)) {
            if (cluster.kubernetes()
                    .get(TestCluster.CLAIMS + "/" + lost.flags.name())
                    .isPresent()) {
                cluster.faults().loseVolume(lost);
            } else {
                cluster.kubernetes().delete(TestCluster.PODS + "/" + lost.flags.name());
            }
        }
        var survivor = members.get(2);
        declare(
                cluster,
                "recovery",
                "\"member\": \"" + survivor.flags.name() + "\"",
                survivor.applied().keys().keySet());
        var _ = cluster.sim().scheduler().fork("user", () -> editIfRefused(cluster));
    }

    /** An operator that has not seen the loss yet refuses the recovery. The user then edits it, as the message says. */
    private static void editIfRefused(TestCluster cluster) {
        String path = RESTORES + "/recovery";
        try {
            while (cluster.kubernetes()
                    .get(path)
                    .filter(restore -> !SimCluster.holds(restore, "Ready"))
                    .isPresent()) {
                if (cluster.kubernetes().get(path).toString().contains("ClusterHasQuorum")
                        && cluster.state().condition("Ready").contains("QuorumLost")) {
                    cluster.kubernetes().patch(path, "{\"spec\": {\"keepPresentData\": true}}");
                    return;
                }
                cluster.sim().scheduler().sleep(Duration.ofSeconds(5));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void declare(TestCluster cluster, String name, String source, Set<String> keys) {
        cluster.kubernetes().create(RESTORES, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdRestore",
                 "metadata": {"name": "%s", "annotations": {"%s": "%s"}}, "spec": {"cluster": "db", %s}}""".formatted(
                        name, KEYS, String.join(",", keys), RestoreFields.complete(cluster, source)));
    }

    private static boolean isDone(TestCluster cluster, JsonObject restore) {
        return SimCluster.holds(restore, "Ready")
                && keys(cluster)
                        .containsAll(List.of(Json.text(restore, "metadata", "annotations", KEYS)
                                .split(",")));
    }

    private static Set<String> keys(TestCluster cluster) {
        return cluster.model().agreed(cluster.state().newest()).keys().keySet();
    }
}
