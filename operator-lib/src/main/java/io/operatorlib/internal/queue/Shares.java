package io.operatorlib.internal.queue;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Limits how many keys work with one server at a time. So a server that hangs cannot take all threads, and gets no storm of calls. No
 * thread waits here.
 *
 * <p><b>Flow.</b> {@link #enter} gives a key a place, or puts it in the server's line. {@link #leave} hands the place to the next key of
 * that line. The caller must then let that key run, and call {@code leave} for it afterwards, whether or not it has entered again.
 *
 * <p>The next key is the one that has waited longest, of the first {@link Rank} that has one:
 *
 * <ol>
 *   <li>{@code AWAITED}, but every {@value #TURNS}th place goes to another rank, so that edits cannot starve the rest.
 *   <li>{@code RETRY}, while retries have fewer than half of the places.
 *   <li>{@code ROUTINE}.
 * </ol>
 *
 * <p><b>Limits.</b> A key has at most one place, or stands in one line.
 *
 * @param <K> the keys, with {@code equals} by value
 */
public final class Shares<K> {
    /** When a key that stands in a line runs again without a place. The line may be long, and its turn does not depend on this. */
    public static final Duration RECHECK = Duration.ofMinutes(1);

    private static final int TURNS = 4;
    private static final List<Rank> AWAITED_FIRST = List.of(Rank.AWAITED, Rank.RETRY, Rank.ROUTINE);
    private static final List<Rank> AWAITED_LAST = List.of(Rank.RETRY, Rank.ROUTINE, Rank.AWAITED);

    private final Map<Share, Server<K>> servers = new HashMap<>();
    private final Map<K, Ticket> holders = new HashMap<>();
    private final Map<K, Ticket> waiters = new HashMap<>();

    /**
     * The places of one server.
     *
     * @param server empty if the system has only one. It may be made from a user's text, so messages leave it out
     */
    public record Share(String system, String server, int places) {}

    /** Why a key needs a place. */
    public enum Rank {
        /** A plan waits for the call. */
        AWAITED,
        /** The last call has failed. */
        RETRY,
        ROUTINE
    }

    private record Ticket(Share share, Rank rank) {}

    private static final class Server<K> {
        private final Map<Rank, Set<K>> lines = new EnumMap<>(Rank.class);
        private final int places;
        private int taken;
        private int retries;
        private int turn;

        Server(int places) {
            this.places = places;
        }

        Set<K> line(Rank rank) {
            return lines.computeIfAbsent(rank, _ -> new LinkedHashSet<>());
        }

        boolean hasPlaceFor(Rank rank) {
            return taken < places && (rank != Rank.RETRY || retries < places / 2);
        }

        void count(Rank rank, int difference) {
            taken += difference;
            retries += rank == Rank.RETRY ? difference : 0;
        }

        Optional<K> chooseNext() {
            turn = (turn + 1) % TURNS;
            return (turn == 0 ? AWAITED_LAST : AWAITED_FIRST)
                    .stream()
                            .filter(this::hasPlaceFor)
                            .flatMap(rank -> line(rank).stream().limit(1))
                            .findFirst();
        }
    }

    /**
     * Tells whether the key has a place now. A key that was handed the place of another server keeps that one for this run, because it
     * would otherwise hold two. A key that stands in the line keeps its position, unless it has become {@link Rank#AWAITED}.
     */
    public synchronized boolean enter(K key, Share share, Rank wanted) {
        if (holders.containsKey(key)) {
            return true;
        }
        // a single place has no half, and retries that go first would keep it for themselves
        Rank rank = wanted == Rank.RETRY && share.places() == 1 ? Rank.ROUTINE : wanted;
        Ticket before = waiters.get(key);
        if (before != null && before.share.equals(share) && (rank != Rank.AWAITED || before.rank == rank)) {
            return false;
        }
        leaveLine(key);
        Server<K> server = servers.computeIfAbsent(share, _ -> new Server<>(share.places()));
        var ticket = new Ticket(share, rank);
        if (server.hasPlaceFor(rank)) {
            server.count(rank, 1);
            holders.put(key, ticket);
            return true;
        }
        server.line(rank).add(key);
        waiters.put(key, ticket);
        return false;
    }

    /** As {@link #enter}, but the place passes to another key at once. The first key can then ask for a further one. */
    public synchronized boolean enterFor(K key, K holder, Share share, Rank rank) {
        if (!enter(key, share, rank)) {
            return false;
        }
        holders.put(holder, Objects.requireNonNull(holders.remove(key)));
        return true;
    }

    /** Tells whether the key has a place at another server than this one. */
    public synchronized boolean holdsOther(K key, Share share) {
        Ticket held = holders.get(key);
        return held != null && !held.share.equals(share);
    }

    /** Gives up the key's place, if it has one. Returns the key that has the place now. */
    public synchronized Optional<K> leave(K key) {
        Ticket held = holders.remove(key);
        if (held == null) {
            return Optional.empty();
        }
        Server<K> server = Objects.requireNonNull(servers.get(held.share));
        server.count(held.rank, -1);
        Optional<K> next = server.chooseNext();
        if (next.isPresent()) {
            Ticket ticket = Objects.requireNonNull(waiters.get(next.get()));
            leaveLine(next.get());
            server.count(ticket.rank, 1);
            holders.put(next.get(), ticket);
        } else if (server.taken == 0) {
            servers.remove(held.share);
        }
        return next;
    }

    /** Takes a key out of its line, if it stands in one. */
    public synchronized void leaveLine(K key) {
        Ticket ticket = waiters.remove(key);
        if (ticket != null) {
            Objects.requireNonNull(servers.get(ticket.share)).line(ticket.rank).remove(key);
        }
    }

    /** The keys that stand in a line, each with the name of its system. */
    public synchronized Map<K, String> waiting() {
        var systems = new HashMap<K, String>();
        waiters.forEach((key, ticket) -> systems.put(key, ticket.share.system()));
        return systems;
    }
}
