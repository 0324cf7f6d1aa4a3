package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** StatefulSets, DaemonSets and Jobs on a cluster that runs. */
class WorkloadsIT {
    private static ClusterTrial trial;

    @BeforeAll
    static void start(@TempDir Path folder) {
        trial = new ClusterTrial(folder);
    }

    @AfterAll
    static void stop() {
        trial.close();
    }

    private static String template(String app, String restartPolicy, String script, String more) {
        return """
                {"metadata": {"labels": {"app": "%s"}}, "spec": {"terminationGracePeriodSeconds": 0,
                    "restartPolicy": "%s", "containers": [{"name": "main", "image": "shell",
                    "command": ["sh", "-c", "%s"]%s}]}}
                """.formatted(app, restartPolicy, script, more);
    }

    private static JsonObject awaitReady(String name, int replicas, String revisionOfAll) {
        return trial.await(
                V1StatefulSet.class,
                name,
                seen -> Json.number(0, seen, "status", "readyReplicas") == replicas
                        && Json.number(0, seen, "status", "replicas") == replicas
                        && Json.number(0, seen, "status", "observedGeneration")
                                == Json.number(0, seen, "metadata", "generation")
                        && (revisionOfAll.isEmpty()
                                || (Json.number(0, seen, "status", "updatedReplicas") == replicas
                                        && !Json.text(seen, "status", "updateRevision")
                                                .equals(revisionOfAll))));
    }

    @Test
    void aStatefulSetHasNumberedPodsThatKeepTheirVolumes() {
        String mounts = ", \"volumeMounts\": [{\"name\": \"data\", \"mountPath\": \"/data\"}]";
        trial.create(V1StatefulSet.class, """
                {"metadata": {"name": "db"}, "spec": {"replicas": 2, "serviceName": "db",
                    "selector": {"matchLabels": {"app": "db"}}, "template": %s,
                    "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"],
                        "resources": {"requests": {"storage": "1Gi"}}}}]}}
                """.formatted(template("db", "Always", "exec sleep 1000", mounts)));
        String first = Json.text(awaitReady("db", 2, ""), "status", "updateRevision");
        JsonObject pod = trial.find(V1Pod.class, "db-1").orElseThrow();
        assertThat(Json.text(pod, "spec", "hostname")).isEqualTo("db-1");
        assertThat(Json.text(pod, "metadata", "labels", "apps.kubernetes.io/pod-index"))
                .isEqualTo("1");
        String claim =
                Json.uid(trial.find(V1PersistentVolumeClaim.class, "data-db-1").orElseThrow());

        trial.patch(
                V1StatefulSet.class,
                "db",
                "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"v\": \"2\"}}}}}");
        awaitReady("db", 2, first);
        assertThat(Json.uid(trial.find(V1Pod.class, "db-1").orElseThrow())).isNotEqualTo(Json.uid(pod));
        assertThat(Json.uid(
                        trial.find(V1PersistentVolumeClaim.class, "data-db-1").orElseThrow()))
                .isEqualTo(claim);

        trial.patch(V1StatefulSet.class, "db", "{\"spec\": {\"replicas\": 1}}");
        trial.awaitGone(V1Pod.class, "db-1");
        assertThat(trial.find(V1Pod.class, "db-0")).isPresent();
        trial.delete(V1StatefulSet.class, "db", DeleteOptions.DEFAULT);
        trial.awaitGone(V1Pod.class, "db-0");
        assertThat(trial.find(V1PersistentVolumeClaim.class, "data-db-0")).isPresent();
    }

    @Test
    void aDaemonSetHasAPodOnTheNode() {
        trial.create(V1DaemonSet.class, """
                {"metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": %s}}
                """.formatted(template("agent", "Always", "exec sleep 1000", "")));
        JsonObject set =
                trial.await(V1DaemonSet.class, "agent", seen -> Json.number(0, seen, "status", "numberAvailable") == 1);
        assertThat(Json.number(0, set, "status", "desiredNumberScheduled")).isEqualTo(1);
    }

    private static void job(String name, String script, int backoffLimit) {
        trial.create(V1Job.class, """
                {"metadata": {"name": "%s"}, "spec": {"backoffLimit": %d, "template": %s}}
                """.formatted(name, backoffLimit, template(name, "Never", script, "")));
    }

    private static JsonObject awaitCondition(String job, String type) {
        return trial.await(
                V1Job.class,
                job,
                seen -> Json.objects(seen, "status", "conditions").stream()
                        .anyMatch(condition -> Json.text(condition, "type").equals(type)
                                && Json.text(condition, "status").equals("True")));
    }

    @Test
    void aJobEndsWhenItsPodHasSucceeded() {
        job("once", "exit 0", 0);
        assertThat(Json.number(0, awaitCondition("once", "Complete"), "status", "succeeded"))
                .isEqualTo(1);
    }

    @Test
    void aJobWhosePodsFailTooOftenHasFailed() {
        job("broken", "exit 3", 0);
        assertThat(Json.number(0, awaitCondition("broken", "Failed"), "status", "failed"))
                .isEqualTo(1);
    }

    @Test
    void aProgramLeavesItsResultAsTheTerminationMessage() {
        trial.create(V1Pod.class, """
                {"metadata": {"name": "result"}, "spec": {"restartPolicy": "Never", "containers": [{"name": "main",
                    "image": "shell", "command": ["sh", "-c", "echo log; printf 42 > /dev/termination-log"]}]}}
                """);
        JsonObject pod = trial.await(
                V1Pod.class,
                "result",
                seen -> Json.text(seen, "status", "phase").equals("Succeeded"));
        assertThat(Json.objects(pod, "status", "containerStatuses"))
                .singleElement()
                .satisfies(container -> assertThat(Json.text(container, "state", "terminated", "message"))
                        .isEqualTo("42"));
    }
}
