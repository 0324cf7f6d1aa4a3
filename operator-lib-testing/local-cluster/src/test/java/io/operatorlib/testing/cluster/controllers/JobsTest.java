package io.operatorlib.testing.cluster.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.testing.PlannedSteps;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class JobsTest {
    private static final Kind<V1JobSpec, V1JobStatus> KIND = Kind.builtIn(V1Job.class);
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private static Plan<V1JobStatus> reconcileWithTerminatingPod(V1JobStatus status) {
        var meta = new Meta("default", "job", "u1", "1", 1, Map.of(), Map.of(), List.of(), List.of(), NOW, null);
        var spec = new V1JobSpec().template(new V1PodTemplateSpec().spec(new V1PodSpec()));
        var pod = new V1Pod()
                .metadata(new V1ObjectMeta().name("job-a").deletionTimestamp(NOW.atOffset(ZoneOffset.UTC)))
                .status(new V1PodStatus().phase("Running"));
        return new Jobs()
                .reconcile(Observed.of(KIND, new Resource<>(meta, spec, status))
                        .owned(V1Pod.class, List.of(pod))
                        .now(NOW)
                        .build());
    }

    /** The watch of pods can be ahead of that of Jobs, and not show yet that the Job has ended. */
    @Test
    void aTerminatingPodIsReplacedOnlyAfterTheStatusWasWritten() {
        var first = reconcileWithTerminatingPod(new V1JobStatus().active(1));

        assertThat(first.hasSteps()).isFalse();
        var second = PlannedSteps.of(reconcileWithTerminatingPod(Objects.requireNonNull(first.status())));
        assertThat(second.objects(V1Pod.class)).hasSize(1);
        assertThat(second.deleted(V1Pod.class)).isEmpty();
    }
}
