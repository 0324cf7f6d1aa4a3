package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.common.io.CountingOutputStream;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyTree;
import io.operatorlib.etcd.internal.jobs.snapshot.content.LastLeaves;
import io.operatorlib.etcd.internal.jobs.snapshot.content.PageIndex;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/**
 * {@code snapshot save}.
 *
 * <p><b>Flow.</b> The snapshot streams from etcd through its encoding to the store. Then it is read back and compared, with its hash and with the
 * {@link MemberHashes}; if a compaction or a corrupt member prevents that, it is taken again. Then its manifest is written, and only then are older snapshots deleted,
 * unless the store is full.
 *
 * <p><b>Guarantees.</b> If anything fails before the manifest is written, nothing of the snapshot stays in the store. If the
 * process is killed, a later call removes what it left.
 */
public final class SaveCommand {
    /** The owner of snapshots for which none is named. */
    public static final String COMMAND = "snapshot save";

    /** A second attempt helps after a compaction or with another member, and a third if both happen. */
    private static final int ATTEMPTS = 3;

    private final Arguments arguments;
    private final SnapshotStore store;
    private final Encoding encoding;
    private final EtcdSource etcd;
    private final Progress progress;

    private SaveCommand(
            Arguments arguments, SnapshotStore store, Encoding encoding, EtcdSource etcd, Progress progress) {
        this.arguments = arguments;
        this.store = store;
        this.encoding = encoding;
        this.etcd = etcd;
        this.progress = progress;
    }

    /** Deletes the changes that only deleted snapshots of an owner led to. */
    @FunctionalInterface
    public interface ChangeRetention {
        void apply(SnapshotStore store, Snapshot saved, String owner);
    }

    public static JsonObject run(Arguments arguments, Progress progress, ChangeRetention changes) {
        String cluster = arguments.cluster();
        var keep = arguments.number("--keep");
        var created = arguments.findTime("--created");
        var expiry = arguments.number("--max-age-days").stream()
                .mapToObj(
                        days -> new Expiry(Duration.ofDays(days), keep.isPresent(), arguments.list("--spare"), created))
                .findFirst();
        var resource = arguments.find("--resource").map(SaveCommand::read).orElse(null);
        var endpoints = arguments.endpoints();
        var encoding = arguments.readEncoding();
        NetworkWait.until(endpoints, arguments.environment());
        try (var store = arguments.target("--target").open(arguments.store(progress));
                var etcd = EtcdSource.open(endpoints, new EtcdAccess(arguments.environment()))) {
            var command = new SaveCommand(arguments, store, encoding, etcd, progress);
            var saved = command.saveMakingRoom(resource);
            var result = Catalog.describe(store, saved.key(), saved.manifest());
            // the snapshot itself is good, whatever fails from here on
            var owners = command.deleteOld(new Catalog(store, cluster), saved, keep, expiry, result);
            // an uploader knows the keys without reading all manifests again
            if (!encoding.keys().isEmpty() && !arguments.command().equals("follow")) {
                command.reportKeys(saved.manifest(), result);
            }
            for (String owner : owners) {
                try {
                    changes.apply(store, saved, owner);
                } catch (SnapshotException e) {
                    warn(result, "old changes of " + owner + " were not deleted: " + e.getMessage());
                    break;
                }
            }
            return result;
        }
    }

    /** Returns the owners that have lost a snapshot. */
    private Set<String> deleteOld(
            Catalog catalog, Snapshot saved, OptionalInt keep, Optional<Expiry> expiry, JsonObject result) {
        var owners = new TreeSet<String>();
        try {
            if (keep.isPresent()) {
                var listing = catalog.list();
                listing.passedOver().ifPresent(text -> warn(result, text));
                if (catalog.prune(listing, saved, keep.getAsInt()) > 0) {
                    owners.add(owner());
                }
            }
            expiry.ifPresent(rule -> rule.run(store, saved)
                    .forEach(old -> Optional.ofNullable(old.manifest().owner()).ifPresent(owners::add)));
            if (keep.isPresent() || expiry.isPresent()) {
                store.deletionWarning().ifPresent(text -> warn(result, text));
            }
        } catch (SnapshotException e) {
            result.addProperty("retentionFailure", e.getMessage());
            return owners;
        }
        try {
            catalog.deleteAbandoned(saved.manifest().time());
        } catch (SnapshotException e) {
            warn(result, "what interrupted uploads left was not deleted: " + e.getMessage());
        }
        return owners;
    }

