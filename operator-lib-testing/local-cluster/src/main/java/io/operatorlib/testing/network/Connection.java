package io.operatorlib.testing.network;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client's connection to a {@link Route}, and the proxy's connection to the target. Used by one thread. */
final class Connection {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    private final Route route;
    private final SocketChannel client;
    private final Selector selector;
    private final Flow there;
    private final Flow back;
    private @Nullable SocketChannel target;
    private boolean touched = true; // a new connection is due at once
    private long due = Long.MAX_VALUE;

    Connection(Route route, SocketChannel client, Selector selector, long seed) {
        this.route = route;
        this.client = client;
        this.selector = selector;
        this.there = new Flow(seed);
        this.back = new Flow(~seed);
    }

    private static void prepare(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    Route route() {
        return route;
    }

    /** One of its sockets is readable or writable. */
    void touch() {
        touched = true;
    }

    /** Whether something is to be done for it now. */
    boolean wants(long now) {
        return touched || (due != Long.MAX_VALUE && due - now <= 0);
    }

    /** When its next delayed data is due. */
    long due() {
        return due;
    }

    /**
     * Does what can be done now.
     *
     * @param out the traffic from the client to the target
     * @param in the traffic from the target to the client
     * @return whether it goes on
     */
    boolean turn(long now, Traffic out, Traffic in) {
        touched = false;
        try {
            if (client.isBlocking()) {
                prepare(client);
            }
            there.readFrom(client, now, out);
            if (target == null && there.ended()) {
                return end(false); // the client gave up before the target was connected
            }
            if (target == null && !out.cut() && !in.cut()) {
                target = SocketChannel.open();
                prepare(target);
                target.connect(route.target());
            }
            if (target != null && target.finishConnect()) {
                back.readFrom(target, now, in);
                pass(target, now, out, in);
            }
            if (there.over() && back.over()) {
                return end(false);
            }
            registerChannels(out, in);
            due = next(out, in);
            return true;
        } catch (IOException e) {
            LOG.trace("a connection broke route={} problem={}", route, e.toString());
            return end(true);
        }
    }

    private void pass(SocketChannel listener, long now, Traffic out, Traffic in) throws IOException {
        if (!out.cut()) {
            there.writeTo(listener, now);
        }
        if (!in.cut()) {
            back.writeTo(client, now);
        }
    }

    private void registerChannels(Traffic out, Traffic in) throws IOException {
        register(client, there.takes(), back.blocked() && !in.cut());
        if (target != null) {
            if (target.isConnected()) {
                register(target, back.takes(), there.blocked() && !out.cut());
            } else {
                target.register(selector, SelectionKey.OP_CONNECT, this);
            }
        }
    }

    private void register(SocketChannel channel, boolean reads, boolean writes) throws IOException {
        channel.register(selector, (reads ? SelectionKey.OP_READ : 0) | (writes ? SelectionKey.OP_WRITE : 0), this);
    }

    private long next(Traffic out, Traffic in) {
        return target == null || !target.isConnected()
                ? Long.MAX_VALUE
                : Math.min(out.cut() ? Long.MAX_VALUE : there.due(), in.cut() ? Long.MAX_VALUE : back.due());
    }

    /**
     * Ends it.
     *
     * @param abruptly whether both sides see that it broke
     */
    boolean end(boolean abruptly) {
        end(client, abruptly);
        if (target != null) {
            end(target, abruptly);
        }
        return false;
    }

    private static void end(SocketChannel channel, boolean abruptly) {
        try {
            if (abruptly) {
                channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            }
            channel.close();
        } catch (IOException e) {
            LOG.trace("a connection cannot be closed problem={}", e.toString());
        }
    }
}
