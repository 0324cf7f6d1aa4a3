package io.operatorlib.crashtest.internal.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class ThreadOutputTest {
    private final PrintStream original = System.out;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final ExecutorService pool = Executors.newSingleThreadExecutor();

    @BeforeEach
    void replaceConsole() {
        System.setOut(new PrintStream(console, true, UTF_8));
    }

    @AfterEach
    void restore() {
        System.setOut(original);
        ThreadOutput.release();
        pool.shutdown();
    }

    @Test
    void aThreadThatInheritsOnlyItsGroupIsDiverted() throws Exception {
        try (var output = ThreadOutput.open()) {
            output.divert(new ByteArrayOutputStream());
            var start = new UserThread<>(new ThreadGroup("operator"), () -> {
                ThreadOutput.redirectGroup(file);
                var worker = new Thread(null, () -> System.out.print("reconciled"), "worker", 0, false);
                worker.start();
                return worker;
            });
            start.await(Duration.ofMinutes(1)).join();
        }
        assertThat(file.toString(UTF_8)).isEqualTo("reconciled");
    }

    @Test
    void aConsoleHandlerThatStartedEarlierIsDiverted() {
        var handler = Logger.getLogger("").getHandlers()[0];
        try (var output = ThreadOutput.open()) {
            output.divert(file);
            Logger.getLogger("operator").warning("reconciled");
        }
        assertThat(file.toString(UTF_8)).containsOnlyOnce("reconciled");
        assertThat(handler.getFilter()).isNull();
    }

    @Test
    void onlyTheThreadsOfARunAreDivertedAndOnlyUntilTheEnd() throws Exception {
        PrintStream before = System.out;
        PrintStream stored;
        try (var output = ThreadOutput.open()) {
            stored = System.out;
            output.divert(file);
            pool.submit(() -> stored.println("operator")).get();
            ThreadOutput.release();
            stored.println("another test");
        }
        pool.submit(() -> stored.println("a later test")).get();

        assertThat(file.toString(UTF_8).lines()).containsExactly("operator");
        assertThat(console.toString(UTF_8).lines()).containsExactly("another test", "a later test");
        assertThat(System.out).isSameAs(before);
    }

    @Test
    void aSearchIsStillDivertedAfterAnotherHasEnded() {
        var first = ThreadOutput.open();
        try (var second = ThreadOutput.open()) {
            first.close();
            second.divert(file);
            System.out.print(1);
        }
        assertThat(file.toString(UTF_8)).isEqualTo("1");
        assertThat(console.toString(UTF_8)).isEmpty();
    }
}
