package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.shared.RefusedObject;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the results of Jobs as status, conditions and Events. */
public final class BackupReport {
    static final String VERIFIED = "Verified";
    static final String HIBERNATED = "ClusterHibernated";

    /** A reason, and a phase. */
    static final String SUSPENDED = "Suspended";

    /** A pod starts within seconds. One that is refused, or whose volume cannot be mounted, tells that in Events only. */
    static final Duration START = Duration.ofSeconds(45);

    /** A time that is further in the future is from a wrong clock. */
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(5);

    private final Observed<BackupSpec, BackupStatus> seen;
    private final List<BackupJob> jobs;
    private final Optional<String> cron;

    /**
     * A report about Jobs.
     *
     * @param jobs in the order of their creation
     * @param cron the cron expression by which further ones are made
     */
    BackupReport(Observed<BackupSpec, BackupStatus> seen, List<BackupJob> jobs, Optional<String> cron) {
        this.seen = seen;
        this.jobs = jobs;
        this.cron = cron;
    }

    /** A plan that only reports why nothing is done until a user acts. */
    Plan<BackupStatus> reportBlock(String reason, String message) {
        return report(status(), Condition.ready(false, reason, message)).warningEvent(reason, message);
    }

    /** A plan that only reports what the first Job waits for. */
    Plan<BackupStatus> reportWait(String message) {
        return report(status(), Condition.ready(false, Waiting.PENDING, message));
    }

    /**
     * A plan that only reports.
     *
     * @param suspended why the schedule makes no Jobs; empty if it does
     */
    Plan<BackupStatus> plan(Optional<String> suspended) {
        var status = status();
        var due = seen.owned(V1CronJob.class).stream()
                .filter(_ -> cron.isPresent() && suspended.isEmpty())
                .findFirst()
                .flatMap(cronJob -> DueJob.of(cronJob, jobs));
        var ready = refusal()
                .or(() -> suspended.map(why -> Condition.ready(true, SUSPENDED, "no snapshots are taken: " + why)))
                .orElseGet(() -> unlessMissed(ready(status), due));
        var plan = report(status, ready);
        var overdue = Stream.concat(
                        jobs.stream().flatMap(job -> waitsSince(job).stream()), due.flatMap(DueJob::at).stream())
                .map(since -> since.plus(START))
                .filter(seen.now()::isBefore)
                .min(Comparator.naturalOrder());
        if (overdue.isPresent()) {
            plan = plan.requeueAfter(Duration.between(seen.now(), overdue.get()));
        }
        plan = describeVerification(status).map(plan::condition).orElse(plan);
        var snapshot = status.snapshot();
        if (snapshot != null) {
            plan = plan.event("SnapshotStored", "stored " + snapshot.key() + ", revision " + snapshot.revision());
        }
        return isFailure(ready) ? plan.warningEvent(ready.reason(), ready.message()) : plan;
    }

    /** The dry run for the newest Job whose pod is overdue, or else for an overdue Job. It may fail, so it ends a plan. */
    Plan<BackupStatus> probe() {
        var overdue = seen.now().minus(START);
        return jobs.stream()
                .filter(job -> pods(job).findAny().isEmpty()
                        && waitsSince(job)
                                .filter(since -> !since.isAfter(overdue))
                                .isPresent())
                .max(Comparator.comparing(BackupJob::madeAt))
                .map(job -> AdmissionProbe.tryPod(seen, job))
                .or(() -> seen.owned(V1CronJob.class).stream()
                        .filter(cronJob -> DueJob.of(cronJob, jobs)
                                .flatMap(DueJob::at)
                                .filter(at -> !at.isAfter(overdue))
                                .isPresent())
                        .findFirst()
                        .map(cronJob -> AdmissionProbe.tryJob(seen, cronJob)))
                .orElseGet(Plan::withoutStatus);
    }

    private static Plan<BackupStatus> report(BackupStatus status, Condition ready) {
        return Plan.of(status.inPhase(phase(ready))).condition(ready);
    }

