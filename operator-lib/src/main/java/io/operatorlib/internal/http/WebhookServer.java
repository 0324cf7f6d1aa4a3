package io.operatorlib.internal.http;

import static io.operatorlib.internal.http.Replies.reply;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Serves {@code POST} requests on a few paths, over TLS 1.2 or later. The certificate can be replaced while the server
 * runs; new connections use the new one.
 *
 * <p><b>Limits.</b> {@value #THREADS} requests at a time, of at most {@value #LARGEST_BODY} bytes each and
 * {@value #LARGEST_AT_ONCE} bytes together. A larger request is refused with 413. A request beyond the common limit
 * waits. One that has waited, or has been arriving, for {@value #LONGEST_WAIT_SECONDS} seconds is refused with 503 and
 * {@code Retry-After}, so that the API server sends it again.
 */
public final class WebhookServer implements WebhookListener {
    /** For each request that it serves, an API server sends its conversions one after the other. */
    private static final int THREADS = 16;

    /** A list of five thousand objects of three kilobytes. */
    static final int LARGEST_BODY = 16 * 1024 * 1024;

    /**
     * A JSON tree takes several times the memory of its text. This much fits into half a gigabyte together with the
     * operator.
     */
    private static final int LARGEST_AT_ONCE = LARGEST_BODY;

    /** An API server waits for 30 seconds at most. */
    private static final int LONGEST_WAIT_SECONDS = 10;

    /** A review takes milliseconds. A client that stalls must not use up the grace period of the pod. */
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(2);

    private final HttpsServer server;
    private final RequestThreads threads;
    private final Duration longestWait;
    private final ReloadableKeyManager key;
    private final Map<String, UnaryOperator<String>> answers;
    private final Semaphore bytes = new Semaphore(LARGEST_AT_ONCE, true);

    private WebhookServer(
            HttpsServer server,
            RequestThreads threads,
            Duration longestWait,
            ReloadableKeyManager key,
            Map<String, UnaryOperator<String>> answers) {
        this.server = server;
        this.threads = threads;
        this.longestWait = longestWait;
        this.key = key;
        this.answers = Map.copyOf(answers);
    }

    /**
     * Starts to listen. Connections fail until there is a certificate.
     *
     * @param answer computes the answer to a body; an IllegalArgumentException makes it a 400
     * @throws UncheckedIOException if the address cannot be listened on
     */
    public static WebhookServer start(InetSocketAddress address, String path, UnaryOperator<String> answer) {
        return start(address, Map.of(path, answer));
    }

    /** Starts to listen, with a function for each path. */
    public static WebhookServer start(InetSocketAddress address, Map<String, UnaryOperator<String>> answers) {
        return start(address, answers, longestWait(Long.getLong("sun.net.httpserver.maxReqTime", 0)));
    }

    /**
     * How long a request can wait. If the user of this JVM lets the JDK disconnect clients after a time, the refusal has
     * to be earlier.
     */
    static Duration longestWait(long jvmSeconds) {
        return Duration.ofSeconds(
                jvmSeconds <= 0 ? LONGEST_WAIT_SECONDS : Math.min(LONGEST_WAIT_SECONDS, Math.max(1, jvmSeconds - 2)));
    }

    static WebhookServer start(
            InetSocketAddress address, Map<String, UnaryOperator<String>> answers, Duration longestWait) {
        var threads = new RequestThreads("webhook", THREADS);
        HealthServer.prepare();
        try {
            var key = new ReloadableKeyManager();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {key}, null, null);
            HttpsServer server = HttpsServer.create(address, 0);
            server.setHttpsConfigurator(new HttpsConfigurator(context) {
                @Override
                public void configure(HttpsParameters parameters) {
                    SSLParameters modern = context.getDefaultSSLParameters();
                    modern.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
                    parameters.setSSLParameters(modern);
                }
            });
            server.setExecutor(threads);
            var webhook = new WebhookServer(server, threads, longestWait, key, answers);
            server.createContext("/", webhook::handle);
            server.start();
            return webhook;
        } catch (IOException e) {
            threads.close();
            throw new UncheckedIOException("cannot listen on " + address + " for webhooks", e);
        } catch (GeneralSecurityException e) {
            threads.close();
            throw new IllegalStateException("this JDK cannot serve TLS", e);
        }
    }

    @Override
    public InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void serve(PrivateKey privateKey, List<X509Certificate> chain) {
        key.use(privateKey, chain);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            UnaryOperator<String> answer = answers.get(exchange.getRequestURI().getPath());
            if (answer == null) {
                reply(exchange, 404, "text/plain", "not found\n");
            } else if (!exchange.getRequestMethod().equals("POST")) {
                exchange.getResponseHeaders().set("Allow", "POST");
                reply(exchange, 405, "text/plain", "only POST\n");
            } else {
                limited(exchange, answer);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void limited(HttpExchange exchange, UnaryOperator<String> answer) throws IOException, InterruptedException {
        int size = size(exchange);
        if (size > LARGEST_BODY) {
            reply(exchange, 413, "text/plain", "more than " + LARGEST_BODY + " bytes\n");
            return;
        }
        if (!threads.limit(longestWait, () -> busy(exchange))) {
            return;
        }
        bytes.acquire(size); // interrupted at the limit
        try {
            answer(exchange, size, answer);
        } finally {
            bytes.release(size);
        }
    }

    /** The size of the body; the largest allowed one if the request does not say. */
    private static int size(HttpExchange exchange) {
        String length = exchange.getRequestHeaders().getFirst("Content-Length");
        try {
            return length == null ? LARGEST_BODY : (int) Math.min(Long.parseLong(length), LARGEST_BODY + 1L);
        } catch (NumberFormatException e) {
            return LARGEST_BODY;
        }
    }

    private void answer(HttpExchange exchange, int size, UnaryOperator<String> answer) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(size + 1);
        if (body.length > size) {
            reply(exchange, 413, "text/plain", "more than " + size + " bytes\n");
            return;
        }
        if (!threads.limit(RequestThreads.LONGEST_REPLY)) {
            return; // refused meanwhile
        }
        String text;
        try {
            text = answer.apply(new String(body, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            reply(exchange, 400, "text/plain", e.getMessage() + "\n");
            return;
        }
        reply(exchange, 200, "application/json", text);
    }

    private static void busy(HttpExchange exchange) {
        try {
            exchange.getResponseHeaders().set("Retry-After", "1");
            exchange.getResponseHeaders().set("Connection", "close");
            reply(exchange, 503, "text/plain", "busy, or the request arrives too slowly\n");
        } catch (IOException e) {
            return; // the client has gone
        }
    }

    /** Answers the requests that have arrived first, because an API server does not repeat a conversion whose reply is cut off. */
    @Override
    public void close() {
        // HttpsServer.stop can wait too, but on JDK 17 an idle server then waits for all of that time
        boolean drained = drain();
        server.stop(0);
        threads.close();
        if (drained) {
            bytes.release(LARGEST_AT_ONCE); // for a second call
        }
    }

    /** Takes all memory for requests, so that the present ones have ended and no other begins. */
    private boolean drain() {
        try {
            return bytes.tryAcquire(LARGEST_AT_ONCE, LONGEST_DRAIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
