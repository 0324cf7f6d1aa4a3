package io.operatorlib.etcd.internal.jobs.snapshot;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import testsupport.StoreEmulator;

/**
 * An HTTPS server on loopback that forwards requests to a store, unless a rule answers them. Rules play what the emulators lack:
 * identity providers, bucket policies, locks and faults.
 */
final class StoreFront implements AutoCloseable {
    /** @param target the path and the query */
    @SuppressWarnings("ArrayRecordComponent") // calls are not compared
    record Call(String method, String target, Headers headers, byte[] body) {
        String header(String name) {
            return Objects.requireNonNullElse(headers.getFirst(name), "");
        }

        String form() {
            return URLDecoder.decode(new String(body, StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        }
    }

    record Answer(int status, Map<String, String> headers, String body) {
        /** The request is not answered until the front is closed. */
        static final Answer SILENCE = new Answer(0, Map.of(), "");

        /** @param body with single quotation marks */
        static Answer json(int status, String body) {
            return new Answer(status, Map.of("Content-Type", "application/json"), body.replace('\'', '"'));
        }
    }

    private record Rule(Predicate<Call> applies, Answer answer) {}

    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpsServer server;
    private final HttpServer plain;
    private final OkHttpClient client;
    private final String store;

    /** How many of the next downloads of a snapshot break off in their middle. */
    final AtomicInteger cuts = new AtomicInteger();

    /** The requests so far, without long bodies. */
    final List<Call> calls = new CopyOnWriteArrayList<>();

    StoreFront(String store, StoreEmulator.Tls tls, SSLContext own) throws IOException {
        this.store = store;
        client = new OkHttpClient.Builder()
                .sslSocketFactory(tls.client().getSocketFactory(), (X509TrustManager) tls.trust())
                .protocols(List.of(Protocol.HTTP_1_1))
                .followRedirects(false)
                .readTimeout(Duration.ofMinutes(1))
                .writeTimeout(Duration.ofMinutes(1))
                .build();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(own));
        plain = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        for (var each : List.of(server, plain)) {
            each.setExecutor(threads);
            each.createContext("/", this::handle);
            each.start();
        }
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** The port without TLS. */
    int plainPort() {
        return plain.getAddress().getPort();
    }

    /** Adds a rule that goes before the earlier ones. */
    void answer(Predicate<Call> applies, Answer answer) {
        rules.add(0, new Rule(applies, answer));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var call = new Call(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders(),
                    exchange.getRequestBody().readAllBytes());
            calls.add(
                    call.body.length < 1 << 16 ? call : new Call(call.method, call.target, call.headers, new byte[0]));
            var answer = rules.stream()
                    .filter(rule -> rule.applies.test(call))
                    .map(Rule::answer)
                    .findFirst();
            if (answer.isEmpty()) {
                forward(call, exchange);
            } else if (answer.get().equals(Answer.SILENCE)) {
                new CountDownLatch(1).await();
            } else {
                answer.get().headers.forEach(exchange.getResponseHeaders()::set);
                byte[] body = answer.get().body.getBytes(StandardCharsets.UTF_8);
                reply(exchange, answer.get().status, body.length, new ByteArrayInputStream(body));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Keeps the header Host, which is signed. */
    private void forward(Call call, HttpExchange exchange) throws IOException {
        boolean sends = call.method.equals("PUT") || call.method.equals("POST");
        var request = new Request.Builder()
                .url(store + call.target)
                .method(call.method, sends ? RequestBody.create(call.body, (MediaType) null) : null);
        call.headers.forEach((name, values) -> request.header(name, values.get(0)));
        request.header("X-Forwarded-Proto", exchange instanceof HttpsExchange ? "https" : "http");
        try (var response = client.newCall(request.build()).execute()) {
            response.headers().toMultimap().forEach(exchange.getResponseHeaders()::put);
            if (call.method.equals("GET") && call.target.matches(".*[.]db([?].*)?") && cuts.getAndDecrement() > 0) {
                byte[] whole = response.body().bytes();
                reply(exchange, response.code(), whole.length, new ByteArrayInputStream(whole, 0, whole.length / 2));
                exchange.getResponseBody().flush();
                throw new IOException("the server closes the connection");
            }
            reply(
                    exchange,
                    response.code(),
                    response.body().contentLength(),
                    response.body().byteStream());
        }
    }

    private static void reply(HttpExchange exchange, int status, long length, InputStream body) throws IOException {
        exchange.getResponseHeaders().remove("Transfer-Encoding");
        boolean none = length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, none ? -1 : Math.max(length, 0));
        if (!none) {
            body.transferTo(exchange.getResponseBody());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
        plain.stop(0);
        client.connectionPool().evictAll();
    }
}
