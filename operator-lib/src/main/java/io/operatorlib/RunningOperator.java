package io.operatorlib;

import io.operatorlib.leader.ElectionStatus;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An operator at work. */
public interface RunningOperator {
    /**
     * Stops: no new reconcile begins, those at work get the given time to end, and are then interrupted.
     *
     * @return whether all of it has ended
     */
    boolean stop(Duration atMost) throws InterruptedException;

    /** Tells whether the engine can do its work; false is a reason to restart the process. */
    boolean healthy();

    /**
     * Tells why a resource was last reconciled, what was observed, planned and written, and what is waited for.
     *
     * @param plural the kind's name in paths
     * @return text for people, which names objects and shows nothing of what is in them; empty where the resource
     *     is not known
     */
    default Optional<String> explain(String plural, ResourceKey key) {
        return Optional.empty();
    }

    /**
     * Tells which resources wait for a slow call, or for their turn at the server of an external system. The operator serves the same at
     * {@code /debug/waiting}.
     *
     * @return one line of text for each call, such as {@code Site shop/main: the poll of Health has waited for 4 s}
     */
    default List<String> waitingCalls() {
        return List.of();
    }

    /**
     * Reports an event from outside Kubernetes: polls the external state of a resource again, and then reconciles it. Never
     * blocks. Events for one resource are merged while they wait; those for an unknown resource are dropped.
     *
     * @return false if this replica does not reconcile now, for example because another one leads; the event is dropped
     * @throws IllegalArgumentException if no controller reconciles the kind
     */
    default boolean trigger(Kind<?, ?> kind, ResourceKey key) {
        return false;
    }

    /** What keeps it from being healthy or ready, or from reconciling a namespace, for people; one line each. */
    default List<String> problems() {
        return List.of();
    }

    /** Tells whether everything watched is known, so that reconciles have begun, or can as soon as it leads. */
    boolean ready();

    /** The address of its server for probes and metrics; empty if it has none. */
    default Optional<InetSocketAddress> httpAddress() {
        return Optional.empty();
    }

    /** How the election stands; empty where there is none. */
    default Optional<ElectionStatus> election() {
        return Optional.empty();
    }
}
