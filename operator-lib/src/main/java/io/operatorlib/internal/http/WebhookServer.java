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
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Serves {@code POST} requests on a few paths, over TLS 1.2 or later. The certificate can be replaced while the server
 * runs; new connections use the new one.
 *
 * <p><b>Flow.</b> A request gets a thread of its own, which receives the body, waits for {@linkplain ReviewMemory memory} and for one of
 * {@value #CALLS} places, and calls the handler. A body beyond {@value #SMALL_BODY} bytes also waits for memory before the rest of it is
 * received.
 *
 * <p><b>Guarantees.</b> Neither unused connections nor one body that is late hold up another request of a usual size.
 *
 * <p><b>Limits.</b> A request that can never fit is refused with 413. One that has waited, or has been arriving, for
 * {@value #LONGEST_WAIT_SECONDS} seconds is refused with 503 and {@code Retry-After}. The API server then sends a conversion again; it has
 * given up on an admission by that time.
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
    private final Map<String, ReviewHandler> answers;
    private final boolean awaitsQuiet;
    private final ReviewMemory memory;
    private final Semaphore calls = new Semaphore(CALLS, true);
    private final OpenRequests requests = new OpenRequests();
    private volatile boolean closing;

    private WebhookServer(
            HttpsServer server,
            RequestThreads threads,
            Duration longestWait,
            ReloadableKeyManager key,
            Map<String, ReviewHandler> answers,
            ReviewMemory memory,
            boolean awaitsQuiet) {
        this.memory = memory;
        this.awaitsQuiet = awaitsQuiet;
        this.server = server;
        this.threads = threads;
        this.longestWait = longestWait;
        this.key = key;
        this.answers = Map.copyOf(answers);
    }

    /**
     * Starts to listen, with a handler for each path. Connections fail until there is a certificate.
     *
     * @throws UncheckedIOException if the address cannot be listened on
     */
    public static WebhookServer start(InetSocketAddress address, Map<String, ReviewHandler> answers) {
        return start(address, answers, false);
    }

    /** @param awaitsQuiet whether {@link #close} first waits for the clients to move to other replicas */
    public static WebhookServer start(
            InetSocketAddress address, Map<String, ReviewHandler> answers, boolean awaitsQuiet) {
        Duration longestWait = longestWait(Long.getLong("sun.net.httpserver.maxReqTime", 0));
        return start(
                address,
                answers,
                longestWait,
                new ReviewMemory(Runtime.getRuntime().maxMemory()),
                awaitsQuiet);
    }

    /**
     * How long a request can wait. If the user of this JVM lets the JDK disconnect clients after a time, the refusal has
     * to be earlier.
     */
    static Duration longestWait(long jvmSeconds) {
        return Duration.ofSeconds(
                jvmSeconds <= 0 ? LONGEST_WAIT_SECONDS : Math.clamp(jvmSeconds - 2, 1, LONGEST_WAIT_SECONDS));
    }

    static WebhookServer start(
            InetSocketAddress address,
            Map<String, ReviewHandler> answers,
            Duration longestWait,
            ReviewMemory memory,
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
            var webhook = new WebhookServer(server, threads, longestWait, key, answers, memory, awaitsQuiet);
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
            ReviewHandler handler = answers.get(exchange.getRequestURI().getPath());
            if (handler == null) {
                reply(exchange, 404, "text/plain", "not found\n");
            } else if (!exchange.getRequestMethod().equals("POST")) {
                exchange.getResponseHeaders().set("Allow", "POST");
                reply(exchange, 405, "text/plain", "only POST\n");
            } else {
                limited(exchange, handler);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            requests.end();
        }
    }

    @SuppressWarnings("try") // a reservation is only closed
    private void limited(HttpExchange exchange, ReviewHandler handler) throws IOException, InterruptedException {
        int size = size(exchange);
        if (size > memory.largestBody()) {
            refuseLongBody(exchange);
            return;
        }
        if (!threads.limit(longestWait, () -> busy(exchange))) {
            return;
        }
        // memory is taken only for a body that has begun to arrive; each wait for it is interrupted at the limit
        byte[] beginning = exchange.getRequestBody().readNBytes(SMALL_BODY + 1);
        if (beginning.length <= SMALL_BODY) {
            answer(exchange, beginning, handler);
            return;
        }
        try (var _ = memory.reserveText(size)) {
            Optional<byte[]> body = readRest(exchange.getRequestBody(), beginning, size);
            if (body.isEmpty()) {
                refuseLongBody(exchange);
            } else {
                answer(exchange, body.get(), handler);
            }
        }
    }

    /** The size of the body; the largest allowed one if the request does not say. */
    private int size(HttpExchange exchange) {
        String length = exchange.getRequestHeaders().getFirst("Content-Length");
        int largest = memory.largestBody();
        try {
            return length == null ? largest : (int) Math.min(Long.parseLong(length), largest + 1L);
        } catch (NumberFormatException _) {
            return largest;
        }
    }

    /** Returns empty for a body of more than that size. */
    private static Optional<byte[]> readRest(InputStream in, byte[] beginning, int size) throws IOException {
        byte[] bytes = Arrays.copyOf(beginning, Math.max(size, beginning.length));
        int length = beginning.length + in.readNBytes(bytes, beginning.length, bytes.length - beginning.length);
        if (in.read() >= 0) {
            return Optional.empty();
        }
        return Optional.of(length == bytes.length ? bytes : Arrays.copyOf(bytes, length));
    }

    /** The memory stays reserved until the reply has been sent, because the answer is a part of it. */
    @SuppressWarnings("try") // a reservation is only closed
    private void answer(HttpExchange exchange, byte[] body, ReviewHandler handler)
            throws IOException, InterruptedException {
        long need = handler.estimateMemory(body, memory.largestNeed());
        if (need > memory.largestNeed()) {
            refuse(
                    exchange,
                    "this review needs about " + toMib(need) + " MiB of memory, and one review may take "
                            + toMib(memory.largestNeed()) + " MiB of the operator's heap of " + toMib(memory.heap())
                            + " MiB: raise the memory limit of the operator's pod, or make the object smaller");
            return;
        }
        try (var _ = memory.reserveNeed(need, body.length <= SMALL_BODY)) {
            call(exchange, body, handler);
        }
    }

    private void call(HttpExchange exchange, byte[] body, ReviewHandler handler)
            throws IOException, InterruptedException {
        List<byte[]> answer;
        calls.acquire();
        try {
            if (!threads.limit(RequestThreads.LONGEST_REPLY)) {
                return; // refused meanwhile
            }
            answer = handler.answer(body, memory.largestNeed());
        } catch (IllegalArgumentException e) {
            reply(exchange, 400, "text/plain", e.getMessage() + "\n");
            return;
        } finally {
            calls.release();
        }
        if (closing) {
            exchange.getResponseHeaders().set("Connection", "close");
        }
        reply(exchange, 200, "application/json", answer);
    }

    private void refuseLongBody(HttpExchange exchange) throws IOException {
        int largest = memory.largestBody();
        refuse(
                exchange,
                "this review has more than " + largest + " bytes: list the objects in smaller pages, as with kubectl's"
                        + " --chunk-size"
                        + (largest < ReviewMemory.LARGEST_BODY
                                ? ", or raise the memory limit of the operator's pod"
                                : ""));
    }

    private void refuse(HttpExchange exchange, String problem) throws IOException {
        if (threads.limit(longestWait)) { // otherwise the client has had its 503
            reply(exchange, 413, "text/plain", problem + "\n");
        }
    }

    private static long toMib(long bytes) {
        return bytes >> 20;
    }

    private static void busy(HttpExchange exchange) {
        try {
            exchange.getResponseHeaders().set("Retry-After", "1");
            exchange.getResponseHeaders().set("Connection", "close");
            reply(exchange, 503, "text/plain", "busy, or the request arrives too slowly\n");
        } catch (IOException _) {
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
            // HttpsServer.stop can wait too, but it takes a connection that has had only its handshake for a request.
            // An API server keeps such connections, so an idle server would wait for all of that time.
            if (awaitsQuiet) {
                requests.awaitNone(QUIET, LONGEST_WAIT_FOR_QUIET);
            }
            requests.awaitNone(Duration.ZERO, LONGEST_DRAIN);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        server.stop(0);
        threads.close();
    }
}
