package io.operatorlib;

/**
 * A write to a system outside Kubernetes, as a value. {@link Plan#run} plans it, and an {@link ActionHandler} carries it
 * out.
 *
 * <p>Write one sealed interface for each external system, with a record for each action. A record holds everything that
 * the handler needs, including the state that the decision was based on. An action may run more than once: after a
 * crash, or if a reply was lost.
 *
 * <p>The text of an action appears in the log, and after a failure in the status of the resource. The library conceals the values
 * of the Secrets that the resource has seen. It cannot recognize a password from another source, so leave that out of {@code toString}.
 *
 * <pre>{@code
 * sealed interface DnsChange extends ExternalAction {
 *     record Register(String host, String address) implements DnsChange {}
 *     record Unregister(String host, String address) implements DnsChange {}
 * }
 * }</pre>
 */
public interface ExternalAction {}
