package io.operatorlib.external;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.CustomObject;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import java.time.Duration;
import java.util.List;

/** What one call of an {@link ExternalClient} needs to know. Use it only during that call. */
public interface ExternalCall {
    /** The key that marks the objects of the resource; see {@link ExternalSystem#of}. */
    String owner();

    /**
     * The spec of the resource, for a setting such as the region. If users can edit that setting, the objects stay behind in the former
     * place: forbid the edit with a {@link io.operatorlib.crd.Rule}.
     */
    <S> S spec(Class<S> type);

    /** The metadata of the resource. */
    Meta meta();

    /**
     * The resource in which the system {@linkplain ExternalSystem#hostedBy runs}, for example for an address in its status.
     *
     * @throws IllegalStateException if the system has no host of this kind
     */
    <H, U> CustomObject<H, U> host(Kind<H, U> kind);

    /**
     * The pods of the host, in the order of their names. At least one is ready. A pod that is being replaced is missing for a while, so ask the
     * application which members it has, if each of them keeps its own copy of an object.
     *
     * @throws IllegalStateException if the system has no host
     */
    List<V1Pod> hostPods();

    /**
     * A value of the Secret that {@link ExternalSystem#credentials} names, without a line break at its end.
     *
     * @throws RuntimeException if the Secret lacks the key. Do not catch it: its message is for the user
     */
    String credential(String key);

    /**
     * The object's password, in {@code create}, {@code update} and {@code setPassword}. An update needs it if it gives the object to a member that lacks it.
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
