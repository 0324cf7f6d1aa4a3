package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A local cluster whose containers run no program. */
class SimulatedContainersIT {
    private static ClusterTrial trial;

    @BeforeAll
    static void start(@TempDir Path folder) {
        trial = new ClusterTrial(folder, options -> options.images(ImageCatalog.of(LocalImage.simulated("*"))));
    }

    @AfterAll
    static void stop() {
        trial.close();
    }

    private static String template(String app, String restartPolicy) {
        return """
                {"metadata": {"labels": {"app": "%s"}}, "spec": {"restartPolicy": "%s",
                    "terminationGracePeriodSeconds": 3600,
                    "volumes": [{"name": "host", "hostPath": {"path": "/var/log"}},
                        {"name": "limits", "downwardAPI": {"items": [{"path": "cpu",
                            "resourceFieldRef": {"containerName": "main", "resource": "limits.cpu"}}]}}],
                    "initContainers": [{"name": "proxy", "image": "proxy:1", "restartPolicy": "Always"},
                        {"name": "prepare", "image": "prepare:1"}],
                    "containers": [{"name": "main", "image": "example.com/any:1",
                        "readinessProbe": {"grpc": {"port": 1}, "initialDelaySeconds": 3600}}]}}
                """.formatted(app, restartPolicy);
    }

    @Test
    void podsOfAStatefulSetAreReadyWithoutProbesAndEndWithoutGrace() {
        trial.create(V1StatefulSet.class, """
                {"metadata": {"name": "db"}, "spec": {"replicas": 2, "serviceName": "db",
                    "selector": {"matchLabels": {"app": "db"}}, "template": %s,
                    "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"],
                        "resources": {"requests": {"storage": "1Gi"}}}}]}}
                """.formatted(template("db", "Always")));
        JsonObject pod = trial.await(V1Pod.class, "db-1", ClusterTrial::ready);
        assertThat(Json.objects(pod, "status", "initContainerStatuses"))
                .flatMap(status -> Json.object(status, "state").keySet())
                .containsExactly("running", "terminated");
        assertThat(trial.log("db-1", "")).isEmpty();
        assertThat(trial.folders("pods")).isEmpty();

        trial.delete(V1StatefulSet.class, "db", DeleteOptions.DEFAULT);
        trial.awaitGone(V1Pod.class, "db-1");
    }

    @Test
    void aDaemonSetBecomesAvailable() {
        trial.create(V1DaemonSet.class, """
                {"metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": %s}}
                """.formatted(template("agent", "Always")));
        trial.await(V1DaemonSet.class, "agent", set -> Json.number(0, set, "status", "numberAvailable") == 1);
    }

    @Test
    void aJobSucceedsAlthoughItHasASidecar() {
        trial.create(V1Job.class, """
                {"metadata": {"name": "once"}, "spec": {"template": %s}}
                """.formatted(template("once", "Never")));
        trial.await(V1Job.class, "once", job -> Json.number(0, job, "status", "succeeded") == 1);
    }

    @Test
    void aPodWaitsForItsSecret() {
        trial.create(V1Pod.class, """
                {"metadata": {"name": "client"}, "spec": {"restartPolicy": "Never", "containers": [
                    {"name": "main", "image": "any", "envFrom": [{"secretRef": {"name": "password"}}]}]}}
                """);
        trial.await(
                V1Pod.class,
                "client",
                pod -> Json.text(ClusterTrial.container(pod), "state", "waiting", "reason")
                        .equals("CreateContainerConfigError"));
        trial.create(V1Secret.class, "{\"metadata\": {\"name\": \"password\"}}");
        trial.await(V1Pod.class, "client", ClusterTrial::ready);
    }

    @Test
    void anImageWithAProgramRunsAsAProcessBesideSimulatedOnes(@TempDir Path folder) {
        try (var mixed = new ClusterTrial(
                folder, options -> options.images(options.images().with(LocalImage.simulated("*"))))) {
            mixed.create(V1Pod.class, """
                    {"metadata": {"name": "both"}, "spec": {"containers": [
                        {"name": "real", "image": "shell", "command": ["sh", "-c", "echo hello; exec sleep 1000"]},
                        {"name": "exporter", "image": "exporter:1"}]}}
                    """);
            mixed.await(V1Pod.class, "both", ClusterTrial::ready);
            mixed.await(
                    V1Pod.class,
                    "both",
                    _ -> mixed.log("both", "container=real").contains("hello"));
            assertThat(mixed.log("both", "container=exporter")).isEmpty();
        }
    }
}
