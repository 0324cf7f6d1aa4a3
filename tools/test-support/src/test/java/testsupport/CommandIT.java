package testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class CommandIT {
    @Test
    void anUnexpectedEndFailsWithTheOutputAndTheErrors() {
        var shell = Command.of("sh", "-c", "cat; echo $WORD >&2; exit 3")
                .input("typed")
                .env("WORD", "wrong")
                .separateErrors()
                .run();

        assertThat(shell.expect(3)).isEqualTo("typed");
        assertThatThrownBy(shell::successful).hasMessageContainingAll("code 3", "typed", "wrong");
        assertThatThrownBy(() -> shell.awaitLine("ready")).hasMessageContaining("ended early");
    }

    @Test
    void aProcessIsKilledAtItsDeadline() {
        var sleep = Command.of("sleep", 300).start();

        assertThatThrownBy(() -> sleep.awaitExit(Duration.ZERO)).hasMessageContaining("sleep 300 has not ended");
        assertThat(sleep.exitCode()).isEqualTo(128 + 9);
    }

    @Test
    void anInterruptedTestStillSendsSignalsButDoesNotWait() {
        var signalled = Command.of("sleep", 300).start();
        Thread.currentThread().interrupt();

        Command.signal("TERM", signalled.process().pid());
        assertThatThrownBy(Command.of("sleep", 300)::run).hasMessageContaining("interrupted");

        assertThat(Thread.interrupted()).isTrue();
        signalled.awaitExit(Duration.ofMinutes(1)).expect(128 + 15);
    }
}
