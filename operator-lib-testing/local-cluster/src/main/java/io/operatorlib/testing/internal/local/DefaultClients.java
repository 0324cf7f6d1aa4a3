package io.operatorlib.testing.internal.local;

import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the Kubernetes clients of this JVM that have the default configuration from the developer's cluster, until it is
 * closed. Thread-safe. Its state is static because the JVM's properties and its proxy selector are.
 *
 * <p><b>Flow.</b> fabric8 reads system properties, which lead it to a server that refuses every request. client-java and
 * this library read only variables, which a JVM cannot change. But their sockets ask the proxy selector, which refuses the
 * {@link AmbientServers}.
 *
 * <p><b>Limits.</b> A client that was built earlier, and uses channels instead of a plain {@link Socket}, still reaches its server. So does a
 * connection that is already open, and another process.
 */
public final class DefaultClients implements Closeable {
    private static final int FORBIDDEN = 403;
    private static final Set<DefaultClients> OPEN = new CopyOnWriteArraySet<>();
    private static final Closer UNDO = Closer.create();

    private final String advice;
    private volatile @Nullable String refusal;

    private DefaultClients(String kubeconfig) {
        advice = "Create every client from " + kubeconfig + ", also those inside the reconciler.";
    }

    /** @param kubeconfig the call with which the test gets the kubeconfig of its own cluster */
    public static DefaultClients block(String kubeconfig) throws IOException {
        return block(kubeconfig, AmbientServers.find(System.getenv(), System.getProperty("user.home", "")));
    }

    static synchronized DefaultClients block(String kubeconfig, Set<HostAndPort> servers) throws IOException {
        if (OPEN.isEmpty()) {
            servers.forEach(DefaultClients::reservePort);
            divertFabric8();
            ProxySelector former = ProxySelector.getDefault();
            ProxySelector.setDefault(new Refusing(servers, former));
            UNDO.<Closeable>register(() -> ProxySelector.setDefault(former));
        }
        var block = new DefaultClients(kubeconfig);
        OPEN.add(block);
        return block;
    }

    /** A kubeconfig may name a local cluster that has stopped. A server of the test must not get its port. */
    private static void reservePort(HostAndPort server) {
        if (!List.of("127.0.0.1", "localhost").contains(server.getHost())) {
            return;
        }
        try {
            UNDO.register(new Socket()).bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()));
        } catch (IOException _) {
            // the cluster has it
        }
    }

    private static void divertFabric8() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", DefaultClients::answer);
        server.start();
        UNDO.<Closeable>register(() -> server.stop(0));
        setProperty("kubernetes.auth.tryKubeConfig", "false");
        setProperty("kubernetes.auth.tryServiceAccount", "false");
        setProperty(
                "kubernetes.master", "http://127.0.0.1:" + server.getAddress().getPort());
    }

    private static void setProperty(String name, String value) {
        String former = System.setProperty(name, value);
        UNDO.<Closeable>register(() -> System.getProperties().compute(name, (_, _) -> former));
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            String message = refuse("sent " + exchange.getRequestMethod() + " "
                    + exchange.getRequestURI().getPath());
            byte[] status = new Gson()
                    .toJson(Map.of("apiVersion", "v1", "kind", "Status", "code", FORBIDDEN, "message", message))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(FORBIDDEN, status.length);
            exchange.getResponseBody().write(status);
        }
    }

    private static String refuse(String attempt) {
        String what = "a client with the default configuration " + attempt
                + ", and was kept from the cluster of your kubeconfig. ";
        OPEN.forEach(block -> block.refusal = what + block.advice);
        return what + OPEN.stream().findFirst().map(block -> block.advice).orElse("");
    }

    /** The last attempt that was refused since this began, with advice. */
    public Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }

    @Override
    public void close() throws IOException {
        release(this);
    }

    private static synchronized void release(DefaultClients block) throws IOException {
        if (OPEN.remove(block) && OPEN.isEmpty()) {
            UNDO.close();
        }
    }

    /** A client that has stored this selector is refused later too, because its threads may outlive the test. */
    private static final class Refusing extends ProxySelector {
        private final Set<HostAndPort> servers;
        private final @Nullable ProxySelector former;

        Refusing(Set<HostAndPort> servers, @Nullable ProxySelector former) {
            this.servers = servers;
            this.former = former;
        }

        @Override
        public List<Proxy> select(URI uri) {
            if (AmbientServers.addressOf(uri).filter(servers::contains).isPresent()) {
                // after an IllegalArgumentException, OkHttp would connect without a proxy
                throw new IllegalStateException(refuse("tried to connect"));
            }
            return former == null ? List.of(Proxy.NO_PROXY) : former.select(uri);
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            if (former != null) {
                former.connectFailed(uri, address, failure);
            }
        }
    }
}
