package io.operatorlib.external;

import io.operatorlib.ActionRejectedException;
import java.time.Duration;
import java.util.Objects;

/**
 * Thrown by an {@link ExternalClient} whose system asks for a pause, as with HTTP's {@code Retry-After}. The operator then makes no call
 * to that {@link ExternalSystem}, for any resource, until the time has passed. If the system declares
 * {@linkplain ExternalSystem#server servers}, only that server gets no call. A pause lasts an hour at most.
 */
public final class RetryAfterException extends ActionRejectedException {
    private static final long serialVersionUID = 1;

    private final Duration retryAfter;

    /** @param message for people */
    public RetryAfterException(Duration retryAfter, String message) {
        super("TooManyRequests", message);
        this.retryAfter = Objects.requireNonNull(retryAfter);
    }

    /** The time for which the system has asked. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
