package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.content.PageIndex;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.jobs.snapshot.store.Target;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code snapshot fetch}. The file appears when it is complete and checked; until then, and after a failure, there is none, or
 * the one that was there before.
 */
public final class FetchCommand {
    private static final int BUFFER = 1 << 16;

    /** Enough to recognise a mistyped one. */
    private static final int MOST_NAMES = 5;

    /** The object in the folder of a cluster with which a user confirms that it starts without data. */
    private static final String MARKER = "/start-empty";

    /** The marker of the first installation must not confirm an empty start after a disaster. */
    private static final Duration MARKER_COUNTS = Duration.ofDays(1);

    private final Arguments arguments;
    private final Progress progress;
    private final SnapshotStore store;

    public FetchCommand(Arguments arguments, Progress progress, SnapshotStore store) {
        this.arguments = arguments;
        this.progress = progress;
        this.store = store;
    }

    /** Chooses and loads the state for a command that names a folder. */
    @FunctionalInterface
    public interface Loader {
        /** Empty if the folder has nothing to restore. */
        Optional<JsonObject> load(SnapshotStore store, Listing listing);
    }

    public static JsonObject run(Arguments arguments, Progress progress, Loader loader) {
        var into = arguments.into();
        if (arguments.find("--endpoints").isPresent()) {
            return MemberFetch.run(arguments, progress, into);
        }
        var from = arguments.target("--from");
        var cluster = arguments.find("--cluster");
        if (arguments.has("--without-manifest") || cluster.isEmpty()) {
            return object(arguments, progress, from, into);
        }
        String url = arguments.get("--from");
        String below = "/" + cluster.get() + "/" + from.name();
        if (Manifest.isSnapshot(from.name())) {
            try {
                return object(arguments, progress, from, into);
            } catch (SnapshotException e) {
                if (e.reason() != Reason.SnapshotMissing) {
                    throw e;
                }
                if (url.endsWith(below)) {
                    var target = Target.parse(url.substring(0, url.length() - below.length()));
                    throw missing(arguments, progress, target, from.name());
                }
                // a prefix may end like a snapshot, too
            }
        }
        try (var store = from.open(arguments.store(progress))) {
            return new FetchCommand(arguments, progress, store).fetchNewest(from, into, loader);
        }
    }

    private static JsonObject object(Arguments arguments, Progress progress, Target from, Path into) {
        try (var store = from.parent().open(arguments.store(progress))) {
            return new FetchCommand(arguments, progress, store).fetch(from.name(), into);
        }
    }

    /** Answers the name of a snapshot that does not exist with those that do. */
    private static SnapshotException missing(Arguments arguments, Progress progress, Target target, String name) {
        try (var store = target.open(arguments.store(progress))) {
            String key = arguments.cluster() + "/" + name;
            var listing = new Catalog(store, arguments.cluster()).list();
            var names = listing.snapshots().stream()
                    .limit(MOST_NAMES)
                    .map(any -> ObjectKeys.name(any.key()))
                    .toList();
            var file = listing.withoutManifest().stream()
                    .filter(any -> ObjectKeys.name(any).equals(ObjectKeys.name(key)))
                    .findFirst();
            String advice = file.isPresent()
                    ? " that has a manifest; to restore the file without one, name it in the field file: " + file.get()
                    : names.isEmpty()
                            ? ", and no other one; correct the path, or the name of the cluster whose snapshot it is"
                            : "; the newest ones are " + String.join(", ", names);
            return new SnapshotException(Reason.SnapshotMissing, "there is no snapshot " + store.url(key) + advice);
        }
    }

