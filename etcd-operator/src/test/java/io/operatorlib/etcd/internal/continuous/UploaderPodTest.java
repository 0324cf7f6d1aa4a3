package io.operatorlib.etcd.internal.continuous;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UploaderPodTest {
    @ParameterizedTest
    @CsvSource({"{reason: KeyMissing}, KeyMissing", "OutOfMemoryError, PodNotRunning"})
    void aCrashedUploaderHasTheReasonThatItsProgramNamed(String message, String reason) {
        var ended = new V1ContainerState()
                .terminated(new V1ContainerStateTerminated().exitCode(1).message(message));
        var pod = new V1Pod()
                .metadata(new V1ObjectMeta().name("uploader"))
                .status(new V1PodStatus()
                        .addContainerStatusesItem(
                                new V1ContainerStatus().name("snapshot").lastState(ended)));

        assertThat(UploaderPod.of(pod).reason()).isEqualTo(reason);
    }
}
