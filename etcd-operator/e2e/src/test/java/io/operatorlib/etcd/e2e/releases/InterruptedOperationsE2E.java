package io.operatorlib.etcd.e2e.releases;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.etcd.jetcd.Client;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.WriteLog;
import io.operatorlib.etcd.e2e.releases.ClusterOfReleases.Release;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.LoadWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Releases;
import testsupport.Slow;

/**
 * This build finishes the operations that the last release has begun. The admission policy in {@code interruption.yaml} holds each
 * of them at a fixed write until the pod of that release is gone.
 */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
class InterruptedOperationsE2E {
    private static final String GROUP = "etcd.database.coreos.com/";
    private static final String ETCD = "/apis/" + GROUP + "v1/namespaces/default/";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String NEW_FLAG = "--max-txn-ops=256";

    @Test
    void aRolloutRestoresAndADefragmentationAreFinishedWithoutALostWrite(@TempDir Path folder) throws Exception {
        Files.write(
                folder.resolve("interruption.yaml"),
                Resources.toByteArray(requireNonNull(getClass().getResource("interruption.yaml"))));
        try (var cluster = new ClusterOfReleases(folder, Programs.helm4())) {
            Release last = cluster.add("last", Releases.last().checkout());
            Release today = cluster.add("today", Checkout.ROOT);
            cluster.run(last, OperatorUpgradeE2E.FIRST_APPLY);
            cluster.startNode(last);
            cluster.awaitOperator(last);
            var rolling = new Database(cluster, last, "rolling", 3);
            var defragmenting = new Database(cluster, last, "defragmenting", 2);
            var fetched = new Database(cluster, last, "fetched", 1);
            var replaced = new Database(cluster, last, "replaced", 2);
            var all = List.of(rolling, defragmenting, fetched, replaced);
            for (var database : all) {
                database.await("is ready", database::isReady);
                database.writes.write("before");
            }
            var undisturbed = defragmenting.pods().stream().map(Json::uid).toList();
            cluster.run(last, """
                    kubectl apply -f ../interruption.yaml
                    until [[ $(kubectl run probe --image=none --dry-run=server 2>&1) == *interruption* ]]; do sleep 0.2; done
                    """);

            rolling.edit("{options: {maxTxnOps: 256}}");
            defragmenting.edit("{maintenance: {requests: {defragmentAt: \""
                    + Instant.now().truncatedTo(ChronoUnit.SECONDS) + "\"}}}");
            String fetchedFrom = fetched.restore();
            String replacedFrom = replaced.restore();
            all.forEach(database -> database.await("is held", database::isHeld));

            assertThat(rolling.pods())
                    .hasSize(2)
                    .noneMatch(pod -> pod.toString().contains(NEW_FLAG));
            assertThat(defragmenting.record("defragmentation").keySet()).contains("attempt");
            assertThat(fetched.record("restoration").keySet()).contains("seed").doesNotContain("source");
            assertThat(replaced.record("restoration").keySet()).contains("source");
            // a restore discards what is written to the old members after it has fetched the data
            List.of(rolling, defragmenting, replaced).forEach(database -> database.writes.write("meanwhile"));

            try (var load = LoadWriter.paced(
                    "load/",
                    rolling::endpoints,
                    url -> Client.builder().endpoints(url).waitForReady(false).build())) {
                cluster.run(today, OperatorUpgradeE2E.command("Upgrade the operator", false));
                cluster.awaitOperator(today);
                cluster.run(today, "kubectl delete -f ../interruption.yaml");

                rolling.await(
                        "is rolled out",
                        () -> rolling.pods().stream()
                                                .filter(pod -> pod.toString().contains(NEW_FLAG))
                                                .count()
                                        == 3
                                && rolling.isReady());
                assertThat(load.stopAndCountLost()).isZero();
                assertThat(load.acknowledged()).isPositive();
            }
            defragmenting.await(
                    "is defragmented",
                    () -> Json.object(defragmenting.record("defragmentation"), "finished")
                                    .size()
                            == 2);
            fetched.awaitRestore(fetchedFrom);
            replaced.awaitRestore(replacedFrom);
            for (var database : all) {
                database.await("is ready again", database::isReady);
                database.writes.write("afterwards");
                database.writes.assertCompleteOnEveryMember();
            }
            assertThat(defragmenting.pods()).map(Json::uid).isEqualTo(undisturbed);
        }
    }

