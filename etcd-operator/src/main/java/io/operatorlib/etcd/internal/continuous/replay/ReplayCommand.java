package io.operatorlib.etcd.internal.continuous.replay;

import com.google.common.base.Ascii;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Arguments;
import io.operatorlib.etcd.internal.snapshot.Catalog;
import io.operatorlib.etcd.internal.snapshot.FetchCommand;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.Progress;
import io.operatorlib.etcd.internal.snapshot.SaveCommand;
import io.operatorlib.etcd.internal.snapshot.SnapshotChoice;
import io.operatorlib.etcd.internal.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.store.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * {@code snapshot replay}.
 *
 * <p><b>Flow.</b> {@link PointChoice} finds a snapshot and a revision → the snapshot is fetched → {@link Replay} appends and proves
 * the changes → {@link KeyHistory} writes an ordinary snapshot, which appears when it is complete.
 *
 * <p><b>Limits.</b> The folder of the result needs room for both snapshots and the changes between them.
 */
public final class ReplayCommand {
    /** An uploader stores a segment each minute, even if nothing changes. */
    private static final Duration UNTIL_NEXT_SEGMENT = Duration.ofSeconds(75);

    /** And within this time after a change. */
    private static final Duration UNTIL_CHANGE_IS_STORED = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofSeconds(2);

    /** The failures that another attempt would repeat. In the files of another backup, they must not block the named backup. */
    private static final Set<Reason> LASTING = Set.of(
            Reason.AccessDenied,
            Reason.StoreRefused,
            Reason.KeyMissing,
            Reason.Damaged,
            Reason.NotASnapshot,
            Reason.NewerVersion,
            Reason.SnapshotAmbiguous,
            Reason.TargetUnavailable);

    /** The whole result must fit into a container's termination message. */
    private static final int LONGEST_CAUSE = 400;

    private final Arguments arguments;
    private final Progress progress;
    private final SnapshotStore store;
    private final Catalog catalog;
    private final Encoding encoding;
    private final SegmentSource source;
    private final Optional<String> namedSnapshot;
    private final Instant began = Instant.now();

    private ReplayCommand(Arguments arguments, Progress progress, SnapshotStore store, Optional<String> namedSnapshot) {
        this.arguments = arguments;
        this.progress = progress;
        this.store = store;
        this.namedSnapshot = namedSnapshot;
        catalog = new Catalog(store, arguments.cluster());
        encoding = arguments.readEncoding();
        source = SegmentSource.of(store, encoding, progress, key -> Optional.empty());
    }

    public static JsonObject run(Arguments arguments, Progress progress) {
        var into = Path.of(arguments.get("--into")).toAbsolutePath();
        var from = arguments.target("--from");
        var named = Optional.of(arguments.cluster() + "/" + from.name())
                .filter(key ->
                        Manifest.isSnapshot(key) && arguments.get("--from").endsWith("/" + key));
        String url = arguments.get("--from");
        var target = named.map(key -> Target.parse(url.substring(0, url.length() - key.length())))
                .orElse(from);
        try (var store = target.open(arguments.store(progress))) {
            var command = new ReplayCommand(arguments, progress, store, named);
            String to = arguments.get("--to").strip();
            return to.equals("latest") ? command.replayLatest(into) : command.replay(command.choose(to), into);
        } catch (IOException | UncheckedIOException e) {
            throw new SnapshotException(
                    Reason.StoreUnavailable,
                    "the replay failed in " + into.getParent()
                            + ", which needs room for two snapshots and the changes between them: " + e,
                    e);
        }
    }

    /** Restores the latest state of the path, which another backup than the owner may have stored. */
    private JsonObject replayLatest(Path into) throws IOException {
        var stored = list(true);
        if (arguments.find("--owner").isEmpty()) {
            return replay(chooseLatest(stored), into);
        }
        // an owner without changes stands for the continuous backup beside it, if there is one
        boolean mayFallBack = !stored.segments().isEmpty();
        try {
            var all = list(false);
            mayFallBack |= all.segments().isEmpty();
            if (findEnd(stored).plus(UNTIL_NEXT_SEGMENT).isBefore(findEnd(all)) || hasLaterSnapshot(all, stored)) {
                return replay(chooseLatest(all), into);
            }
        } catch (SnapshotException e) {
            if (!mayFallBack || !LASTING.contains(e.reason())) {
                throw e;
            }
            var result = replay(chooseLatest(stored), into);
            SaveCommand.warn(
                    result,
                    "another backup in this path may have later data, which was left out: "
                            + Ascii.truncate(String.valueOf(e.getMessage()), LONGEST_CAUSE, "..."));
            return result;
        }
        return replay(chooseLatest(stored), into);
    }

    private PointChoice.Point chooseLatest(StoredChanges stored) {
        return new PointChoice(stored, arguments.list("--own"), source).chooseLatest(namedSnapshot.isPresent());
    }

    private PointChoice.Point choose(String to) {
        var own = arguments.list("--own");
        try {
            return chooseExact(to, own, true);
        } catch (SnapshotException e) {
            if (e.reason() != Reason.TargetUnavailable
                    || arguments.find("--owner").isEmpty()) {
                throw e;
            }
            return chooseExact(to, own, false); // a listing also shows the periods of other and of deleted backups
        }
    }

