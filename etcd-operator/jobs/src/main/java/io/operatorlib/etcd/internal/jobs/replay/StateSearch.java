package io.operatorlib.etcd.internal.jobs.replay;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.continuous.choice.Choice;
import io.operatorlib.etcd.internal.continuous.choice.RestoreChoice;
import io.operatorlib.etcd.internal.continuous.choice.StateRequest;
import io.operatorlib.etcd.internal.continuous.choice.StoredChanges;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.Arguments;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.SaveCommand;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Asks {@link RestoreChoice} about a store that uploaders may be writing to. A restore and its preview take the same way. */
final class StateSearch {

    /** An uploader stores a segment each minute, even if nothing changes. */
    private static final Duration UNTIL_NEXT_SEGMENT = Duration.ofSeconds(75);

    /** And within this time after a change. */
    private static final Duration UNTIL_CHANGE_IS_STORED = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofSeconds(2);

    private final Arguments arguments;
    private final Progress progress;
    private final SnapshotStore store;
    private final StateRequest request;

    StateSearch(
            Arguments arguments,
            Progress progress,
            SnapshotStore store,
            StateRequest.State state,
            Optional<String> snapshot) {
        this.arguments = arguments;
        this.progress = progress;
        this.store = store;
        this.request = new StateRequest(
                state, snapshot, arguments.find("--owner"), arguments.list("--own"), arguments.has("--scheduled"));
    }

    static StateRequest.State parseTarget(String text) {
        return StateRequest.parseTarget(text.strip())
                .orElseThrow(() -> Arguments.usage(
                        "--to is latest, a revision, or a time with its zone such as 2026-12-24T14:07:30Z, not \""
                                + text + "\""));
    }

    static SnapshotException describeMissing(StoredChanges stored, String url) {
        return new SnapshotException(
                Reason.SnapshotMissing,
                "there is no snapshot of " + stored.cluster() + " at " + url
                        + stored.listing()
                                .passedOver()
                                .map(text -> ": " + text)
                                .orElse("; correct the path, or the name of the cluster or of the snapshot"));
    }

    void read(Segment segment, Consumer<LogEntry> each) {
        SegmentSource.of(store, arguments.readEncoding(), progress, _ -> Optional.empty())
                .read(segment, each);
    }

    StoredChanges list() {
        return ChangeListing.read(store, arguments.cluster(), new Catalog(store, arguments.cluster()).list());
    }

    /**
     * Chooses the state, and loads it.
     *
     * @return the result of the loader with the warning of the choice; empty if there is no such snapshot
     */
    Optional<JsonObject> load(StoredChanges listed, Function<Choice, JsonObject> loader) {
        var stored = awaitTarget(listed);
        var chosen = RestoreChoice.of(stored, request, this::read);
        try {
            return chosen.map(choice -> loadWithWarning(choice, loader));
        } catch (SnapshotException e) {
            // of two uploaders, one is always some seconds ahead
            var failed = chosen.orElseThrow();
            var second = RestoreChoice.chooseAgain(
                    stored,
                    request,
                    failed,
                    e,
                    () -> await(list(), segment -> segment.last() >= failed.revision(), UNTIL_CHANGE_IS_STORED));
            return Optional.of(loadWithWarning(second, loader));
        }
    }

    private static JsonObject loadWithWarning(Choice choice, Function<Choice, JsonObject> loader) {
        var result = loader.apply(choice);
        choice.warning().ifPresent(text -> SaveCommand.warn(result, text));
        return result;
    }

    /** Gives a running uploader the time to store a target that has only just passed. */
    private StoredChanges awaitTarget(StoredChanges listed) {
        return switch (request.state()) {
            case StateRequest.AtRevision(var revision) ->
                await(listed, segment -> segment.last() >= revision, UNTIL_CHANGE_IS_STORED);
            case StateRequest.AtTime(var time)
            when !time.isAfter(Instant.now().plus(UNTIL_CHANGE_IS_STORED)) ->
                await(listed, segment -> !segment.until().isBefore(time), UNTIL_NEXT_SEGMENT);
            case StateRequest.AtTime _, StateRequest.Relative _ -> listed;
        };
    }

    /** Waits for the uploader of the named backup if that runs, and otherwise for any. */
    private StoredChanges await(StoredChanges listed, Predicate<Segment> reachesTarget, Duration patience) {
        var end = Instant.now().plus(patience);
        for (var stored = listed; ; stored = list()) {
            var awaited = request.owner()
                    .map(stored::ofOwner)
                    .filter(StateSearch::isUploading)
                    .orElse(stored);
            if (!isUploading(awaited)
                    || !Instant.now().isBefore(end)
                    || awaited.segments().stream().anyMatch(reachesTarget)) {
                return stored;
            }
            LockSupport.parkNanos(POLL.toNanos());
            progress.check();
        }
    }

    private static boolean isUploading(StoredChanges stored) {
        var recently = Instant.now().minus(UNTIL_NEXT_SEGMENT);
        return stored.segments().stream().anyMatch(any -> any.until().isAfter(recently));
    }
}
