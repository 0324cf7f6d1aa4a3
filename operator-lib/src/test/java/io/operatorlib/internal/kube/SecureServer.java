package io.operatorlib.internal.kube;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManagerFactory;

/** An HTTPS server on loopback that asks for a client certificate and notes who sent a request, with an HTTP proxy. */
final class SecureServer implements AutoCloseable {
    private static final Duration DAY = Duration.ofDays(1);

    /**
     * A request.
     *
     * @param certificate the common name of the client certificate; empty for none
     */
    record Seen(String certificate, Headers headers, String cipherSuite) {}

    final Credential authority = Certificates.authority("test", Instant.now(), DAY);
    final BlockingQueue<Seen> seen = new LinkedBlockingQueue<>();
    final BlockingQueue<String> tunnels = new LinkedBlockingQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpsServer server;
    private final ServerSocket proxy;
    private final Predicate<Seen> accepts;

    /**
     * Starts to listen.
     *
     * @param name the name or address in its certificate
     * @param accepts which requests it answers with 200, and not with 401
     */
    SecureServer(String name, Predicate<Seen> accepts) throws IOException, GeneralSecurityException {
        this.accepts = accepts;
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        SSLContext context = context(name);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                var wanted = context.getDefaultSSLParameters();
                wanted.setWantClientAuth(true);
                wanted.setUseCipherSuitesOrder(false); // like a kube-apiserver, it follows the client
                parameters.setSSLParameters(wanted);
            }
        });
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        threads.execute(this::forward);
    }

    private SSLContext context(String name) throws IOException, GeneralSecurityException {
        char[] password = {'x'};
        var serving = Certificates.serving(authority, "server", List.of(name), Instant.now(), DAY);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", serving.key(), password, new X509Certificate[] {serving.certificate()});
        store.setCertificateEntry("authority", authority.certificate());
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    Credential client(String name) {
        return Certificates.client(authority, name, List.of(), Instant.now(), DAY);
    }

    int port() {
        return server.getAddress().getPort();
    }

    int proxyPort() {
        return proxy.getLocalPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            var secure = (HttpsExchange) exchange;
            var request = new Seen(
                    certificate(secure),
                    exchange.getRequestHeaders(),
                    secure.getSSLSession().getCipherSuite());
            seen.add(request);
            exchange.sendResponseHeaders(accepts.test(request) ? 200 : 401, 2);
            exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String certificate(HttpsExchange exchange) {
        try {
            var shown = (X509Certificate) exchange.getSSLSession().getPeerCertificates()[0];
            return shown.getSubjectX500Principal().getName().replaceFirst("CN=", "");
        } catch (SSLPeerUnverifiedException _) {
            return "";
        }
    }

    /** Leads each tunnel to the server, whatever address the client wants. */
    private void forward() {
        while (true) {
            try {
                Socket client = proxy.accept();
                var head = new StringBuilder();
                while (head.indexOf("\r\n\r\n") < 0) {
                    head.append((char) client.getInputStream().read());
                }
                tunnels.add(head.substring(0, head.indexOf("\r\n")));
                client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                var target = new Socket(InetAddress.getLoopbackAddress(), port());
                threads.execute(() -> copy(client, target));
                threads.execute(() -> copy(target, client));
            } catch (IOException _) {
                return; // closed
            }
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to;
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            in.transferTo(out);
        } catch (IOException _) {
            return; // the other direction has ended
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        server.stop(0);
        threads.shutdownNow();
    }
}
