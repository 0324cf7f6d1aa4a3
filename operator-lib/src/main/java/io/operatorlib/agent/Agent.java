package io.operatorlib.agent;

import java.util.Optional;

/**
 * A program of your own in the pods that your operator creates, such as one that starts a database and watches over it.
 * It works by itself, also while the operator is away, and reports its state. {@link Agents#run} runs it.
 *
 * <p>{@link #run} has its own thread. The other methods are called by any thread at any time, and return soon.
 */
public interface Agent {
    /** Works until {@link #stop} is called. */
    void run() throws InterruptedException;

    /** Makes {@link #run} return after an orderly shutdown. */
    void stop();

    /**
     * The agent's state, a record; empty if it is not known yet.
     *
     * @param revision the revision of the {@link AgentConfig} that the agent is expected to know
     */
    Optional<?> state(long revision);

    /** Tells whether clients may connect: the readiness probe. */
    boolean ready();

    /** Tells whether the agent works; false makes the kubelet restart the container: the liveness probe. */
    boolean alive();
}