    /** Makes a report not ready for a cause besides the snapshots, unless these have a failure of their own. */
    public static Plan<BackupStatus> addShortfall(Plan<BackupStatus> plan, String reason, String message) {
        if (plan.conditions().stream().anyMatch(any -> any.type().equals(Condition.READY) && isFailure(any))) {
            return plan;
        }
        var ready = Condition.ready(false, reason, message);
        var reported = plan.and(report(Objects.requireNonNull(plan.status()), ready));
        return isFailure(ready) ? reported.warningEvent(reason, message) : reported;
    }

    /** Counts a verified snapshot that no Job has taken, if it is the newest one. */
    public static Plan<BackupStatus> addVerified(Plan<BackupStatus> plan, Instant takenAt, Instant now) {
        var status = Objects.requireNonNull(plan.status());
        if (!takenAt.isAfter(Objects.requireNonNullElse(status.lastVerified(), Instant.EPOCH))
                || takenAt.isAfter(now.plus(CLOCKS_DIFFER))) {
            return plan;
        }
        var next = status.verifiedAt(takenAt);
        return plan.and(Plan.of(next).condition(describeVerification(next).orElseThrow()));
    }

    private static String phase(Condition ready) {
        if (ready.reason().equals(SUSPENDED) || ready.reason().equals(HIBERNATED)) {
            return SUSPENDED;
        }
        if (isFailure(ready)) {
            return "Failing";
        }
        return ready.status() == Condition.Status.TRUE ? "Working" : "Waiting";
    }

    static boolean isFailure(Condition ready) {
        return ready.status() == Condition.Status.FALSE && !Waiting.REASONS.contains(ready.reason());
    }

    /** Reasons of a backup that is under way. */
    static final class Waiting {
        static final String RUNNING = "Running";
        static final String PENDING = "Pending";
        static final String SCHEDULED = "Scheduled";
        static final Set<String> REASONS = Set.of(PENDING, RUNNING, SCHEDULED);
    }

    /** Of the newest snapshot, which is the uploader's if it is later than that of the Jobs; empty if there is none. */
    private static Optional<Condition> describeVerification(BackupStatus status) {
        var snapshot = Optional.ofNullable(status.snapshot());
        var verified = status.lastVerified();
        return verified != null
                        && verified.isAfter(snapshot.map(BackupReport::time).orElse(Instant.EPOCH))
                ? Optional.of(Condition.of(
                        VERIFIED, true, "SameContent", "the uploader's snapshot has the cluster's content"))
                : snapshot.map(BackupReport::describeVerification);
    }

    private static Condition describeVerification(BackupStatus.Snapshot snapshot) {
        String how = snapshot.verification();
        return snapshot.verified()
                ? Condition.of(
                        VERIFIED, true, "SameContent", how == null ? "the snapshot has the cluster's content" : how)
                : Condition.of(
                        VERIFIED, false, "NotCompared", how == null ? "the snapshot was not compared with etcd" : how);
    }

    private BackupStatus status() {
        var before = seen.status();
        var results = jobs.stream().flatMap(this::findSnapshots).toList();
        // a snapshot from a node whose clock was ahead must not stay the last one
        var future = seen.now().plus(CLOCKS_DIFFER);
        var limit = !results.isEmpty() && time(results.getLast()).isBefore(future) ? future : Instant.MAX;
        var stored = Stream.concat(before.map(BackupStatus::snapshot).stream(), results.stream())
                .filter(snapshot -> time(snapshot).isBefore(limit))
                .toList();
        var last = stored.stream().max(Comparator.comparing(BackupReport::time)).orElse(null);
        var verified = Stream.concat(
                        before.map(BackupStatus::lastVerified).filter(limit::isAfter).stream(),
                        stored.stream().filter(BackupStatus.Snapshot::verified).map(BackupReport::time))
                .max(Comparator.naturalOrder())
                .orElse(null);
        return new BackupStatus(
                last,
                verified,
                cron.orElse(null),
                jobs.isEmpty() ? null : jobs.getLast().name(),
                null,
                findKeys(last),
                null);
    }

