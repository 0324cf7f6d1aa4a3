package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.restore.VolumeReaders.Reading;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the data that an earlier restore has replaced. Its old members went on serving until their pods stopped, in any order, so
 * only their volumes tell which of them has the last write.
 *
 * <p><b>Flow.</b> The pod of an old member is gone → a pod reads its volume, on whichever node that is → the restore begins with
 * the volume that has got furthest. Nothing is stored until then.
 *
 * <p><b>Guarantees.</b> A volume that cannot be read is passed over only if the logs of a majority show that it has no further
 * acknowledged write.
 *
 * <p><b>Limits.</b> Requests that are in a log and in no database are reported, and not replayed.
 */
final class UndoChoice implements SourceChoice {
    /** Twice the grace period of a member's pod. */
    private static final Duration WAIT_FOR_ALL = Duration.ofMinutes(2);

    private final RestoreTarget target;
    private final RestoreRequest request;
    private final VolumeReaders pods;

    /** The claims of the old members. */
    private final List<Meta> volumes;

    private UndoChoice(RestoreTarget target, RestoreRequest request, Predicate<Meta> replaced) {
        this.target = target;
        this.request = request;
        this.pods = new VolumeReaders(target, request, claim -> claim + "-undo");
        this.volumes = target.retiredClaims().stream()
                .filter(claim -> !MemberVolume.lost(claim))
                .map(RestoreTarget::meta)
                .filter(replaced)
                .sorted(Comparator.comparing(Meta::name))
                .toList();
    }

    /** Empty if the request neither names a restore to undo, nor a volume in the form of {@code status.undo}. */
    static Optional<SourceChoice> of(RestoreTarget target, RestoreRequest request) {
        String undone = request.spec().undo();
        if (undone != null) {
            // an earlier release has put only the UID of the request on the claims
            var uid = findRequest(target, undone)
                    .filter(any -> any.done().isPresent())
                    .map(RestoreRequest::uid);
            return Optional.of(new UndoChoice(
                    target,
                    request,
                    claim -> uid.isPresent()
                            ? uid.get().equals(retiredBy(claim))
                            : undone.equals(claim.annotations().get(Undo.REPLACED_BY))));
        }
        var volume = request.spec().volume();
        if (volume == null
                || volume.path() != null
                || !Undo.DATABASE.equals(request.spec().file())) {
            return Optional.empty();
        }
        return target.retiredClaims().stream()
                .map(RestoreTarget::meta)
                .filter(claim -> claim.name().equals(volume.claimName()))
                .map(UndoChoice::retiredBy)
                .filter(uid -> !uid.equals("true")) // that member has left by itself
                .findFirst()
                .map(uid -> new UndoChoice(target, request, claim -> uid.equals(retiredBy(claim))));
    }

    private static String retiredBy(Meta claim) {
        return claim.labels().getOrDefault(Labels.RETIRED, "");
    }

    private static Optional<RestoreRequest> findRequest(RestoreTarget target, @Nullable String restore) {
        return target.requests().stream()
                .filter(any -> any.restore().equals(restore))
                .findFirst();
    }

    private List<String> candidates() {
        return volumes.stream()
                .filter(claim -> !claim.annotations().containsKey(Undo.CORRUPT))
                .map(Meta::name)
                .toList();
    }

    @Override
    public List<String> readers() {
        return candidates().stream().map(pods::name).toList();
    }

    @Override
    public Plan<ClusterStatus> plan(
            Function<RestoreSource, RestoringMember> member,
            BiFunction<RestoreSource, String, Plan<ClusterStatus>> begin) {
        var snapshot = findSnapshot();
        if (snapshot.isPresent()) {
            return begin.apply(
                    snapshot.get(),
                    "the snapshot from before the EtcdRestore " + request.spec().undo());
        }
        if (volumes.stream().map(UndoChoice::retiredBy).distinct().count() > 1) {
            return refuse(
                    SnapshotException.Reason.SnapshotAmbiguous,
                    "several restores had that name: instead of undo, set volume.claimName to one of "
                            + String.join(", ", candidates()) + ", and file to " + Undo.DATABASE);
        }
        var withData = new TreeMap<String, Reading>();
        var unread = new ArrayList<String>();
        for (String claim : candidates()) {
            pods.reading(claim).ifPresentOrElse(found -> withData.put(claim, found), () -> unread.add(claim));
        }
        withData.values().removeIf(found -> found.revision() == 0);
        var best = withData.entrySet().stream().max(Map.Entry.comparingByValue(Reading.PROGRESS));
        var due = request.declaredAt().plus(WAIT_FOR_ALL);
        if (best.isPresent()) {
            long unapplied =
                    withData.values().stream().mapToLong(Reading::logged).max().orElseThrow()
                            - best.get().getValue().applied();
            boolean proven = withData.size() > volumes.size() / 2 && unapplied <= 0;
            if (unread.isEmpty() || (proven && !target.view().now().isBefore(due))) {
                return begin.apply(
                        pods.source(best.get().getKey()), describe(best.get().getKey(), unapplied));
            }
        } else if (unread.isEmpty()) {
            return refuse(
                    SnapshotException.Reason.SnapshotMissing,
                    "no data from before that restore is kept for this cluster: check its name and its status.undo");
        }
        var plan = request.hold(unread.stream().map(this::whyUnread).collect(Collectors.joining("; "))
                + best.map(any -> ". To go on with revision " + any.getValue().revision()
                                + " and risk later writes, restore from volume: {claimName: " + any.getKey()
                                + ", path: data}, file: member/snap/db")
                        .orElse(""));
        for (String claim : unread) {
            plan = mayRun(claim) ? plan : plan.and(pods.read(claim, member));
        }
        return plan.and(target.lookAgainAt(due)).and(target.lookAgainAt(request.expiresAt()));
    }

    private static String describe(String claim, long unapplied) {
        return "the volume " + claim
                + (unapplied <= 0
                        ? ""
                        : " (without the last " + unapplied
                                + " entries of the log, which may have been acknowledged if a member was killed)");
    }

    private Plan<ClusterStatus> refuse(SnapshotException.Reason reason, String message) {
        return request.refuse(Plan.withoutStatus(), new ProgramResult.Failed(reason.name(), message));
    }

    private boolean mayRun(String member) {
        return target.pod(member).filter(pod -> !pod.ended()).isPresent();
    }

    private String whyUnread(String claim) {
        return mayRun(claim) ? "the old member " + claim + " has not stopped" : pods.whyUnread(claim);
    }

    /** The snapshot that the undone restore has stored of members without volumes. */
    private Optional<RestoreSource> findSnapshot() {
        var own = request.spec();
        return findRequest(target, own.undo())
                .flatMap(RestoreRequest::findUndoSnapshot)
                .map(stored -> new RestoreSource(
                        stored.store(),
                        stored.volume(),
                        stored.cluster(),
                        stored.snapshot(),
                        null,
                        own.serviceAccountName() == null ? stored.serviceAccountName() : own.serviceAccountName(),
                        null,
                        own.pod() == null ? stored.pod() : own.pod(),
                        null,
                        own.encryption() == null ? stored.encryption() : own.encryption(),
                        null));
    }
}
