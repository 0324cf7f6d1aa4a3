package io.operatorlib.testing.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The event log of a run, in order: every switch between actors, every simulated call, the digest of every reply. Two
 * runs with the same {@link #hash()} were identical.
 *
 * <p>Only the last lines are kept, and formatted when they are read: most runs succeed, and nobody reads their log.
 */
public final class EventLog {
    /** Lines that are kept for the report of a failure: about three screens. */
    private static final int KEPT = 150;

    /** The event that another actor runs now. It is part of the log, but not of a report, which it would fill. */
    public static final String SWITCH = "runs";

    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private record Entry(long nanos, String actor, String what, long digest) {
        @Override
        public String toString() {
            return String.format("%12.6f  %-28s %s", nanos / 1e9, actor, what)
                    + (digest == 0 ? "" : String.format("  #%016x", digest));
        }
    }

    private final ArrayDeque<Entry> last = new ArrayDeque<>(KEPT);
    private final @Nullable Consumer<String> sink;
    private long hash = FNV_BASIS;

    /** @param sink gets every line; null if nothing reads them all */
    public EventLog(@Nullable Consumer<String> sink) {
        this.sink = sink;
    }

    /** Adds an event. */
    public void add(long nanos, String actor, String what, long digest) {
        mix(nanos);
        hash = digest(hash, actor);
        hash = digest(hash, what);
        mix(digest);
        var entry = new Entry(nanos, actor, what, digest);
        if (sink != null) {
            sink.accept(entry.toString());
        }
        if (what.equals(SWITCH)) {
            return;
        }
        if (last.size() == KEPT) {
            last.removeFirst();
        }
        last.addLast(entry);
    }

    /** A digest of a text. */
    public static long digest(String text) {
        return ((long) text.length() << 32) ^ FNV_BASIS ^ Integer.toUnsignedLong(text.hashCode());
    }

    public long hash() {
        return hash;
    }

    /** The last events, without the switches between actors. */
    public List<String> lastLines() {
        var lines = new ArrayList<String>(last.size());
        last.forEach(entry -> lines.add(entry.toString()));
        return lines;
    }

    private void mix(long value) {
        hash = (hash ^ value) * FNV_PRIME;
        hash ^= hash >>> 32;
    }

    private static long digest(long basis, String text) {
        long hash = basis;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        }
        return hash;
    }
}
