package io.operatorlib.internal.engine.polls;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.Observed;
import io.operatorlib.internal.engine.observe.Polled;
import io.operatorlib.internal.engine.polls.ExternalStateTable.Slot;
import io.operatorlib.internal.engine.systems.ManagedKind;
import io.operatorlib.internal.queue.Shares;
import io.operatorlib.internal.queue.Shares.Rank;
import io.operatorlib.internal.queue.Shares.Share;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits the listings that one controller has open at each server of its external systems.
 *
 * <p><b>Flow.</b> A listing takes a place of its server, or stands in the server's line without a thread. It leaves the place when it ends,
 * or shortly after its deadline if it ignores the interrupt. The next listing of the line is then made due.
 */
final class ListingTurns<S, T> {
    /** A client that ignores the interrupt usually has a timeout that ends at about the same time. Until then its connection is open. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final int polls;
    private final ExternalStateTable table;
    private final Scheduler scheduler;

    private final Shares<Holder> shares = new Shares<>();
    private final Multiset<Share> open = ConcurrentHashMultiset.create();

    /** The overdue listings that still have their places, with the end of their grace, the earliest first. */
    private final Map<Poll, Long> overdue = new LinkedHashMap<>();

    /**
     * A slot stands in the line, and is handed a place. The poll that calls the server then takes that place over, because the slot's next
     * poll may begin before this one has ended.
     */
    private record Holder(Slot slot, @Nullable Poll poll) {}

    /** @param polls the controller's places for polls */
    ListingTurns(int polls, ExternalStateTable table, Scheduler scheduler) {
        this.polls = polls;
        this.table = table;
        this.scheduler = scheduler;
    }

    /** Tells whether the listing may call its server now. Otherwise it stands in the line. */
    boolean enter(Poll poll, ManagedKind<S, T, ?> kind, Observed<S, T> seen) {
        poll.entered = shares.enterFor(
                new Holder(poll.slot, null),
                new Holder(poll.slot, poll),
                kind.findShare(seen, polls),
                rank(poll, kind, seen));
        return poll.entered;
    }

    /** After a start, plans wait for all listings. Only those of new resources go first then, so that edits can pass the others. */
    private Rank rank(Poll poll, ManagedKind<S, T, ?> kind, Observed<S, T> seen) {

        if (table.isAwaited(poll.slot) || kind.isNew(seen)) {
            return Rank.AWAITED;
        }
        return poll.outlook == Poll.Outlook.RETRY ? Rank.RETRY : Rank.ROUTINE;
    }

    /** Lists the objects, unless too many earlier listings of the server have ignored the interrupt at their deadline. */
    Polled list(Poll poll, ManagedKind<S, T, ?> kind, Observed<S, T> seen) throws Exception {
        Share share = kind.findShare(seen, polls);
        // one of several servers must not get the operator restarted
        int most = kind.hasServers() ? PollPlaces.MOST_STUCK / 2 : PollPlaces.MOST_STUCK;
        int others = open.add(share, 1);
        try {
            return others < Math.max(most, share.places())
                    ? Polled.answer(kind.list(seen, wait -> table.extend(poll, wait), () -> poll.overdue))
                    : Polled.failed(
                            "earlier listings of this server still hang: restart the operator if the server works again."
                                    + " Its client should use the timeout of beginRequest()",
                            Cause.Type.TIMEOUT);
        } finally {
            open.remove(share);
        }
    }

    /** Called at the deadline of a listing, before it is interrupted. */
    void noteOverdue(Poll poll, long now) {
        synchronized (overdue) {
            overdue.put(poll, now + GRACE.toNanos());
        }
    }

    /** Takes the places from the listings whose grace has ended, and returns the nanoseconds until the next one's does. */
    long endGrace(long now) {
        while (true) {
            Poll first;
            synchronized (overdue) {
                var entry = overdue.entrySet().stream().findFirst();
                if (entry.isEmpty() || entry.get().getValue() - now > 0) {
                    return entry.map(next -> next.getValue() - now).orElse(Long.MAX_VALUE);
                }
                first = entry.get().getKey();
            }
            end(first);
        }
    }

    /** Called when the thread of a poll ends. One that has not called the server passes on a place that its slot was handed. */
    void end(Poll poll) {
        synchronized (overdue) {
            overdue.remove(poll);
        }
        var _ = leave(new Holder(poll.slot, poll.entered ? poll : null));
    }

    /** Forgets the slot of a resource that no longer exists, and returns whether another listing has become due. */
    boolean forget(Slot slot) {
        var holder = new Holder(slot, null);
        shares.leaveLine(holder);
        return leave(holder);
    }

    /** Hands a place to the next listing that still exists, and returns whether there is one. */
    private boolean leave(Holder holder) {
        Optional<Holder> next = shares.leave(holder);
        while (next.isPresent() && !table.hasten(next.get().slot(), scheduler.nanoTime())) {
            next = shares.leave(next.get());
        }
        return next.isPresent();
    }

    /** One line of text for each listing that waits for a place at its server. */
    Stream<String> describeLines(Function<Slot, String> name) {
        return shares.waiting().entrySet().stream()
                .map(each -> name.apply(each.getKey().slot()) + " waits for its turn at " + each.getValue());
    }
}
