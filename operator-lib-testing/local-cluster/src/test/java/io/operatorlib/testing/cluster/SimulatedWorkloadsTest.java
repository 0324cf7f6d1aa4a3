package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedWorkloadsTest {
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final Duration SOON = Duration.ofMinutes(1);

    private static final String WORKLOAD = """
            {"metadata": {"name": "web"}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
             "template": {"metadata": {"labels": {"app": "web"}},
               "spec": {"containers": [{"name": "app", "image": "web:1"}]}}}}""";

    private static SimCluster cluster(Sim sim) {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        SimulatedWorkloads.addTo(cluster);
        return cluster;
    }

    private static void awaitReady(Sim sim, SimCluster cluster, String path) {
        sim.eventually(
                SOON,
                "it is rolled out",
                () -> cluster.get(path)
                        .filter(workload -> Stream.of("replicas", "readyReplicas", "updatedReplicas")
                                        .allMatch(field -> Json.number(0, workload, "status", field) == 2)
                                && Json.number(0, workload, "status", "observedGeneration")
                                        == Json.number(1, workload, "metadata", "generation"))
                        .isPresent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"deployments", "statefulsets"})
    void aWorkloadIsRolledOutAndItsPodsAreCollectedWithIt(String resource) {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            String path = APPS + resource + "/web";
            cluster.create(APPS + resource, WORKLOAD);
            awaitReady(sim, cluster, path);
            cluster.patch(path, WORKLOAD.replace("web:1", "web:2"));
            awaitReady(sim, cluster, path);
            assertThat(cluster.list(PODS))
                    .hasSize(2)
                    .allMatch(pod -> pod.toString().contains("web:2"));
            assertThat(cluster.made()).doesNotContainKey("pods");
            cluster.delete(path);
            sim.eventually(SOON, "no pod is left", () -> cluster.list(PODS).isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({"replicasets, replicas", "statefulsets, replicas", "daemonsets, currentNumberScheduled"})
    void aDeletedWorkloadThatAFinalizerKeepsReportsItsPodsAndReplacesNone(String resource, String count) {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            String path = APPS + resource + "/web";
            cluster.create(APPS + resource, WORKLOAD);
            cluster.patch(path, "{\"metadata\": {\"finalizers\": [\"example.com/hold\"]}}");
            sim.pass(SOON);
            assertThat(Json.number(0, cluster.get(path).orElseThrow(), "status", count))
                    .isPositive();

            cluster.delete(path);
            sim.pass(SOON);
            cluster.list(PODS)
                    .forEach(pod -> cluster.delete(PODS + "/" + Json.key(pod).name()));
            sim.pass(SOON);

            assertThat(cluster.list(PODS)).isEmpty();
            assertThat(Json.number(0, cluster.get(path).orElseThrow(), "status", count))
                    .isZero();
        }
    }

    @Test
    void aFailingPodIsNeverReadyAndFailsItsJob() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            SimulatedWorkloads.addTo(
                    cluster, pod -> "web:1".equals(pod.getContainers().get(0).getImage()));
            cluster.create(APPS + "deployments", WORKLOAD);
            cluster.create(JOBS, """
                    {"metadata": {"name": "once"}, "spec": {"backoffLimit": 1, "template": {"spec": {
                      "restartPolicy": "Never", "containers": [{"name": "app", "image": "web:1"}]}}}}""");
            sim.eventually(
                    SOON,
                    "the Job fails",
                    () -> SimCluster.holds(cluster.list(JOBS).get(0), "Failed"));
            assertThat(cluster.list(PODS)).hasSize(4).noneMatch(pod -> SimCluster.holds(pod, "Ready"));

            cluster.patch(APPS + "deployments/web", WORKLOAD.replace("web:1", "web:2"));
            awaitReady(sim, cluster, APPS + "deployments/web");
        }
    }

    @Test
    void podsThatAStatefulSetCreatesInParallelHaveTheirOwnHostNamesAndClaims() {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            cluster.create(APPS + "statefulsets", WORKLOAD.replace("\"replicas\": 2,", """
                    "replicas": 2, "podManagementPolicy": "Parallel", "serviceName": "web",
                    "volumeClaimTemplates": [{"metadata": {"name": "data"},
                      "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}],"""));
            sim.eventually(SOON, "both pods exist", () -> cluster.list(PODS).size() == 2);

            assertThat(cluster.list(PODS))
                    .map(pod -> Json.text(pod, "spec", "hostname"))
                    .containsExactly("web-0", "web-1");
            assertThat(cluster.list(PODS))
                    .map(pod -> Json.objects(pod, "spec", "volumes").get(0))
                    .map(volume -> Json.text(volume, "persistentVolumeClaim", "claimName"))
                    .containsExactly("data-web-0", "data-web-1");
        }
    }

    @Test
    void aNewStatefulSetAdoptsTheOrphanedPodsOfItsPredecessor() {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            String path = APPS + "statefulsets/web";
            cluster.create(APPS + "statefulsets", WORKLOAD);
            awaitReady(sim, cluster, path);
            var pods = cluster.list(PODS).stream().map(Json::uid).toList();
            cluster.patch(path, "{\"metadata\": {\"finalizers\": [\"orphan\"]}}");
            cluster.delete(path);
            sim.eventually(SOON, "it is gone", () -> cluster.get(path).isEmpty());
            cluster.create(APPS + "statefulsets", WORKLOAD);
            awaitReady(sim, cluster, path);
            assertThat(cluster.list(PODS)).map(Json::uid).isEqualTo(pods);
        }
    }

    @Test
    void aJobCompletesAndADeletionWithoutPolicyOrphansItsPod() {
        try (var sim = Sim.seeded(1)) {
            var cluster = cluster(sim);
            cluster.create(JOBS, """
                    {"metadata": {"name": "once"}, "spec": {"template": {"spec": {"restartPolicy": "Never",
                      "containers": [{"name": "app", "image": "once:1"}]}}}}""");
            sim.eventually(
                    SOON,
                    "it completes",
                    () -> SimCluster.holds(cluster.list(JOBS).get(0), "Complete"));
            cluster.delete(JOBS + "/once");
            sim.pass(SOON);
            assertThat(cluster.list(JOBS)).isEmpty();
            assertThat(cluster.list(PODS))
                    .singleElement()
                    .matches(
                            pod -> Json.list(pod, "metadata", "ownerReferences").isEmpty());
        }
    }
}
