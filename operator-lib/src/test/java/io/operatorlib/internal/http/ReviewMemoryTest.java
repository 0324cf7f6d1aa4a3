package io.operatorlib.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.ClientSslContext;
import io.operatorlib.internal.tls.Credential;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reviews wait for their part of the heap, and are refused only if they can never have it. */
@Timeout(60)
class ReviewMemoryTest {
    private static final long MIB = 1 << 20;
    private static final Duration LONG = Duration.ofDays(1);
    private static final int LARGE = WebhookServer.SMALL_BODY + 1;

    private final Credential authority = Certificates.authority("test", Instant.now(), LONG);
    private final ReviewMemory memory = new ReviewMemory(192 * MIB);
    private final Semaphore estimated = new Semaphore(0);
    private volatile Thread handling = Thread.currentThread();

    /** The first byte of a body is its need in MiB. */
    private final ReviewHandler handler = new ReviewHandler() {
        @Override
        public long estimateMemory(byte[] body, long most) {
            handling = Thread.currentThread();
            estimated.release();
            return body[0] * MIB;
        }

        @Override
        public List<byte[]> answer(byte[] body, long most) {
            return List.of("{".getBytes(UTF_8), "}".getBytes(UTF_8));
        }
    };

    private final WebhookServer server = WebhookServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Map.of("/", handler), LONG, memory, false);

    ReviewMemoryTest() {
        var serving = Certificates.serving(authority, "server", List.of("127.0.0.1"), Instant.now(), LONG);
        server.serve(serving.key(), List.of(serving.certificate()));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private String post(int needInMib, int length) throws Exception {
        var sockets = ClientSslContext.trusted(List.of(authority.certificate())).getSocketFactory();
        try (var socket = sockets.createSocket("127.0.0.1", server.address().getPort())) {
            String head = "POST / HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: " + length + "\r\n\r\n";
            socket.getOutputStream().write((head + (char) needInMib + " ".repeat(length - 1)).getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void aReviewThatCanNeverFitIsToldWhatToDo() throws Exception {
        assertThat(post(105, LARGE)).startsWith("HTTP/1.1 200").endsWith("{}");
        assertThat(post(106, LARGE))
                .startsWith("HTTP/1.1 413")
                .contains("needs about 106 MiB", "heap of 192 MiB", "raise the memory limit");
    }

    @Test
    void aReviewThatDoesNotFitNowWaitsAndHoldsUpNoUsualOne() throws Exception {
        ReviewMemory.Reservation other = memory.reserveNeed(30 * MIB, false);
        assertThat(post(18, LARGE)).startsWith("HTTP/1.1 200");
        estimated.drainPermits();

        var waiting = new FutureTask<>(() -> post(19, LARGE));
        new Thread(waiting).start();
        estimated.acquire();
        while (handling.getState() != Thread.State.WAITING && !waiting.isDone()) {
            Thread.onSpinWait();
        }
        assertThat(post(1, 1)).startsWith("HTTP/1.1 200");
        assertThat(waiting).isNotDone();

        other.close();
        assertThat(waiting.get()).startsWith("HTTP/1.1 200");
    }

    @Test
    void aSmallHeapLowersTheLimitOfABody() {
        assertThat(memory.largestBody()).isEqualTo(16 * MIB);
        assertThat(new ReviewMemory(64 * MIB).largestBody()).isEqualTo(8 * MIB);
    }
}
