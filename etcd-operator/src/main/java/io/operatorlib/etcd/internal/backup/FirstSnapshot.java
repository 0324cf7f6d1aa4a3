package io.operatorlib.etcd.internal.backup;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The snapshot that a schedule takes at once, so that a wrong bucket or credential shows now and not at the first scheduled time.
 *
 * <p><b>Flow.</b> Each Job notes its store. A <em>first Job</em> is created until some Job has a verified snapshot in the store of the
 * spec → the CronJob then notes that store, because Jobs and their pods are deleted. An edit of the store begins this again.
 *
 * <p><b>Guarantees.</b> A schedule that is not suspended is not ready before that snapshot. A continuous backup gets no first Job,
 * because its uploader takes a snapshot at once, for which {@code Ready} waits.
 */
final class FirstSnapshot {
    /** On a Job: the hash of its store. */
    static final String STORE = EtcdCluster.GROUP + "/store";

    /** On a first Job: the generation of its spec, a slash, and the number of the attempt. */
    static final String ATTEMPT = EtcdCluster.GROUP + "/first-snapshot";

    /** On a CronJob: the hash of the last store that has got a verified snapshot, or {@link #NONE}. */
    private static final String VERIFIED_STORE = EtcdCluster.GROUP + "/verified-store";

    private static final String NONE = "none";

    /** Each attempt that ends with an unverified snapshot adds one to the store. Members that have just joined need a second one. */
    private static final int MOST_UNVERIFIED = 3;

    private static final Gson GSON = new Gson();

    private final Observed<BackupSpec, BackupStatus> seen;
    private final SnapshotSource source;
    private final List<BackupJob> jobs;
    private final String store;
    private final String verifiedStore;

    /** @param jobs in the order of their creation */
    FirstSnapshot(Observed<BackupSpec, BackupStatus> seen, SnapshotSource source, List<BackupJob> jobs) {
        this.seen = seen;
        this.source = source;
        this.jobs = jobs;
        this.store = identifyStore(seen.spec(), source);
        this.verifiedStore = findVerifiedStore();
    }

    /** The hash is stored, so it must stay the same for the same spec. */
    static String identifyStore(BackupSpec spec, SnapshotSource source) {
        return BackupNames.hash(GSON.toJson(Arrays.asList(source.name(), spec.store(), spec.volume())));
    }

    private String findVerifiedStore() {
        if (jobs.stream()
                .filter(this::usesStore)
                .flatMap(job -> findSnapshot(job).stream())
                .anyMatch(BackupStatus.Snapshot::verified)) {
            return store;
        }
        return seen.owned(V1CronJob.class).stream()
                .findFirst()
                .map(cronJob -> BackupNames.map(
                                Objects.requireNonNull(cronJob.getMetadata()).getAnnotations())
                        .getOrDefault(VERIFIED_STORE, hasStoredWithoutNote(cronJob) ? store : NONE))
                .orElse(NONE);
    }

    /** The CronJob of an earlier release has no note. It needs no first snapshot if it has stored one where the spec says. */
    private boolean hasStoredWithoutNote(V1CronJob cronJob) {
        boolean hasSnapshot = seen.status().map(BackupStatus::snapshot).isPresent()
                || (cronJob.getStatus() != null && cronJob.getStatus().getLastSuccessfulTime() != null);
        return hasSnapshot
                && BackupResources.readArguments(cronJob)
                        .contains(SnapshotAccess.escape(seen.spec().access().url()));
    }

    private boolean usesStore(BackupJob job) {
        return store.equals(job.annotations().get(STORE));
    }

    private Optional<BackupStatus.Snapshot> findSnapshot(BackupJob job) {
        return new BackupReport(seen, List.of(job), Optional.empty())
                .findSnapshots(job)
                .findFirst();
    }

    /** The Jobs that tell whether the present store works. Those of earlier releases note no store. */
    List<BackupJob> jobsOfStore() {
        return jobs.stream()
                .filter(job -> usesStore(job) || !job.annotations().containsKey(STORE))
                .toList();
    }

    V1CronJob addNote(V1CronJob desired) {
        Objects.requireNonNull(desired.getMetadata()).putAnnotationsItem(VERIFIED_STORE, verifiedStore);
        return desired;
    }

