package io.operatorlib.internal.leader;

import org.jspecify.annotations.Nullable;

/** The cause of a missing reply if the write has used up the time that was left of the Lease when it began. */
public final class LeaseLimitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    LeaseLimitException(@Nullable Throwable cause) {
        super(
                "the API server did not answer in the time that was left of the operator's Lease, which limits each write."
                        + " The usual cause is a slow admission webhook: repair it, or choose a longer Lease with "
                        + LeaseSetting.VARIABLE,
                cause);
    }
}
