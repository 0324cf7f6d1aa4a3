package io.operatorlib.etcd.internal.continuous.upload;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Small JSON files beside the segments, in which an uploader tells its successors what the names of segments do not. They hold no
 * secret, and a restore does not need them.
 *
 * <ul>
 *   <li>{@code keys-MILLISECONDS.json}: the public keys of the segments that end from then on. A file of age does not name them.
 *   <li>{@code users.json}: the cluster's ID and the version of its users, before the last snapshot that an uploader took.
 * </ul>
 */
record Notes(SnapshotStore store, String folder) {
    private static final Pattern KEYS = Pattern.compile(".*/keys-(\\d{1,15})\\.json");

    private String keysFile(Instant since) {
        return folder + "/keys-" + since.toEpochMilli() + ".json";
    }

    private String usersFile() {
        return folder + "/users.json";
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

    void deleteAll() {
        readKeys(store.list(folder)).keySet().forEach(this::deleteKeys);
        store.delete(usersFile());
    }

    List<String> readUsers() {
        return read(usersFile()).orElse(List.of());
    }

    void writeUsers(List<String> users) {
        write(usersFile(), users);
    }

    private void write(String key, List<String> values) {
        store.put(key, new Gson().toJson(values).getBytes(StandardCharsets.UTF_8));
    }

    /** A damaged note counts as missing, because it must not stop the backup. */
    private Optional<List<String>> read(String key) {
        try {
            return store.get(key)
                    .map(json -> new Gson().fromJson(new String(json, StandardCharsets.UTF_8), String[].class))
                    .map(values -> Stream.of(values).filter(Objects::nonNull).toList());
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }
}
