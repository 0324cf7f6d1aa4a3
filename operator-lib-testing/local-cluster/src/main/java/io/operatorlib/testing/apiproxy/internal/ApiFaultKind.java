package io.operatorlib.testing.apiproxy.internal;

import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiproxy.Requests;
import io.operatorlib.testing.apiproxy.Rule;
import io.operatorlib.testing.apiserver.Call;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The temporary faults between a program and its API server, each with typical settings: what a random schedule chooses
 * from. For other settings use {@link Requests#inject} with an {@link ApiFault}.
 */
public enum ApiFaultKind {
    CONFLICTS("writes are answered 409 (conflict)"),
    TOO_MANY_REQUESTS("requests are answered 429 (too many requests)"),
    INTERNAL_ERRORS("requests are answered 500 (server-error)"),
    UNAVAILABLE("writes are answered 503 (no writes)"),
    LOST_REPLIES("replies to writes are lost (reply-lost)"),
    LATE_REPLIES("replies come late (slow replies)"),
    CUT_WATCHES("watches are cut (watches cut)"),
    SILENT_WATCHES("watches are silent (stale-watch)"),
    LATE_WATCHES("watches are late (watches late)"),
    SKIPPED_EVENTS("events never come, and then 410 (events skipped)");

    /** Long enough for others to be faster, short enough to be waited for. */
    private static final Duration LATE = Duration.ofMillis(500);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final String description;

    ApiFaultKind(String description) {
        this.description = description;
    }

    /** The fault in a few words and with the name that it has in all test tools, for logs and reports. */
    public String description() {
        return description;
    }

    /** Tells whether it affects watches, and no other requests. */
    public boolean affectsWatches() {
        return compareTo(CUT_WATCHES) >= 0;
    }

    /**
     * Injects the fault until the rule is ended.
     *
     * @param which selects the affected requests among those that this kind can affect
     */
    public Rule begin(ApiProxy proxy, Predicate<Call> which) {
        return proxy.on(call -> call.verb().equals("watch") == affectsWatches() && which.test(call))
                .inject(fault());
    }

    private ApiFault fault() {
        return switch (this) {
            case CONFLICTS -> ApiFault.Refuse.conflicts();
            case TOO_MANY_REQUESTS -> ApiFault.Refuse.tooManyRequests(RETRY_AFTER);
            case INTERNAL_ERRORS -> ApiFault.Refuse.internalErrors();
            case UNAVAILABLE -> ApiFault.Refuse.writes();
            case LOST_REPLIES -> ApiFault.LoseReplies.ofWrites();
            case LATE_REPLIES -> new ApiFault.SlowReplies(LATE);
            case CUT_WATCHES -> new ApiFault.CutWatches();
            case SILENT_WATCHES -> new ApiFault.FreezeWatches();
            case LATE_WATCHES -> new ApiFault.LagWatches(LATE);
            case SKIPPED_EVENTS -> new ApiFault.SkipEvents();
        };
    }
}