    /** The keys that were reported with the last snapshot. Its pod may be gone. */
    private BackupStatus.@Nullable Keys findKeys(BackupStatus.@Nullable Snapshot last) {
        for (var job : jobs) {
            for (var result : results(job)) {
                if (last != null
                        && result instanceof ProgramResult.Stored stored
                        && stored.key().equals(last.key())) {
                    return KeyReport.read(stored);
                }
            }
        }
        return seen.status().map(BackupStatus::encryption).orElse(null);
    }

    private static Instant time(BackupStatus.Snapshot snapshot) {
        return Objects.requireNonNullElse(snapshot.takenAt(), Instant.EPOCH);
    }

    Stream<BackupStatus.Snapshot> findSnapshots(BackupJob job) {
        return results(job).stream()
                .filter(ProgramResult.Stored.class::isInstance)
                .map(ProgramResult.Stored.class::cast)
                .map(stored -> new BackupStatus.Snapshot(
                        stored.key(),
                        stored.sizeBytes(),
                        stored.revision(),
                        stored.sha256(),
                        stored.version(),
                        stored.takenAt(),
                        stored.verified(),
                        stored.verification()));
    }

    /** The results of the pods of a Job that have ended, in the order of their creation. */
    private List<ProgramResult> results(BackupJob job) {
        if (job.result().isPresent()) {
            return List.of(job.result().get());
        }
        return pods(job)
                .filter(BackupPod::ended)
                .map(pod -> ProgramResult.read(pod.message()))
                .toList();
    }

    private Stream<BackupPod> pods(BackupJob job) {
        return seen.watched(BackupPod.class).stream()
                .filter(pod -> pod.job().equals(job.uid()))
                .sorted(Comparator.comparing(BackupPod::madeAt).thenComparing(BackupPod::name));
    }

    Condition ready() {
        return refusal().orElseGet(() -> ready(status()));
    }

    /** Why the objects of this backup cannot be written. */
    private Optional<Condition> refusal() {
        return RefusedObject.ready(seen, "EtcdBackup").filter(_ -> !RefusedObject.isOfUploader(seen));
    }

    /** Reports a schedule that seems to work and gets no Job. */
    private Condition unlessMissed(Condition ready, Optional<DueJob> due) {
        if (due.isEmpty() || ready.status() != Condition.Status.TRUE) {
            return ready;
        }
        var at = due.get().at();
        if (at.isEmpty() && jobs.stream().allMatch(BackupJob::first)) {
            return Condition.ready(
                    false,
                    "JobNotCreated",
                    "the day of " + cron.orElseThrow() + " never comes: correct spec.schedule.cron");
        }
        return at.filter(time -> !seen.now().isBefore(time.plus(START)))
                .map(time -> Condition.ready(
                        false,
                        "JobNotCreated",
                        "the CronJob has created no Job for " + time + ": "
                                + AdmissionProbe.findRefusal(
                                                seen, "Job", due.get().cronJob())
                                        .orElse("a quota or a policy may refuse it. kubectl describe cronjob "
                                                + due.get().cronJob() + " shows the cause")))
                .orElse(ready);
    }

    /** A Job that is under way counts if it is in trouble; otherwise the last one that has finished. */
    private Condition ready(BackupStatus status) {
        var newestFirst = new ArrayList<>(jobs);
        Collections.reverse(newestFirst);
        return newestFirst.stream()
                .flatMap(job -> job.finished() ? Stream.of(describeEnd(job, status)) : trouble(job).stream())
                .findFirst()
                .orElseGet(this::withoutResult);
    }

    private Condition withoutResult() {
        if (cron.isPresent() && !seen.owned(V1CronJob.class).isEmpty()) {
            return Condition.ready(
                    true, Waiting.SCHEDULED, "the next snapshot is taken at the next time of " + cron.get());
        }
        if (!jobs.isEmpty()) {
            return Condition.ready(
                    false, Waiting.RUNNING, "the Job " + jobs.getLast().name() + " takes a snapshot");
        }
        return cron.isPresent()
                ? Condition.ready(false, Waiting.SCHEDULED, "the CronJob is being created")
                : Condition.ready(false, Waiting.RUNNING, "the snapshot begins");
    }

