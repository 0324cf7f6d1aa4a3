package io.operatorlib.internal.engine.polls;

import io.operatorlib.internal.engine.places.CallTimes;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.engine.places.PlaceRules;
import io.operatorlib.internal.engine.polls.Poll.Outlook;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Counts the polls of one controller whose threads still run, and decides whether another one may begin. Not thread-safe.
 *
 * <p><b>Flow.</b> A poll takes a place, and leaves it when its thread ends. So a slow server gets no more polls than a quick one. Unless the
 * {@link PlaceRules} are a hard limit, there are two exceptions:
 *
 * <ol>
 *   <li>A waiting poll leaves its place early if something else protects its server, and if there is {@link ExtraMemory} for it.
 *   <li>The polls of new and edited resources have {@value #FOR_EDITS} further places, which open while all others are taken and one of them waits.
 * </ol>
 */
final class PollPlaces {
    /** Each stuck poll may hold its thread forever. So many are a reason to restart the operator. */
    static final int MOST_STUCK = 32;

    /** An edit needs a poll of each type, and few controllers have more types that call a shared server. */
    private static final int FOR_EDITS = 2;

    private final PlaceRules rules;
    private final Set<Poll> placed = new LinkedHashSet<>();
    /** The polls that have left their places, with the memory that is reserved for each. */
    private final Map<Poll, Long> displaced = new LinkedHashMap<>();

    private final Set<Poll> overdue = new LinkedHashSet<>();
    private final Set<Poll> stuck = new LinkedHashSet<>();

    PollPlaces(PlaceRules rules) {
        this.rules = rules;
    }

    boolean hasRoom() {
        return placed.size() < rules.places();
    }

    boolean hasRoomForEdit(long now) {
        return rules.extras().isPresent()
                && placed.size() < rules.places() + FOR_EDITS
                && placed.stream().anyMatch(poll -> isWaiting(poll, now));
    }

    /**
     * Tells whether a poll may take one of the free places.
     *
     * <ol>
     *   <li>Retries leave half of the places to others, because a server that is down often fails only by a timeout.
     *   <li>Without a stated limit, slow polls and retries together leave a quarter. Otherwise each quick poll would
     *       queue behind a whole round of slow ones, and a failover that takes ten polls would take ten rounds.
     * </ol>
     */
    boolean admits(Outlook outlook) {
        if (outlook == Outlook.RETRY && count(other -> other == Outlook.RETRY) >= Math.max(1, rules.places() / 2)) {
            return false;
        }
        return outlook == Outlook.QUICK
                || rules.extras().isEmpty()
                || count(other -> other != Outlook.QUICK) < rules.places() - rules.places() / 4;
    }

    private long count(Predicate<Outlook> matches) {
        return placed.stream().filter(poll -> matches.test(poll.outlook)).count();
    }

    void add(Poll poll) {
        placed.add(poll);
    }

    /** Notes that a poll has exceeded its deadline, and returns whether its thread still runs. */
    boolean noteOverdue(Poll poll) {
        if (!placed.contains(poll) && !displaced.containsKey(poll)) {
            return false;
        }
        overdue.add(poll);
        return true;
    }

    /** Forgets a poll whose thread ends. */
    void remove(Poll poll) {
        placed.remove(poll);
        overdue.remove(poll);
        stuck.remove(poll);
        Optional.ofNullable(displaced.remove(poll))
                .ifPresent(bytes -> rules.extras().orElseThrow().release(bytes));
    }

    /** Takes the place from a poll, unless the limit is a hard one, or there is no memory for it. */
    void displace(Poll poll) {
        long bytes = poll.memory;
        if (placed.contains(poll)
                && rules.extras().isPresent()
                && rules.extras().get().reserve(bytes)) {
            placed.remove(poll);
            displaced.put(poll, bytes);
        }
    }

    /** Takes the places from the waiting polls that may leave them, and finds those that have become stuck. */
    void update(long now, Predicate<Poll> mayLeave) {
        List.copyOf(placed).stream()
                .filter(poll -> isWaiting(poll, now) && mayLeave.test(poll))
                .forEach(this::displace);
        overdue.stream().filter(poll -> untilStuck(poll, now) <= 0).forEach(stuck::add);
        overdue.removeIf(stuck::contains);
    }

    /**
     * The nanoseconds until {@link #update} may change something.
     *
     * @param placeNeeded whether the next poll would have to wait for a place
     */
    long untilUpdate(long now, boolean placeNeeded) {
        long until =
                overdue.stream().mapToLong(poll -> untilStuck(poll, now)).min().orElse(Long.MAX_VALUE);
        if (placeNeeded && rules.extras().isPresent()) {
            for (Poll poll : placed) {
                // nothing tells when there is memory for a poll that could not leave its place
                long waited = isWaiting(poll, now) ? 0 : now - poll.began;
                until = Math.min(until, CallTimes.SLOW.toNanos() - waited);
            }
        }
        return until;
    }

    /** Stuck polls may also hold the places: all of a stated limit, or else the half without which no failed poll is tried again. */
    boolean areTooManyStuck() {
        long inPlaces = stuck.stream().filter(placed::contains).count();
        return stuck.size() >= MOST_STUCK
                || inPlaces >= (rules.extras().isEmpty() ? rules.places() : rules.places() / 2);
    }

    /** The polls that are waiting, with or without a place. */
    List<Poll> listWaiting(long now) {
        return Stream.of(stuck, displaced.keySet(), placed)
                .flatMap(Set::stream)
                .distinct()
                .filter(poll -> isWaiting(poll, now))
                .toList();
    }

    private static boolean isWaiting(Poll poll, long now) {
        return now - poll.began >= CallTimes.SLOW.toNanos();
    }

    private static long untilStuck(Poll poll, long now) {
        return poll.deadline + CallTimes.STUCK.toNanos() - now;
    }
}
