package io.operatorlib.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import testsupport.Command;

class DeterminismIT {

    @Test
    void theSameSeedGivesTheSameEventsInTwoFreshJvms() throws Exception {
        var first = runInItsOwnJvm(42);
        assertThat(first).contains("operator-2/worker").hasLineCount((int) lines(42));
        assertThat(runInItsOwnJvm(42)).isEqualTo(first);
        assertThat(runInItsOwnJvm(43)).isNotEqualTo(first);
    }

    private static long lines(long seed) {
        var lines = new AtomicInteger();
        play(Sim.logged(seed, _ -> lines.incrementAndGet()));
        return lines.get();
    }

    private static String runInItsOwnJvm(long seed) {
        return Command.java(Main.class).with(seed).inheritErrors().run().successful();
    }

    /** Prints the events of one run. */
    static final class Main {
        private Main() {}

        public static void main(String[] args) {
            play(Sim.logged(Long.parseLong(args[0]), System.out::println));
        }
    }

    private static void play(Sim sim) {
        try (sim) {
            var server = new CountingServer();
            sim.operator(() -> server, ports -> {
                for (int i = 0; i < 5; i++) {
                    ports.scheduler().fork("worker", () -> work(ports));
                }
            });
            sim.pass(Duration.ofSeconds(30));
            sim.crash();
            sim.pass(Duration.ofSeconds(30));
        }
    }

    private static void work(SimPorts ports) {
        while (true) {
            ports.kubeApi().send(CountingServer.POST);
            try {
                ports.scheduler()
                        .sleep(Duration.ofMillis(ports.scheduler().random().nextInt(5000)));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