    private Condition describeEnd(BackupJob job, BackupStatus status) {
        if (!job.complete()) {
            return failure(job)
                    .map(result -> Condition.ready(false, result.reason(), result.message()))
                    .orElseGet(() -> Condition.ready(
                            false, ProgramResult.NO_RESULT, "the Job " + job.name() + " failed: " + job.failure()));
        }
        String success = success(job, status);
        var result = results(job).stream()
                .filter(ProgramResult.Stored.class::isInstance)
                .map(ProgramResult.Stored.class::cast)
                .findFirst();
        return result.map(ProgramResult.Stored::retentionFailure)
                .map(
                        why -> Condition.ready(
                                false,
                                "RetentionFailed",
                                success + ", but older ones stay: " + why
                                        + ". If the store deletes them by its own rules, remove spec.schedule.keep and maxAgeDays"))
                .orElseGet(() -> Condition.ready(
                        true,
                        "SnapshotStored",
                        success
                                + result.map(ProgramResult.Stored::warning)
                                        .map("; "::concat)
                                        .orElse("")));
    }

    /** What keeps a Job that has not finished from its snapshot. */
    private Optional<Condition> trouble(BackupJob job) {
        var ofPod = pods(job)
                .map(BackupPod::trouble)
                .filter(text -> !text.isEmpty())
                .findFirst();
        return ofPod.map(text -> notRunning("the pod of the Job " + job.name() + ": " + text))
                .or(() -> waitsSince(job)
                        .filter(since -> !seen.now().isBefore(since.plus(START)))
                        .map(_ -> notRunning(notStarted(job))))
                .or(() -> failure(job)
                        .map(result -> Condition.ready(
                                false, result.reason(), result.message() + " (the Job tries it again)")));
    }

    private static Condition notRunning(String message) {
        return Condition.ready(false, "PodNotRunning", message);
    }

    /** Since when a Job waits for its first pod, or for a pod to start; empty if it does not. */
    private Optional<Instant> waitsSince(BackupJob job) {
        if (job.finished() || job.terminating()) {
            return Optional.empty();
        }
        return pods(job).findAny().isEmpty()
                ? Optional.of(job.madeAt())
                : pods(job).filter(pod -> !pod.started()).map(BackupPod::madeAt).findFirst();
    }

    private String notStarted(BackupJob job) {
        return pods(job)
                .filter(pod -> !pod.started())
                .findFirst()
                .map(pod -> "the pod of the Job " + job.name() + " has not started: " + suspects()
                        + ". kubectl describe pod " + pod.name() + " shows the cause")
                .or(() -> AdmissionProbe.findRefusal(seen, "Pod", job.name())
                        .map(why -> "the API server refuses the pod of the Job " + job.name() + ": " + why
                                + (cron.isPresent() && !job.first()
                                        ? ". If you correct the EtcdBackup, also delete this Job, which keeps its settings"
                                        : "")))
                .orElse("the Job " + job.name()
                        + " has no pod: a quota or a policy may refuse it, or its ServiceAccount"
                        + " may be missing. kubectl describe job " + job.name() + " shows the cause");
    }

    /** What a pod of this backup needs before it starts. */
    private String suspects() {
        var volume = seen.spec().volume();
        return volume == null
                ? "a Secret may be missing"
                : "the PersistentVolumeClaim " + volume.claimName()
                        + " may be missing or in use on another node, or a Secret may be missing";
    }

    private Optional<ProgramResult.Failed> failure(BackupJob job) {
        return results(job).stream()
                .filter(ProgramResult.Failed.class::isInstance)
                .map(ProgramResult.Failed.class::cast)
                .reduce((_, second) -> second);
    }

    private String success(BackupJob job, BackupStatus status) {
        var snapshot = status.snapshot();
        return snapshot == null
                ? "the Job " + job.name()
                        + " has stored a snapshot, and its pod was deleted before the operator read the"
                        + " result: the store has the details beside the snapshot"
                : "the last snapshot is " + snapshot.key();
    }
}
