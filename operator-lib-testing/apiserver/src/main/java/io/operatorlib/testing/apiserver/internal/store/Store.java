package io.operatorlib.testing.apiserver.internal.store;

import com.google.gson.JsonObject;
import io.operatorlib.spi.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All objects, under one revision that each change increments.
 *
 * <p><b>Flow.</b> A writer reads an object, computes its next state and stores it if the object has not changed
 * meanwhile. The change is added to the resource's {@link History}, and the resource's watchers are woken.
 *
 * <p><b>Guarantees.</b> Thread-safe. The lock is held for a few map operations only. Keys have the order of a real
 * server's lists: {@code namespace/name} by character.
 *
 * <p><b>Limits.</b> Objects are in memory only. A resource's history keeps its last {@link History#CAPACITY} changes.
 */
public final class Store {
    private final Scheduler scheduler;
    private final Map<String, Table> tables = new HashMap<>();
    private long revision = 1;
    private int restorations;

    public Store(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** The objects of one resource. */
    private static final class Table {
        final TreeMap<String, Stored> live = new TreeMap<>();
        final History history = new History();
        final Scheduler.Gate gate;

        Table(Scheduler.Gate gate) {
            this.gate = gate;
        }
    }

    /** Objects as they were at one revision. */
    public record Snapshot(long revision, SortedMap<String, Stored> objects) {}

    /** All objects at one revision. */
    public record Backup(long revision, Map<String, TreeMap<String, Stored>> objects) {}

    /** The result of reading a resource's history. */
    sealed interface Read {}

    /** The next changes, in order; may be empty. */
    record Changes(List<History.Change> changes, long upTo, long revision) implements Read {}

    /** Some of the next changes are no longer kept. */
    record Lost() implements Read {}

    private Table table(String resource) {
        return tables.computeIfAbsent(resource, _ -> new Table(scheduler.gate()));
    }

    public synchronized long revision() {
        return revision;
    }

    public synchronized @Nullable Stored get(String resource, String key) {
        return table(resource).live.get(key);
    }

    /** Whether the resource has any object under the prefix. */
    public synchronized boolean any(String resource, String prefix) {
        return !range(table(resource).live, prefix).isEmpty();
    }

    /**
     * Stores an object's next state.
     *
     * @param expected the state to replace; null for a creation
     * @return the state with its new revision; null if the object is no longer in the expected state, and nothing was
     *     changed
     */
    public @Nullable Stored put(String resource, String key, @Nullable Stored expected, JsonObject next) {
        Scheduler.Gate gate;
        Stored stored;
        synchronized (this) {
            Table table = table(resource);
            if (table.live.get(key) != expected) {
                return null;
            }
            stored = new Stored(next, ++revision);
            table.live.put(key, stored);
            table.history.add(new History.Change(key, stored, expected, false));
            gate = table.gate;
        }
        gate.open();
        return stored;
    }

    /**
     * Removes an object.
     *
     * @return its last state with the revision of the deletion; null if the object is no longer in the expected state,
     *     and nothing was changed
     */
    public @Nullable Stored remove(String resource, String key, Stored expected) {
        Scheduler.Gate gate;
        Stored last;
        synchronized (this) {
            Table table = table(resource);
            if (table.live.get(key) != expected) {
                return null;
            }
            last = new Stored(expected.json(), ++revision);
            table.live.remove(key);
            table.history.add(new History.Change(key, last, expected, true));
            gate = table.gate;
        }
        gate.open();
        return last;
    }

    /** Stores an object with a given revision. That is no change that a watch could report, so the watches begin anew. */
    public void overwrite(String resource, String key, JsonObject object, long at) {
        synchronized (this) {
            table(resource).live.put(key, new Stored(object, at));
            revision = Math.max(revision, at) + 1;
        }
        forget(resource);
    }

    /** The current objects under a prefix. */
    public synchronized Snapshot list(String resource, String prefix) {
        return new Snapshot(revision, new TreeMap<>(range(table(resource).live, prefix)));
    }

    /** The current object with a key, as a list. */
    public synchronized Snapshot listOne(String resource, String key) {
        return new Snapshot(revision, new TreeMap<>(table(resource).live.subMap(key, true, key, true)));
    }

    /** The objects under a prefix at a past revision; null if its history is no longer kept. */
    public synchronized @Nullable Snapshot list(String resource, String prefix, long at) {
        Table table = table(resource);
        if (!table.history.knows(at)) {
            return null;
        }
        var then = new TreeMap<>(range(table.live, prefix));
        table.history.undo(at, prefix, then);
        return new Snapshot(at, then);
    }

    /** The signal that is sent after every change of the resource. */
    synchronized Scheduler.Gate gate(String resource) {
        return table(resource).gate;
    }

    /** The position in a resource's history after a revision; -1 if some changes since then are no longer kept. */
    public synchronized long position(String resource, long after) {
        return table(resource).history.position(after);
    }

    /** Reads the next changes from a resource's history. */
    synchronized Read read(String resource, long position, int atMost) {
        History history = table(resource).history;
        if (position < history.first()) {
            return new Lost();
        }
        List<History.Change> changes = history.from(position, atMost);
        return new Changes(changes, position + changes.size(), revision);
    }

    /** Drops the history of all resources, as a compaction does. */
    public void compact() {
        var gates = new ArrayList<Scheduler.Gate>();
        synchronized (this) {
            tables.values().forEach(table -> {
                table.history.forget(revision);
                gates.add(table.gate);
            });
        }
        gates.forEach(Scheduler.Gate::open);
    }

    /** Drops the history of one resource, so that its watches have to begin anew. */
    public void forget(String resource) {
        Scheduler.Gate gate;
        synchronized (this) {
            Table table = table(resource);
            table.history.forget(revision);
            gate = table.gate;
        }
        gate.open();
    }

    /** Copies all current objects, for {@link #restore}. */
    public synchronized Backup backup() {
        var objects = new HashMap<String, TreeMap<String, Stored>>();
        tables.forEach((resource, table) -> objects.put(resource, new TreeMap<>(table.live)));
        return new Backup(revision, objects);
    }

    /**
     * Restores a backup with its revision. Later changes are lost, and open watches end.
     */
    public void restore(Backup backup) {
        var gates = new ArrayList<Scheduler.Gate>();
        synchronized (this) {
            revision = backup.revision();
            restorations++;
            tables.forEach((resource, table) -> {
                table.live.clear();
                table.live.putAll(backup.objects().getOrDefault(resource, new TreeMap<>()));
                table.history.forget(revision);
                gates.add(table.gate);
            });
        }
        gates.forEach(Scheduler.Gate::open);
    }

    /** The number of restores so far. */
    synchronized int restorations() {
        return restorations;
    }

    static SortedMap<String, Stored> range(SortedMap<String, Stored> map, String prefix) {
        return prefix.isEmpty() ? map : map.subMap(prefix, prefix + Character.MAX_VALUE);
    }
}