    /** An EtcdCluster on volumes, and what clients have written to it. */
    private static final class Database {
        private final ClusterOfReleases cluster;
        private final Release release;
        private final String name;
        private final int size;
        private final WriteLog writes = new WriteLog(this::endpoints);

        Database(ClusterOfReleases cluster, Release release, String name, int size) throws Exception {
            this.cluster = cluster;
            this.release = release;
            this.name = name;
            this.size = size;
            // the test's writers use plain text
            create(
                    "EtcdCluster",
                    "{size: %d, version: %s, tls: {clients: Optional}, storage: {persistent: {size: 1Gi, retention: Delete}}}"
                            .formatted(size, BuildOutput.programs().etcds().lastKey()));
        }

        private void create(String kind, String spec) throws Exception {
            cluster.run(release, """
                    kubectl create -f - <<END
                    apiVersion: etcd.database.coreos.com/v1
                    kind: %s
                    metadata: {name: %s}
                    spec: %s
                    END
                    """.formatted(kind, name, spec));
        }

        void edit(String spec) throws Exception {
            cluster.run(release, "kubectl patch etcdcluster " + name + " --type=merge -p 'spec: " + spec + "'");
        }

        /** Begins a restore from a member, and returns its name. */
        String restore() throws Exception {
            String member = Json.key(pods().get(0)).name();
            String id = Json.text(resource(), "status", "clusterId");
            create("EtcdRestore", "{cluster: " + name + ", clusterId: '" + id + "', member: " + member + "}");
            return member;
        }

        void awaitRestore(String oldMember) {
            await(
                    "is restored",
                    () -> Conditions.isTrue(cluster.get(ETCD + "etcdrestores/" + name), "Ready")
                            && record("restoration").isEmpty()
                            && pods().stream()
                                    .noneMatch(pod -> Json.key(pod).name().equals(oldMember)));
        }

        void await(String what, BooleanSupplier reached) {
            Await.until(name + " " + what, reached, () -> resource().get("status"));
        }

        boolean isReady() {
            return Conditions.isTrue(resource(), "Ready") && endpoints().size() == size;
        }

        /** Tells whether the operator has reported a write that the policy has refused. */
        boolean isHeld() {
            return Json.object(resource(), "status").toString().contains("interruption");
        }

        /** What the operator has stored about an operation; empty if there is nothing. */
        JsonObject record(String annotation) {
            String json = Json.text(
                    cluster.get(CORE + "configmaps/" + name + "-latch"), "metadata", "annotations", GROUP + annotation);
            return json.isEmpty()
                    ? new JsonObject()
                    : JsonParser.parseString(json).getAsJsonObject();
        }

        private JsonObject resource() {
            return cluster.get(ETCD + "etcdclusters/" + name);
        }

        List<JsonObject> pods() {
            return cluster.list(CORE + "pods").stream()
                    .filter(pod ->
                            Json.text(pod, "metadata", "labels", "etcd_cluster").equals(name))
                    .filter(pod ->
                            Json.text(pod, "metadata", "deletionTimestamp").isEmpty())
                    .toList();
        }

        /** The members behind the client Service. */
        List<String> endpoints() {
            return pods().stream()
                    .filter(pod -> Conditions.isTrue(pod, "Ready")
                            && Json.text(pod, "metadata", "labels", GROUP + "role")
                                    .equals("voter"))
                    .map(pod -> "http://" + Json.text(pod, "status", "podIP") + ":2379")
                    .toList();
        }
    }
}
