package io.operatorlib.etcd.internal.restore.seed;

import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One pod's attempt to restore a snapshot: why it fails, and whether that may pass.
 *
 * <p>The kubelet repeats a failed init container. etcdutl then finds its own remains, and reports those instead of the cause. So its
 * first failure is kept in an annotation, and the attempt is repeated in a new pod.
 */
public record RestoreAttempt(PodView pod) {
    private static final String FIRST_FAILURE = EtcdCluster.GROUP + "/restore-failure";

    /** Between two pods, each of which fetches the snapshot. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    /** Causes that pass without a user. Any other one is a refusal. */
    private static final Set<String> PASSING = Set.of(
            Reason.StoreUnavailable.name(),
            Reason.EtcdUnreachable.name(),
            Reason.Timeout.name(),
            Reason.Interrupted.name(),
            ProgramResult.NO_RESULT);

    private static final String NOT_RUNNING = "PodNotRunning";

    private Optional<PodView.RestoreStep> failedStep() {
        return pod.restoreSteps().stream()
                .filter(step -> !step.complete() && !step.result().isEmpty())
                .findFirst();
    }

    private boolean failsIn(String container) {
        return failedStep().filter(step -> step.name().equals(container)).isPresent();
    }

    /** Why the pod does not run; empty if nothing is wrong. */
    public Optional<ProgramResult.Failed> failure() {
        String reason = pod.restoreFailure().orElse(NOT_RUNNING);
        if (failsIn(InitialData.RESTORE) && pod.annotations().containsKey(FIRST_FAILURE)) {
            return Optional.of(
                    new ProgramResult.Failed(reason, pod.annotations().get(FIRST_FAILURE)));
        }
        String keys = reason.equals(Reason.KeyMissing.name())
                ? ". Without spec.encryption, it takes the keys of an EtcdBackup of the cluster, whose condition KeysAvailable names a missing Secret"
                : "";
        String advice = failsIn(InitialData.FINISH) && !reason.equals(ProgramResult.NO_RESULT)
                ? ". That was the snapshot of the present data" + keys
                        + ". To restore without that snapshot, set spec.keepPresentData to false"
                : "";
        return pod.trouble().map(text -> new ProgramResult.Failed(reason, text + advice));
    }

    /** Tells whether a step runs, or has ended after this time. */
    public boolean hasWorkedSince(Instant time) {
        return !pod.terminating()
                && pod.restoreSteps().stream()
                        .anyMatch(step -> step.running() || step.endedAt().isAfter(time));
    }

    /** Tells whether a step that last failed before this time runs again. That is of no use for etcdutl. */
    public boolean retriesFailureBefore(Instant time) {
        return !failsIn(InitialData.RESTORE)
                && failedStep()
                        .filter(step -> step.running() && step.endedAt().isBefore(time))
                        .isPresent();
    }

    /** The failure, if only a user can end it. */
    public Optional<ProgramResult.Failed> refusal() {
        return failure().filter(failed -> failedStep().isPresent() && !PASSING.contains(failed.reason()));
    }

    /**
     * The steps after a failure of etcdutl; none if it has not failed.
     *
     * @param repeat adds the step after which there is a new pod
     */
    public <S> Plan<S> repeat(Plan<S> plan, Instant now, UnaryOperator<Plan<S>> repeat) {
        if (!failsIn(InitialData.RESTORE) || pod.terminating()) {
            return plan;
        }
        if (!pod.annotations().containsKey(FIRST_FAILURE)) {
            String cause = pod.trouble().orElseThrow();
            return plan.patch(pod.named(), BootstrapRecord.annotate(FIRST_FAILURE, cause))
                    .warningEvent("RestoreFailed", cause);
        }
        var due = pod.madeAt().plus(PAUSE);
        return now.isBefore(due) ? plan.requeueAfter(Duration.between(now, due)) : repeat.apply(plan);
    }

    /** The revision with which the member goes on: the planned one, unless the snapshot has a higher one. */
    public long revision(long planned) {
        return findFetched()
                .map(ProgramResult.Stored::revision)
                .map(snapshot -> Revisions.ofSnapshot(snapshot, planned))
                .orElse(planned);
    }

    /** What the pod has fetched; empty if it has not reported that. */
    public Optional<ProgramResult.Stored> findFetched() {
        return pod.restoreSteps().stream()
                .filter(step -> step.name().equals(InitialData.FETCH))
                .flatMap(step -> ProgramResult.read(step.result()) instanceof ProgramResult.Stored stored
                        ? Stream.of(stored)
                        : Stream.<ProgramResult.Stored>empty())
                .findFirst();
    }
}
