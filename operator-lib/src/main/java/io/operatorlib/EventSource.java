package io.operatorlib;

import java.util.function.Consumer;

/**
 * Receives events from outside Kubernetes, for example from a message queue, and names the resources that they concern.
 *
 * <pre>{@code
 * ControllerOptions.of(SITE).eventSource(trigger -> {
 *     while (true) {
 *         trigger.accept(queue.take());
 *     }
 * })
 * }</pre>
 *
 * <p>Pending events for the same resource are coalesced, and events for unknown resources are dropped.
 */
@FunctionalInterface
public interface EventSource {
    /**
     * Receives events until the thread is interrupted, which happens when this replica stops leading. Runs in a thread of
     * its own. If it throws or returns, it is called again after a delay that grows from one second to one minute.
     *
     * @param trigger does what {@link RunningOperator#trigger} does; any thread may call it
     */
    void run(Consumer<ResourceKey> trigger) throws Exception;
}
