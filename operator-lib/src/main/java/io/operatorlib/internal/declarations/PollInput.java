package io.operatorlib.internal.declarations;

import io.operatorlib.Observed;
import java.util.Optional;

/** Something in the observation on which a poll depends. Both methods are pure. */
public interface PollInput<S, T> {
    /** Completes "waiting until"; empty if the poll is due. */
    Optional<String> findAwaited(Observed<S, T> seen);

    /** A value whose change starts a poll at once. */
    default Object fingerprint(Observed<S, T> seen) {
        return findAwaited(seen);
    }
}
