package io.operatorlib.internal.engine.places;

import io.operatorlib.ResourceKey;
import java.time.Duration;

/**
 * A reconcile or a poll that has run for {@link CallTimes#SLOW} or longer, for the metrics and for people.
 *
 * @param what the call, such as "the poll of Health"
 */
public record WaitingCall(ResourceKey resource, String what, Duration age) {
    public String describe() {
        return what + " has waited for " + age.toSeconds() + " s";
    }
}