    private void reportKeys(Manifest saved, JsonObject result) {
        var gson = new Gson();
        try {
            var needs = KeyNeeds.find(store, saved);
            result.add("neededKeys", gson.toJsonTree(needs.needed()));
            result.add("missingKeys", gson.toJsonTree(needs.missing()));
        } catch (SnapshotException e) {
            result.add("neededKeys", gson.toJsonTree(saved.keys()));
            warn(result, "all keys count as needed, because the snapshots cannot be listed: " + e.getMessage());
        }
    }

    /** Adds a warning to a result, after those that it has. */
    public static void warn(JsonObject result, String text) {
        result.addProperty(
                "warning", result.has("warning") ? result.get("warning").getAsString() + "; " + text : text);
    }

    private static JsonObject read(String file) {
        try {
            return JsonParser.parseString(Files.readString(Path.of(file))).getAsJsonObject();
        } catch (IOException e) {
            throw new SnapshotException(Reason.BadArgument, "--resource " + file + " cannot be read: " + e, e);
        } catch (JsonParseException | IllegalStateException e) {
            throw new SnapshotException(Reason.BadArgument, "--resource " + file + " is not a JSON object", e);
        }
    }

    private String owner() {
        return arguments.find("--owner").orElse(COMMAND);
    }

    /** Retention follows a success. In a full store it has to come first, or a lower {@code --keep} would never apply. */
    private Snapshot saveMakingRoom(@Nullable JsonObject resource) {
        try {
            return save(etcd.member(), resource, ATTEMPTS);
        } catch (SnapshotException e) {
            if (e.reason() != Reason.StoreFull || !makeRoom()) {
                throw e;
            }
            return save(etcd.member(), resource, ATTEMPTS);
        }
    }

    /** Deletes the snapshots beyond those to keep, and tells whether there were any. */
    private boolean makeRoom() {
        var keep = arguments.number("--keep");
        if (keep.isEmpty()) {
            return false;
        }
        try {
            var catalog = new Catalog(store, arguments.cluster());
            var listing = catalog.list();
            var newest = listing.snapshots().stream()
                    .filter(any -> owner().equals(any.manifest().owner())
                            && any.manifest().clusterId().equals(etcd.member().clusterId()))
                    .findFirst();
            return newest.isPresent() && catalog.prune(listing, newest.get(), keep.getAsInt()) > 0;
        } catch (SnapshotException e) {
            System.err.println("no room was made: " + e.getMessage());
            return false;
        }
    }

    private Snapshot save(EtcdMember member, @Nullable JsonObject resource, int attempts) {
        var takenAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        String key = Catalog.newKey(arguments.cluster(), takenAt) + encoding.suffix();
        var timeBefore = progress.remaining();
        var hashes = new MemberHashes(etcd, member, progress, ForkJoinPool.commonPool());
        var sent = upload(member, key, hashes);
        EtcdMember next;
        try {
            var keys = readTree(key, sent);
            var verification = new Verification(store, encoding, etcd, progress)
                    .verify(key, sent.size(), sent.sha256(), keys, member, hashes.collect(keys));
            next = verification.again();
            if (next == null || attempts == 1 || !hasTimeToRepeat(timeBefore, progress.remaining())) {
                var manifest = new Manifest(
                        isPlain() ? Manifest.PLAIN_FORMAT : Manifest.FORMAT,
                        arguments.cluster(),
                        member.clusterId(),
                        takenAt.toString(),
                        sent.size(),
                        sent.sha256(),
                        keys.revision(),
                        member.status().getVersion(),
                        verification.verified(),
                        verification.explanation(),
                        resource,
                        owner(),
                        arguments.find("--cluster-uid").orElse(null),
                        isPlain() ? null : new Manifest.Encoded(encoding.suffix(), sent.storedBytes(), encoding.keys()),
                        arguments.has("--extra") ? true : null);
                progress.check();
                store.putOnce(Manifest.keyOf(key), manifest.json());
                return new Snapshot(key, manifest);
            }
            System.err.println("the snapshot is taken again: " + verification.explanation());
        } catch (ContentException e) {
            discard(key);
            throw notADatabase(member, e);
        } catch (RuntimeException e) {
            discard(key);
            throw e;
        }
        discard(key);
        return save(next, resource, attempts - 1);
    }

