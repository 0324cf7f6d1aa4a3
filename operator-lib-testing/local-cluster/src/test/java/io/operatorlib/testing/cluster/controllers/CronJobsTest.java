package io.operatorlib.testing.cluster.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobSpec;
import io.kubernetes.client.openapi.models.V1CronJobStatus;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobTemplateSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.testing.PlannedSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CronJobsTest {
    private static final Kind<V1CronJobSpec, V1CronJobStatus> KIND = Kind.builtIn(V1CronJob.class);
    private static final Instant CREATED = Instant.parse("2026-01-02T03:04:05Z");

    private static Plan<V1CronJobStatus> reconcile(Instant now, String policy, List<V1Job> jobs) {
        var meta = new Meta("default", "backup", "u1", "1", 1, Map.of(), Map.of(), List.of(), List.of(), CREATED, null);
        var spec = new V1CronJobSpec()
                .schedule("*/10 * * * *")
                .concurrencyPolicy(policy)
                .jobTemplate(new V1JobTemplateSpec().spec(new V1JobSpec()));
        return CronJobs.reconcile(Observed.of(KIND, new Resource<>(meta, spec, null))
                .owned(V1Job.class, jobs)
                .now(now)
                .build());
    }

    private static List<String> created(Plan<V1CronJobStatus> plan) {
        return PlannedSteps.of(plan).objects(V1Job.class).stream()
                .map(job -> job.getMetadata().getName())
                .toList();
    }

    @Test
    void waitsForItsTime() {
        var plan = reconcile(CREATED.plusSeconds(60), "Allow", List.of());
        assertThat(plan.hasSteps()).isFalse();
        assertThat(plan.requeueAfter()).isEqualTo(Optional.of(Duration.ofSeconds(4 * 60 + 55)));
    }

    @Test
    void makesUpForTheNewestMissedTimeOnly() {
        long minutes = Instant.parse("2026-01-02T04:00:00Z").getEpochSecond() / 60;
        assertThat(created(reconcile(Instant.parse("2026-01-02T04:05:00Z"), "Allow", List.of())))
                .containsExactly("backup-" + minutes);
    }

    @Test
    void forbidsASecondJobWhileOneRuns() {
        var running = new V1Job()
                .metadata(
                        new V1ObjectMeta().namespace("default").name("backup-1").uid("j1"));
        Instant due = Instant.parse("2026-01-02T03:10:01Z");
        assertThat(created(reconcile(due, "Forbid", List.of(running)))).isEmpty();
        assertThat(created(reconcile(due, "Allow", List.of(running)))).hasSize(1);
        var replacing = reconcile(due, "Replace", List.of(running));
        assertThat(PlannedSteps.of(replacing).deleted(V1Job.class)).containsExactly("backup-1");
        assertThat(created(replacing)).hasSize(1);
    }
}
