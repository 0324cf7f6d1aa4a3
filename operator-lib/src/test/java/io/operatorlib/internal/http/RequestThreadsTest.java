package io.operatorlib.internal.http;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

class RequestThreadsTest {
    @Test
    void aRequestThatSetsItsLimitDuringTheShutdownGetsNoException() {
        var threads = new RequestThreads("test", 1);
        threads.close();

        assertThatCode(() -> threads.limit(RequestThreads.LONGEST_REPLY, () -> {}))
                .doesNotThrowAnyException();
    }
}
