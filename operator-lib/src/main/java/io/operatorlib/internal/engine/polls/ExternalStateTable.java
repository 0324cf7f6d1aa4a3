package io.operatorlib.internal.engine.polls;

import static io.operatorlib.internal.engine.observe.Polled.AFTER_ACTION;
import static io.operatorlib.internal.engine.observe.Polled.NOT_YET;

import io.operatorlib.ExternalState;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.observe.Polled;
import io.operatorlib.internal.engine.places.CallTimes;
import io.operatorlib.internal.engine.places.PlaceRules;
import io.operatorlib.internal.engine.polls.Poll.Outlook;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.internal.queue.DelayQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The external state of each resource, and when to poll it again. A state machine without threads or waiting;
 * {@link ExternalStatePoller} drives it.
 *
 * <p><b>Flow.</b> Each {@link Slot} is {@code due → in flight → shown}, and due again after its interval. An external
 * action on the resource makes its state unknown. The result of a poll that is in flight at that moment is discarded.
 * The next poll begins as soon as the action has ended, or after a growing delay while actions change no state of the
 * resource. If a poll exceeds its deadline, the state is unknown and a late result is ignored. A slot is due early
 * after an external event, an edit of the spec, a change of another input, or a failure.
 *
 * <p><b>Guarantees.</b> A known state comes from a poll that began after the last action had ended. The result of a poll is
 * shown only with the spec that the poll has seen. At most one poll of
 * a slot is in flight, not counting overdue ones.
 *
 * <p><b>Limits.</b> {@link PollPlaces} decides how many polls are open at a time.
 */
final class ExternalStateTable {
    /**
     * How long a slot waits for its overdue poll to end before the next one begins, unless the spec has changed. Otherwise each retry of
     * a client that ignores interrupts would add a thread. The wait has an end, because such a call may never return.
     */
    private static final Duration BLOCKED_WAIT = Duration.ofMinutes(1);

    /** While successive actions change nothing, each one waits longer for its poll, like a failed step. */
    private static final Backoff INEFFECTIVE_ACTIONS = Backoff.RECONCILE;

