package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Takes the snapshots that a cluster requests of a backup, beside those of the backup's own spec. Each {@link SnapshotRequest} gets
 * one Job, which is deleted when the request has its snapshot or is gone.
 */
final class RequestedSnapshots {
    /** A Job has tried four times when it fails. The next one begins this long after it began. */
    static final Duration RETRY = Duration.ofMinutes(5);

    private final Observed<BackupSpec, BackupStatus> seen;
    private final SnapshotSource source;
    private final BackupResources resources;
    private final List<SnapshotRequest> open;
    private final List<BackupJob> jobs;

    RequestedSnapshots(Observed<BackupSpec, BackupStatus> seen, SnapshotSource source, BackupResources resources) {
        this.seen = seen;
        this.source = source;
        this.resources = resources;
        this.open = seen.watched(SnapshotRequest.class).stream()
                .filter(request -> request.snapshot().isEmpty())
                .toList();
        this.jobs = seen.watched(BackupJob.class).stream()
                .filter(BackupJob::requested)
                .toList();
    }

    /** Tells all clusters that wait why this backup takes no snapshot. */
    Plan<BackupStatus> refuse(Plan<BackupStatus> before, String problem) {
        var plan = before;
        for (var request : open) {
            plan = request.recordProblem(plan, problem);
        }
        return plan;
    }

    /** @param prepare adds what the pods of a Job need */
    Plan<BackupStatus> take(Plan<BackupStatus> before, UnaryOperator<Plan<BackupStatus>> prepare) {
        var plan = before;
        for (var job : jobs) {
            boolean needed = open.stream().map(this::jobName).anyMatch(job.name()::equals);
            plan = needed || job.terminating() ? plan : plan.delete(job.named());
        }
        for (var request : open) {
            String name = jobName(request);
            var job = jobs.stream().filter(any -> any.name().equals(name)).findFirst();
            if (!request.cluster().equals(source.name())) {
                plan = request.recordProblem(
                        plan, "it is a backup of " + source.name() + ": name one of " + request.cluster());
            } else if (job.isEmpty()) {
                plan = prepare.apply(report(plan, request, List.of())).create(resources.requestedJob(name));
            } else {
                plan = answer(plan, request, job.get());
            }
        }
        return plan;
    }

    /** A corrected spec gets another Job at once. */
    private String jobName(SnapshotRequest request) {
        return BackupNames.job(
                seen.meta(), request.uid() + seen.meta().uid() + seen.meta().generation());
    }

    private Plan<BackupStatus> answer(Plan<BackupStatus> plan, SnapshotRequest request, BackupJob job) {
        var stored = new BackupReport(seen, List.of(job), Optional.empty())
                .findSnapshots(job)
                .findFirst();
        if (stored.isPresent()) {
            var snapshot = stored.get();
            // an unverified snapshot is not repeated: each attempt would add one to the store
            return snapshot.verified()
                    ? request.recordSnapshot(plan, snapshot.key(), seen.now())
                    : request.recordProblem(
                            plan,
                            snapshot.key() + " is not verified (" + snapshot.verification() + "): delete the Job "
                                    + job.name() + " to try again");
        }
        var reported = job.complete()
                ? request.recordProgress(plan, "the result of the Job " + job.name() + " has not been read")
                : report(plan, request, List.of(job));
        var overdue = job.madeAt().plus(BackupReport.START);
        if (!job.finished() && overdue.isAfter(seen.now())) {
            return reported.and(Plan.<BackupStatus>withoutStatus().requeueAfter(Duration.between(seen.now(), overdue)));
        }
        if (!job.finished() || job.terminating()) {
            return reported;
        }
        var due = job.madeAt().plus(RETRY);
        // the result of a complete Job is in its pod, whose last event may still be on its way
        boolean hasPod =
                seen.watched(BackupPod.class).stream().anyMatch(pod -> pod.job().equals(job.uid()) && !pod.ended());
        if (job.complete() && hasPod) {
            return reported;
        }
        return due.isAfter(seen.now())
                ? reported.requeueAfter(Duration.between(seen.now(), due))
                : reported.delete(job.named());
    }

    private Plan<BackupStatus> report(Plan<BackupStatus> plan, SnapshotRequest request, List<BackupJob> job) {
        var ready = new BackupReport(seen, job, Optional.empty()).ready();
        return BackupReport.isFailure(ready)
                ? request.recordProblem(plan, ready.message())
                : request.recordProgress(plan, ready.message());
    }
}
