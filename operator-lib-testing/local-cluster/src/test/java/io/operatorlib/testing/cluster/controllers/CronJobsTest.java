package io.operatorlib.testing.cluster.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobSpec;
import io.kubernetes.client.openapi.models.V1CronJobStatus;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1JobTemplateSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Defaults;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resource;
import io.operatorlib.Step;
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
                .defaults(Defaults.V0_2) // as in ClusterControllers
                .owned(V1Job.class, jobs)
                .now(now)
                .build());
    }

    private static List<String> created(Plan<V1CronJobStatus> plan) {
        return plan.steps().stream()
                .filter(Step.Create.class::isInstance)
                .map(step -> ((Step.Create) step).object().getMetadata().getName())
                .toList();
    }

    @Test
    void waitsForItsTime() {
        var plan = reconcile(CREATED.plusSeconds(60), "Allow", List.of());
        assertThat(plan.steps()).isEmpty();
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
        assertThat(reconcile(due, "Replace", List.of(running)).steps())
                .anyMatch(Step.Delete.class::isInstance)
                .anyMatch(Step.Create.class::isInstance);
    }
}
