package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SilenceCheckTest {
    /** @param connection counts the sentinels from 1 */
    private record Ping(int connection, CompletableFuture<String> reply) {}

    private final List<Ping> pings = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private int connections;
    private int endedWatches;

    private final SilenceCheck check = new SilenceCheck(
            new SilenceCheck.Connections() {
                @Override
                public SilenceCheck.Sentinel newSentinel() {
                    int connection = ++connections;
                    return () -> {
                        var ping = new Ping(connection, new CompletableFuture<>());
                        pings.add(ping);
                        return ping.reply();
                    };
                }

                @Override
                public Runnable retire() {
                    return () -> endedWatches++;
                }
            },
            timers::add);

    private void answer(int ping) {
        pings.get(ping).reply().complete("200");
    }

    private void losePatience() {
        timers.remove().run();
    }

    @Test
    void aSentinelThatAnswersIsUsedAgain() {
        check.begin();
        answer(0);
        losePatience();
        check.begin();

        assertThat(pings).extracting(Ping::connection).containsExactly(1, 1);
        assertThat(endedWatches).isZero();
    }

    @Test
    void watchesEndOnceIfOnlyANewConnectionIsAnswered() {
        check.begin();
        check.begin();
        losePatience();
        losePatience();
        assertThat(endedWatches).as("while nothing is answered").isZero();

        answer(2);
        answer(1);
        losePatience();
        check.begin();

        assertThat(endedWatches).isEqualTo(1);
        assertThat(pings).extracting(Ping::connection).containsExactly(1, 2, 3, 3);
    }

    @Test
    void aSlowServerThatAnswersInOrderKeepsItsWatches() {
        check.begin();
        losePatience();
        answer(0);
        answer(1);
        losePatience();

        assertThat(endedWatches).isZero();
        assertThat(timers).isEmpty();
    }

    @Test
    void aNewConnectionThatIsRefusedProvesNothingAndAnotherOneIsTried() {
        check.begin();
        losePatience();
        pings.get(1).reply().completeExceptionally(new IOException("connection refused"));
        assertThat(endedWatches).isZero();

        losePatience();
        answer(2);
        assertThat(endedWatches).isEqualTo(1);
    }
}
