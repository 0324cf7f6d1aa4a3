package io.operatorlib.etcd.internal.jobs.replay;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.continuous.choice.Choice;
import io.operatorlib.etcd.internal.continuous.choice.Point;
import io.operatorlib.etcd.internal.continuous.choice.StateRequest;
import io.operatorlib.etcd.internal.jobs.snapshot.Arguments;
import io.operatorlib.etcd.internal.jobs.snapshot.FetchCommand;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.jobs.snapshot.store.Target;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Optional;

/**
 * {@code snapshot replay}, and {@code snapshot fetch} where it names no file.
 *
 * <p><b>Flow.</b> {@link StateSearch} finds a snapshot and a revision → the snapshot is fetched → {@link Replay} appends and proves
 * the changes → {@link KeyHistory} writes an ordinary snapshot, which appears when it is complete.
 *
 * <p><b>Limits.</b> The folder of the result needs room for both snapshots and the changes between them.
 */
public final class ReplayCommand {
    private final Arguments arguments;
    private final Progress progress;
    private final SnapshotStore store;
    private final Path into;

    private ReplayCommand(Arguments arguments, Progress progress, SnapshotStore store) {
        this.arguments = arguments;
        this.progress = progress;
        this.store = store;
        this.into = arguments.into();
    }

    public static JsonObject run(Arguments arguments, Progress progress) {
        var state = StateSearch.parseTarget(arguments.get("--to"));
        var from = arguments.target("--from");
        String url = arguments.get("--from");
        var named = Optional.of(arguments.cluster() + "/" + from.name())
                .filter(key -> Manifest.isSnapshot(key) && url.endsWith("/" + key));
        var target = named.map(key -> Target.parse(url.substring(0, url.length() - key.length())))
                .orElse(from);
        try (var store = target.open(arguments.store(progress))) {
            var search = new StateSearch(arguments, progress, store, state, named.map(ObjectKeys::name));
            var stored = search.list();
            return search.load(stored, new ReplayCommand(arguments, progress, store)::load)
                    .orElseThrow(() -> StateSearch.describeMissing(stored, url));
        }
    }

    /** {@code snapshot fetch}, which replays changes for an optional restore. */
    public static JsonObject fetch(Arguments arguments, Progress progress) {
        var state = arguments.has("--or-empty") ? StateRequest.Relative.LATEST_OR_EMPTY : StateRequest.Relative.UNNAMED;
        return FetchCommand.run(
                arguments,
                progress,
                (store, listing) -> new StateSearch(arguments, progress, store, state, Optional.empty())
                        .load(
                                ChangeListing.read(store, arguments.cluster(), listing),
                                new ReplayCommand(arguments, progress, store)::load));
    }

    private JsonObject load(Choice choice) {
        try {
            return choice.replay().isPresent()
                    ? replay(choice.replay().get())
                    : new FetchCommand(arguments, progress, store)
                            .fetch(choice.snapshot().key(), into);
        } catch (IOException | UncheckedIOException e) {
            throw new SnapshotException(
                    Reason.StoreUnavailable,
                    "the replay failed in " + into.getParent()
                            + ", which needs room for two snapshots and the changes between them: " + e,
                    e);
        }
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

    private JsonObject replay(Point point) throws IOException {
        var encoding = arguments.readEncoding();
        var scratch =
                Files.createTempDirectory(Files.createDirectories(Objects.requireNonNull(into.getParent())), ".replay");
        try {
            var base = scratch.resolve("base.db");
            var result = new FetchCommand(arguments, progress, store)
                    .fetch(point.base().key(), base);
            try (var snapshot = new DatabaseReader(base);
                    var history = new KeyHistory(snapshot, scratch)) {
                var replayed = Replay.run(point, history, store, encoding, progress);
                if (replayed.provenRevision() > 0) {
                    result.remove("warning"); // a recorded hash has proven an unverified snapshot
                }
                if (replayed.contradicted()) {
                    refuseUnlessAccepted(replayed);
                    result.addProperty("warning", replayed.verification());
                }
                var file = Files.createTempFile(scratch, "replayed", ".db"); // only its owner can read it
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
