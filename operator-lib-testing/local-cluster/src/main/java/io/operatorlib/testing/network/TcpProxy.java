package io.operatorlib.testing.network;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A proxy between real programs that injects faults into their TCP connections: they can be cut in one direction or both,
 * delayed, slowed down by losses, broken off, and healed.
 *
 * <p>Programs have names of the caller's choice. {@link #open} opens a route from one to another: an address to which the
 * one connects instead of the other's own. The {@link Traffic} from one program to another is the same for all connections
 * between them, in whichever direction they were opened. It can be changed at any time, and applies to existing and to later
 * connections.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  client ─▶ route ─┬─ requests: kept while cut, due after their delay ─▶ target
 *                   └─ replies: the same, in the other direction       ◀─┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>When a method that changes traffic has returned, nothing passes that it forbids.
 *   <li>Bytes arrive in order, and exactly once. A close or a reset is delayed like data.
 *   <li>The target is connected only while neither direction is cut, because a handshake needs both.
 *   <li>Random delays and losses depend only on the seed, and on the number of the connection and of the piece.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>The kernel accepts a connection before this proxy sees it: a client that connects while the route is cut, or where no
 * program listens, is connected first, and then gets no data, or is disconnected. Pieces are as large as they come from the sockets. {@value #MAX_ROUTES} routes,
 * {@value #MAX_CONNECTIONS} connections; one more is broken off at once. UDP passes by.
 */
public final class TcpProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TcpProxy.class);

    /** Ten programs that each reach the nine others at two ports, and then some. */
    static final int MAX_ROUTES = 512;

    /** Ten clusters with four members each; two sockets for each, of the 4,096 that any JVM may have. */
    static final int MAX_CONNECTIONS = 1_000;

    /** All clients may connect at once. */
    private static final int BACKLOG = MAX_CONNECTIONS;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final long seed;
    private final Scheduler scheduler = new RealScheduler();
    private final Selector selector;
    private final Scheduler.Task loop;

    // all below is touched with this object's lock only; nothing that is done with it waits
    private final List<Route> routes = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();
    private final Map<String, Integer> dialled = new HashMap<>();
    private final Map<Pair, Traffic> faults = new HashMap<>();
    private final Set<String> isolated = new HashSet<>();
    private boolean changed;

    private record Pair(String sender, String receiver) {}

    private TcpProxy(long seed) throws IOException {
        this.seed = seed;
        this.selector = Selector.open();
        this.loop = scheduler.fork("tcp-proxy", this::run);
    }

    /**
     * Starts a proxy without routes.
     *
     * @param seed for random delays and losses
     */
    public static TcpProxy start(long seed) {
        try {
            return new TcpProxy(seed);
        } catch (IOException e) {
            throw new UncheckedIOException("no selector to be had", e);
        }
    }

    // ---- routes ----

    /**
     * Opens a route.
     *
     * @param from the name of the client
     * @param to the name of the server
     * @param listen where the proxy listens; port 0 for any free one
     * @param target where the server listens
     * @return the address to which the client connects
     * @throws UncheckedIOException if it cannot listen there
     * @throws IllegalStateException if there are {@value #MAX_ROUTES} routes already
     */
    public synchronized InetSocketAddress open(
            String from, String to, InetSocketAddress listen, InetSocketAddress target) {
        if (routes.size() >= MAX_ROUTES) {
            throw new IllegalStateException("there are " + MAX_ROUTES + " routes already");
        }
        try {
            var listener = ServerSocketChannel.open();
            try {
                listener.bind(listen, BACKLOG);
                listener.configureBlocking(false);
                var route = new Route(from, to, listener, target);
                listener.register(selector, SelectionKey.OP_ACCEPT, route);
                routes.add(route);
                selector.wakeup();
                return route.address();
            } catch (IOException e) {
                listener.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen at " + listen + " for " + from + " to reach " + to, e);
        }
    }

    /** Closes all routes from and to a party. Its faults remain, and apply to the next party with that name. */
    public synchronized void forget(String party) {
        for (Route route : List.copyOf(routes)) {
            if (route.of(party)) {
                close(route);
                routes.remove(route);
            }
        }
        reset(connection -> connection.route().of(party));
    }

    // ---- traffic ----

    /** Lets nothing pass between two parties, in neither direction. */
    public void cut(String one, String other) {
        set(one, other, Traffic.CUT);
    }

    /** Sets the traffic between two parties, in both directions. */
    public synchronized void set(String one, String other, Traffic traffic) {
        setOneWay(one, other, traffic);
        setOneWay(other, one, traffic);
    }

    /** Sets the traffic from one party to another; the other direction stays as it is. */
    public synchronized void setOneWay(String sender, String receiver, Traffic traffic) {
        faults.put(new Pair(sender, receiver), traffic);
        trafficChanged();
    }

    /** Lets nothing pass between this party and any other. */
    public synchronized void isolate(String party) {
        isolated.add(party);
        trafficChanged();
    }

    /** Resets the open connections between two parties; both sides notice it at once. */
    public synchronized void reset(String one, String other) {
        reset(connection -> connection.route().between(one, other));
    }

    /** Ends the faults between two parties, but not the isolation of either. */
    public void heal(String one, String other) {
        set(one, other, Traffic.FREE);
    }

    /** Lets everything pass between all. */
    public synchronized void heal() {
        faults.clear();
        isolated.clear();
        trafficChanged();
    }

    private void trafficChanged() {
        changed = true;
        selector.wakeup();
    }

    /** The current traffic from one party to another. */
    public synchronized Traffic traffic(String sender, String receiver) {
        return isolated.contains(sender) || isolated.contains(receiver)
                ? Traffic.CUT
                : faults.getOrDefault(new Pair(sender, receiver), Traffic.FREE);
    }

    /** How many connections there are. */
    public synchronized int connections() {
        return connections.size();
    }

    private void reset(Predicate<Connection> which) {
        connections.stream().filter(which).forEach(connection -> connection.end(true));
        connections.removeIf(which);
        selector.wakeup(); // a channel is let go of when it is selected no more
    }

    // ---- the loop ----

    private void run() {
        try {
            long waitMillis = 0;
            while (selector.isOpen()) {
                selector.select(waitMillis);
                waitMillis = turn();
            }
        } catch (IOException e) {
            LOG.error("the network between processes ends", e);
        }
    }

    /**
     * Serves only the connections that are due: hundreds are idle at any time.
     *
     * @return the milliseconds until the next one is due; 0 if none is
     */
    private synchronized long turn() {
        if (!selector.isOpen()) {
            return 0;
        }
        selector.selectedKeys().forEach(this::notice);
        selector.selectedKeys().clear();
        long now = scheduler.nanoTime();
        long next = Long.MAX_VALUE;
        for (var each = connections.iterator(); each.hasNext(); ) {
            Connection connection = each.next();
            if ((changed || connection.wants(now)) && !goesOn(connection, now)) {
                each.remove();
            } else if (connection.due() != Long.MAX_VALUE) {
                next = Math.min(next, Math.max(1, connection.due() - now));
            }
        }
        changed = false;
        return next == Long.MAX_VALUE
                ? 0
                : Duration.ofNanos(next).plusNanos(999_999).toMillis();
    }

    private void notice(SelectionKey key) {
        if (key.attachment() instanceof Route route && route.listener().isOpen()) {
            accept(route);
        } else if (key.attachment() instanceof Connection connection) {
            connection.touch();
        }
    }

    private boolean goesOn(Connection connection, long now) {
        Route route = connection.route();
        return connection.turn(now, traffic(route.from(), route.to()), traffic(route.to(), route.from()));
    }

    private void accept(Route route) {
        try {
            for (SocketChannel client = route.listener().accept();
                    client != null;
                    client = route.listener().accept()) {
                if (connections.size() >= MAX_CONNECTIONS) {
                    LOG.warn("a connection is broken off, limit reached route=\"{}\" limit={}", route, MAX_CONNECTIONS);
                    client.close();
                } else {
                    int number = dialled.merge(route.from() + " " + route.to(), 1, Integer::sum);
                    long own = (seed * 31 + (route.from() + " " + route.to()).hashCode()) * 31 + number;
                    connections.add(new Connection(route, client, selector, own));
                }
            }
        } catch (IOException e) {
            LOG.warn("a connection could not be taken route=\"{}\" problem={}", route, e.toString());
        }
    }

    private static void close(Route route) {
        try {
            route.listener().close();
        } catch (IOException e) {
            LOG.debug("cannot stop to listen route=\"{}\" problem={}", route, e.toString());
        }
    }

    /** Closes all routes, and ends all connections. */
    @Override
    public void close() {
        try {
            synchronized (this) {
                routes.forEach(TcpProxy::close);
                routes.clear();
                reset(_ -> true);
                selector.close();
            }
            loop.join(STOP_TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException("a selector cannot be closed", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