    /** Fetches the object whose name is the whole target, as manifests of the CoreOS operator have it. */
    private static Optional<JsonObject> file(Arguments arguments, Progress progress, Target from, Path into) {
        if (from.name().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(object(arguments, progress, from, into));
        } catch (SnapshotException e) {
            if (e.reason() == Reason.SnapshotMissing) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private JsonObject fetchNewest(Target from, Path into, Loader loader) {
        String cluster = arguments.cluster();
        var listing = new Catalog(store, cluster).list();
        var fetched = loader.load(store, listing);
        if (fetched.isPresent()) {
            var result = fetched.get();
            listing.passedOver().ifPresent(text -> SaveCommand.warn(result, text));
            return result;
        }
        String none = "there is no snapshot of " + cluster + " in " + arguments.get("--from");
        try {
            var file =
                    arguments.has("--or-file") ? file(arguments, progress, from, into) : Optional.<JsonObject>empty();
            if (file.isPresent()) {
                return file.get();
            }
        } catch (SnapshotException e) {
            if (e.reason() != Reason.AccessDenied || from.bucket().isEmpty()) {
                throw e;
            }
            // a policy for the objects below a path does not cover the path itself
            if (!arguments.has("--or-empty")) {
                throw new SnapshotException(
                        e.reason(),
                        none
                                + "; correct the path, or the name of the cluster whose snapshot it is. If the path itself is a snapshot: "
                                + e.getMessage(),
                        e);
            }
        }
        if (!listing.withoutManifest().isEmpty()) {
            throw new SnapshotException(
                    Reason.SnapshotMissing,
                    none + " that has a manifest; to restore a file without one, name it in the field file: "
                            + listing.withoutManifest().get(0));
        }
        if (!arguments.has("--or-empty")) {
            throw new SnapshotException(
                    Reason.SnapshotMissing,
                    none + "; correct the path, or the name of the cluster whose snapshot it is");
        }
        if (arguments.has("--require-marker") && !hasMarker(cluster)) {
            throw new SnapshotException(
                    Reason.SnapshotMissing,
                    none
                            + ". If the cluster has had data, correct the path, or the name of the cluster whose snapshot it is."
                            + " To start without data, create the empty object " + store.url(cluster + MARKER)
                            + ", which counts for a day");
        }
        EmptySnapshot.write(into);
        var result = new JsonObject();
        result.addProperty("key", "an empty database, because " + none);
        return result;
    }

    private boolean hasMarker(String cluster) {
        var oldest = Instant.now().minus(MARKER_COUNTS);
        return store.list(cluster).stream()
                .anyMatch(item ->
                        item.key().equals(cluster + MARKER) && item.modified().isAfter(oldest));
    }

    /** Fails if the manifest shows that {@link #fetch} would. */
    public void requireUsable(Snapshot snapshot) {
        check(snapshot.key(), snapshot.manifest());
        if (ObjectKeys.isEncrypted(snapshot.key())) {
            var _ = readKeys(store.url(snapshot.key()), snapshot.manifest().keys());
        }
    }

    /** Downloads and checks one object. */
    public JsonObject fetch(String named, Path into) {
        var manifest = manifest(named).orElse(null);
        // NAME.db names a snapshot however it is encoded
        String key = manifest != null && named.endsWith(Manifest.SNAPSHOT) && !arguments.has("--without-manifest")
                ? named + manifest.suffix()
                : named;
        if (manifest != null) {
            check(key, manifest);
        }
        var index = MemberDatabase.isAt(store.url(key))
                ? MemberDatabase.copy(store, key, into, progress)
                : download(key, manifest, into);
        if (manifest != null) {
            var result = Catalog.describe(store, key, manifest);
            if (!manifest.verified()) {
                SaveCommand.warn(
                        result,
                        manifest.isContradicted()
                                ? "the snapshot has failed its verification, so it may be of a corrupt member"
                                : "the snapshot is intact but unproven, because no majority of the members could be compared with it");
            }
            return result;
        }
        var result = new JsonObject();
        String url = store.url(key);
        result.addProperty("key", Target.parse(url).path());
        result.addProperty("url", url);
        result.addProperty("revision", MemberFetch.readRevision(into, index, url));
        result.addProperty("verified", false);
        return result;
    }

    private Optional<Manifest> manifest(String key) {
        if (!Manifest.isSnapshot(key)) {
            return withoutManifest(key);
        }
        String name = Manifest.keyOf(key);
        var json = store.get(name);
        return json.isPresent() ? json.map(content -> Manifest.parse(name, content)) : withoutManifest(key);
    }

    private Optional<Manifest> withoutManifest(String key) {
        if (arguments.has("--without-manifest") || arguments.has("--or-file")) {
            return Optional.empty();
        }
        throw new SnapshotException(
                Reason.SnapshotMissing,
                "there is no snapshot " + store.url(key)
                        + ", for it has no manifest; choose one that snapshot list shows, or, for a file of another"
                        + " program, add --without-manifest");
    }

    private void check(String key, Manifest manifest) {
        if (arguments.find("--cluster").isPresent() && !manifest.cluster().equals(arguments.cluster())) {
            throw new SnapshotException(
                    Reason.AnotherCluster,
                    store.url(key) + " is a snapshot of " + manifest.cluster() + ", not of " + arguments.cluster()
                            + "; if you have moved it there, name it in the field file: " + arguments.cluster() + "/"
                            + ObjectKeys.name(key) + manifest.suffix());
        }
        var newest = arguments.find("--max-version");
        if (newest.isPresent() && compare(manifest.version(), newest.get()) > 0) {
            throw new SnapshotException(
                    Reason.NewerVersion,
                    store.url(key) + " is a snapshot of etcd " + manifest.version() + ", which etcd " + newest.get()
                            + " cannot read; restore it into a cluster of its version or a newer one");
        }
    }

    /** Compares the first two numbers of versions. */
    private static int compare(String version, String other) {
        var numbers = minor(version);
        var others = minor(other);
        return numbers[0] != others[0]
                ? Integer.compare(numbers[0], others[0])
                : Integer.compare(numbers[1], others[1]);
    }

    private static int[] minor(String version) {
        var parts = version.split("[.-]", 3);
        try {
            return new int[] {Integer.parseInt(parts[0]), Integer.parseInt(parts[1])};
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException _) {
            throw Arguments.usage("not a version such as 3.6: \"" + version + "\"");
        }
    }

    private InputStream decode(String url, @Nullable Manifest manifest, BufferedInputStream stored) throws IOException {
        var first = new byte[Catalog.PLACEHOLDER.length()];
        stored.mark(first.length);
        var text = new String(first, 0, stored.readNBytes(first, 0, first.length), StandardCharsets.US_ASCII);
        stored.reset();
        if (manifest == null && PageIndex.isBeginning(first)) {
            return stored; // another program may give a plain snapshot any name
        }
        if (text.equals(Catalog.PLACEHOLDER)) {
            throw new SnapshotException(
                    Reason.NotASnapshot,
                    url + " is a placeholder; name the file beside it, which also ends with .gz or .age");
        }
        if (ObjectKeys.isEncrypted(url)) {
            return readKeys(url, manifest == null ? List.of() : manifest.keys()).decode(url, stored);
        }
        if (text.startsWith("age-encryption.org/")) {
            throw new SnapshotException(
                    Reason.NotASnapshot,
                    url + " is encrypted; give it the ending .age, or .gz.age if it is compressed too");
        }
        return Encoding.of(Optional.empty(), Optional.empty()).decode(url, stored);
    }

    /** Only an encrypted file makes the keys be read: a lost Secret must not prevent the restore of a plain one. */
    private Encoding readKeys(String url, List<String> needed) {
        Encoding encoding;
        try {
            encoding = arguments.readEncoding();
        } catch (SnapshotException e) {
            throw needed.isEmpty()
                    ? e
                    : new SnapshotException(
                            e.reason(),
                            url + " needs the private key of " + String.join(" or ", needed) + ", but "
                                    + e.getMessage(),
                            e);
        }
        if (!needed.isEmpty() && Collections.disjoint(needed, encoding.keys())) {
            throw encoding.keyMissing(url, needed);
        }
        return encoding;
    }

    private PageIndex download(String key, @Nullable Manifest manifest, Path into) {
        var digest = new SnapshotDigest();
        var index = new PageIndex();
        String url = store.url(key);
        try (var stored = new BufferedInputStream(store.open(key));
                var in = decode(url, manifest, stored);
                var file = new FolderStore(
                                Objects.requireNonNull(into.toAbsolutePath().getParent()))
                        .create(String.valueOf(into.getFileName()))) {
            var buffer = new byte[BUFFER];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                progress.check();
                digest.update(buffer, 0, read);
                index.update(buffer, 0, read);
                if (manifest != null && digest.size() > manifest.sizeBytes()) { // a small file can unpack to any size
                    throw new SnapshotException(
                            Reason.Damaged,
                            url + " has more than the " + manifest.sizeBytes()
                                    + " bytes that its manifest says; choose another snapshot");
                }
                file.write(buffer, 0, read);
            }
            if (manifest == null && digest.size() == 0) { // some stores have an empty object for a folder
                throw new SnapshotException(Reason.SnapshotMissing, url + " is empty, or a folder; name a snapshot");
            }
            if (manifest != null && digest.size() != manifest.sizeBytes()) {
                throw new SnapshotException(
                        Reason.Damaged,
                        url + " has " + digest.size() + " bytes, and its manifest says " + manifest.sizeBytes()
                                + "; choose another snapshot");
            }
            String sha256 = digest.finish(url);
            if (manifest != null && !sha256.equals(manifest.sha256())) {
                throw new SnapshotException(
                        Reason.Damaged, url + " is not the file that its manifest describes; choose another snapshot");
            }
            file.complete();
            return index;
        } catch (ContentException e) {
            throw new SnapshotException(
                    Reason.NotASnapshot, url + " is not a database of etcd: it " + e.getMessage(), e);
        } catch (IOException e) {
            throw store.failed(e);
        }
    }
}
