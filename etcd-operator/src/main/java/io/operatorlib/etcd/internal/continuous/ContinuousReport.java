package io.operatorlib.etcd.internal.continuous;

import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.BackupReport;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.backup.KeyReport;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.backup.shared.RefusedObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Adds the state of the uploader to the report about the snapshots of a backup.
 *
 * <p><b>Guarantees.</b> The condition {@code Continuous} is true only if a pod with the declared settings has answered that the
 * store is up to date with the present etcd cluster. Unless the backup is suspended, {@code Ready} is never better than that.
 */
record ContinuousReport(Observed<BackupSpec, BackupStatus> seen, Plan<BackupStatus> snapshots) {
    private static final String CONDITION = "Continuous";

    /** A former pod takes up to 30 seconds to stop, and a new one some more to listen. */
    private static final Duration START = Duration.ofMinutes(1);

    Plan<BackupStatus> reportSuspension(String why) {
        return addStatus(
                Condition.of(CONDITION, false, "Suspended", "no changes are stored: " + why), Optional.empty());
    }

    Plan<BackupStatus> reportWait(String message) {
        return reportFailure("Pending", message);
    }

    Plan<BackupStatus> reportFailure(String reason, String message) {
        return notReady(reason, message, Optional.empty());
    }

    /**
     * The report while an uploader should run.
     *
     * @param pod the one with the declared settings
     * @param since when these were declared
     */
    Plan<BackupStatus> reportUploader(Optional<UploaderPod> pod, Instant since) {
        String name = BackupNames.uploader(seen.meta());
        if (pod.isPresent()) {
            return UploaderState.find(seen, pod.get())
                    .map(this::reportAnswer)
                    .orElseGet(() -> reportSilence(pod.get()));
        }
        var refusal = RefusedObject.ready(seen, "EtcdBackup").filter(_ -> RefusedObject.isOfUploader(seen));
        if (refusal.isPresent()) {
            return reportFailure(refusal.get().reason(), refusal.get().message());
        }
        return isStarting(since)
                ? reportWait("the uploader is starting")
                : reportFailure(
                        "PodNotRunning",
                        "the Deployment " + name + " has no pod with the present settings: a quota or a policy may"
                                + " refuse it. kubectl describe deployment " + name + " shows the cause");
    }

    private boolean isStarting(Instant since) {
        return seen.now().isBefore(since.plus(START));
    }

    private Plan<BackupStatus> reportSilence(UploaderPod pod) {
        if (!pod.runs() && (!pod.trouble().isEmpty() || !isStarting(pod.madeAt()))) {
            return reportFailure(
                    pod.reason(),
                    "the pod " + pod.name() + " does not run: "
                            + (pod.trouble().isEmpty()
                                    ? "kubectl describe pod " + pod.name() + " shows the cause"
                                    : pod.trouble()));
        }
        if (pod.runs()
                && seen.externalState(UploaderState.class) instanceof ExternalState.Unknown<UploaderState> unknown) {
            if (unknown.pending()) { // the status stays as it is until the poll has ended
                return snapshots.withoutReports();
            }
            if (!isStarting(pod.madeAt())) {
                return reportFailure(
                        "UploaderUnreachable",
                        "the state of the pod " + pod.name() + " is unknown: " + unknown.reason()
                                + ". Network policies must let the operator reach its port " + Uploaders.PORT);
            }
        }
        return reportWait("the uploader is starting");
    }

    private Plan<BackupStatus> reportAnswer(UploaderState state) {
        var known = Optional.of(state).filter(any -> any.isRestorable(seen));
        var failure = state.failure();
        if (failure != null) {
            return notReady(failure.reason(), failure.message(), known);
        }
        if (known.isEmpty()) {
            return reportWait("the uploader waits for a snapshot that the changes can follow");
        }
        if (state.lagSeconds() > 0) {
            return notReady(
                    "Lagging",
                    "the store is more than " + UploaderState.LAGGING.toSeconds()
                            + " seconds behind the cluster: see the log of the pod " + state.pod(),
                    known);
        }
        return addStatus(Condition.of(CONDITION, true, "Uploading", "the store has the changes of the cluster"), known);
    }

    private Plan<BackupStatus> notReady(String reason, String message, Optional<UploaderState> state) {
        return BackupReport.addShortfall(
                addStatus(Condition.of(CONDITION, false, reason, message), state), reason, message);
    }

    /** Without a state, the last known periods and keys stay: they are needed most when the cluster is gone. */
    private Plan<BackupStatus> addStatus(Condition condition, Optional<UploaderState> state) {
        var status = Objects.requireNonNull(snapshots.status());
        var before = seen.status()
                .map(BackupStatus::continuous)
                .map(BackupStatus.Continuous::periods)
                .orElse(List.of());
        var periods = state.map(UploaderState::periods)
                .filter(now -> !withoutEnds(now).equals(withoutEnds(before)))
                .orElse(before);
        var next = status.with(new BackupStatus.Continuous(
                periods, state.map(UploaderState::lagSeconds).orElse(null)));
        var reported = snapshots.and(Plan.of(next)).condition(condition);
        var plan = state.map(UploaderState::lastVerified)
                .map(time -> BackupReport.addVerified(reported, time, seen.now()))
                .orElse(reported);
        return state.map(known -> KeyReport.add(plan, known.neededKeys(), known.missingKeys()))
                .or(() -> seen.status()
                        .map(BackupStatus::encryption)
                        .map(last -> KeyReport.add(plan, last.neededKeys(), last.missingKeys())))
                .orElse(plan);
    }

    /** The end of a period also moves while no client writes, which is worth no write of the status. */
    private static List<BackupStatus.Period> withoutEnds(List<BackupStatus.Period> periods) {
        return periods.stream()
                .map(period -> new BackupStatus.Period(period.from(), null, period.fromRevision(), period.toRevision()))
                .toList();
    }
}
