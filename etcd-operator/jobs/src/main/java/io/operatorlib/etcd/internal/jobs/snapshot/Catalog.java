package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.common.collect.Lists;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.jobs.snapshot.store.ReadAhead;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.jobs.snapshot.store.Target;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.Listing.Unreadable;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The snapshots of one cluster in a store. */
public final class Catalog {
    /** After this time an unfinished upload belongs to a process that is gone. */
    private static final Duration ABANDONED = Duration.ofDays(1);

    /** Sorts by time, and has no colon, which some file systems refuse. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    /** The names that this command gives, so that it deletes nothing else. */
    private static final Pattern NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z(-[0-9a-f]{8})?\\" + Manifest.SNAPSHOT);

    /** After these, no other object can be read either. */
    private static final Set<Reason> OF_ALL_OBJECTS =
            EnumSet.of(Reason.Timeout, Reason.Interrupted, Reason.WrongCredentials, Reason.StoreUnavailable);

    /**
     * The content of NAME.db beside an encoded file. Earlier releases see only that ending: with it they find a manifest that is too
     * new, and stop; without it they would restore an older snapshot, or start empty. It is known by its size, so it must not change.
     */
    static final String PLACEHOLDER = "The snapshot is the file of this name that also ends with .gz or .age.\n";

    private final SnapshotStore store;
    private final String cluster;
    private final Map<SnapshotStore.Item, Manifest> known;

    /** The key for a snapshot that begins at this time. Its random end sets it apart from that of another Job. */
    public static String newKey(String cluster, Instant time) {
        return cluster + "/" + TIME.format(time) + "-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt())
                + Manifest.SNAPSHOT;
    }

    /** What the command prints of a snapshot. */
    public static JsonObject describe(SnapshotStore store, String key, Manifest manifest) {
        var encoding = manifest.encoding();
        var result = new JsonObject();
        String url = store.url(key);
        result.addProperty("key", Target.parse(url).path());
        result.addProperty("url", url);
        result.addProperty("cluster", manifest.cluster());
        result.addProperty("clusterId", manifest.clusterId());
        result.addProperty("sizeBytes", manifest.sizeBytes());
        result.addProperty("revision", manifest.revision());
        result.addProperty("sha256", manifest.sha256());
        result.addProperty("version", manifest.version());
        result.addProperty("takenAt", manifest.takenAt());
        result.addProperty("verified", manifest.verified());
        result.addProperty("verification", manifest.verification());
        if (manifest.owner() != null) {
            result.addProperty("owner", manifest.owner());
        }
        if (encoding != null) {
            result.addProperty("storedBytes", encoding.storedBytes());
        }
        if (!manifest.keys().isEmpty()) {
            result.add("keys", new Gson().toJsonTree(manifest.keys()));
        }
        if (manifest.isExtra()) {
            result.addProperty("extra", true);
        }
        return result;
    }

    public Catalog(SnapshotStore store, String cluster) {
        this(store, cluster, new HashMap<>());
    }

    /** @param known the manifests that were read, by their objects. Each listing updates it, also one that fails. */
    public Catalog(SnapshotStore store, String cluster, Map<SnapshotStore.Item, Manifest> known) {
        this.store = store;
        this.cluster = cluster;
        this.known = known;
    }

    public Listing list() {
        return list(store.list(cluster), Integer.MAX_VALUE);
    }

