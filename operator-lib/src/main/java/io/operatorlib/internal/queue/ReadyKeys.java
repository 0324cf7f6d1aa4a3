package io.operatorlib.internal.queue;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The keys that wait for a worker. Keys of normal priority come before those of low priority, and each priority keeps
 * its order. But if a low key has waited for {@link #AGED}, every {@link #SHARE}th worker gets the oldest of them. So
 * no key waits forever, and a normal key waits for at most one low key. Not thread-safe.
 */
final class ReadyKeys<K> {
    /** How long a stream of changes may delay all keys of low priority. */
    static final Duration AGED = Duration.ofSeconds(10);

    /** Three of four workers remain for keys of normal priority. */
    static final int SHARE = 4;

    private final LinkedHashMap<K, Long> normal = new LinkedHashMap<>();
    private final LinkedHashMap<K, Long> low = new LinkedHashMap<>();
    private int normalInARow;

    /** A key, and the time since when it has waited. */
    record Ready<K>(K key, long since) {}

    /** Adds a key. A key that is present keeps its age, and is raised to the higher priority. */
    void put(K key, Priority priority, long now) {
        if (priority == Priority.NORMAL) {
            @Nullable Long before = low.remove(key);
            normal.putIfAbsent(key, before == null ? now : before);
        } else if (!normal.containsKey(key)) {
            low.putIfAbsent(key, now);
        }
    }

    /** Removes and returns the next key. */
    Optional<Ready<K>> poll(long now) {
        boolean lowsTurn = normal.isEmpty() || (normalInARow >= SHARE - 1 && aged(now));
        normalInARow = lowsTurn ? 0 : Math.min(normalInARow + 1, SHARE);
        var entries = (lowsTurn ? low : normal).entrySet().iterator();
        if (!entries.hasNext()) {
            return Optional.empty();
        }
        var first = entries.next();
        var ready = new Ready<>(first.getKey(), first.getValue());
        entries.remove();
        return Optional.of(ready);
    }

    /** Removes a key, and returns it if it was present. */
    Optional<Ready<K>> remove(K key) {
        return Optional.ofNullable(normal.containsKey(key) ? normal.remove(key) : low.remove(key))
                .map(since -> new Ready<>(key, since));
    }

    private boolean aged(long now) {
        var waiting = low.values().iterator();
        return waiting.hasNext() && now - waiting.next() >= AGED.toNanos();
    }

    boolean isEmpty() {
        return normal.isEmpty() && low.isEmpty();
    }

    int size(Priority priority) {
        return (priority == Priority.NORMAL ? normal : low).size();
    }

    void clear() {
        normal.clear();
        low.clear();
    }
}
