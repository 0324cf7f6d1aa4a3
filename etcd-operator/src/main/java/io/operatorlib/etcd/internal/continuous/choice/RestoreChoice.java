package io.operatorlib.etcd.internal.continuous.choice;

import io.operatorlib.etcd.internal.continuous.choice.StateRequest.Relative;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The function from the listing of a store and a request to the state that is restored. An EtcdRestore, {@code restoreFrom}, the
 * condition {@code UsedForRebuild} and the preview of the kubectl plugin all ask it.
 *
 * <p><b>Rules.</b> The package defines the terms. The <em>candidates</em> are the owner's snapshots, or all if the request has no
 * owner. The first rule that matches decides.
 *
 * <ol>
 *   <li>A named snapshot is the base. Changes are replayed on it only for a revision, a time or {@code LATEST}.
 *   <li>Without a readable snapshot, nothing is chosen. An unreadable snapshot is a refusal, and so are stored changes for
 *       {@code LATEST_OR_EMPTY}.
 *   <li>A revision or a time gets the {@link PointChoice} among the owner's files, or among all if the owner lacks the target.
 *   <li>{@code UNNAMED} is refused if a backup of the candidates may have later changes, or if they cannot be listed. Otherwise it gets the
 *       {@link SnapshotChoice} among the candidates.
 *   <li>{@code LATEST} gets the {@link LatestChoice}.
 *   <li>{@code LATEST_OR_EMPTY} gets the same if changes may follow the newest candidate, and is refused if they cannot be listed.
 *       Otherwise it gets the latest candidate.
 * </ol>
 *
 * <p><b>Guarantees.</b> A request that names its state gets that state or is refused. A request that names none gets the newest
 * snapshot of the candidates, with a warning if that leaves out the changes of another owner.
 */
public final class RestoreChoice {

    private final StoredChanges stored;
    private final StateRequest request;
    private final BiConsumer<Segment, Consumer<LogEntry>> reader;

    private RestoreChoice(StoredChanges stored, StateRequest request, BiConsumer<Segment, Consumer<LogEntry>> reader) {
        this.stored = stored;
        this.request = request;
        this.reader = reader;
    }

    /**
     * Chooses the state.
     *
     * @param reader gives the entries of the one segment in which a requested time lies
     * @return empty if the store has no snapshot, or not the named one
     * @throws SnapshotException the refusal, with what to ask for instead
     */
    public static Optional<Choice> of(
            StoredChanges stored, StateRequest request, BiConsumer<Segment, Consumer<LogEntry>> reader) {
        return new RestoreChoice(stored, request, reader).choose();
    }

    /**
     * Chooses again after the download of a choice has failed. Only a request for the latest state has a second choice, and only
     * if the failure may come from another backup than the owner.
     *
     * @param stored the listing from which the failed choice was made
     * @param listAgain gives a newer listing; it is called only if there may be a second choice
     * @throws SnapshotException the cause or a refusal, if there is no other choice
     */
    public static Choice chooseAgain(
            StoredChanges stored,
            StateRequest request,
            Choice failed,
            SnapshotException cause,
            Supplier<StoredChanges> listAgain) {
        if (!request.isForLatest() || !new LatestChoice(stored, request).blamesAnotherBackup(cause)) {
            throw cause;
        }
        return new LatestChoice(listAgain.get(), request).replace(failed, cause);
    }

    private Optional<Choice> choose() {
        var snapshots = stored.listing().snapshots();
        if (request.snapshot().isPresent()) {
            return snapshots.stream()
                    .filter(snapshot -> ObjectKeys.name(snapshot.key())
                            .equals(request.snapshot().get()))
                    .findFirst()
                    .map(this::chooseFrom);
        }
        if (snapshots.isEmpty()) {
            refuseEmptyStartBesideChanges();
            return SnapshotChoice.of(stored.listing(), request.own()).map(Choice::of); // refuses unreadable ones
        }
        return Optional.of(
                switch (request.state()) {
                    case Relative.UNNAMED -> chooseUnnamed();
                    case Relative.LATEST -> new LatestChoice(stored, request).choose();
                    case Relative.LATEST_OR_EMPTY -> chooseForRebuild();
                    case StateRequest.AtRevision _, StateRequest.AtTime _ -> Choice.of(findInAnyBackup());
                });
    }