    /** Tells whether another backup has a snapshot of the same cluster, with writes that the owner has not stored. */
    private static boolean hasLaterSnapshot(StoredChanges all, StoredChanges ofOwner) {
        var newest = all.listing().snapshots().get(0).manifest();
        var own = ofOwner.listing().snapshots().get(0).manifest();
        long uploaded = ofOwner.segments().stream()
                .max(Comparator.comparing(Segment::until))
                .map(Segment::last)
                .orElse(0L);
        boolean sameCluster = newest.clusterId().equals(own.clusterId())
                || (own.clusterUid() != null && own.clusterUid().equals(newest.clusterUid()));
        return sameCluster && newest.verified() && newest.revision() > Math.max(own.revision(), uploaded);
    }

    private static Instant findEnd(StoredChanges stored) {
        return stored.segments().stream()
                .map(Segment::until)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    private PointChoice.Point chooseExact(String to, List<String> own, boolean ofOwner) {
        if (to.matches("[0-9]{1,18}")) {
            long revision = Long.parseLong(to);
            return new PointChoice(
                            await(segment -> segment.last() >= revision, UNTIL_CHANGE_IS_STORED, ofOwner), own, source)
                    .choose(revision);
        }
        var time = parseTime(to);
        var patience = time.isAfter(Instant.now().plus(UNTIL_CHANGE_IS_STORED)) ? Duration.ZERO : UNTIL_NEXT_SEGMENT;
        return new PointChoice(await(segment -> !segment.until().isBefore(time), patience, ofOwner), own, source)
                .choose(time);
    }

    private static Instant parseTime(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw Arguments.usage(
                    "--to is latest, a revision, or a time with its zone such as 2026-12-24T14:07:30Z, not \"" + text
                            + "\"");
        }
    }

    /** Gives a running uploader the time to store a target that has only just passed. */
    private StoredChanges await(Predicate<Segment> reachesTarget, Duration patience, boolean ofOwner) {
        var end = began.plus(patience);
        while (true) {
            var stored = list(ofOwner);
            var now = Instant.now();
            boolean running = stored.segments().stream()
                    .anyMatch(any -> any.until().plus(UNTIL_NEXT_SEGMENT).isAfter(now));
            if (!running || !now.isBefore(end) || stored.segments().stream().anyMatch(reachesTarget)) {
                return stored;
            }
            LockSupport.parkNanos(POLL.toNanos());
            progress.check();
        }
    }

    private StoredChanges list(boolean ofOwner) {
        var all = catalog.list();
        var listing = namedSnapshot
                .map(key -> new Catalog.Listing(
                        all.snapshots().stream()
                                .filter(any -> Catalog.name(any.key()).equals(Catalog.name(key)))
                                .toList(),
                        List.of(),
                        List.of()))
                .or(() -> arguments
                        .find("--owner")
                        .filter(any -> ofOwner)
                        .map(owner -> SnapshotChoice.limitTo(owner, all)))
                .orElse(all);
        if (listing.snapshots().isEmpty()) {
            throw new SnapshotException(
                    Reason.SnapshotMissing,
                    "there is no snapshot of " + arguments.cluster() + " at " + arguments.get("--from")
                            + all.passedOver()
                                    .map(text -> ": " + text)
                                    .orElse("; correct the path, or the name of the cluster or of the snapshot"));
        }
        return StoredChanges.list(store, arguments.cluster(), namedSnapshot.isPresent() ? all : listing)
                .after(listing);
    }

    private void refuseUnlessAccepted(Replay.Result replayed) {
        if (!arguments.has("--accept-unproven")) {
            long proven = replayed.provenRevision();
            throw new SnapshotException(
                    Reason.Damaged,
                    replayed.verification() + "; "
                            + (proven == 0
                                    ? "restore an earlier snapshot"
                                    : "restore to revision " + proven + ", which is proven")
                            + ". If a member was corrupt, add to.acceptUnproven: true (or --accept-unproven) to restore the changes all the same");
        }
    }

    private JsonObject replay(PointChoice.Point point, Path into) throws IOException {
        var scratch =
                Files.createTempDirectory(Files.createDirectories(Objects.requireNonNull(into.getParent())), ".replay");
        try {
            var base = scratch.resolve("base.db");
            var result = FetchCommand.run(
                    arguments.with("--from", store.url(point.base().key())).with("--into", base.toString()),
                    progress,
                    new LaterChanges(arguments, progress));
            try (var snapshot = new DatabaseReader(base);
                    var history = new KeyHistory(snapshot, scratch)) {
                var replayed = Replay.run(point, history, store, encoding, progress);
                if (replayed.contradicted()) {
                    refuseUnlessAccepted(replayed);
                    result.addProperty("warning", replayed.verification());
                }
                var file = scratch.resolve("replayed.db");
                history.writeSnapshot(point.revision(), file);
                progress.check();
                Files.move(file, into, StandardCopyOption.ATOMIC_MOVE);
                result.addProperty("revision", point.revision());
                Optional.ofNullable(replayed.time())
                        .ifPresent(time -> result.addProperty("restoredTo", time.toString()));
                if (replayed.provenRevision() > 0) {
                    result.addProperty("provenRevision", replayed.provenRevision());
                }
                result.addProperty("verified", replayed.provenRevision() == point.revision());
                result.addProperty("verification", replayed.verification());
                return result;
            }
        } catch (ContentException e) {
            throw new SnapshotException(
                    Reason.NotASnapshot, "the snapshot cannot be replayed: it " + e.getMessage(), e);
        } finally {
            MoreFiles.deleteRecursively(scratch, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
