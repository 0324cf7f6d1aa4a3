package io.operatorlib.testing.apiproxy;

import io.operatorlib.testing.apiserver.Call;
import java.util.function.Predicate;

/**
 * The former name of {@link ApiFaultKind}.
 *
 * @deprecated use {@link ApiFaultKind}
 */
@Deprecated(since = "0.1.0")
public enum ApiHarm {
    CONFLICTS,
    TOO_MANY_REQUESTS,
    INTERNAL_ERRORS,
    UNAVAILABLE,
    LOST_REPLIES,
    LATE_REPLIES,
    CUT_WATCHES,
    SILENT_WATCHES,
    LATE_WATCHES,
    SKIPPED_EVENTS;

    /** The same under its new name. */
    public ApiFaultKind kind() {
        return ApiFaultKind.valueOf(name());
    }

    /** The fault in a few words; see {@link ApiFaultKind#description}. */
    public String words() {
        return kind().description();
    }

    /** Tells whether it affects watches, and no other requests. */
    public boolean ofWatches() {
        return kind().affectsWatches();
    }

    /** Injects the fault until the rule is ended; see {@link ApiFaultKind#begin}. */
    public Rule begin(ApiProxy proxy, Predicate<Call> which) {
        return kind().begin(proxy, which);
    }
}
