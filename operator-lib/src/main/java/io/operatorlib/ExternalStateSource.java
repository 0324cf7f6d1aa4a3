package io.operatorlib;

/**
 * Reads the state of an external system for one resource. The library calls it in the background, never during a
 * reconcile. It may block, and is interrupted at its deadline.
 *
 * <pre>{@code
 * Controller.of(SITE).polls(DnsRecord.class, Duration.ofMinutes(1), seen -> dns.get(seen.spec().host()))
 * }</pre>
 *
 * @param <E> the type that describes the state
 */
@FunctionalInterface
public interface ExternalStateSource<S, T, E> {
    /**
     * Reads the external state that belongs to one resource.
     *
     * @param seen the resource, its children and the other external state when the poll begins. What the controller
     *     {@linkplain Controller#reads reads} has been read for this spec
     * @return a value with an {@code equals} by value, such as a record: only a changed state triggers a reconcile
     * @throws Exception if the state cannot be read: it is then {@link ExternalState.Unknown} with the exception's message
     */
    E poll(Observed<S, T> seen) throws Exception;
}
