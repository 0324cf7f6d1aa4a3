package io.operatorlib;

import java.time.Duration;

/**
 * Tells an {@link ActionHandler} how long its next write may take, and stops it if this process does not lead any more.
 *
 * <p>Ask right before each write. The process may have been paused since the last check, and another replica may lead by
 * now.
 */
@FunctionalInterface
public interface ActionContext {
    /**
     * How long a write that begins now may take.
     *
     * @throws RuntimeException if no write may begin any more. Do not catch it
     */
    Duration remainingTime();

    /**
     * The timeout for a write that begins now: the given one, or the remaining time if that is shorter.
     *
     * @throws RuntimeException if no write may begin any more. Do not catch it
     */
    default Duration timeout(Duration atMost) {
        Duration remaining = remainingTime();
        return remaining.compareTo(atMost) < 0 ? remaining : atMost;
    }

    /**
     * A Kubernetes client that can write until the action ends. Declare its permissions with
     * {@link ControllerOptions#actionsMay}.
     *
     * @throws UnsupportedOperationException if a test has made this context and does not override the method
     */
    default ActionClient client() {
        throw new UnsupportedOperationException(
                "this context has no client: override client(), or run the operator in a simulated cluster");
    }

    /**
     * A client that can run commands in pods until the action ends. Declare its permissions with {@link ControllerOptions#podClientMay}.
     *
     * @throws UnsupportedOperationException if a test has made this context and does not override the method
     */
    default PodClient pods() {
        throw new UnsupportedOperationException(
                "this context has no client for pods: override pods(), or run the operator in a simulated cluster");
    }
}
