package io.operatorlib.external;

import java.time.Duration;

/** What one call of an {@link ExternalClient} needs to know. Use it only during that call. */
public interface ExternalCall {
    /** The key that marks the objects of the resource; see {@link ExternalSystem#of}. */
    String owner();

    /**
     * The spec of the resource, for a setting such as the region. If users can edit that setting, the objects stay behind in the former
     * place: forbid the edit with a {@link io.operatorlib.crd.Rule}.
     */
    <S> S spec(Class<S> type);

    /**
     * A value of the Secret that {@link ExternalSystem#credentials} names, without a line break at its end.
     *
     * @throws RuntimeException if the Secret lacks the key. Do not catch it: its message is for the user
     */
    String credential(String key);

    /**
     * The object's password, in {@code create} and {@code setPassword}.
     *
     * @throws IllegalStateException in any other call, or if the plan has no password for the object
     */
    String password();

    /**
     * Returns the timeout for a request that begins now. Call it before each request. From the second request of a call on, it first
     * waits for the {@linkplain ExternalSystem#callsPerSecond rate limit}.
     *
     * @throws RuntimeException if the call's deadline has passed, or if this replica may not write any more. Do not catch it
     */
    Duration beginRequest() throws InterruptedException;
}
