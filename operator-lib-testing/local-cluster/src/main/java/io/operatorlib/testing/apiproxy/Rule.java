package io.operatorlib.testing.apiproxy;

import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.apiserver.Call;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/** What happens to certain requests that pass through a proxy, until it is ended. Safe for use by many threads. */
public final class Rule {
    /** Instead of a number of events: when the request arrives. */
    static final int AT_ARRIVAL = -1;

    /** What happens. */
    sealed interface Reaction {
        /** The request, or the watch that it opens, meets a fault. */
        record Meet(ApiFault fault) implements Reaction {}

        /** It gets an error that client libraries do not retry, instead of being forwarded or after it was accepted. */
        record Fail(ApiFault.Refuse error, boolean afterwards) implements Reaction {}

        /** An observer gets its headers. */
        record Headers(Consumer<Map<String, List<String>>> observer) implements Reaction {}

        /** Its sender is killed. */
        record Crash(CrashPoint.Moment moment, Runnable kill) implements Reaction {}

        /** A hook runs before the request is passed on. */
        record Before(Consumer<Call> hook) implements Reaction {}

        /** An observer is called when the request has ended. */
        record Observe(ObjIntConsumer<Call> observer) implements Reaction {}

        /** Something is done before its reply leaves. */
        record Then(Consumer<Call> hook) implements Reaction {}

        /** Whether it is for requests that were accepted, and those alone count. */
        default boolean afterwards() {
            return switch (this) {
                case Then _ -> true;
                case Crash(var moment, var _) -> moment == CrashPoint.Moment.AFTER;
                case Fail(var _, boolean afterwards) -> afterwards;
                case Meet _, Headers _, Before _, Observe _ -> false;
            };
        }
    }

    private final Predicate<Call> which;
    private final int first;
    private final int last;
    private final int events;
    private final Reaction reaction;
    private int fitting;
    private int met;
    private boolean ended;

    Rule(Predicate<Call> which, int first, int last, int events, Reaction reaction) {
        this.which = which;
        this.first = first;
        this.last = last;
        this.events = events;
        this.reaction = reaction;
    }

    Reaction reaction() {
        return reaction;
    }

    boolean afterArrival() {
        return events != AT_ARRIVAL;
    }

    /** Counts a request; tells whether it is one of those that are meant. */
    boolean counts(Call call) {
        if (!which.test(call)) {
            return false;
        }
        synchronized (this) {
            fitting++;
            boolean meant = !ended && first <= fitting && fitting <= last;
            met += meant ? 1 : 0;
            return meant;
        }
    }

    /**
     * Tells whether it holds for a watch that is open.
     *
     * @param counted whether the watch was one of those that are meant when it was opened
     * @param passed how many events have passed
     */
    boolean holds(Call call, boolean counted, int passed) {
        return !ended() && passed >= events && (counted || (last == Integer.MAX_VALUE && which.test(call)));
    }

    synchronized boolean ended() {
        return ended;
    }

    /** From now on it happens no more; what is held back goes on. */
    public synchronized void end() {
        ended = true;
    }

    /** The number of requests that this rule has affected, including watches whose number of events is not reached yet. */
    public synchronized int hits() {
        return met;
    }
}
