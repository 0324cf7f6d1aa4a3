package io.operatorlib.testing.apiproxy;

import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.apiproxy.Rule.Reaction;
import io.operatorlib.testing.apiserver.Call;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/** Requests that pass through a proxy, at which a fault is to be injected: all that match, or the n-th of them. */
public final class Requests {
    private final Rules rules;
    private final Predicate<Call> which;
    private final int first;
    private final int last;
    private final int events;

    Requests(Rules rules, Predicate<Call> which) {
        this(rules, which, 1, Integer.MAX_VALUE, Rule.AT_ARRIVAL);
    }

    private Requests(Rules rules, Predicate<Call> which, int first, int last, int events) {
        this.rules = rules;
        this.which = which;
        this.first = first;
        this.last = last;
        this.events = events;
    }

    /** Only the n-th of them from now on, from 1. For what happens after a write, only those count that were accepted. */
    public Requests nth(int n) {
        return new Requests(rules, which, n, n, events);
    }

    /** Only the first so many from now on. */
    public Requests first(int n) {
        return new Requests(rules, which, 1, n, events);
    }

    /**
     * Not when they arrive, but when so many events of the watch have passed, bookmarks not counted. A refusal is then the
     * {@code ERROR} event that ends the watch.
     */
    public Requests afterEvents(int n) {
        return new Requests(rules, which, first, last, n);
    }

    /**
     * Injects a fault into these requests until the rule is ended.
     *
     * <pre>{@code
     * Rule lost = proxy.onWrites().nth(2).inject(ApiFault.LoseReplies.ofWrites());
     * }</pre>
     */
    public Rule inject(ApiFault fault) {

        return add(new Reaction.Meet(fault));
    }

    /**
     * Kills the sender before the requests reach the API server; there is no reply.
     *
     * @param kill ends the sender, before it returns
     */
    public Rule crashBefore(Runnable kill) {
        return add(new Reaction.Crash(CrashPoint.Moment.BEFORE, kill));
    }

    /**
     * Kills the sender when the API server has accepted the requests; there is no reply.
     *
     * @param kill ends the sender, before it returns
     */
    public Rule crashAfter(Runnable kill) {
        return add(new Reaction.Crash(CrashPoint.Moment.AFTER, kill));
    }

    /**
     * Refuses the requests in a way that a client library does not retry. The reply has the HTTP status 424, and the error's
     * code only in its body. fabric8 then throws at once what it would throw after its last retry.
     *
     * @hidden
     */
    public Rule failBefore(ApiFault.Refuse error) {
        return fail(error, false);
    }

    /**
     * Like {@link #failBefore}, but the error replaces the reply to a request that the API server has accepted.
     *
     * @hidden
     */
    public Rule failAfter(ApiFault.Refuse error) {
        return fail(error, true);
    }

    private Rule fail(ApiFault.Refuse error, boolean afterwards) {
        return new Requests(rules, call -> error.which().test(call.request()) && which.test(call), first, last, events)
                .add(new Reaction.Fail(error, afterwards));
    }

    /**
     * Gives an observer the headers of the requests when they arrive. Their names are in lower case.
     *
     * @hidden
     */
    public Rule observeHeaders(Consumer<Map<String, List<String>>> observer) {
        return add(new Reaction.Headers(observer));
    }

    /** Calls a hook when the API server has accepted the requests, before any part of the reply leaves. */
    public Rule then(Consumer<Call> hook) {
        return add(new Reaction.Then(hook));
    }

    /** Calls a hook before the requests are passed on to the API server. */
    public Rule before(Consumer<Call> hook) {
        return add(new Reaction.Before(hook));
    }

    /**
     * Calls an observer when a request has ended. It gets the HTTP status of the API server or of an injected refusal,
     * even if the reply was lost. The status is 0 for a request that got neither, and for a watch that was passed on.
     */
    public Rule observe(ObjIntConsumer<Call> observer) {
        return add(new Reaction.Observe(observer));
    }

    private Rule add(Reaction reaction) {
        if (events != Rule.AT_ARRIVAL && !(reaction instanceof Reaction.Meet)) {
            throw new IllegalArgumentException("in the middle of a watch there are faults to be met, and nothing else");
        }
        return rules.add(new Rule(which, first, last, events, reaction));
    }
}
