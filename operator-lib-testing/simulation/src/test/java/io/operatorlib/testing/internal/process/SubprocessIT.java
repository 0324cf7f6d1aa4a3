package io.operatorlib.testing.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import testsupport.Command;

class SubprocessIT {
    @Test
    void aRunHasNoInputAndReturnsMoreOutputThanAPipeHolds() throws IOException {
        var result = new Subprocess("sh", "-c", "echo error >&2; cat; seq 50000; exit 3").run(Duration.ofMinutes(5));

        assertThat(result.output()).endsWith("50000\nerror\n");
        assertThat(result.exitCode()).isEqualTo(3);
    }

    @Test
    void aRunFailsAtItsDeadline() {
        assertThatIllegalStateException()
                .isThrownBy(() -> new Subprocess("sleep", 3600).run(Duration.ZERO))
                .withMessage("no end after PT0S: sleep 3600");
    }

    @Test
    void theChildrenOfAProcessAreKilledAtItsDeadline() throws InterruptedException {
        try (var shell =
                Command.of("sh", "-c", "sleep 3600 & echo started; wait").start()) {
            shell.awaitLine("started");
            ProcessHandle child = shell.process().children().findFirst().orElseThrow();

            assertThat(Subprocess.awaitExit(shell.process(), Duration.ZERO)).isFalse();
            // a container may have no process that reaps orphans, but a zombie has no command
            while (child.info().command().isPresent()) {
                Thread.sleep(10);
            }
        }
    }

    @Test
    void aKillDoesNotWaitForTheNextOwnerOfAnEndedProcessId() {
        assertThatCode(() -> Subprocess.kill(new EndedProcess())).doesNotThrowAnyException();
    }

    private static final class EndedProcess extends Process {
        @Override
        public CompletableFuture<Process> onExit() {
            throw new AssertionError("this would wait for another process with the same ID");
        }

        @Override
        public int exitValue() {
            return 0;
        }

        @Override
        public int waitFor() {
            return 0;
        }

        @Override
        public void destroy() {}

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }
    }
}
