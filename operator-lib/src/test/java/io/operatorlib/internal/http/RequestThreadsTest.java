package io.operatorlib.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {
    @Test
    void aRequestThatSetsItsLimitDuringTheShutdownGetsNoException() {
        var threads = new RequestThreads("test", 1);
        threads.close();

        assertThatCode(() -> threads.limit(RequestThreads.LONGEST_REPLY)).doesNotThrowAnyException();
    }

    /** An API server sends a request on any connection that is still open, and does not repeat it. */
    @Test
    void aLateHeadIsAnsweredUnlessItsConnectionHasBeenClosed() {
        try (var threads = new RequestThreads("test", 1, Duration.ofMillis(1))) {
            var answeredOrClosed = CompletableFuture.supplyAsync(
                    () -> {
                        Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(200));
                        return threads.limit(RequestThreads.LONGEST_REPLY) || Thread.interrupted();
                    },
                    threads);

            assertThat(answeredOrClosed.join()).isTrue();
        }
    }
}
