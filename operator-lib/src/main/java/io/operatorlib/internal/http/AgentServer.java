package io.operatorlib.internal.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.operatorlib.agent.Agent;
import io.operatorlib.internal.json.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the state of an agent over HTTP, for its operator and the kubelet. */
public final class AgentServer implements AutoCloseable {
    /** One for the operator, one for the kubelet, and two for slow clients. */
    private static final int THREADS = 4;

    private static final Pattern QUESTION = Pattern.compile("agent=([^&]*)&revision=([0-9]{1,18})");

    private static final Codec CODEC = new Codec();

    private final HttpServer server;
    private final RequestThreads threads;

    private AgentServer(HttpServer server, RequestThreads threads) {
        this.server = server;
        this.threads = threads;
    }

    /**
     * Starts to listen.
     *
     * @param name the name of the agent; a request for another name gets 404, because the address may have been reused
     */
    public static AgentServer start(Agent agent, String name, InetSocketAddress address, AgentToken token) {
        HealthServer.prepare();
        var threads = new RequestThreads("http", THREADS);
        try {
            HttpServer server = HttpServer.create(address, 0);
            server.setExecutor(threads);
            server.createContext("/state", threads.limited(exchange -> state(exchange, agent, name, token)));
            server.createContext(
                    "/ready", threads.limited(exchange -> answer(exchange, agent.ready() ? 200 : 503, "")));
            server.createContext("/live", threads.limited(exchange -> answer(exchange, agent.alive() ? 200 : 503, "")));
            server.start();
            return new AgentServer(server, threads);
        } catch (IOException e) {
            threads.close();
            throw new UncheckedIOException("cannot listen on " + address + " for the operator", e);
        }
    }

    /** The address that it listens on. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    private static void state(HttpExchange exchange, Agent agent, String name, AgentToken token) throws IOException {
        Matcher question =
                QUESTION.matcher(String.valueOf(exchange.getRequestURI().getQuery()));
        if (!question.matches() || !question.group(1).equals(name)) {
            answer(exchange, 404, "");
            return;
        }
        String nonce = String.valueOf(exchange.getRequestHeaders().getFirst(AgentToken.NONCE));
        String signature = String.valueOf(exchange.getRequestHeaders().getFirst(AgentToken.SIGNATURE));
        if (!AgentToken.matches(token.signRequest(question.group(), nonce), signature)) {
            answer(exchange, 403, "");
            return;
        }
        var state = agent.state(Long.parseLong(question.group(2)));
        String body = state.map(CODEC::encode).map(Object::toString).orElse("");
        exchange.getResponseHeaders().set(AgentToken.SIGNATURE, token.signReply(signature, body));
        answer(exchange, state.isPresent() ? 200 : 503, body);
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        Replies.reply(exchange, status, "application/json", text);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
