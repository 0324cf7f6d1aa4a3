package io.operatorlib.etcd.internal.backup;

import com.google.gson.Gson;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides what to do for one {@code EtcdBackup}.
 *
 * <p><b>Flow.</b> Without a schedule, one Job takes one snapshot; its name contains a hash of the spec, so that a corrected spec
 * gets another Job. With a schedule, a CronJob makes the Jobs, also while the operator does not run, and the {@link
 * FirstSnapshot} is taken at once. {@link BackupReport} adds the results that the pods of the Jobs left.
 *
 * <p><b>Guarantees.</b> No snapshot is ever deleted by this class; retention is a matter of the program that takes them. A spec
 * that cannot be carried out leaves the Jobs and the schedule as they are, except for the {@link PlainTextGuard}.
 */
public final class BackupReconciler {
    private static final Gson GSON = new Gson();

    private final Observed<BackupSpec, BackupStatus> seen;
    private final SnapshotSource source;
    private final BackupResources resources;
    private final List<BackupJob> jobs;

    private BackupReconciler(Observed<BackupSpec, BackupStatus> seen, String image) {
        this.seen = seen;
        this.source = SnapshotSource.of(seen);
        this.resources = new BackupResources(seen, source, image);
        this.jobs = seen.watched(BackupJob.class).stream()
                .filter(job -> seen.meta().uid().equals(job.annotations().get(BackupNames.BACKUP_UID)))
                .filter(job -> !job.requested())
                .sorted(Comparator.comparing(BackupJob::madeAt).thenComparing(BackupJob::name))
                .toList();
    }

    public static Plan<BackupStatus> plan(Observed<BackupSpec, BackupStatus> seen, OperatorImage image) {
        var first = PlainTextGuard.endPlainSchedule(seen).or(() -> PlainTextGuard.lift(seen));
        if (first.isPresent()) {
            return new BackupReport(seen, List.of(), Optional.empty())
                    .reportWait("the encryption is being changed")
                    .and(first.get());
        }
        var known = image.in(seen);
        var plan = LingeringSidecars.end(seen, new BackupReconciler(seen, known.orElse("")).plan(known.isEmpty()));
        // a Job that is being replaced needs no diagnosis
        return plan.deletes(KubernetesObject.class)
                ? plan
                : plan.and(new BackupReport(seen, seen.watched(BackupJob.class), Optional.empty()).probe());
    }

    private Plan<BackupStatus> plan(boolean withoutImage) {
        var requested = new RequestedSnapshots(seen, source, resources);
        var problem = BackupCheck.problem(seen.spec(), source);
        if (problem.isPresent()) {
            return requested.refuse(
                    report(jobs, Optional.empty()).reportBlock("SpecInvalid", problem.get()), problem.get());
        }
        if (withoutImage) {
            return requested.refuse(
                    report(jobs, Optional.empty()).reportBlock("OperatorImageUnknown", OperatorImage.UNKNOWN),
                    OperatorImage.UNKNOWN);
        }
        return requested.take(
                seen.spec().schedule() == null
                        ? planOnce()
                        : planSchedule(seen.spec().schedule()),
                this::prepare);
    }

    private BackupReport report(List<BackupJob> concerned, Optional<String> cron) {
        return new BackupReport(seen, concerned, cron);
    }

    private Plan<BackupStatus> planOnce() {
        String name = BackupNames.job(seen.meta(), GSON.toJson(seen.spec()));
        var current = jobs.stream().filter(job -> job.name().equals(name)).toList();
        var report = report(current, Optional.empty());
        if (current.isEmpty() && source.hibernated()) {
            return report.reportBlock(
                    BackupReport.HIBERNATED, "the cluster " + source.name() + " has no members: set its size");
        }
        if (current.isEmpty() && source.isStarting()) {
            return whileClusterStarts();
        }
        var plan = report.plan(Optional.empty());
        for (var cronJob : seen.owned(V1CronJob.class)) {
            plan = plan.delete(cronJob);
        }
        for (var job : jobs) {
            plan = job.name().equals(name) || job.terminating() ? plan : plan.delete(job.named());
        }
        return current.isEmpty() ? prepare(plan).create(resources.job(name)) : plan;
    }

    /**
     * A Job would use up its tries now. One whose pod never runs shows meanwhile whether a quota or a policy refuses the backup. It
     * comes after the pods of the members, which must not lose their place in a quota to it.
     */
    private Plan<BackupStatus> whileClusterStarts() {
        String name = BackupNames.job(seen.meta(), "trial " + GSON.toJson(seen.spec()));
        var trial = jobs.stream().filter(job -> job.name().equals(name)).findFirst();
        var waiting = report(List.of(), Optional.empty())
                .reportWait("the snapshot begins when the cluster " + source.name() + " has voting members");
        if (trial.isEmpty()) {
            return seen.watched(MemberEncryption.class).isEmpty()
                    ? waiting
                    : prepare(waiting).create(resources.trialJob(name));
        }
        boolean admitted = seen.watched(BackupPod.class).stream()
                .anyMatch(pod -> pod.job().equals(trial.get().uid()));
        return admitted || trial.get().finished()
                ? waiting
                : report(List.of(trial.get()), Optional.empty()).plan(Optional.empty());
    }

    private Plan<BackupStatus> planSchedule(BackupSpec.Schedule schedule) {
        String given = schedule.cron();
        String cron = given != null
                ? given
                : IntervalCron.of(
                        Duration.ofSeconds(Objects.requireNonNull(schedule.intervalSeconds())),
                        Objects.requireNonNullElse(seen.meta().creationTimestamp(), Instant.EPOCH));
        String zone = Objects.requireNonNullElse(schedule.timeZone(), "Etc/UTC");
        var suspended = Boolean.TRUE.equals(schedule.suspend())
                ? Optional.of("spec.schedule.suspend is true")
                : Optional.of("the cluster " + source.name() + " is hibernated").filter(_ -> source.hibernated());
        var first = new FirstSnapshot(
                seen, source, jobs.stream().filter(job -> !job.trial()).toList());
        var plan =
                report(first.jobsOfStore(), Optional.of(cron)).plan(suspended).and(RebuildCheck.plan(seen, source));
        for (var job : jobs) {
            plan = job.trial() && !job.terminating() ? plan.delete(job.named()) : plan;
        }
        var cronJob = first.addNote(DueJob.addStartTime(resources.cronJob(cron, zone, suspended.isPresent()), seen));
        return first.addTo(prepare(plan).apply(cronJob), resources, suspended.isPresent());
    }

    /** Adds what the pods of a Job need before they can start. */
    private Plan<BackupStatus> prepare(Plan<BackupStatus> before) {
        if (!before.applied(KubernetesObject.class).isEmpty()) {
            return before; // for another Job of this plan
        }
        var plan = seen.spec().serviceAccountName() == null ? before.apply(resources.serviceAccount()) : before;
        if (seen.spec().encryption() != null && source.isManaged()) {
            plan = plan.apply(PlainTextGuard.configMap(seen));
        }
        return source.resource().isPresent()
                ? plan.apply(resources.cluster(source.resource().get().json()))
                : plan;
    }
}
