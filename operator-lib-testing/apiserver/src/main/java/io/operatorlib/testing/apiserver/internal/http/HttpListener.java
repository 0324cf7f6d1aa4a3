package io.operatorlib.testing.apiserver.internal.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/1.1 server over TLS, with one daemon thread for each connection.
 *
 * <p>The JDK's server cannot be used: it notices a disconnected watcher only when it writes the next event, so a watch
 * of a quiet resource would keep its thread for an hour; and it cannot upgrade connections.
 *
 * <p><b>Limits:</b> {@value #MAX_CONNECTIONS} connections, and the limits of {@link HttpConnection}.
 */
final class HttpListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

    /**
     * Enough for hundreds of watches by several operators. Each costs a thread with a stack of about half a megabyte.
     */
    static final int MAX_CONNECTIONS = 2_000;

    /** Connections that have arrived and not been accepted: a burst of clients that all start at once. */
    private static final int BACKLOG = 200;

    private final ServerSocket server;
    private final SSLContext tls;
    private final Consumer<HttpExchange> handler;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final Set<Socket> inHandshake = ConcurrentHashMap.newKeySet();
    private final AtomicLong numbers = new AtomicLong();

    private HttpListener(ServerSocket server, SSLContext tls, Consumer<HttpExchange> handler) {
        this.server = server;
        this.tls = tls;
        this.handler = handler;
    }

    /**
     * Starts to listen.
     *
     * @param port the port, or 0 for any free one
     */
    static HttpListener start(InetAddress address, int port, SSLContext tls, Consumer<HttpExchange> handler) {
        ServerSocket server;
        try {
            server = new ServerSocket();
            server.setReuseAddress(true);
            server.bind(new InetSocketAddress(address, port), BACKLOG);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + address.getHostAddress() + ":" + port, e);
        }
        HttpListener listener = new HttpListener(server, tls, handler);
        thread("apiserver-accept", listener::accept);
        return listener;
    }

    int port() {
        return server.getLocalPort();
    }

    boolean isInHandshake() {
        return !inHandshake.isEmpty();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket plain = server.accept();
                if (connections.size() >= MAX_CONNECTIONS) {
                    LOG.warn("connection refused, limit reached limit={}", MAX_CONNECTIONS);
                    plain.close();
                    continue;
                }
                connections.add(plain);
                inHandshake.add(plain);
                thread("apiserver-" + port() + "-" + numbers.incrementAndGet(), () -> serve(plain));
            } catch (IOException e) {
                if (!server.isClosed()) {
                    LOG.warn("accept failed", e);
                }
            }
        }
    }

    private void serve(Socket plain) {
        try (plain) {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(HttpConnection.IDLE_MILLIS);
            SSLSocket socket = (SSLSocket) tls.getSocketFactory()
                    .createSocket(plain, plain.getInetAddress().getHostAddress(), plain.getPort(), true);
            socket.setUseClientMode(false);
            var parameters = socket.getSSLParameters();
            parameters.setWantClientAuth(true);
            parameters.setUseCipherSuitesOrder(false); // a kube-apiserver lets the client choose ChaCha20, too
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            inHandshake.remove(plain);
            new HttpConnection(socket, handler).run();
        } catch (IOException e) {
            LOG.debug("connection ended reason={}", e.toString());
        } catch (RuntimeException e) {
            LOG.warn("connection failed", e);
        } finally {
            inHandshake.remove(plain);
            connections.remove(plain);
        }
    }

    /** Not virtual, because handlers run the hooks and webhooks of a test, and one that computes must not delay the others. */
    private static void thread(String name, Runnable body) {
        Thread.ofPlatform().daemon().name(name).start(body);
    }

    /** Stops listening and closes all connections. */
    @Override
    public void close() {
        try {
            server.close();
            for (Socket connection : connections) {
                connection.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
