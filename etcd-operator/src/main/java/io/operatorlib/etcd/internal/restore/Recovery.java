package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import io.operatorlib.etcd.internal.restore.seed.UnchangedMembers;
import java.util.Optional;

/**
 * Keeps a <em>recovery</em>, which is a restore with {@code member} or {@code bestVolume}, from replacing a cluster that has accepted writes after the
 * copy was taken. A quorum is <em>ending</em> if it depends on members whose pods and claims are being deleted.
 *
 * <ol>
 *   <li>A recovery with {@code member} that first begins beside a quorum goes on in any case. The user has named the member to trust, as after a corruption.
 *   <li>Any other recovery waits for a quorum that is ending, and discards a copy that it has.
 *   <li>Any other quorum ends it.
 *   <li>A quorum can come and go between two polls. So the copy is also discarded if a member has a revision that is later than the copy's, and than that of
 *       each member at the beginning.
 * </ol>
 *
 * <p><b>Limits.</b> The last comparison precedes the write that replaces the cluster. A write that the old members accept after it is only on their volumes.
 */
record Recovery(RestoreTarget target, RestoreRequest request) {
    private static final ProgramResult.Failed NEEDLESS =
            new ProgramResult.Failed("ClusterHasQuorum", "the cluster has a quorum, so it needs no recovery");

    /** What happens instead of the beginning; empty if the restore may begin. */
    Optional<Plan<ClusterStatus>> findObstacle() {
        if (!(isGuarded() || namesMemberForTheFirstTime()) || !hasQuorum()) {
            return Optional.empty();
        }
        if (isQuorumEnding()) {
            return Optional.of(
                    request.hold("the recovery begins when the members that are being deleted have stopped"));
        }
        if (!namesMemberForTheFirstTime()) {
            return Optional.of(request.refuse(Plan.withoutStatus(), NEEDLESS));
        }
        // pods stay ready for some seconds after their quorum has gone
        return target.serving().isEmpty()
                ? Optional.of(
                        request.hold("most pods are ready, but the operator has not seen whether they have a quorum"))
                : Optional.empty();
    }

    /** The step that precedes the beginning. */
    Plan<ClusterStatus> recordStart() {
        if (namesMemberForTheFirstTime()) {
            return hasQuorum() ? request.recordQuorumAtStart() : recordRevision();
        }
        return isGuarded() ? recordRevision() : Plan.withoutStatus();
    }

    /** The step that precedes the discarding of a copy. The next copy is then not outdated by the same revision, even if its member lacks that. */
    Plan<ClusterStatus> recordRevision() {
        return request.recordRevisionAtStart(
                Math.max(findLatestRevision(), request.revisionAtStart().orElse(0L)));
    }

    /** Why a restore that has begun must end; empty if it need not. */
    Optional<ProgramResult.Failed> findRefusal() {
        return Optional.of(NEEDLESS).filter(_ -> isGuarded() && hasQuorum() && !isQuorumEnding());
    }

    /** Tells whether a restore that has begun must begin again. */
    boolean isOutdated(Optional<RestoreAttempt> attempt) {
        if (!isGuarded()) {
            return false;
        }
        return hasQuorum()
                ? isQuorumEnding()
                : attempt.flatMap(this::findLimit)
                        .filter(limit -> findLatestRevision() > limit)
                        .isPresent();
    }

    /** The step that precedes the write which replaces the cluster. */
    Plan<ClusterStatus> checkOnceMore(RestoreAttempt attempt) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return findLimit(attempt)
                .filter(_ -> isGuarded())
                .map(limit -> plan.run(new UnchangedMembers(target.record().clusterId(), limit)))
                .orElse(plan);
    }

    /** The latest revision that shows no write after the copy; empty until the copy is taken. */
    private Optional<Long> findLimit(RestoreAttempt attempt) {
        return attempt.findFetched()
                .map(ProgramResult.Stored::revision)
                .map(copied -> Math.max(copied, request.revisionAtStart().orElse(0L)));
    }

    private long findLatestRevision() {
        return target.view().seen().externalState(Survivors.class).known().orElse(Survivors.NONE).members().stream()
                .mapToLong(Etcd.Survivor::revision)
                .max()
                .orElse(0);
    }

    private boolean isGuarded() {
        return request.spec().isFromBestVolume() || request.revisionAtStart().isPresent();
    }

    private boolean namesMemberForTheFirstTime() {
        return request.spec().member() != null && !isGuarded() && !request.hadQuorumAtStart();
    }

    private boolean hasQuorum() {
        // the readiness probe is a quorum read, so pods show a quorum that the operator cannot ask
        boolean ready = target.record().hasFormed()
                && target.view().endpoints().size()
                        >= Quorum.of(target.record().formed().size());
        return ready || !target.serving().isEmpty();
    }

    private boolean isQuorumEnding() {
        var voters = target.record().formed();
        long staying = voters.stream()
                .filter(name -> target.inventory().keptOnVolume(name)
                        || target.pod(name).filter(pod -> !pod.terminating()).isPresent())
                .count();
        return target.record().hasFormed() && staying < Quorum.of(voters.size());
    }
}
