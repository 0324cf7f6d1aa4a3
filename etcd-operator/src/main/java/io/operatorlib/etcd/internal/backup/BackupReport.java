package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the results of Jobs as status, conditions and Events. */
final class BackupReport {
    static final String VERIFIED = "Verified";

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
    Plan<BackupStatus> blocked(String reason, String message) {
        return Plan.of(status())
                .condition(Condition.ready(false, reason, message))
                .warningEvent(reason, message);
    }

    /** A plan that only reports. */
    Plan<BackupStatus> plan() {
        var status = status();
        var ready = ready(status);
        var plan = Plan.of(status).condition(ready);
        var snapshot = status.snapshot();
        if (snapshot != null) {
            plan = plan.condition(verified(snapshot))
                    .event("SnapshotStored", "stored " + snapshot.key() + ", revision " + snapshot.revision());
        }
        return isFailure(ready) ? plan.warningEvent(ready.reason(), ready.message()) : plan;
    }

    static boolean isFailure(Condition ready) {
        return ready.status() == Condition.Status.FALSE && !Waiting.REASONS.contains(ready.reason());
    }

    /** Reasons of a backup that is under way. */
    private static final class Waiting {
        static final String RUNNING = "Running";
        static final String SCHEDULED = "Scheduled";
        static final Set<String> REASONS = Set.of(RUNNING, SCHEDULED);
    }

    private static Condition verified(BackupStatus.Snapshot snapshot) {
        String how = snapshot.verification();
        return snapshot.verified()
                ? Condition.of(
                        VERIFIED, true, "SameContent", how == null ? "the snapshot has the cluster's content" : how)
                : Condition.of(
                        VERIFIED, false, "NotCompared", how == null ? "the snapshot was not compared with etcd" : how);
    }

    private BackupStatus status() {
        var before = seen.status();
        var stored = Stream.concat(
                        before.flatMap(status -> Optional.ofNullable(status.snapshot())).stream(),
                        jobs.stream().flatMap(this::stored))
                .toList();
        var last = stored.stream().max(Comparator.comparing(BackupReport::time)).orElse(null);
        var verified = Stream.concat(
                        before.flatMap(status -> Optional.ofNullable(status.lastVerified())).stream(),
                        stored.stream().filter(BackupStatus.Snapshot::verified).map(BackupReport::time))
                .max(Comparator.naturalOrder())
                .orElse(null);
        return new BackupStatus(
                last,
                verified,
                cron.orElse(null),
                jobs.isEmpty() ? null : jobs.get(jobs.size() - 1).name());
    }

    private static Instant time(BackupStatus.Snapshot snapshot) {
        return Objects.requireNonNullElse(snapshot.takenAt(), Instant.EPOCH);
    }

    Stream<BackupStatus.Snapshot> stored(BackupJob job) {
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
        return ready(status());
    }

    private Condition ready(BackupStatus status) {
        if (seen.lastOutcome() instanceof Outcome.Failed failed && failed.refused()) {
            return Condition.ready(
                    false, "ObjectRefused", "the API server refuses " + failed.step() + ": " + failed.message());
        }
        var last = last();
        if (last == null) {
            return cron.isPresent()
                    ? Condition.ready(
                            false, Waiting.SCHEDULED, "the first snapshot is taken at the next time of " + cron.get())
                    : Condition.ready(false, Waiting.RUNNING, "the snapshot begins");
        }
        if (last.complete()) {
            return Condition.ready(true, "SnapshotStored", success(last, status));
        }
        var failure = failure(last);
        if (last.failure() != null) {
            return failure.map(result -> Condition.ready(false, result.reason(), result.message()))
                    .orElseGet(() -> Condition.ready(
                            false, ProgramResult.NO_RESULT, "the Job " + last.name() + " failed: " + last.failure()));
        }
        var trouble = pods(last)
                .map(BackupPod::trouble)
                .filter(text -> !text.isEmpty())
                .findFirst();
        if (trouble.isPresent()) {
            return Condition.ready(false, "PodNotRunning", "the pod of the Job " + last.name() + ": " + trouble.get());
        }
        return failure.map(result ->
                        Condition.ready(false, result.reason(), result.message() + " (the Job tries it again)"))
                .orElseGet(
                        () -> Condition.ready(false, Waiting.RUNNING, "the Job " + last.name() + " takes a snapshot"));
    }

    /** The newest Job with a result; the newest of all if none has one. */
    private @Nullable BackupJob last() {
        var finished = jobs.stream().filter(BackupJob::finished).toList();
        var candidates = finished.isEmpty() ? jobs : finished;
        return candidates.isEmpty() ? null : candidates.get(candidates.size() - 1);
    }

    private Optional<ProgramResult.Failed> failure(BackupJob job) {
        return results(job).stream()
                .filter(ProgramResult.Failed.class::isInstance)
                .map(ProgramResult.Failed.class::cast)
                .reduce((first, second) -> second);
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
