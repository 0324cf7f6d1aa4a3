package io.operatorlib.internal.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Limits how many keys work with one server at a time, so that a server that hangs cannot take all threads. No thread waits here.
 *
 * <p><b>Flow.</b> {@link #enter} gives a key a place, or puts it in the server's line. {@link #leave} hands the place to the first key of
 * that line. The caller must then let that key run, and call {@code leave} for it afterwards, whether or not it has entered again.
 *
 * <p><b>Limits.</b> A key has at most one place, or stands in one line.
 *
 * @param <K> the keys, with {@code equals} by value
 */
public final class Shares<K> {
    /** When a key that stands in a line runs again without a place. The line may be long, and its turn does not depend on this. */
    public static final Duration RECHECK = Duration.ofMinutes(1);

    private final int places;
    private final Map<String, Server<K>> servers = new HashMap<>();
    private final Map<K, String> holders = new HashMap<>();
    private final Map<K, String> waiters = new HashMap<>();

    private static final class Server<K> {
        private final Set<K> line = new LinkedHashSet<>();
        private int taken;
    }

    /** Each server gets half of these threads, and at least one. */
    public Shares(int threads) {
        this.places = Math.max(1, threads / 2);
    }

    /**
     * Tells whether the key has a place now. A key that was handed the place of another server keeps that one for this run, because it
     * would otherwise hold two.
     */
    public synchronized boolean enter(K key, String server) {
        if (holders.containsKey(key)) {
            return true;
        }
        if (server.equals(waiters.get(key))) {
            return false;
        }
        leaveLine(key);
        Server<K> state = servers.computeIfAbsent(server, any -> new Server<>());
        if (state.taken < places) {
            state.taken++;
            holders.put(key, server);
            return true;
        }
        state.line.add(key);
        waiters.put(key, server);
        return false;
    }

    /** Gives up the key's place, if it has one. Returns the key that has the place now. */
    public synchronized Optional<K> leave(K key) {
        String server = holders.remove(key);
        if (server == null) {
            return Optional.empty();
        }
        Server<K> state = Objects.requireNonNull(servers.get(server));
        Optional<K> next = state.line.stream().findFirst();
        if (next.isPresent()) {
            leaveLine(next.get());
            holders.put(next.get(), server);
        } else if (--state.taken == 0) {
            servers.remove(server);
        }
        return next;
    }

    private void leaveLine(K key) {
        String server = waiters.remove(key);
        if (server != null) {
            Objects.requireNonNull(servers.get(server)).line.remove(key);
        }
    }
}
