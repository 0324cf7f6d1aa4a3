package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.restore.VolumeReaders.Reading;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the volume that has got furthest, in a cluster without a quorum. Its members commit nothing, so their volumes are read while
 * they run.
 *
 * <p><b>Limits.</b> A lost node is a usual cause of a recovery, so a volume that cannot be read is passed over, and reported.
 */
final class RecoveryChoice implements SourceChoice {
    /** Time for another node to pull the image and to begin reading its volume. */
    private static final Duration WAIT_FOR_ALL = Duration.ofMinutes(2);

    /** A large volume takes minutes to read, and may have the last writes. It is awaited until so long before the request expires. */
    private static final Duration TIME_TO_BEGIN = Duration.ofMinutes(2);

    private final RestoreTarget target;
    private final RestoreRequest request;
    private final VolumeReaders pods;
    private final List<String> claims;

    RecoveryChoice(RestoreTarget target, RestoreRequest request) {
        this.target = target;
        this.request = request;
        this.pods = new VolumeReaders(target, request, claim -> claim + "-read");
        this.claims = target.inventory().names().stream()
                .filter(target.inventory()::keptOnVolume)
                .filter(name -> !target.view().corrupt().isOutvoted(name))
                .sorted()
                .toList();
    }

    @Override
    public List<String> readers() {
        return claims.stream().map(pods::name).toList();
    }

    @Override
    public Plan<ClusterStatus> plan(
            Function<RestoreSource, RestoringMember> member,
            BiFunction<RestoreSource, String, Plan<ClusterStatus>> begin) {
        var unread =
                claims.stream().filter(claim -> pods.reading(claim).isEmpty()).toList();
        var best = claims.stream()
                .filter(claim -> pods.reading(claim)
                        .filter(found -> found.revision() > 0)
                        .isPresent())
                .max(Comparator.comparing(claim -> pods.reading(claim).orElseThrow(), Reading.PROGRESS));
        var due = best.map(pods::name)
                .flatMap(target::pod)
                .map(pod -> unread.stream().anyMatch(pods::isBeingRead)
                        ? request.expiresAt().minus(TIME_TO_BEGIN)
                        : pod.madeAt().plus(WAIT_FOR_ALL))
                .orElseGet(request::expiresAt);
        if (best.isPresent() && (unread.isEmpty() || !target.view().now().isBefore(due))) {
            return begin.apply(
                    pods.source(best.get()),
                    "the volume " + best.get()
                            + (unread.isEmpty() ? "" : " (" + String.join(", ", unread) + " could not be read)"));
        }
        if (unread.isEmpty()) {
            return request.refuse(
                    Plan.withoutStatus(),
                    new ProgramResult.Failed(
                            SnapshotException.Reason.SnapshotMissing.name(),
                            "no member has data on a volume: instead of bestVolume, set member or backup"));
        }
        var plan = request.hold(unread.stream().map(pods::whyUnread).collect(Collectors.joining("; ")));
        for (String claim : unread) {
            plan = plan.independently(pods.read(claim, member));
        }
        return plan.and(target.lookAgainAt(due));
    }
}
