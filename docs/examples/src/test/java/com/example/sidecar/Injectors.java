package com.example.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Json;
import java.util.Objects;

/** The sidecar's webhook beside one that the API server calls later, on any API server. */
record Injectors(PodUser user) {
    static final AdmissionWebhook<V1Pod> MESH =
            AdmissionWebhook.of(Selection.of(V1Pod.class).withLabel("mesh")).edits(Injectors::addProxy);

    private static final String POD =
            PodUser.pod("namespace: default, name: meshed, labels: {example.com/logs: web-logs, mesh: 'on'}")
                    + "  initContainers: [{name: setup, image: 'setup:1'}]\n";

    /** Adds a container, and a mount to the container {@code web}. */
    private static V1Pod addProxy(AdmissionRequest<V1Pod> request) {
        V1PodSpec pod = Objects.requireNonNull(request.spec().getSpec());
        pod.getContainers()
                .get(0)
                .addVolumeMountsItem(new V1VolumeMount().name("data").mountPath("/mesh"));
        pod.addContainersItem(new V1Container().name("proxy").image("proxy:1").addEnvItem(new V1EnvVar().name("A")));
        return request.spec();
    }

    void checkRules() {
        var trial = new PodUser(user.client().dryRun());
        JsonObject pod = trial.create(PodUser.parse(POD));

        assertThat(Json.objects(pod, "spec", "initContainers"))
                .extracting(container -> Json.text(container, "name"))
                .containsExactly("example-logs", "setup");
        assertThat(Json.objects(pod, "spec", "containers"))
                .extracting(container -> Json.text(container, "name") + " "
                        + Json.objects(container, "volumeMounts").stream()
                                .map(mount -> Json.text(mount, "mountPath"))
                                .toList())
                .containsExactly("web [/a, /b, /logs, /mesh]", "proxy [/logs]");

        String withOwnVolume = POD.replace("volumes: [", "volumes: [{name: example-logs, secret: {secretName: own}}, ");
        assertThatThrownBy(() -> trial.create(PodUser.parse(withOwnVolume)))
                .hasMessageContainingAll("Duplicate value", "example-logs");
    }
}