    /** A changed input is used at once, but one that always changes costs a poll in ten seconds. */
    private static final Backoff CHANGING_INPUTS = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(10));

    /** Only the newest edits can get the places for edits. Earlier ones are a crowd, and wait for their turn. */
    private static final int NEWEST_EDITS = 16;

    /** So long after an edit, the poll after an action still belongs to that edit. */
    private static final long FOLLOW_UPS = Duration.ofSeconds(10).toNanos();

    /** The interval of a slot that {@linkplain #noteChange is changing}: short for a person who waits for the next step. */
    private static final Duration WHILE_CHANGING = Duration.ofSeconds(1);

    private final Map<Slot, Entry> entries = new HashMap<>();
    private final DelayQueue<Slot> due = new DelayQueue<>();

    /** The slots that are due, but whose outlook the places did not admit. */
    private final Map<Outlook, Set<Slot>> deferred = new EnumMap<>(Outlook.class);

    /** The newest first. */
    private final Deque<Slot> edits = new ArrayDeque<>();

    private final Set<Poll> inFlight = new LinkedHashSet<>();
    private final Optional<Backoff> retries;
    private final BiConsumer<Slot, Polled> listener;
    private final PollPlaces places;

    /** @param listener gets each result that counts */
    ExternalStateTable(Optional<Backoff> retries, PlaceRules rules, BiConsumer<Slot, Polled> listener) {
        this.places = new PollPlaces(rules);
        this.retries = retries;
        this.listener = listener;
    }

    /** One type of external state of one resource. */
    record Slot(ResourceKey key, Class<?> type) {}

    /**
     * A poll that exceeded its deadline.
     *
     * @param changed whether the resource has to be reconciled, because its state became unknown
     */
    record Late(Poll poll, boolean changed) {}

    private static final class Entry {
        private final Duration deadline;
        private Polled shown = NOT_YET;
        private Polled before = NOT_YET; // the state before the last action
        private boolean acting;
        private long actions;
        private int ineffectiveActions; // in a row, each with a poll between them
        private int polls; // since the last action
        private long failures; // of polls, in a row
        private boolean wasSlow; // the last poll
        private boolean showsEffect;
        private boolean reports; // the next poll causes a reconcile whatever it finds
        private long began; // of the last poll that has ended
        private long ended;
        private @Nullable Long spec; // the fingerprint of the spec that the last poll has seen
        private @Nullable Long refreshBy; // the latest time for the next poll
        private boolean refreshReports; // that poll causes a reconcile whatever it finds
        private @Nullable Long editedAt; // of the first edit that no poll has seen
        private long lastEdit; // or the beginning of the polls, or of the deletion
        private @Nullable Object inputs; // the fingerprint that the poll of the shown state has seen
        private @Nullable Long changedAt;
        private boolean postponed;
        private int changedInputs; // in quick succession
        private long inputChangedAt;
        private @Nullable Poll poll;
        private @Nullable Poll blocked; // the last overdue poll, while its thread runs
        private boolean awaitsBlocked;

        private Entry(Duration deadline, long now) {
            this.lastEdit = now;
            this.deadline = deadline;
        }
    }

    /** Begins to poll a slot, unless it is polled already. */
    synchronized void track(Slot slot, Duration deadline, long now) {
        if (entries.putIfAbsent(slot, new Entry(deadline, now)) == null) {
            due.put(slot, now);
            noteEdit(slot);
        }
    }

    private void noteEdit(Slot slot) {
        edits.addFirst(slot);
        if (edits.size() > NEWEST_EDITS) {
            edits.removeLast();
        }
    }

    /** Drops a slot of a resource that no longer exists. */
    synchronized void forget(Slot slot) {
        entries.remove(slot);
        removeDue(slot);
    }

    /** The state for a resource whose spec has this fingerprint. */
    synchronized Polled shown(Slot slot, long spec) {
        var entry = entries.get(slot);
        if (entry == null) {
            return NOT_YET;
        }
        return entry.shown.isPending() || entry.spec == null || entry.spec == spec ? entry.shown : Polled.AFTER_EDIT;
    }

    /**
     * Makes a state unknown because an external action begins: a poll during the action could see the state before or
     * after it.
     */
    synchronized void actionBegins(Slot slot) {
        var entry = entries.get(slot);
        if (entry != null) {
            entry.acting = true;
            entry.actions++;
            entry.polls = 0;
            entry.showsEffect = false;
            if (!entry.shown.equals(AFTER_ACTION)) {
                entry.before = entry.shown;
            }
            entry.shown = AFTER_ACTION;
            removeDue(slot);
        }
    }

    /** Makes a slot due because an external action has ended. */
    synchronized void actionEnds(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null) {
            entry.acting = false;
            var wait = entry.ineffectiveActions > 1
                    ? INEFFECTIVE_ACTIONS.delay(entry.ineffectiveActions - 1L)
                    : Duration.ZERO;
            dueUnlessInFlight(entry, slot, now + wait.toNanos());
            if (followsEdit(entry, now)) {
                noteEdit(slot);
            }
        }
    }

    /** Tells whether a healthy resource needs the poll after an action to complete its edit. */
    private static boolean followsEdit(Entry entry, long now) {
        return entry.shown.equals(AFTER_ACTION)
                && entry.ineffectiveActions <= 1
                && !entry.wasSlow
                && now - entry.lastEdit < FOLLOW_UPS;
    }

    /** Polls a slot without delay, because another slot of its resource shows that the actions had an effect. */
    synchronized void actionsHadEffect(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null) {
            entry.ineffectiveActions = 0;
            if (entry.shown.equals(AFTER_ACTION) && entry.poll == null && !entry.acting) {
                due.putIfEarlier(slot, now);
            }
        }
    }

    /** What a state tells about the effect of the last action. */
    enum Effect {
        /** The state is unknown, the same as before the action, or different in each poll. */
        NOT_SHOWN,
        /** One poll differs from the state before the action. That proves nothing about a state that always changes. */
        PERHAPS,
        /** Two polls in a row have agreed on another state than before the action. */
        SHOWN
    }

    synchronized Effect effect(Slot slot) {
        var entry = entries.get(slot);
        if (entry == null || entry.showsEffect) {
            return entry == null ? Effect.NOT_SHOWN : Effect.SHOWN;
        }
        return entry.polls == 1 && differs(entry, entry.shown) ? Effect.PERHAPS : Effect.NOT_SHOWN;
    }

    private static boolean differs(Entry entry, Polled state) {
        return entry.before.isKnown() && state.isKnown() && !state.equals(entry.before);
    }

    /** Tells whether the last poll of a slot began at that time or later. */
    synchronized boolean polledSince(Slot slot, long time) {
        var entry = entries.get(slot);
        return entry != null && entry.polls > 0 && entry.began - time >= 0;
    }

    /** Polls a slot at that time, or earlier if it is due then, and causes a reconcile whatever the poll finds. */
    synchronized void pollAndReport(Slot slot, long at) {
        var entry = entries.get(slot);
        if (entry != null) {
            entry.reports = true;
            if (entry.poll == null && !entry.acting) {
                due.putIfEarlier(slot, at);
            }
        }
    }

    /** As {@link #pollAndReport}, but a poll in flight does not count: it may have read the state before the event. */
    synchronized void refresh(Slot slot, long at) {
        var entry = entries.get(slot);
        if (entry != null) {
            entry.refreshReports = true;
            pollBy(entry, slot, at);
        }
    }

    private void pollBy(Entry entry, Slot slot, long at) {
        if (entry.refreshBy == null || at - entry.refreshBy < 0) {
            entry.refreshBy = at;
            if (entry.poll == null && !entry.acting) {
                due.putIfEarlier(slot, at);
            }
        }
    }

    /** Polls a slot at once, because the spec has changed. */
    synchronized void edited(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null && entry.editedAt == null) {
            entry.lastEdit = now;
            entry.editedAt = now;
            noteEdit(slot);
        }
        refresh(slot, now);
    }

    /** Notes that the deletion of a resource has begun. The polls after the actions of its cleanup count as those of an edit. */
    synchronized void deleted(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null) {
            entry.lastEdit = now;
        }
    }

    /** The time of the first edit for which a slot has not been polled; empty if there is none. */
    synchronized Optional<Long> editedAt(Slot slot) {
        return Optional.ofNullable(entries.get(slot)).map(entry -> entry.editedAt);
    }

    /** Polls a slot early, because something has changed that its source may use. */
    synchronized void inputChanged(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry == null) {
            return;
        }
        if (entry.refreshBy == null) {
            boolean calm =
                    now - entry.inputChangedAt > 2 * CHANGING_INPUTS.cap().toNanos();
            entry.changedInputs = calm ? 1 : entry.changedInputs + 1;
            entry.inputChangedAt = now;
        }
        pollBy(entry, slot, now + CHANGING_INPUTS.delay(entry.changedInputs).toNanos());
    }

    /** Polls a slot at that time if its latest poll has observed other inputs, and tells whether it has. */
    synchronized boolean compareInputs(Slot slot, Object fingerprint, long at) {
        var entry = entries.get(slot);
        if (entry == null) {
            return false;
        }
        Object latest = entry.poll == null ? entry.inputs : entry.poll.inputs;
        if (fingerprint.equals(latest) || (latest == null && entry.poll == null)) {
            return false;
        }
        entry.ineffectiveActions = 0;
        pollBy(entry, slot, at);
        return true;
    }

    /** Tells whether a state is still the shown one, and its poll has observed these inputs. */
    synchronized boolean isCurrent(Slot slot, ExternalState<?> state, Object fingerprint) {
        var entry = entries.get(slot);
        return entry != null && entry.shown.state().equals(state) && fingerprint.equals(entry.inputs);
    }

    /** Shortens the interval of a slot to half the time since this call, because one change of its state usually leads to the next. */
    synchronized void noteChange(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null) {
            entry.changedAt = now;
        }
    }

    private static long findNextPoll(Entry entry, Duration interval) {
        long wait = interval.toNanos();
        if (entry.changedAt != null) {
            wait = Math.min(wait, Math.max(WHILE_CHANGING.toNanos(), (entry.ended - entry.changedAt) / 2));
        }
        return entry.ended + wait;
    }

    /** As {@link #inputChanged}, if the last poll has failed or the one in flight fails. */
    synchronized void retryIfFailed(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null && entry.poll != null) {
            entry.poll.inputChanged = true;
        } else if (entry != null && entry.shown.hasFailed()) {
            inputChanged(slot, now);
        }
    }

    /** As {@link #inputChanged}, if the poll after an action waits for its backoff. */
    synchronized void hastenAfterAction(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null && entry.poll == null && entry.ineffectiveActions > 1 && entry.shown.equals(AFTER_ACTION)) {
            inputChanged(slot, now);
        }
    }

    /** Ends a poll that has not called its source. The next one begins at {@link #resume}, or else at that time. */
    synchronized void postpone(Poll poll, long until) {
        var entry = finish(poll);
        if (entry != null) {
            entry.postponed = true;
            pollBy(entry, poll.slot, until);
            dueUnlessInFlight(entry, poll.slot, until);
        }
    }

    /** Polls a slot without delay, also after a poll in flight. Returns false if the slot is not tracked. */
    synchronized boolean hasten(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null) {
            pollBy(entry, slot, now);
        }
        return entry != null;
    }

    synchronized void resume(Slot slot, long now) {
        var entry = entries.get(slot);
        if (entry != null && entry.postponed) {
            pollBy(entry, slot, now);
        }
    }

    private void dueUnlessInFlight(Entry entry, Slot slot, long at) {
        if (entry.poll == null && !entry.acting) {
            due.put(slot, at);
            if (entry.refreshBy != null) {
                due.putIfEarlier(slot, entry.refreshBy);
            }
        }
    }

    /** Sets the interval until the next poll, counted from the end of the last one. */
    synchronized void pace(Slot slot, Duration interval, long now) {
        var entry = entries.get(slot);
        if (entry == null || entry.shown.equals(NOT_YET) || entry.shown.equals(AFTER_ACTION)) {
            return; // in flight, or due now
        }
        long next = findNextPoll(entry, interval);
        dueUnlessInFlight(entry, slot, next - now < 0 ? now : next);
        retryEarly(entry, slot);
    }

    private void retryEarly(Entry entry, Slot slot) {
        if (entry.failures > 0 && entry.poll == null && !entry.acting) {
            retries.ifPresent(backoff -> due.putIfEarlier(
                    slot, entry.ended + backoff.delay(entry.failures).toNanos()));
        }
    }

    /** Tells whether a plan waits for the poll of a slot that is in flight, because of an edit, an event or an action. */
    synchronized boolean isAwaited(Slot slot) {
        var entry = entries.get(slot);
        return entry != null && (entry.reports || entry.shown.equals(AFTER_ACTION));
    }

    /** See {@link PollPlaces#update}. */
    synchronized void updatePlaces(long now, Predicate<Poll> mayLeave) {
        places.update(now, mayLeave);
    }

    /** Begins the next poll that is due, unless no place is free. */
    synchronized Optional<Poll> begin(long now) {
        if (!places.hasRoom()) {
            return beginForEdit(now);
        }
        for (Optional<Slot> next = takeNext(now); next.isPresent(); next = takeNext(now)) {
            Slot slot = next.get();
            removeDue(slot);
            var entry = Objects.requireNonNull(entries.get(slot), "a slot that is due is tracked");
            long blockedUntil = entry.blocked == null ? now : entry.blocked.deadline + BLOCKED_WAIT.toNanos();
            entry.awaitsBlocked = blockedUntil - now > 0 && entry.editedAt == null;
            if (!entry.awaitsBlocked) {
                return Optional.of(begin(slot, entry, now));
            }
            due.put(slot, blockedUntil);
        }
        return Optional.empty();
    }

    private Optional<Poll> beginForEdit(long now) {
        while (!edits.isEmpty() && places.hasRoomForEdit(now)) {
            Slot slot = edits.removeFirst();
            var entry = entries.get(slot);
            if (entry != null
                    && (entry.editedAt != null || entry.shown.equals(NOT_YET) || followsEdit(entry, now))
                    && entry.poll == null
                    && !entry.acting
                    && !entry.postponed) {
                removeDue(slot);
                entry.awaitsBlocked = false;
                return Optional.of(begin(slot, entry, now));
            }
        }
        return Optional.empty();
    }

    private Poll begin(Slot slot, Entry entry, long now) {
        if (entry.blocked != null) {
            places.displace(entry.blocked); // or the polls of one resource would take all places in turn
        }
        var poll = new Poll(slot, entry.actions, now, now + entry.deadline.toNanos(), findOutlook(slot));
        entry.poll = poll;
        entry.reports |= entry.refreshReports;
        entry.refreshReports = false;
        entry.postponed = false;
        entry.refreshBy = null;
        inFlight.add(poll);
        places.add(poll);
        return poll;
    }

    private Optional<Slot> takeNext(long now) {
        for (var waiting : deferred.entrySet()) {
            if (!waiting.getValue().isEmpty() && places.admits(waiting.getKey())) {
                return waiting.getValue().stream().findFirst();
            }
        }
        for (Optional<Slot> next = due.poll(now); next.isPresent(); next = due.poll(now)) {
            Outlook outlook = findOutlook(next.get());
            if (places.admits(outlook)) {
                return next;
            }
            deferred.computeIfAbsent(outlook, _ -> new LinkedHashSet<>()).add(next.get());
        }
        return Optional.empty();
    }

    private Outlook findOutlook(Slot slot) {
        var entry = entries.get(slot);
        if (entry == null || entry.editedAt != null) {
            return Outlook.QUICK;
        }
        // one quick failure, such as a reset connection, is no reason to queue behind the retries that hang
        if (retries.isPresent() && entry.failures > (entry.wasSlow ? 0 : 1)) {
            return Outlook.RETRY;
        }
        return entry.wasSlow ? Outlook.SLOW : Outlook.QUICK;
    }

    private void removeDue(Slot slot) {
        due.remove(slot);
        deferred.values().forEach(slots -> slots.remove(slot));
    }

    /** What a poll means for the reconciler. */
    enum Change {
        NONE,
        /** The state is the same as before an action: no reason to retry a failed plan before its back-off has passed. */
        SAME_AFTER_ACTION,
        /** The state is the same, but a reconcile waits for the poll. */
        SAME_BUT_AWAITED,
        /** The state has changed. */
        CHANGED
    }

    /** Takes a poll out of flight. Returns its entry; null if its result does not count. */
    private @Nullable Entry finish(Poll poll) {
        release(poll);
        if (poll.overdue) {
            return null;
        }
        inFlight.remove(poll);
        var entry = entries.get(poll.slot);
        if (entry == null || entry.poll != poll) {
            return null; // the resource no longer exists, or another one has taken its name
        }
        entry.poll = null;
        return entry;
    }

    /** Frees the place of a poll whose thread ends, also without a result. */
    synchronized void release(Poll poll) {
        places.remove(poll);
        var entry = entries.get(poll.slot);
        if (entry != null && entry.blocked == poll) {
            entry.blocked = null;
            if (entry.awaitsBlocked && entry.poll == null && !entry.acting) {
                due.putIfEarlier(poll.slot, poll.deadline);
            }
        }
    }

    /** Stores the result of a poll. */
    synchronized Change end(Poll poll, Polled state, Duration interval, long now) {
        var entry = finish(poll);
        if (entry == null) {
            return Change.NONE;
        }
        entry.ended = now;
        if (entry.actions != poll.actions) {
            dueUnlessInFlight(entry, poll.slot, now);
            return Change.NONE;
        }
        dueUnlessInFlight(entry, poll.slot, findNextPoll(entry, interval));
        entry.began = poll.began;
        entry.polls++;
        entry.showsEffect |= entry.polls > 1 && state.equals(entry.shown) && differs(entry, state);
        Change change = show(entry, poll, state, now);
        entry.ineffectiveActions = change == Change.SAME_AFTER_ACTION ? entry.ineffectiveActions + 1 : 0;
        return reported(entry, change);
    }

    private static Change reported(Entry entry, Change change) {
        boolean reports = entry.reports;
        entry.reports = false;
        return reports && change != Change.CHANGED ? Change.SAME_BUT_AWAITED : change;
    }

    /** Moves the deadline of a poll by a time in which it waits for the library, and not for its source. */
    synchronized void extend(Poll poll, Duration time) {
        poll.deadline += time.toNanos();
    }

    /** Gives up the polls that exceeded their deadline, and returns them. */
    synchronized List<Late> giveUp(Duration interval, long now) {
        var late = new ArrayList<Late>();
        for (Poll poll : List.copyOf(inFlight)) {
            if (poll.deadline - now <= 0) {
                inFlight.remove(poll);
                poll.overdue = true;
                boolean runs = places.noteOverdue(poll);
                boolean changed = false;
                var entry = entries.get(poll.slot);
                if (entry != null && entry.poll == poll) {
                    entry.poll = null;
                    entry.blocked = runs ? poll : null;
                    entry.ended = now;
                    dueUnlessInFlight(entry, poll.slot, now + interval.toNanos());
                    Polled state = Objects.requireNonNullElse(
                            entry.actions == poll.actions ? poll.substitute : null,
                            Polled.failed("no answer within " + entry.deadline.toMillis() + " ms", Cause.Type.TIMEOUT));
                    changed = reported(entry, show(entry, poll, state, now)) != Change.NONE;
                }
                late.add(new Late(poll, changed));
            }
        }
        return late;
    }

    private Change show(Entry entry, Poll poll, Polled state, long now) {
        boolean same = state.equals(entry.shown);
        boolean sameAgain = entry.shown.equals(AFTER_ACTION) && state.equals(entry.before);
        entry.shown = state;
        entry.spec = poll.spec;
        entry.inputs = poll.inputs;
        entry.wasSlow = now - poll.began >= CallTimes.SLOW.toNanos();
        entry.failures = state.isError() ? entry.failures + 1 : 0;
        retryEarly(entry, poll.slot);
        listener.accept(poll.slot, state);
        if (!entry.refreshReports) {
            entry.editedAt = null;
        }
        if (poll.inputChanged) {
            retryIfFailed(poll.slot, now);
        }
        if (same) {
            return Change.NONE;
        }
        return sameAgain ? Change.SAME_AFTER_ACTION : Change.CHANGED;
    }

    /** The nanoseconds until something has to be done; at most the given time. */
    synchronized long idleFor(long now, long atMost) {
        boolean placeNeeded = !places.hasRoom() || deferred.values().stream().anyMatch(slots -> !slots.isEmpty());
        long idle = Math.min(atMost, places.untilUpdate(now, placeNeeded));
        if (places.hasRoom()) {
            idle = Math.min(idle, due.left(now).orElse(atMost));
        }
        for (Poll poll : inFlight) {
            idle = Math.min(idle, poll.deadline - now);
        }
        return Math.max(0, idle);
    }

    /** The polls in flight. */
    synchronized List<Poll> inFlight() {
        return List.copyOf(inFlight);
    }

    /** See {@link PollPlaces#listWaiting}. */
    synchronized List<Poll> listWaiting(long now) {
        return places.listWaiting(now);
    }

    /** Tells whether so many polls hang that the operator should be restarted. */
    synchronized boolean stuck() {
        return places.areTooManyStuck();
    }
}
