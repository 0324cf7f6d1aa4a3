package io.operatorlib.internal.engine.polls;

import io.operatorlib.internal.engine.places.CallTimes;
import io.operatorlib.internal.engine.places.PlaceRules;
import io.operatorlib.internal.engine.places.ThreadCeiling;
import io.operatorlib.internal.engine.polls.Poll.Outlook;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Counts the polls of one controller whose threads still run, and decides whether another one may begin. Not thread-safe.
 *
 * <p><b>Flow.</b> A poll takes a place, and leaves it when its thread ends. If the {@link PlaceRules} have an overflow, a waiting poll leaves
 * earlier: it moves under the operator's ceiling, if there is room.
 */
final class PollPlaces {
    /** Each stuck poll may hold its thread forever. So many are a reason to restart the operator. */
    static final int MOST_STUCK = 32;

    private final PlaceRules rules;
    private final Set<Poll> placed = new LinkedHashSet<>();
    private final Set<Poll> underCeiling = new LinkedHashSet<>();
    private final Set<Poll> overdue = new LinkedHashSet<>();
    private final Set<Poll> stuck = new LinkedHashSet<>();

    PollPlaces(PlaceRules rules) {
        this.rules = rules;
    }

    boolean hasRoom() {
        return placed.size() < rules.places();
    }

    /**
     * Tells whether a poll may take one of the free places.
     *
     * <ol>
     *   <li>Retries leave half of the places to others, because a server that is down often fails only by a timeout.
     *   <li>Where waiting polls give up their places, slow polls and retries together leave a quarter. Otherwise each quick poll would
     *       queue behind a whole round of slow ones, and a failover that takes ten polls would take ten rounds.
     * </ol>
     */
    boolean admits(Outlook outlook) {
        if (outlook == Outlook.RETRY && count(other -> other == Outlook.RETRY) >= Math.max(1, rules.places() / 2)) {
            return false;
        }
        return outlook == Outlook.QUICK
                || rules.overflow().isEmpty()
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
        if (!placed.contains(poll) && !underCeiling.contains(poll)) {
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
        if (underCeiling.remove(poll)) {
            ceiling().remove(1);
        }
    }

    /** A poll that matches, is waiting, and could give up its place. */
    Optional<Poll> findWaitingInPlace(long now, Predicate<Poll> matches) {
        if (rules.overflow().isEmpty()) {
            return Optional.empty();
        }
        return placed.stream()
                .filter(poll -> isWaiting(poll, now) && matches.test(poll))
                .findFirst();
    }

    /** Takes the places from the waiting polls that may leave them, and finds those that have become stuck. */
    void update(long now, Predicate<Poll> mayLeave) {
        if (rules.overflow().isPresent()) {
            for (Poll poll : List.copyOf(placed)) {
                if (isWaiting(poll, now) && mayLeave.test(poll) && ceiling().addWaitingCall()) {
                    placed.remove(poll);
                    underCeiling.add(poll);
                }
            }
        }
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
        if (placeNeeded && rules.overflow().isPresent()) {
            for (Poll poll : placed) {
                // nothing tells when a poll that could not leave its place can do so
                long waited = isWaiting(poll, now) ? 0 : now - poll.began;
                until = Math.min(until, CallTimes.SLOW.toNanos() - waited);
            }
        }
        return until;
    }

    /** With a stated limit, polls have also stopped for good if a stuck one holds each place. */
    boolean areTooManyStuck() {
        boolean keepPlaces = rules.overflow().isEmpty();
        return stuck.size() >= (keepPlaces ? Math.min(rules.places(), MOST_STUCK) : MOST_STUCK);
    }

    /** The polls that are waiting, with or without a place. */
    List<Poll> listWaiting(long now) {
        return Stream.of(stuck, underCeiling, placed)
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

    private ThreadCeiling ceiling() {
        return rules.overflow().orElseThrow().ceiling();
    }
}
