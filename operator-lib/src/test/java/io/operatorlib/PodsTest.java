package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.internal.json.Codec;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodsTest {
    private static V1Pod pod(String ready) {
        return Codec.SHARED.decode(V1Pod.class, JsonParser.parseString("""
                {"spec": {"containers": [{"name": "proxy"}, {"name": "app", "image": "app:1"}]},
                 "status": {"conditions": [{"type": "ContainersReady", "status": "True"}, {"type": "Ready", "status": "%s"}],
                  "containerStatuses": [{"name": "proxy", "restartCount": 7}, {"name": "app", "restartCount": 1}]}}""".formatted(ready)));
    }

    @Test
    void aContainerIsFoundBehindASidecar() {
        assertThat(Pods.container(pod("True"), "app"))
                .map(V1Container::getImage)
                .contains("app:1");
        assertThat(Pods.containerStatus(pod("True"), "app"))
                .map(V1ContainerStatus::getRestartCount)
                .contains(1);
        assertThat(Pods.container(new V1Pod(), "app")).isEmpty();
        assertThat(Pods.containerStatus(new V1Pod(), "app")).isEmpty();
    }

    @Test
    void onlyATrueConditionMakesAPodReady() {
        assertThat(List.of(pod("True"), pod("False"), pod("Unknown"), new V1Pod()))
                .map(Pods::isReady)
                .containsExactly(true, false, false, false);
    }

    /** Another content would restart the pods of every operator that uses the part. */
    @Test
    void thePartsOfAPodNeverChange() {
        var container = new V1Container()
                .addEnvItem(Pods.envFromSecret("PASSWORD", "admin", "password"))
                .addEnvItem(Pods.envFromField("IP", "status.podIP"))
                .readinessProbe(Pods.httpProbe("/ready", 80))
                .securityContext(Pods.restrictedContainer());
        var spec = new V1PodSpec()
                .addContainersItem(container)
                .securityContext(Pods.restrictedPod(999))
                .addVolumesItem(Pods.secretVolume("a", "tls"))
                .addVolumesItem(Pods.configMapVolume("b", "files"))
                .addVolumesItem(Pods.claimVolume("c", "data"));

        assertThat(Codec.SHARED.encodeObject(spec)).isEqualTo(JsonParser.parseString("""
                {"containers": [{
                   "env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "admin", "key": "password"}}},
                           {"name": "IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}],
                   "readinessProbe": {"httpGet": {"path": "/ready", "port": 80}},
                   "securityContext": {"allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
                                       "capabilities": {"drop": ["ALL"]}}}],
                 "securityContext": {"runAsNonRoot": true, "runAsUser": 999, "runAsGroup": 999, "fsGroup": 999,
                   "fsGroupChangePolicy": "OnRootMismatch", "seccompProfile": {"type": "RuntimeDefault"}},
                 "volumes": [{"name": "a", "secret": {"secretName": "tls"}}, {"name": "b", "configMap": {"name": "files"}},
                             {"name": "c", "persistentVolumeClaim": {"claimName": "data"}}]}"""));
    }

    @Test
    void aRestrictedPodCannotRunAsRoot() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Pods.restrictedPod(0))
                .withMessageContaining("above 0");
    }
}
