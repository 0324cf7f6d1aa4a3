package io.operatorlib.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.ClientSslContext;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.internal.tls.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class WebhookServerTest {
    private static final Duration LONG = Duration.ofDays(1);

    /** Has room for the text of two bodies of the largest size, and for the work on one. */
    private static final long HEAP = 320L << 20;

    /** Is sent without a Content-Length, and takes all the memory that large requests have together. */
    private static final byte[] UNKNOWN_SIZE = new byte[ReviewMemory.LARGEST_BODY];

    private static final byte[] LARGE = new byte[WebhookServer.SMALL_BODY + 1];

    private final Credential authority = Certificates.authority("test", Instant.now(), LONG);
    private final WebhookServer server = WebhookServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), onConvert(WebhookServerTest::answer));

    private static Map<String, ReviewHandler> onConvert(UnaryOperator<String> answer) {
        return Map.of("/convert", ReviewHandler.of(answer, body -> 6L * body.length));
    }

    private static String answer(String body) {
        if (body.equals("nonsense")) {
            throw new IllegalArgumentException("not a review");
        }
        return "{\"length\":" + body.length() + "}";
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void serve() {
        var serving = Certificates.serving(authority, "server", List.of("127.0.0.1"), Instant.now(), LONG);
        server.serve(serving.key(), List.of(serving.certificate()));
    }

    private record Reply(int status, String body, X509Certificate certificate) {}

    private Reply send(String method, String path, byte[] body) throws Exception {
        return send(server, method, path, body);
    }

    @SuppressWarnings("ReferenceEquality") // UNKNOWN_SIZE is a marker
    private Reply send(WebhookServer to, String method, String path, byte[] body) throws Exception {
        SSLContext context = ClientSslContext.trusted(List.of(authority.certificate()));
        var url =
                URI.create("https://127.0.0.1:" + to.address().getPort() + path).toURL();
        var connection = (HttpsURLConnection) url.openConnection();
        connection.setSSLSocketFactory(context.getSocketFactory());
        connection.setRequestMethod(method);
        if (method.equals("POST")) {
            connection.setDoOutput(true);
            if (body == UNKNOWN_SIZE) {
                connection.setChunkedStreamingMode(0);
            } else {
                connection.setFixedLengthStreamingMode(body.length);
            }
            connection.getOutputStream().write(body);
        }
        int status = connection.getResponseCode();
        var in = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        return new Reply(status, text, (X509Certificate) connection.getServerCertificates()[0]);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void answersOnItsPathAndNowhereElse() throws Exception {
        serve();
        assertThat(send("POST", "/convert", bytes("12345")).body()).isEqualTo("{\"length\":5}");
        assertThat(send("POST", "/", bytes("12345")).status()).isEqualTo(404);
        assertThat(send("POST", "/convert/more", bytes("12345")).status()).isEqualTo(404);
        assertThat(send("GET", "/convert", bytes("")).status()).isEqualTo(405);
        assertThat(send("POST", "/convert", bytes("nonsense")))
                .satisfies(reply -> assertThat(reply.status()).isEqualTo(400))
                .satisfies(reply -> assertThat(reply.body()).contains("not a review"));
    }

    @Test
    void aBodyThatIsTooLargeIsRefused() throws Exception {
        serve();
        assertThat(send("POST", "/convert", new byte[ReviewMemory.LARGEST_BODY]).status())
                .isEqualTo(200);
        // refused before all of it is read, so the client may see its connection closed first
        try {
            assertThat(send("POST", "/convert", new byte[ReviewMemory.LARGEST_BODY + 1])
                            .status())
                    .isEqualTo(413);
        } catch (IOException _) {
            assertThat(send("POST", "/convert", bytes("1")).status()).isEqualTo(200);
        }
    }

    @Test
    void aRequestThatHasArrivedIsAnsweredBeforeTheServerCloses() throws Exception {
        var closing = new CompletableFuture<Thread>();
        try (var leaving =
                WebhookServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), onConvert(body -> {
                    Thread closer = closing.join();
                    closer.start();
                    while (closer.isAlive() && closer.getState() != Thread.State.TIMED_WAITING) {
                        Thread.onSpinWait();
                    }
                    return body;
                }))) {
            var serving = Certificates.serving(authority, "server", List.of("127.0.0.1"), Instant.now(), LONG);
            leaving.serve(serving.key(), List.of(serving.certificate()));
            closing.complete(new Thread(leaving::close));

            var client = new WebhookClient(Duration.ofSeconds(30));
            String url = "https://127.0.0.1:" + leaving.address().getPort() + "/convert";
            assertThat(client.post(url, "127.0.0.1", Pem.of(List.of(authority.certificate())), "last"))
                    .isEqualTo("last");
            closing.get().join();
        }
    }

    @Test
    void withoutACertificateNoClientConnects() {
        assertThatThrownBy(() -> send("POST", "/convert", bytes("1"))).isInstanceOf(IOException.class);
    }

    @Test
    void anotherCertificateIsServedFromNowOn() throws Exception {
        serve();
        var before = send("POST", "/convert", bytes("1")).certificate();
        assertThat(send("POST", "/convert", bytes("1")).certificate()).isEqualTo(before);
        serve();
        assertThat(send("POST", "/convert", bytes("1")).certificate()).isNotEqualTo(before);
    }

    private String slow(WebhookServer slow) throws Exception {
        var serving = Certificates.serving(authority, "server", List.of("127.0.0.1"), Instant.now(), LONG);
        slow.serve(serving.key(), List.of(serving.certificate()));
        var sockets = ClientSslContext.trusted(List.of(authority.certificate())).getSocketFactory();
        try (var socket = sockets.createSocket("127.0.0.1", slow.address().getPort())) {
            socket.getOutputStream()
                    .write(bytes("POST /convert HTTP/1.1\r\nHost: a\r\nContent-Length: 10\r\n\r\nhalf"));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aRequestThatArrivesTooSlowlyIsAskedToRetry() throws Exception {
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var slow = WebhookServer.start(
                any, onConvert(WebhookServerTest::answer), Duration.ofMillis(50), new ReviewMemory(HEAP), false)) {
            assertThat(slow(slow)).startsWith("HTTP/1.1 503").containsIgnoringCase("\r\nRetry-After: 1\r\n");
        }
    }

    @Test
    void aRequestThatWaitsForMemoryIsAskedToRetryAndTheNextOneIsAnswered() throws Exception {
        var entered = new CountDownLatch(1);
        var leave = new CountDownLatch(1);
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var busy = WebhookServer.start(
                any,
                onConvert(_ -> {
                    entered.countDown();
                    await(leave);
                    return "{}";
                }),
                Duration.ofSeconds(10), // the first body has to arrive in this time, also on a busy machine
                new ReviewMemory(HEAP),
                false)) {
            var serving = Certificates.serving(authority, "server", List.of("127.0.0.1"), Instant.now(), LONG);
            busy.serve(serving.key(), List.of(serving.certificate()));
            var first = CompletableFuture.supplyAsync(() -> post(busy, UNKNOWN_SIZE));
            await(entered);
            assertThat(post(busy, LARGE)).isEqualTo(503);
            leave.countDown();
            assertThat(first.get()).isEqualTo(200);
            assertThat(post(busy, LARGE)).isEqualTo(200);
        }
    }

    private WebhookServer start(UnaryOperator<String> answer, Duration longestWait, boolean awaitsQuiet) {
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var started = WebhookServer.start(any, onConvert(answer), longestWait, new ReviewMemory(HEAP), awaitsQuiet);
        var serving = Certificates.serving(authority, "server", List.of("127.0.0.1"), Instant.now(), LONG);
        started.serve(serving.key(), List.of(serving.certificate()));
        return started;
    }

    private SSLSocket connect(WebhookServer to) throws Exception {
        var sockets = ClientSslContext.trusted(List.of(authority.certificate())).getSocketFactory();
        var socket = (SSLSocket) sockets.createSocket("127.0.0.1", to.address().getPort());
        socket.startHandshake();
        return socket;
    }

    /** Sends a request on an open connection, and returns the reply, which must have no body or an empty object. */
    private static String exchange(SSLSocket socket, String headers, String body) throws IOException {
        socket.getOutputStream().write(bytes("POST /convert HTTP/1.1\r\nHost: a\r\n" + headers + "\r\n\r\n" + body));
        var head = new StringBuilder();
        for (int next;
                head.indexOf("\r\n\r\n") < 0 && (next = socket.getInputStream().read()) >= 0; ) {
            head.append((char) next);
        }
        int length = head.toString().startsWith("HTTP/1.1 200") ? 2 : 0;
        return head + new String(socket.getInputStream().readNBytes(length), StandardCharsets.UTF_8);
    }

    @Test
    void connectionsThatWereNeverUsedHoldUpNoRequestAndStayUsable() throws Exception {
        try (var busy = start(_ -> "{}", LONG, false)) {
            var unused = new ArrayList<SSLSocket>();
            for (int i = 0; i < 50; i++) {
                unused.add(connect(busy));
            }
            assertThat(post(busy, new byte[1])).isEqualTo(200);
            for (SSLSocket socket : unused) {
                try (socket) {
                    assertThat(exchange(socket, "Content-Length: 1", "1")).startsWith("HTTP/1.1 200");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2 * WebhookServer.SMALL_BODY})
    void aBodyOfUnknownSizeThatIsLateHoldsUpNoOtherRequest(int arrived) throws Exception {
        try (var busy = start(_ -> "{}", LONG, false);
                var late = connect(busy)) {
            assertThat(exchange(late, "Transfer-Encoding: chunked\r\nExpect: 100-continue", ""))
                    .startsWith("HTTP/1.1 100");
            late.getOutputStream().write(bytes("100000\r\n" + "x".repeat(arrived)));

            assertThat(post(busy, new byte[1])).isEqualTo(200);
            assertThat(post(busy, UNKNOWN_SIZE)).isEqualTo(200);
        }
    }

    @Test
    void theFunctionGetsSixteenCallsAtOnceAndNoMore() throws Exception {
        var entered = new CountDownLatch(16);
        var leave = new CountDownLatch(1);
        var clients = Executors.newCachedThreadPool();
        try (var busy = start(
                body -> {
                    if (body.equals("wait")) {
                        entered.countDown();
                        await(leave);
                    }
                    return "{}";
                },
                Duration.ofSeconds(2),
                false)) {
            var statuses = Stream.generate(() -> clients.submit(() -> post(busy, bytes("wait"))))
                    .limit(16)
                    .toList();
            await(entered);
            assertThat(post(busy, bytes("one more"))).isEqualTo(503);
            leave.countDown();
            for (var status : statuses) {
                assertThat(status.get()).isEqualTo(200);
            }
        } finally {
            clients.shutdownNow();
        }
    }

    @Test
    void aServerThatAwaitsQuietGoesOnAnsweringAndAsksItsClientsToLeave() throws Exception {
        try (var leaving = start(_ -> "{}", LONG, true);
                var kept = connect(leaving)) {
            assertThat(exchange(kept, "Content-Length: 1", "1")).doesNotContainIgnoringCase("Connection: close");
            var closer = new Thread(leaving::close);
            closer.start();
            while (closer.isAlive() && closer.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }

            assertThat(exchange(kept, "Content-Length: 1", "1"))
                    .startsWith("HTTP/1.1 200")
                    .containsIgnoringCase("Connection: close");
            closer.join();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private int post(WebhookServer to, byte[] body) {
        try {
            return send(to, "POST", "/convert", body).status();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void theRefusalIsEarlierThanTheLimitThatTheUserHasSetForTheJvm() {
        assertThat(WebhookServer.longestWait(0)).isEqualTo(Duration.ofSeconds(10));
        assertThat(WebhookServer.longestWait(5)).isEqualTo(Duration.ofSeconds(3));
        assertThat(WebhookServer.longestWait(1)).isEqualTo(Duration.ofSeconds(1));
        assertThat(WebhookServer.longestWait(60)).isEqualTo(Duration.ofSeconds(10));
    }
}
