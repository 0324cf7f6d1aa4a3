package io.operatorlib.internal.kube;

import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ConnectionsTest {
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final AtomicInteger pings = new AtomicInteger();
    private final AtomicInteger checks = new AtomicInteger();
    private final KeepAlive keepAlive =
            new KeepAlive((_, task) -> timers.add(task), pings::incrementAndGet, checks::incrementAndGet);

    @Test
    void aClientPingsOnlyWhileItWatchesAndSendsNothing() {
        var open = new AtomicBoolean(true);
        keepAlive.noteWatch(open::get);
        keepAlive.noteWatch(open::get);
        keepAlive.noteRequest();
        timers.remove().run();
        assertThat(pings).hasValue(0);

        timers.remove().run();
        assertThat(pings).hasValue(1);

        open.set(false);
        timers.remove().run();
        assertThat(pings).hasValue(1);
        assertThat(timers).isEmpty();

        keepAlive.noteWatch(() -> true);
        assertThat(timers).hasSize(1);
    }

    @Test
    void aClientThatWatchesChecksItsConnectionsAtIntervalsAndAfterATimeout() {
        keepAlive.noteTimeout();
        assertThat(checks).hasValue(0);

        keepAlive.noteWatch(() -> true);
        keepAlive.noteRequest();
        timers.remove().run();
        assertThat(checks).as("although other requests are sent").hasValue(1);

        keepAlive.noteTimeout();
        assertThat(checks).hasValue(2);
    }

    @Test
    void aWatchThatReplacesAnotherCausesACheckAheadOfTheInterval() {
        var open = new AtomicBoolean(true);
        keepAlive.noteWatch(open::get);
        timers.clear();

        open.set(false);
        keepAlive.noteWatch(() -> true);
        timers.remove().run();

        assertThat(checks).hasValue(1);
        assertThat(timers).isEmpty();
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void theKernelEndsADeadConnectionAfterHalfAMinute() throws IOException {
        try (var socket = new InterruptibleSockets().createSocket()) {
            assertThat(socket.getKeepAlive()).isTrue();
            assertThat(socket.getOption(TCP_KEEPIDLE)
                            + socket.getOption(TCP_KEEPCOUNT) * socket.getOption(TCP_KEEPINTERVAL))
                    .isEqualTo(30);
        }
    }

    @Test
    void aSocketSendsTheEndOfARequestWithoutWaitingForAnAcknowledgement() throws IOException {
        try (var socket = new InterruptibleSockets().createSocket()) {
            assertThat(socket.getTcpNoDelay()).isTrue();
        }
    }
}
