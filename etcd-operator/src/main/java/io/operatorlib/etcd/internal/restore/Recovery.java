package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.CorruptionCheck;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import io.operatorlib.etcd.internal.restore.seed.UnchangedMembers;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Keeps a <em>recovery</em> from replacing a cluster that has acknowledged writes which the copy lacks. A recovery is a restore of the cluster's own
 * data: with {@code bestVolume}, or from a <em>named member</em>, which is in {@code member} or has the claim in {@code volume}. A quorum is
 * <em>ending</em> if it depends on members whose pods and claims are being deleted.
 *
 * <ol>
 *   <li>A recovery from a named member that begins beside the quorum of a corrupt cluster goes on in any case, because the user trusts only that member.
 *   <li>Any other recovery waits for a quorum that is ending, and discards a copy that it has.
 *   <li>Any other quorum ends it.
 *   <li>A quorum can come and go between two polls. So the copy is also discarded if a member has committed a later entry than any had at the
 *       beginning. A change of users, roles or leases shows only there. The same holds for a revision that is later than the copy's, and than
 *       that of each member at the beginning.
 * </ol>
 *
 * <p><b>Limits.</b> The last comparison precedes the write that replaces the cluster. A write that the old members accept after it is only on their volumes.
 */
record Recovery(RestoreTarget target, RestoreRequest request) {
    private static final ProgramResult.Failed NEEDLESS =
            new ProgramResult.Failed("ClusterHasQuorum", "the cluster has a quorum, so it needs no recovery");

    /** What happens instead of the beginning; empty if the restore may begin. */
    Optional<Plan<ClusterStatus>> findObstacle() {
        if (!(isGuarded() || namesMember()) || !hasQuorum()) {
            return Optional.empty();
        }
        if (isQuorumEnding()) {
            return Optional.of(
                    request.hold("the recovery begins when the members that are being deleted have stopped"));
        }
        if (isGuarded()) {
            return Optional.of(request.refuse(Plan.withoutStatus(), NEEDLESS));
        }
        if (target.serving().isEmpty()) { // pods stay ready for some seconds after their quorum has gone
            return Optional.of(
                    request.hold("most pods are ready, but the operator has not seen whether they have a quorum"));
        }
        return isCorrupt() ? Optional.empty() : Optional.of(request.refuse(Plan.withoutStatus(), describeIntact()));
    }

    private ProgramResult.Failed describeIntact() {
        return new ProgramResult.Failed(
                NEEDLESS.reason(),
                "the cluster has a quorum, and no member is known to be corrupt, so a recovery would only lose writes. "
                        + (CorruptionCheck.of(target.view().spec()).isEnabled()
                                ? "To get rid of one member, set spec.maintenance.requests.replaceMember of the EtcdCluster"
                                : "If the members' data differs, set spec.maintenance.corruptionCheck.enabled of the EtcdCluster"
                                        + " to true, and wait until its condition DataConsistent is false"));
    }

    /** The step that precedes the beginning. */
    Plan<ClusterStatus> recordStart() {
        if (!(isGuarded() || namesMember())) {
            return Plan.withoutStatus();
        }
        return hasQuorum() ? request.recordQuorumAtStart() : recordProgress();
    }

    /** The step that precedes the discarding of a copy. The next copy is then not outdated by the same write, even if its member lacks that. */
    Plan<ClusterStatus> recordProgress() {
        return request.recordProgressAtStart(
                Math.max(
                        findLatest(Etcd.Survivor::revision),
                        request.revisionAtStart().orElse(0L)),
                Math.max(findLatest(Etcd.Survivor::index), request.indexAtStart()));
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
        if (hasQuorum()) {
            return isQuorumEnding();
        }
        return findLatest(Etcd.Survivor::index) > request.indexAtStart()
                || attempt.flatMap(this::findLimit)
                        .filter(limit -> findLatest(Etcd.Survivor::revision) > limit)
                        .isPresent();
    }

    /** The step that precedes the write which replaces the cluster. */
    Plan<ClusterStatus> checkOnceMore(RestoreAttempt attempt) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return findLimit(attempt)
                .filter(_ -> isGuarded())
                .map(limit ->
                        plan.run(new UnchangedMembers(target.record().clusterId(), limit, request.indexAtStart())))
                .orElse(plan);
    }

    /** The latest revision that shows no write after the copy; empty until the copy is taken. */
    private Optional<Long> findLimit(RestoreAttempt attempt) {
        return attempt.findFetched()
                .map(ProgramResult.Stored::revision)
                .map(copied -> Math.max(copied, request.revisionAtStart().orElse(0L)));
    }

    private long findLatest(ToLongFunction<Etcd.Survivor> counter) {
        return target.view().seen().externalState(Survivors.class).known().orElse(Survivors.NONE).members().stream()
                .mapToLong(counter)
                .max()
                .orElse(0);
    }

    private boolean isGuarded() {
        return request.spec().isFromBestVolume() || request.revisionAtStart().isPresent();
    }

    private boolean namesMember() {
        var volume = request.spec().volume();
        return request.spec().member() != null
                || (volume != null
                        && target.inventory().claims().keySet().stream()
                                .anyMatch(claim -> claim.equals(volume.claimName())));
    }

    /** A corrupt member that has been removed does not count, because the others agree. */
    private boolean isCorrupt() {
        var view = target.view();
        return !view.corrupt().among(target.record().formed()).isEmpty()
                || view.findMembership().stream()
                        .flatMap(membership -> membership.voters().stream())
                        .anyMatch(voter -> Alarms.of(voter).contains(Alarms.Type.CORRUPT));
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