    /**
     * @param items the objects in the folder of the cluster
     * @param mostReads only so many unknown manifests are read, the newest first. The others count as unreadable.
     */
    public Listing list(List<SnapshotStore.Item> items, int mostReads) {
        var objects = new TreeMap<String, SnapshotStore.Item>(Comparator.reverseOrder());
        items.stream().filter(item -> !isPlaceholder(item)).forEach(item -> objects.put(item.key(), item));
        known.keySet().retainAll(new HashSet<>(items));
        var files = objects.keySet().stream().filter(Manifest::isSnapshot).toList();
        var unknown = files.stream()
                .flatMap(key -> Stream.ofNullable(objects.get(Manifest.keyOf(key))))
                .filter(item -> !known.containsKey(item))
                .limit(mostReads)
                .map(SnapshotStore.Item::key)
                .toList();
        var listing = new Listing(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        var unread = new SnapshotException(Reason.Timeout, "too many newer ones had to be read first");
        try (var reader = new ReadAhead(store, unknown)) {
            for (String key : files) {
                var manifest = objects.get(Manifest.keyOf(key));
                if (manifest == null) {
                    listing.withoutManifest().add(key);
                } else if (known.containsKey(manifest) || reader.covers(manifest.key())) {
                    read(key, manifest, reader, listing);
                } else {
                    listing.unreadable().add(new Unreadable(key, unread));
                }
            }
        }
        return listing;
    }

    /** Tells whether an owner has files of a continuous backup that these credentials can replay. */
    boolean hasChanges(String owner) {
        var found = new AtomicBoolean();
        try {
            store.scan(ObjectKeys.locateChanges(cluster, owner), _ -> found.set(true));
        } catch (SnapshotException e) {
            // snapshots need only the permission to list their own folder
            if (e.reason() != Reason.AccessDenied) {
                throw e;
            }
        }
        return found.get();
    }

    private static boolean isPlaceholder(SnapshotStore.Item item) {
        return item.size() == PLACEHOLDER.length() && item.key().endsWith(Manifest.SNAPSHOT);
    }

    private void read(String key, SnapshotStore.Item object, ReadAhead reader, Listing listing) {
        try {
            var found = Optional.ofNullable(known.get(object))
                    .or(() -> reader.get(object.key())
                            .map(json -> Manifest.parse(object.key(), json).withoutResource()));
            found.ifPresent(manifest -> {
                known.put(object, manifest);
                if (key.endsWith(Manifest.SNAPSHOT + manifest.suffix())) {
                    listing.snapshots().add(new Snapshot(key, manifest));
                } else {
                    listing.withoutManifest().add(key); // a user has packed or unpacked the file
                }
            });
        } catch (SnapshotException e) {
            if (OF_ALL_OBJECTS.contains(e.reason()) && !answers(listing)) {
                throw e;
            }
            listing.unreadable().add(new Unreadable(key, e));
        }
    }

    /** Tells whether a manifest that was read before can still be read, so that a failure is that of one object. */
    private boolean answers(Listing listing) {
        return !listing.snapshots().isEmpty()
                && store.get(Manifest.keyOf(listing.snapshots().get(0).key())).isPresent();
    }

    /**
     * Deletes old snapshots that have the owner and the etcd cluster of the one just saved. It keeps that one, the newest ones, and
     * the newest verified one. An extra snapshot does not count: it goes when enough others are kept, and all of them are newer.
     *
     * @return how many were deleted
     */
    public int prune(Listing listing, Snapshot saved, int keep) {
        var own = new ArrayList<>(List.of(saved));
        listing.snapshots().stream()
                .filter(any -> !any.key().equals(saved.key())
                        && any.manifest().clusterId().equals(saved.manifest().clusterId())
                        && Objects.equals(
                                any.manifest().owner(), saved.manifest().owner()))
                .forEach(own::add);
        var counted = own.stream().filter(any -> !any.manifest().isExtra()).toList();
        if (counted.size() < keep) {
            return 0;
        }
        var kept = new TreeSet<>(Set.of(saved.key()));
        counted.stream().limit(keep).forEach(any -> kept.add(any.key()));
        Stream.concat(counted.stream(), own.stream())
                .filter(any -> any.manifest().verified())
                .findFirst()
                .ifPresent(any -> kept.add(any.key()));
        var surplus = own.stream()
                .filter(any ->
                        any.manifest().isExtra() ? any.key().compareTo(kept.first()) < 0 : !kept.contains(any.key()))
                .toList();
        deleteAll(surplus);
        return surplus.size();
    }

    /** Deletes snapshots. One that cannot be deleted does not keep the others. */
    public void deleteAll(List<Snapshot> snapshots) {
        SnapshotException failure = null;
        for (var snapshot : snapshots) {
            try {
                delete(snapshot);
            } catch (SnapshotException e) {
                failure = new SnapshotException(
                        e.reason(), ObjectKeys.name(snapshot.key()) + " cannot be deleted: " + e.getMessage(), e);
                if (OF_ALL_OBJECTS.contains(e.reason())) {
                    break;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** The manifest goes first: what is left after a crash does not count as a snapshot. A file under a hold gets it back. */
    private void delete(Snapshot snapshot) {
        var manifest = store.get(Manifest.keyOf(snapshot.key()));
        store.delete(Manifest.keyOf(snapshot.key()));
        try {
            store.delete(snapshot.key());
        } catch (SnapshotException e) {
            if (e.reason() == Reason.StoreRefused || e.reason() == Reason.AccessDenied) {
                manifest.ifPresent(json -> store.putOnce(Manifest.keyOf(snapshot.key()), json));
            }
            throw e;
        }
        if (snapshot.manifest().encoding() != null) {
            store.delete(ObjectKeys.stripSuffix(snapshot.key()));
        }
    }

    /** Deletes what killed processes left behind. */
    public void deleteAbandoned(Instant now) {
        var before = now.minus(ABANDONED);
        try {
            store.deleteUnfinished(cluster, before);
        } finally {
            deleteWithoutManifest(before); // needs other permissions
        }
    }

    private void deleteWithoutManifest(Instant before) {
        var items = store.list(cluster);
        var keys = new HashSet<String>();
        items.forEach(item -> keys.add(item.key()));
        var placeholders = items.stream()
                .filter(Catalog::isPlaceholder)
                .map(SnapshotStore.Item::key)
                .collect(Collectors.toSet());
        var recent = items.stream()
                .filter(item -> !item.modified().isBefore(before))
                .map(item -> ObjectKeys.stripSuffix(item.key()))
                .collect(Collectors.toSet());
        for (var item : Lists.reverse(items)) { // a file before its placeholder
            String plain = ObjectKeys.stripSuffix(item.key());
            // an encoded file without a placeholder is a copy that a user has made
            if (NAME.matcher(ObjectKeys.name(plain)).matches()
                    && (plain.equals(item.key()) || placeholders.contains(plain))
                    && !keys.contains(Manifest.keyOf(plain))
                    && !recent.contains(plain)) {
                store.delete(item.key());
            }
        }
    }
}
