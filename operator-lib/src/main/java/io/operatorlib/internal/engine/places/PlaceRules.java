package io.operatorlib.internal.engine.places;

import java.util.Optional;

/**
 * How the reconciles or the polls of one controller use their places.
 *
 * @param places how many there are
 * @param overflow empty if a waiting call keeps its place
 * @param toleratesBlocking whether a call that ignores its interrupt is stuck only after {@link CallTimes#STUCK}, and not at once
 */
public record PlaceRules(int places, Optional<Overflow> overflow, boolean toleratesBlocking) {
    /** Where a call goes on that gives up its place. All controllers of an operator share both. */
    public record Overflow(ThreadCeiling ceiling, ApiServerLoad apiServer) {}
}