    private Choice chooseFrom(Snapshot named) {
        return switch (request.state()) {
            case StateRequest.AtRevision _, StateRequest.AtTime _ -> Choice.of(findTarget(stored.after(named)));
            case Relative.LATEST ->
                Choice.of(new PointChoice(stored.after(named), request.own(), reader).chooseLatest(/* named= */ true));
            case Relative _ -> Choice.of(named);
        };
    }

    private void refuseEmptyStartBesideChanges() {
        if (request.state() == Relative.LATEST_OR_EMPTY
                && !stored.segments().isEmpty()
                && stored.listing().unreadable().isEmpty()) {
            throw new SnapshotException(
                    Reason.SnapshotMissing,
                    "the store has changes of " + stored.cluster() + " up to revision " + findLastChange()
                            + ", but no snapshot from which to replay them. Put the snapshots back. To start without data, move the folder "
                            + ObjectKeys.locateChanges(stored.cluster()) + " away");
        }
    }

    private long findLastChange() {
        return stored.segments().stream()
                .max(Comparator.comparing(Segment::until).thenComparing(Segment::last))
                .orElseThrow()
                .last();
    }

    /** The named backup comes first, because the restore has its keys. */
    private Point findInAnyBackup() {
        try {
            return findTarget(request.owner().map(stored::ofOwner).orElse(stored));
        } catch (SnapshotException e) {
            if (e.reason() != Reason.TargetUnavailable || request.owner().isEmpty()) {
                throw e;
            }
            return findTarget(stored);
        }
    }

    private Point findTarget(StoredChanges among) {
        var points = new PointChoice(among, request.own(), reader);
        return switch (request.state()) {
            case StateRequest.AtTime(var time) -> points.choose(time);
            case StateRequest.AtRevision(var revision) -> points.choose(revision);
            case Relative _ -> throw new IllegalStateException("neither a time nor a revision: " + request.state());
        };
    }

    /** Without later changes nothing is replayed, so the volume needs no room for a second snapshot. */
    private Choice chooseForRebuild() {
        var candidates = findCandidates();
        var relevant = LatestChoice.omitOrphansOfNeighbours(findRelevantChanges(candidates), request);
        if (relevant.mayContinue(candidates.snapshots().get(0))) {
            return new LatestChoice(stored, request).choose();
        }
        relevant.requireComplete();
        return Choice.of(SnapshotChoice.ofLatest(candidates, request.own()).orElseThrow());
    }

    /** A backup without a schedule has one snapshot, so its name stands for that state, whatever others have stored later. */
    private StoredChanges findRelevantChanges(Listing candidates) {
        return request.owner().isEmpty() || request.scheduled() ? stored : stored.limitTo(candidates);
    }

    private Listing findCandidates() {
        return request.owner()
                .map(owner -> SnapshotChoice.limitTo(owner, stored.listing()))
                .orElse(stored.listing());
    }

    private Choice chooseUnnamed() {
        var candidates = findCandidates();
        var newest = candidates.snapshots().get(0);
        var relevant = findRelevantChanges(candidates);
        relevant.requireComplete();
        if (stored.limitTo(candidates).mayContinue(newest)) {
            throw new SnapshotException(
                    Reason.SnapshotAmbiguous,
                    "the store has changes of a continuous backup, and the field to is missing or null."
                            + " Set to: {latest: true}, a time or a revision. For the newest snapshot without later changes,"
                            + " set snapshot: " + ObjectKeys.name(newest.key()));
        }
        var choice = Choice.of(SnapshotChoice.of(candidates, request.own()).orElseThrow());
        if (relevant.mayContinue(newest)) {
            long last = findLastChange();
            boolean reachable = stored.chains().stream().anyMatch(chain -> chain.contains(last));
            return choice.withWarning(
                    "the changes of another, continuous backup were not replayed without to: {latest: true}."
                            + " They end at revision " + last
                            + (reachable
                                    ? "; to get them, restore again with to: {revision: " + last + "}"
                                    : ", to which no snapshot leads"));
        }
        return choice;
    }
}
