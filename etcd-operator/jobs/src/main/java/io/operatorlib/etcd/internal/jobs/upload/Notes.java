package io.operatorlib.etcd.internal.jobs.upload;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Small JSON files beside the segments, in which an uploader tells its successors what the names of segments do not. They hold no
 * secret.
 *
 * <ul>
 *   <li>{@code keys-MILLISECONDS.json}: the public keys of the segments that end from then on. A file of age does not name them.
 *   <li>{@code users.json}, then {@code users-1.json} and so on: the cluster's ID and the version of its users, before a snapshot that
 *       an uploader took. The highest number counts.
 *   <li>{@code history-….json}: a {@link Histories.Break}. It is the only note that a restore needs, and only by its name.
 * </ul>
 *
 * <p>No note is ever overwritten, because a store with a retention policy refuses that.
 */
record Notes(SnapshotStore store, String folder) {
    private static final Pattern KEYS = Pattern.compile(".*/keys-(\\d{1,15})\\.json");

    private static final Pattern USERS = Pattern.compile(".*/users(?:-(\\d{1,15}))?\\.json");

    private String keysFile(Instant since) {
        return folder + "/keys-" + since.toEpochMilli() + ".json";
    }

    /** The notes of users in a listing, by their numbers. */
    private static NavigableMap<Long, String> findUsers(List<SnapshotStore.Item> listing) {
        var notes = new TreeMap<Long, String>();
        listing.stream()
                .map(item -> USERS.matcher(item.key()))
                .filter(Matcher::matches)
                .forEach(name -> notes.put(name.group(1) == null ? 0 : Long.parseLong(name.group(1)), name.group()));
        return notes;
    }

    Map<Instant, List<String>> readKeys(List<SnapshotStore.Item> listing) {
        var keys = new HashMap<Instant, List<String>>();
        for (var item : listing) {
            var name = KEYS.matcher(item.key());
            if (name.matches()) {
                read(item.key()).ifPresent(list -> keys.put(Instant.ofEpochMilli(Long.parseLong(name.group(1))), list));
            }
        }
        return keys;
    }

    void writeKeys(Instant since, List<String> keys) {
        write(keysFile(since), keys);
    }

    void deleteKeys(Instant since) {
        store.delete(keysFile(since));
    }

    void writeBreak(Histories.Break found) {
        write(found.key(folder), List.of());
    }

    /** The breaks stay: they also tell of which history a snapshot is. */
    void deleteAll() {
        var listing = store.list(folder);
        readKeys(listing).keySet().forEach(this::deleteKeys);
        findUsers(listing).values().forEach(store::delete);
    }

    List<String> readUsers(List<SnapshotStore.Item> listing) {
        return Optional.ofNullable(findUsers(listing).lastEntry())
                .flatMap(last -> read(last.getValue()))
                .orElse(List.of());
    }

    void writeUsers(List<SnapshotStore.Item> listing, List<String> users) {
        var notes = findUsers(listing);
        write(folder + "/users" + (notes.isEmpty() ? "" : "-" + (notes.lastKey() + 1)) + ".json", users);
    }

    void deleteFormerUsers(List<SnapshotStore.Item> listing) {
        findUsers(listing).descendingMap().values().stream().skip(1).forEach(store::delete);
    }

    private void write(String key, List<String> values) {
        store.putOnce(key, new Gson().toJson(values).getBytes(StandardCharsets.UTF_8));
    }

    /** A damaged note counts as missing, because it must not stop the backup. */
    private Optional<List<String>> read(String key) {
        try {
            return store.get(key)
                    .map(json -> new Gson().fromJson(new String(json, StandardCharsets.UTF_8), String[].class))
                    .map(values -> Stream.of(values).filter(Objects::nonNull).toList());
        } catch (JsonParseException _) {
            return Optional.empty();
        }
    }
}
