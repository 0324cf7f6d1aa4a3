package io.operatorlib.internal.http;

import static io.operatorlib.internal.http.Replies.reply;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Serves {@code POST} requests on a few paths, over TLS 1.2 or later. The certificate can be replaced while the server
 * runs; new connections use the new one.
 *
 * <p><b>Flow.</b> A request gets a thread of its own, which receives the body, waits for one of {@value #CALLS} places, and calls the
 * function. A body beyond {@value #SMALL_BODY} bytes also waits for memory: before the rest of it is received, and before it is parsed.
 *
 * <p><b>Guarantees.</b> Neither unused connections nor one body that is late hold up another request of a usual size.
 *
 * <p><b>Limits.</b> A request of more than {@value #LARGEST_BODY} bytes is refused with 413. One that has waited, or has been arriving,
 * for {@value #LONGEST_WAIT_SECONDS} seconds is refused with 503 and {@code Retry-After}, so that the API server sends it again.
 */
public final class WebhookServer implements WebhookListener {
    /** An author's function may count on this limit, because each call takes memory or a lookup. */
    static final int CALLS = 16;

    /**
     * The JDK gives a connection a thread from its handshake until its first request. After a burst, an API server keeps up to 25
     * connections that it has never used in each of its pools, so three API servers can hold 225 threads.
     */
    private static final int THREADS = 1024;

    /**
     * An API server closes a connection that is idle or unused after 90 seconds. This server must not be the first, because a request
     * that is sent at that moment fails, and is not repeated.
     */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(100);

    /** Most reviews are smaller. Even one in each thread fits into the heap. */
    static final int SMALL_BODY = 64 * 1024;

    /** A list of five thousand objects of three kilobytes. */
    static final int LARGEST_BODY = 16 * 1024 * 1024;

    /**
     * A JSON tree takes several times the memory of its text. This much fits into half a gigabyte together with the
     * operator.
     */
    private static final int LARGEST_AT_ONCE = LARGEST_BODY;

    /**
     * The mere text of large bodies. A body that is late holds half of it at most, so any other one still fits. The heap of a generated
     * pod has no room for a second body of the largest size beside one that is being parsed, so only a smaller one fits there.
     */
    private static final int LARGEST_ARRIVING = (int) Math.max(
            LARGEST_BODY, Math.min(2 * LARGEST_BODY, Runtime.getRuntime().maxMemory() / 10));

    /** An API server waits for 30 seconds at most. */
    private static final int LONGEST_WAIT_SECONDS = 10;

    /** A review takes milliseconds. A client that stalls must not use up the grace period of the pod. */
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(2);

    /** An API server that has sent nothing for this long is unlikely to do so just as its idle connections are closed. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    /** After a burst, an API server has dozens of connections to a pod, and each one ends only with its next reply. */
    private static final Duration LONGEST_WAIT_FOR_QUIET = Duration.ofSeconds(6);

    private final HttpsServer server;
    private final RequestThreads threads;
    private final Duration longestWait;
    private final ReloadableKeyManager key;
    private final Map<String, UnaryOperator<String>> answers;
    private final boolean awaitsQuiet;
    private final Semaphore arriving = new Semaphore(LARGEST_ARRIVING, true);
    private final Semaphore parsed = new Semaphore(LARGEST_AT_ONCE, true);
    private final Semaphore calls = new Semaphore(CALLS, true);
    private final OpenRequests requests = new OpenRequests();
    private volatile boolean closing;

    private WebhookServer(
            HttpsServer server,
            RequestThreads threads,
            Duration longestWait,
            ReloadableKeyManager key,
            Map<String, UnaryOperator<String>> answers,
            boolean awaitsQuiet) {
        this.awaitsQuiet = awaitsQuiet;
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
        return start(address, answers, false);
    }

    /** @param awaitsQuiet whether {@link #close} first waits for the clients to move to other replicas */
    public static WebhookServer start(
            InetSocketAddress address, Map<String, UnaryOperator<String>> answers, boolean awaitsQuiet) {
        return start(address, answers, longestWait(Long.getLong("sun.net.httpserver.maxReqTime", 0)), awaitsQuiet);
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
            InetSocketAddress address,
            Map<String, UnaryOperator<String>> answers,
            Duration longestWait,
            boolean awaitsQuiet) {
        var threads = RequestThreads.onDemand("webhook", THREADS, LONGEST_IDLE);
        HealthServer.prepare();
        keepIdleConnections();
        try {
            var key = new ReloadableKeyManager();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {key}, null, null);
            HttpsServer server = HttpsServer.create(address, THREADS); // the default backlog is 50
            server.setHttpsConfigurator(new HttpsConfigurator(context) {
                @Override
                public void configure(HttpsParameters parameters) {
                    SSLParameters modern = context.getDefaultSSLParameters();
                    modern.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
                    parameters.setSSLParameters(modern);
                }
            });
            server.setExecutor(threads);
            var webhook = new WebhookServer(server, threads, longestWait, key, answers, awaitsQuiet);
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

    /**
     * The JDK closes an idle connection after 30 seconds, and at once beyond 200 of them. It reads these properties once, when the first
     * of its servers starts, and applies them to all. What the user has set is kept.
     */
    private static void keepIdleConnections() {
        var properties = System.getProperties();
        properties.putIfAbsent("sun.net.httpserver.idleInterval", String.valueOf(LONGEST_IDLE.toSeconds()));
        properties.putIfAbsent("sun.net.httpserver.maxIdleConnections", String.valueOf(THREADS));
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
        requests.begin();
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
        } finally {
            requests.end();
        }
    }

    private void limited(HttpExchange exchange, UnaryOperator<String> answer) throws IOException, InterruptedException {
        int size = size(exchange);
        if (size > LARGEST_BODY) {
            refuseAsTooLarge(exchange);
            return;
        }
        if (!threads.limit(longestWait, () -> busy(exchange))) {
            return;
        }
        // memory is taken only for a body that has begun to arrive; each wait for it is interrupted at the limit
        byte[] beginning = exchange.getRequestBody().readNBytes(SMALL_BODY + 1);
        if (beginning.length <= SMALL_BODY) {
            answer(exchange, new String(beginning, StandardCharsets.UTF_8), answer);
            return;
        }
        arriving.acquire(size);
        try {
            answerLarge(exchange, beginning, size, answer);
        } finally {
            arriving.release(size);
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

    private void answerLarge(HttpExchange exchange, byte[] beginning, int size, UnaryOperator<String> answer)
            throws IOException, InterruptedException {
        Optional<String> body = readRest(exchange.getRequestBody(), beginning, size);
        if (body.isEmpty()) {
            refuseAsTooLarge(exchange);
            return;
        }
        int length = body.get().length();
        parsed.acquire(length);
        try {
            answer(exchange, body.get(), answer);
        } finally {
            parsed.release(length);
        }
    }

    /** Returns empty for a body of more than that size. Its bytes have one array, which is free again while the text is parsed. */
    private static Optional<String> readRest(InputStream in, byte[] beginning, int size) throws IOException {
        byte[] bytes = Arrays.copyOf(beginning, Math.max(size, beginning.length));
        int length = beginning.length + in.readNBytes(bytes, beginning.length, bytes.length - beginning.length);
        return in.read() < 0 ? Optional.of(new String(bytes, 0, length, StandardCharsets.UTF_8)) : Optional.empty();
    }

    private void answer(HttpExchange exchange, String body, UnaryOperator<String> answer)
            throws IOException, InterruptedException {
        String text;
        calls.acquire();
        try {
            if (!threads.limit(RequestThreads.LONGEST_REPLY)) {
                return; // refused meanwhile
            }
            text = answer.apply(body);
        } catch (IllegalArgumentException e) {
            reply(exchange, 400, "text/plain", e.getMessage() + "\n");
            return;
        } finally {
            calls.release();
        }
        if (closing) {
            exchange.getResponseHeaders().set("Connection", "close");
        }
        reply(exchange, 200, "application/json", text);
    }

    private static void refuseAsTooLarge(HttpExchange exchange) throws IOException {
        reply(exchange, 413, "text/plain", "more than " + LARGEST_BODY + " bytes\n");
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

    /**
     * Answers the requests that have arrived first, because an API server does not repeat a call whose reply is cut off. It keeps using
     * its connections after a pod has left the Service, so each reply now asks it to close that connection.
     */
    @Override
    public void close() {
        closing = true;
        try {
            // HttpsServer.stop can wait too, but on JDK 17 an idle server then waits for all of that time
            if (awaitsQuiet) {
                requests.awaitNone(QUIET, LONGEST_WAIT_FOR_QUIET);
            }
            requests.awaitNone(Duration.ZERO, LONGEST_DRAIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.stop(0);
        threads.close();
    }
}
