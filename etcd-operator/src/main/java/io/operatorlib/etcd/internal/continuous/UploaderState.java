package io.operatorlib.etcd.internal.continuous;

import io.operatorlib.Observed;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.backup.SnapshotSource;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the uploader of a backup has last reported, without the figures that differ at each poll.
 *
 * @param pod the name of the pod that was asked; empty if none runs
 * @param lagSeconds rounded down to whole minutes
 * @param storedCluster the ID of the cluster that it watches; null until the store has a snapshot that the changes follow
 */
record UploaderState(
        String pod,
        List<BackupStatus.Period> periods,
        long lagSeconds,
        @Nullable String storedCluster,
        List<String> neededKeys,
        List<String> missingKeys,
        ProgramResult.@Nullable Failed failure,
        @Nullable Instant lastVerified) {
    /** An uploader stores changes every ten seconds. A lag below this is usual, and counts as none. */
    static final Duration LAGGING = Duration.ofMinutes(1);

    /** Each poll of a cluster with writes changes the status. */
    private static final Duration STEADY = Duration.ofSeconds(30);

    private static final Duration AWAITED = Duration.ofSeconds(3);

    /** For a poll that has nobody to ask. A reconcile shortens the interval at once. */
    static final Duration UNNEEDED = Duration.ofDays(1);

    static UploaderState poll(Observed<BackupSpec, BackupStatus> seen, Uploaders uploaders) {
        return UploaderPod.findNewest(seen)
                .filter(UploaderPod::runs)
                .map(pod -> of(pod.name(), pod.ask(uploaders)))
                .orElseGet(() -> new UploaderState("", List.of(), 0, null, List.of(), List.of(), null, null));
    }

    private static UploaderState of(String pod, UploaderReport report) {
        String reason = report.reason();
        return new UploaderState(
                pod,
                report.periods().stream()
                        .skip(Math.max(0, report.periods().size() - UploaderReport.MAX_PERIODS))
                        .map(period -> new BackupStatus.Period(
                                parse(period.from()),
                                parse(period.until()),
                                period.fromRevision(),
                                period.toRevision()))
                        .toList(),
                report.lagSeconds() - report.lagSeconds() % LAGGING.toSeconds(),
                report.storedRevision() > 0 ? report.clusterId() : null,
                report.neededKeys(),
                report.missingKeys(),
                reason == null
                        ? null
                        : new ProgramResult.Failed(
                                ProgramResult.REASON.matcher(reason).matches() ? reason : ProgramResult.NO_RESULT,
                                Objects.requireNonNullElse(report.message(), "the uploader gave no message")),
                parse(report.lastVerified()));
    }

    private static @Nullable Instant parse(@Nullable String time) {
        return time == null ? null : Instant.parse(time);
    }

    /** False also if the answer is from before a restore, or if the uploader has not noticed that yet. */
    boolean isRestorable(Observed<BackupSpec, BackupStatus> seen) {
        return storedCluster != null && SnapshotSource.of(seen).hasClusterId(storedCluster);
    }

    static Duration interval(Observed<BackupSpec, BackupStatus> seen) {
        return UploaderPod.findNewest(seen)
                .filter(UploaderPod::runs)
                .map(pod -> find(seen, pod)
                                .filter(state -> state.isRestorable(seen))
                                .isPresent()
                        ? STEADY
                        : AWAITED)
                .orElse(UNNEEDED);
    }

    /** What this pod has answered to the last poll; empty if it was not asked, or has not answered. */
    static Optional<UploaderState> find(Observed<?, ?> seen, UploaderPod pod) {
        return seen.externalState(UploaderState.class)
                .known()
                .filter(state -> pod.runs() && state.pod().equals(pod.name()));
    }
}
