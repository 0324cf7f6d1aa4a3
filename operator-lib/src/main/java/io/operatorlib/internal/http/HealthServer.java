package io.operatorlib.internal.http;

import static io.operatorlib.internal.http.Replies.reply;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.log.Loggers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Serves {@code /healthz}, {@code /readyz}, {@code /metrics}, {@code /debug/objects} and {@code /debug/waiting}. An operator is healthy unless
 * it has to be restarted, and ready when all its caches have synced. Both probes answer 200 or 503, and show the leader
 * if there is a leader election.
 */
public final class HealthServer implements AutoCloseable {
    /** One each for the kubelet, the Prometheus server and a person, and some more for slow clients. */
    private static final int THREADS = 8;

    private static final Logger LOG = Loggers.get(HealthServer.class);

    static final String NO_DELAY = "sun.net.httpserver.nodelay";

    private static final String OBJECTS = "/debug/objects/";

    private static final List<String> METHODS = List.of("GET", "HEAD");

    private static final String TEXT = "text/plain; charset=utf-8";

    private final List<HttpServer> servers;
    private final RequestThreads threads;

    private HealthServer(List<HttpServer> servers, RequestThreads threads) {
        this.servers = servers;
        this.threads = threads;
    }

    /**
     * Starts to listen, also on loopback, where {@code kubectl port-forward} connects.
     *
     * @param metrics gives the metrics in the text format of Prometheus
     * @throws UncheckedIOException if the address cannot be listened on
     */
    public static HealthServer start(InetSocketAddress address, RunningOperator operator, Supplier<String> metrics) {
        return start(address, loopback(address.getAddress()), operator, metrics);
    }

    static HealthServer start(
            InetSocketAddress address,
            Optional<InetAddress> loopback,
            RunningOperator operator,
            Supplier<String> metrics) {
        var threads = new RequestThreads("http", THREADS);
        prepare();
        var servers = new ArrayList<HttpServer>();
        try {
            servers.add(listen(address, threads, operator, metrics));
        } catch (IOException e) {
            threads.close();
            throw new UncheckedIOException("cannot listen on " + address + " for health and metrics", e);
        }
        loopback.map(local ->
                        new InetSocketAddress(local, servers.get(0).getAddress().getPort()))
                .ifPresent(local -> {
                    try {
                        servers.add(listen(local, threads, operator, metrics));
                    } catch (IOException e) {
                        LOG.warn("kubectl port-forward will not work address={} problem=\"{}\"", local, e.getMessage());
                    }
                });
        return new HealthServer(servers, threads);
    }

    /**
     * The second address to listen on: that of {@code localhost}. There is none if the first one includes it, or if the
     * pod is a process that shares it with others.
     */
    static Optional<InetAddress> loopback(InetAddress address) {
        InetAddress machine = InetAddress.getLoopbackAddress();
        InetAddress localhost = localhost().orElse(machine);
        return address.isAnyLocalAddress() || (address.isLoopbackAddress() && localhost.equals(machine))
                ? Optional.empty()
                : Optional.of(localhost);
    }

    private static Optional<InetAddress> localhost() {
        try {
            return Optional.of(InetAddress.getAllByName("localhost")[0]);
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }

    private static HttpServer listen(
            InetSocketAddress address, RequestThreads threads, RunningOperator operator, Supplier<String> metrics)
            throws IOException {
        HttpServer server = HttpServer.create(address, 0);
        server.setExecutor(threads);
        var contexts = new TreeMap<String, HttpHandler>();
        contexts.put("/healthz", exchange -> probe(exchange, operator::healthy, operator));
        contexts.put("/readyz", exchange -> probe(exchange, operator::ready, operator));
        contexts.put(
                "/metrics",
                exchange -> reply(exchange, 200, "text/plain; version=0.0.4; charset=utf-8", metrics.get()));
        contexts.put("/debug/waiting", onlyFromPod(exchange -> listWaitingCalls(exchange, operator)));
        contexts.forEach((path, handler) -> server.createContext(path, threads.limited(only(path, handler))));
        server.createContext(OBJECTS, threads.limited(onlyFromPod(exchange -> explain(exchange, operator))));
        server.start();
        return server;
    }

    /** The address that it listens on. */
    public InetSocketAddress address() {
        return servers.get(0).getAddress();
    }

    /**
     * Configures the HTTP server of the JDK by a system property, which it reads once for all servers. What the user has
     * set is kept. TCP_NODELAY is on: head and body of a reply are written one after the other, and without it the body
     * would wait for the acknowledgement of the head, about 40 ms for each request but the first of a connection.
     */
    static void prepare() {
        if (System.getProperty(NO_DELAY) == null) {
            System.setProperty(NO_DELAY, "true");
        }
    }

    /** Handles requests for one path, but not for the paths below it. */
    private static HttpHandler only(String path, HttpHandler handler) {
        return exchange -> {
            if (!exchange.getRequestURI().getPath().equals(path)) {
                reply(exchange, 404, TEXT, "not found\n");
            } else if (!METHODS.contains(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().set("Allow", String.join(", ", METHODS));
                reply(exchange, 405, TEXT, "only " + METHODS + "\n");
            } else {
                handler.handle(exchange);
            }
        };
    }

    private static void probe(HttpExchange exchange, BooleanSupplier check, RunningOperator operator)
            throws IOException {
        boolean ok = check.getAsBoolean();
        var lines = new ArrayList<String>();
        lines.add(ok ? "ok" : "not ok");
        operator.election().ifPresent(status -> lines.add(status.toString()));
        lines.addAll(operator.problems());
        reply(exchange, ok ? 200 : 503, TEXT, String.join("\n", lines) + "\n");
    }

    /**
     * Answers only requests from the pod itself, by {@code kubectl exec} or {@code port-forward}, because the
     * explanations show which resources exist. Both ends of their connections have the same address. A loopback address
     * at the client's end alone does not tell: the proxy of a service mesh has one, too, when it passes on the requests
     * of other pods.
     */
    private static HttpHandler onlyFromPod(HttpHandler handler) {
        return exchange -> {
            if (exchange.getRemoteAddress()
                    .getAddress()
                    .equals(exchange.getLocalAddress().getAddress())) {
                handler.handle(exchange);
            } else {
                reply(exchange, 403, TEXT, "only served to requests from the pod of the operator\n");
            }
        };
    }

    private static void listWaitingCalls(HttpExchange exchange, RunningOperator operator) throws IOException {
        List<String> calls = operator.waitingCalls();
        reply(exchange, 200, TEXT, (calls.isEmpty() ? "no call is waiting" : String.join("\n", calls)) + "\n");
    }

    private static void explain(HttpExchange exchange, RunningOperator operator) throws IOException {
        String[] path =
                exchange.getRequestURI().getPath().substring(OBJECTS.length()).split("/", -1);
        Optional<String> text = path.length < 2 || path.length > 3
                ? Optional.empty()
                : operator.explain(path[0], new ResourceKey(path.length == 3 ? path[1] : "", path[path.length - 1]));
        reply(
                exchange,
                text.isPresent() ? 200 : 404,
                TEXT,
                text.orElse("not known: " + OBJECTS + "plural/namespace/name\n"));
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        threads.close();
    }
}
