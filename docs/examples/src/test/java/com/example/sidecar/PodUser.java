package com.example.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.yaml.YamlReader;
import java.util.List;

/** What a user does with pods, on any API server. */
record PodUser(KubeClient client) {
    static final KindRef PODS = KindRef.assumed("v1", "Pod");
    static final String OWN = "sidecar-operator";
    static final String LABELLED = "labels: {example.com/logs: web-logs}";
    static final String SETTINGS =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: web-logs, namespace: default}, data: {FILE: web.log}}";

    /** One volume is mounted twice, so a merge by names would lose a mount. */
    static String pod(String metadata) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {%s}
                spec:
                  serviceAccountName: default
                  automountServiceAccountToken: false
                  terminationGracePeriodSeconds: 1
                  tolerations: [{operator: Exists}]
                  volumes: [{name: data, emptyDir: {}}]
                  containers:
                    - name: web
                      image: busybox:1.37
                      command: [sh, -c, "echo hello > /logs/web.log; exec sleep 600"]
                      volumeMounts: [{name: data, mountPath: /a}, {name: data, mountPath: /b}]
                """.formatted(metadata);
    }

    static JsonObject parse(String yaml) {
        return YamlReader.STRICT.objects(yaml).getFirst();
    }

    JsonObject create(JsonObject object) {
        return client.create(kindOf(object), Json.key(object).namespace(), object, "user");
    }

    JsonObject createPod(String metadata) {
        return create(parse(pod(metadata)));
    }

    JsonObject patch(JsonObject object, String patch) {
        return client.mergePatch(kindOf(object), Json.key(object), parse(patch), "user");
    }

    void delete(JsonObject object) {
        client.delete(kindOf(object), Json.key(object), DeleteOptions.DEFAULT);
    }

    private static KindRef kindOf(JsonObject object) {
        return KindRef.assumed(Json.text(object, "apiVersion"), Json.text(object, "kind"));
    }

    static boolean hasSidecar(JsonObject pod) {
        return !Json.list(pod, "spec", "initContainers").isEmpty();
    }

    /** Stores nothing, so it can be repeated until the API server has loaded both webhooks. */
    void checkRegistered() {
        var trial = new PodUser(client.dryRun());
        assertThat(trial.createPod("namespace: default, name: web, " + LABELLED))
                .matches(PodUser::hasSidecar);
        assertThatThrownBy(() -> trial.createPod("namespace: default, name: web, labels: {example.com/logs: web-log}"))
                .hasMessageContaining(
                        "admission webhook \"validate.pods.sidecar-operator\" denied the request: metadata.labels: no ConfigMap web-log");
    }

    /** Returns a pod that got the sidecar. */
    JsonObject checkRules() {
        JsonObject pod = createPod("namespace: default, generateName: web-, " + LABELLED);
        assertThat(pod).matches(PodUser::hasSidecar);
        assertThat(mountsOf(pod))
                .extracting(mount -> Json.text(mount, "mountPath"))
                .containsExactly("/a", "/b", "/logs");

        JsonObject copy = Json.with(pod, "metadata", parse("{namespace: default, name: copy, " + LABELLED + "}"));
        assertThat(create(copy).get("spec")).as("after a second call").isEqualTo(pod.get("spec"));
        patch(copy, "spec: {activeDeadlineSeconds: 900}");

        String occupied =
                pod("namespace: default, name: occupied, " + LABELLED).replace("mountPath: /b", "mountPath: /logs");
        assertThatThrownBy(() -> create(parse(occupied))).hasMessageContainingAll("/logs", "must be unique");

        JsonObject plain = createPod("namespace: default, name: plain");
        assertThat(hasSidecar(plain)).isFalse();
        assertThatThrownBy(() -> patch(plain, "metadata: {" + LABELLED + "}")).hasMessageContaining("only a new pod");
        return pod;
    }

    static List<JsonObject> mountsOf(JsonObject pod) {
        return Json.objects(Json.objects(pod, "spec", "containers").getFirst(), "volumeMounts");
    }

    /** Returns the pods that could be created. */
    List<JsonObject> checkOutage(JsonObject withSidecar) {
        assertThatThrownBy(() -> createPod("namespace: default, name: late, " + LABELLED))
                .hasMessageContaining("failed calling webhook \"merge.pods.sidecar-operator\"");
        assertThatThrownBy(() -> patch(withSidecar, "spec: {activeDeadlineSeconds: 900}"))
                .hasMessageContaining("failed calling webhook");
        patch(withSidecar, "metadata: {labels: {team: web}, finalizers: [example.com/hold]}");
        delete(withSidecar);
        patch(withSidecar, "metadata: {finalizers: null}");
        patch(client.get(PODS, new ResourceKey("default", "copy")), "metadata: {labels: null}");
        return List.of(
                createPod("namespace: default, name: unlabelled"),
                createPod("namespace: kube-system, name: system, " + LABELLED),
                createPod("namespace: " + OWN + ", name: own, " + LABELLED));
    }
}