    /** A further attempt deletes an intact snapshot first, so there must be time to finish it, even at half the speed. */
    static boolean hasTimeToRepeat(Duration leftBefore, Duration leftNow) {
        return leftNow.compareTo(leftBefore.minus(leftNow).multipliedBy(2)) > 0;
    }

    private boolean isPlain() {
        return encoding.suffix().isEmpty();
    }

    private record Sent(PageIndex index, Map<Long, byte[]> lastLeaves, long size, String sha256, long storedBytes) {}

    private Sent upload(EtcdMember member, String key, MemberHashes hashes) {
        var digest = new SnapshotDigest();
        var lastLeaves = new LastLeaves(member.status().getHeader().getRevision());
        var index = isPlain() ? new PageIndex() : new PageIndex(lastLeaves);
        try (var upload = store.create(key)) {
            var stored = new CountingOutputStream(upload.asStream());
            var out = encoding.encode(stored); // not closed after a failure, which would write to the failed upload
            member.snapshot(progress, piece -> {
                hashes.snapshotHasBegun();
                digest.update(piece, 0, piece.length);
                index.update(piece, 0, piece.length);
                try {
                    out.write(piece);
                } catch (IOException e) {
                    throw store.failed(e);
                }
            });
            String sha256 = digest.finish("what " + member.endpoint() + " sent");
            out.close();
            complete(upload, key);
            return new Sent(index, lastLeaves.byOffset(), digest.size(), sha256, stored.getCount());
        } catch (ContentException e) {
            throw notADatabase(member, e);
        } catch (IOException e) {
            throw store.failed(e);
        }
    }

    /** The placeholder comes first, because it marks an encoded file as one to delete if this process is killed. */
    private void complete(SnapshotStore.Upload upload, String key) {
        if (isPlain()) {
            store.writeOnce(key, upload::complete);
            return;
        }
        store.putOnce(ObjectKeys.stripSuffix(key), Catalog.PLACEHOLDER.getBytes(StandardCharsets.UTF_8));
        try {
            store.writeOnce(key, upload::complete);
        } catch (SnapshotException e) {
            discard(key);
            throw e;
        }
    }

    private KeyTree readTree(String key, Sent sent) {
        if (isPlain()) {
            return KeyTree.read(sent.index(), (offset, length) -> store.read(key, offset, length));
        }
        try (var file = new EncodedSnapshot(store, key, encoding, progress)) {
            return file.readTree(sent.index(), sent.lastLeaves());
        }
    }

    private static SnapshotException notADatabase(EtcdMember member, ContentException e) {
        return new SnapshotException(
                Reason.NotASnapshot,
                "what " + member.endpoint() + " sent is not a database of etcd: it " + e.getMessage(),
                e);
    }

    /** Deletes the file for which there will be no manifest. */
    private void discard(String key) {
        try {
            store.delete(key);
            if (!isPlain()) {
                store.delete(ObjectKeys.stripSuffix(key));
            }
        } catch (SnapshotException e) {
            System.err.println("a later snapshot deletes " + store.url(key) + ": " + e.getMessage());
        }
    }
}
