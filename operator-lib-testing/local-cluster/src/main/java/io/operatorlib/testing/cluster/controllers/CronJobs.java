package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobSpec;
import io.kubernetes.client.openapi.models.V1CronJobStatus;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1ObjectReference;
import io.operatorlib.Controller;
import io.operatorlib.CronSchedule;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Creates the Jobs of a CronJob at their times. Of several missed times only the newest is made up for. The name of a Job
 * comes from its time, so that no time has two.
 */
final class CronJobs {
    private static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    Controller<V1CronJobSpec, V1CronJobStatus> controller() {
        Kind<V1CronJobSpec, V1CronJobStatus> kind = Kind.builtIn(V1CronJob.class);
        return Controller.of(kind)
                .owns(V1Job.class)
                .whileDeleted(CronJobs::reconcile)
                .reconcile(CronJobs::reconcile);
    }

    static Plan<V1CronJobStatus> reconcile(Observed<V1CronJobSpec, V1CronJobStatus> seen) {
        List<V1Job> jobs = seen.owned(V1Job.class);
        List<V1Job> active = jobs.stream()
                .filter(job -> !finished(job, "Complete", "Failed"))
                .toList();
        Optional<Instant> last =
                seen.status().map(V1CronJobStatus::getLastScheduleTime).map(OffsetDateTime::toInstant);
        CronSchedule schedule;
        ZoneId zone;
        try {
            schedule = CronSchedule.parse(seen.spec().getSchedule());
            zone = ZoneId.of(Objects.requireNonNullElse(seen.spec().getTimeZone(), "UTC"));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Plan.of(status(active, jobs, last))
                    .warningEvent("UnparseableSchedule", String.valueOf(e.getMessage()));
        }
        if (seen.deleting()) {
            return Plan.of(status(active, jobs, last));
        }
        var plan = Plan.of(status(active, jobs, last));
        Optional<ZonedDateTime> due = due(seen, schedule, last, zone);
        if (due.isPresent() && !Boolean.TRUE.equals(seen.spec().getSuspend())) {
            String policy = Objects.requireNonNullElse(seen.spec().getConcurrencyPolicy(), "Allow");
            if (active.isEmpty() || !policy.equals("Forbid")) {
                plan = Plan.of(status(active, jobs, due.map(ZonedDateTime::toInstant)));
                for (V1Job job : policy.equals("Replace") ? active : List.<V1Job>of()) {
                    plan = plan.delete(job);
                }
                V1Job job = job(seen, due.get());
                boolean there = jobs.stream()
                        .anyMatch(other -> job.getMetadata()
                                .getName()
                                .equals(other.getMetadata().getName()));
                plan = there ? plan : plan.create(job);
            }
        }
        plan = forgotten(plan, jobs, "Complete", seen.spec().getSuccessfulJobsHistoryLimit(), 3);
        plan = forgotten(plan, jobs, "Failed", seen.spec().getFailedJobsHistoryLimit(), 1);
        Optional<ZonedDateTime> next = schedule.next(seen.now().atZone(zone));
        return next.isPresent()
                ? plan.requeueAfter(Duration.between(seen.now(), next.get().toInstant()))
                : plan;
    }

    /** The newest time that has come since the last Job, and for which it is not too late. */
    private static Optional<ZonedDateTime> due(
            Observed<V1CronJobSpec, V1CronJobStatus> seen, CronSchedule schedule, Optional<Instant> last, ZoneId zone) {
        Instant from = last.orElse(Objects.requireNonNullElse(seen.meta().creationTimestamp(), seen.now()));
        Long deadline = seen.spec().getStartingDeadlineSeconds();
        if (deadline != null && seen.now().minusSeconds(deadline).isAfter(from)) {
            from = seen.now().minusSeconds(deadline);
        }
        // after a long time away the newest one alone counts: a day back finds it for any schedule that is due often
        Optional<ZonedDateTime> found = Optional.empty();
        Instant day = seen.now().minus(Duration.ofDays(1));
        for (Instant begin : from.isBefore(day) ? List.of(day, from) : List.of(from)) {
            Optional<ZonedDateTime> next = schedule.next(begin.atZone(zone));
            while (next.isPresent() && !next.get().toInstant().isAfter(seen.now())) {
                found = next;
                next = schedule.next(next.get());
            }
            if (found.isPresent()) {
                return found;
            }
        }
        return found;
    }

    private static boolean finished(V1Job job, String... types) {
        var conditions = job.getStatus() == null ? null : job.getStatus().getConditions();
        return conditions != null
                && conditions.stream()
                        .anyMatch(condition ->
                                List.of(types).contains(condition.getType()) && "True".equals(condition.getStatus()));
    }

    private static Plan<V1CronJobStatus> forgotten(
            Plan<V1CronJobStatus> plan,
            List<V1Job> jobs,
            String type,
            @org.jspecify.annotations.Nullable Integer limit,
            int byDefault) {
        List<V1Job> ended = jobs.stream()
                .filter(job -> finished(job, type) && job.getMetadata().getDeletionTimestamp() == null)
                .sorted(Comparator.comparing(job -> job.getMetadata().getCreationTimestamp()))
                .toList();
        int surplus = Math.max(0, ended.size() - Objects.requireNonNullElse(limit, byDefault));
        for (V1Job job : ended.subList(0, surplus)) {
            plan = plan.delete(job);
        }
        return plan;
    }

    private static V1Job job(Observed<V1CronJobSpec, V1CronJobStatus> seen, ZonedDateTime time) {
        var template = seen.spec().getJobTemplate();
        V1ObjectMeta meta = template.getMetadata() == null ? new V1ObjectMeta() : template.getMetadata();
        var annotations =
                new LinkedHashMap<>(Optional.ofNullable(meta.getAnnotations()).orElse(Map.of()));
        annotations.put(SCHEDULED, time.format(DateTimeFormatter.ISO_OFFSET_DATE_TIME));
        return new V1Job()
                .metadata(seen.childMeta(String.valueOf(time.toEpochSecond() / 60))
                        .labels(meta.getLabels())
                        .annotations(annotations))
                .spec(template.getSpec());
    }

    private static V1CronJobStatus status(List<V1Job> active, List<V1Job> jobs, Optional<Instant> last) {
        var status = new V1CronJobStatus()
                .lastScheduleTime(
                        last.map(time -> time.atOffset(ZoneOffset.UTC)).orElse(null))
                .lastSuccessfulTime(jobs.stream()
                        .filter(job -> finished(job, "Complete"))
                        .map(job -> job.getStatus().getCompletionTime())
                        .filter(Objects::nonNull)
                        .max(Comparator.naturalOrder())
                        .orElse(null));
        active.forEach(job -> status.addActiveItem(new V1ObjectReference()
                .apiVersion("batch/v1")
                .kind("Job")
                .namespace(job.getMetadata().getNamespace())
                .name(job.getMetadata().getName())
                .uid(job.getMetadata().getUid())));
        return status;
    }
}