    /** Adds the steps for the first snapshot to the plan of a schedule, and makes it not ready while that snapshot is missing. */
    Plan<BackupStatus> addTo(Plan<BackupStatus> before, BackupResources resources, boolean suspended) {
        boolean needed =
                !verifiedStore.equals(store) && !suspended && !seen.spec().isContinuous();
        var plan = before;
        for (var job : jobs) {
            plan = job.first() && !job.terminating() && isObsolete(job, needed) ? plan.delete(job.named()) : plan;
        }
        return needed ? take(plan, resources) : plan;
    }

    /** A finished first Job stays until a later Job has finished, because {@code Ready} has its result. The last attempt counts them all. */
    private boolean isObsolete(BackupJob job, boolean needed) {
        if (!usesStore(job) || !job.finished()) {
            return !usesStore(job) || readAttempt(job) == 0;
        }
        return jobs.subList(jobs.indexOf(job) + 1, jobs.size()).stream()
                .anyMatch(later -> later.finished() && usesStore(later) && (later.first() || !needed));
    }

    /** The number of a first Job, from 1; 0 if it was made from another spec, because a corrected spec gets a Job at once. */
    private int readAttempt(BackupJob job) {
        String attempt = job.annotations().getOrDefault(ATTEMPT, "");
        return attempt.matches(seen.meta().generation() + "/[0-9]{1,9}")
                ? Integer.parseInt(attempt.substring(attempt.indexOf('/') + 1))
                : 0;
    }

    private Plan<BackupStatus> take(Plan<BackupStatus> plan, BackupResources resources) {
        var running = jobs.stream()
                .filter(job -> usesStore(job) && !job.finished() && (!job.first() || readAttempt(job) > 0))
                .findFirst();
        if (running.isPresent()) {
            return reportRunning(plan, "the Job " + running.get().name() + " takes the first snapshot");
        }
        if (source.isStarting()) {
            return BackupReport.addShortfall(
                    plan,
                    BackupReport.Waiting.PENDING,
                    "the first snapshot begins when the cluster " + source.name() + " has voting members");
        }
        return jobs.stream()
                .filter(job -> readAttempt(job) > 0)
                .max(Comparator.comparingInt(this::readAttempt))
                .map(last -> repeat(plan, resources, last))
                .orElseGet(
                        () -> reportRunning(plan, "the first snapshot begins").create(render(resources, 1)));
    }

    /** No edit tells that a bucket was created or a Secret corrected, so a Job without a verified snapshot gets a successor. */
    private Plan<BackupStatus> repeat(Plan<BackupStatus> before, BackupResources resources, BackupJob last) {
        var unverified = findSnapshot(last);
        boolean givesUp = unverified.isPresent() && readAttempt(last) >= MOST_UNVERIFIED;
        var plan = unverified
                .map(snapshot -> BackupReport.addShortfall(
                        before,
                        "NotVerified",
                        snapshot.key() + " is stored, but not verified: " + snapshot.verification()
                                + (givesUp
                                        ? ". To try again before the next scheduled time, delete the Job " + last.name()
                                        : "")))
                .orElseGet(
                        () -> reportRunning(before, "the Job " + last.name() + " has left no snapshot that is known"));
        if (givesUp) {
            return plan;
        }
        var due = last.madeAt().plus(RequestedSnapshots.RETRY);
        return due.isAfter(seen.now())
                ? plan.and(Plan.<BackupStatus>withoutStatus().requeueAfter(Duration.between(seen.now(), due)))
                : plan.create(render(resources, readAttempt(last) + 1));
    }

    private V1Job render(BackupResources resources, int number) {
        String attempt = seen.meta().generation() + "/" + number;
        var job = resources.job(BackupNames.job(seen.meta(), seen.meta().uid() + " first " + attempt));
        Objects.requireNonNull(job.getMetadata()).putAnnotationsItem(ATTEMPT, attempt);
        return job;
    }

    /** A failure that the plan already reports stays. */
    private static Plan<BackupStatus> reportRunning(Plan<BackupStatus> plan, String message) {
        return BackupReport.addShortfall(plan, BackupReport.Waiting.RUNNING, message);
    }
}
