package io.operatorlib.etcd.e2e.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.releases.ClusterOfReleases.Release;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Slow;

/** The shortest manifest under real Argo CD and Helm 4: synced twice, edited and reverted, pruned, and synced again. */
@Slow
@Timeout(900)
class DefaultsUnderGitOpsE2E {
    /** The values that the cluster has anyway, so a tool must be able to take them over and to drop them. */
    private static final String STATED = "  tls: {clients: Required}\n  storage: {persistent: {size: 8Gi}}\n";

    @TempDir
    Path folder;

    private ClusterOfReleases cluster;
    private Release today;
    private EtcdAdmin admin;
    private String shortest;

    @BeforeEach
    void installOperator() throws Exception {
        cluster = new ClusterOfReleases(folder, Programs.helm4());
        today = cluster.add("today", Checkout.ROOT);
        cluster.run(today, OperatorUpgradeE2E.FIRST_APPLY);
        cluster.startNode(today);
        cluster.startGarbageCollector();
        cluster.awaitOperator(today);
        admin = cluster.admin();
        shortest = EtcdAdmin.cluster("db", 1, BuildOutput.programs().etcds().lastKey());
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void argoCdSeesNoLastingDifferenceAndGetsTheDataBackAfterPruning() throws Exception {
        try (var argo = new ArgoCd(cluster, today)) {
            argo.start();
            // Argo CD does not prune the last object of an Application
            argo.write("db/other.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}");
            argo.write("db/etcd.yaml", shortest);
            argo.commit();
            argo.create("db", "default", "path: db");
            argo.awaitHealthy("db");
            play(manifest -> {
                argo.write("db/etcd.yaml", manifest + "# " + argo.run("git rev-parse HEAD"));
                argo.commit();
                String commit = argo.run("git rev-parse HEAD").strip();
                argo.await(
                        "the commit is compared",
                        () -> Json.text(argo.status("db"), "sync", "revision").equals(commit));
                argo.awaitHealthy("db");
            });
        }
    }

    @Test
    void helmSeesNoConflictAndGetsTheDataBackAfterAnUninstallation() throws Exception {
        Path templates = Files.createDirectories(folder.resolve("app/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: app, version: 1.0.0}");
        Sync helm = manifest -> {
            Files.writeString(templates.resolve("etcd.yaml"), manifest);
            cluster.run(
                    today, manifest.isEmpty() ? "helm uninstall db --wait" : "helm upgrade --install db ../app --wait");
        };
        helm.to(shortest);
        play(helm);
    }

    /** Makes a tool apply a manifest, or prune the cluster if that is empty. */
    private interface Sync {
        void to(String manifest) throws IOException;
    }

    private void play(Sync sync) throws Exception {
        awaitServing();
        try (var writer = LoadWriter.paced("key/", () -> admin.endpoints("db"), admin.connect("db"))) {
            Await.until("an application writes", () -> writer.acknowledged() > 20);
            var pods = listPods();
            for (String manifest : List.of(shortest, shortest + STATED, shortest)) {
                sync.to(manifest);
                awaitServing();
                assertThat(Json.object(admin.cluster("db").orElseThrow(), "spec")
                                .has("tls"))
                        .isEqualTo(manifest.contains("tls"));
                assertThat(listPods()).isEqualTo(pods);
            }

            sync.to("");
            Await.until(
                    "it is pruned",
                    () -> admin.cluster("db").isEmpty() && admin.pods("db").isEmpty());
            sync.to(shortest);
            awaitServing();
            long before = writer.acknowledged();
            Await.until("the application writes again", () -> writer.acknowledged() > before + 20);
            assertThat(writer.stopAndCountLost()).isZero();
        }
    }

    private void awaitServing() {
        Await.until(
                "the present spec is served",
                () -> admin.healthy("db", 1)
                        && admin.cluster("db")
                                .filter(db -> Json.number(0, db, "status", "observedGeneration")
                                        == Json.number(0, db, "metadata", "generation"))
                                .isPresent(),
                () -> admin.cluster("db"));
    }

    private List<String> listPods() {
        return admin.pods("db").stream().map(Json::uid).toList();
    }
}
