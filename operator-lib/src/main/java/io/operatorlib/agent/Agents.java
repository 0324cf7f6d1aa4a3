package io.operatorlib.agent;

import io.operatorlib.internal.Termination;
import io.operatorlib.internal.http.AgentClient;
import io.operatorlib.internal.http.AgentServer;
import io.operatorlib.internal.http.AgentToken;
import io.operatorlib.spi.Scheduler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.SortedMap;

/**
 * The HTTP client with which an operator queries the state of its {@linkplain Agent agents}: each at its pod's address,
 * all at the same port. Safe for use by many threads. {@link #run} is the {@code main} of an agent.
 *
 * <p><b>Guarantees.</b> A reply comes from the agent with the given name, even if its address has passed to another pod.
 * Only the holders of the token can make a request or a reply, and an old reply is not accepted again.
 *
 * <p><b>Limits.</b> The connection is not encrypted, and a recorded request can be repeated. Report no secrets.
 */
public final class Agents {
    /** Longer than any grace period: the kubelet kills the process first. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofMinutes(10);

    private final AgentClient client;

    /**
     * A client.
     *
     * @param port the port of each agent
     */
    public Agents(int port) {
        this.client = new AgentClient(port);
    }

    /**
     * Queries all agents at the same time, and returns their states by name. An agent that does not answer within a second
     * is missing from the result.
     *
     * @param addresses the agents' addresses by their names
     * @param revision the revision of the {@link AgentConfig} that the agents should know; one that does not reads the
     *     ConfigMap at once
     * @param state the type of their state, a record
     * @param token the one that the agents run with; an agent with another one, or none, is missing from the result
     * @throws IllegalArgumentException if the token has fewer than 16 characters
     */
    public <T> SortedMap<String, T> ask(
            SortedMap<String, String> addresses, long revision, Class<T> state, String token)
            throws InterruptedException {
        return client.ask(addresses, revision, state, new AgentToken(token));
    }

    /**
     * Runs an agent as the program of this process, until it ends or the process is terminated. Serves the kubelet's
     * probes at {@code /ready} and {@code /live}.
     *
     * @param name the agent's name, by which the operator queries it
     * @param address the address to listen on
     * @param token shared with the operator, for example a {@link io.operatorlib.GeneratedSecret#password(String)}; the probes need none
     * @throws IllegalArgumentException if the token has fewer than 16 characters
     */
    public static void run(Agent agent, String name, InetSocketAddress address, Scheduler scheduler, String token)
            throws InterruptedException {
        var server = AgentServer.start(agent, name, address, new AgentToken(token));
        try (var termination = Termination.watch(SHUTDOWN_LIMIT)) {
            scheduler.fork("termination", () -> {
                try {
                    termination.await();
                    agent.stop();
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            });
            agent.run();
        } finally {
            server.close();
        }
    }
}
