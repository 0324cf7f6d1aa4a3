package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ReplayCommandTest {
    private static String replay(String... arguments) {
        var options = new Options();
        new CommandLine(options).parseArgs(arguments);
        return new ReplayCommand(List.of(arguments), "crash-test", options.passesValues()).write("outage in step 1");
    }

    @Test
    void theTrialReplacesTheFormerOnes() {
        assertThat(replay("--only", "a", "--only=b", "./manager", "--apply", "it's $HOME"))
                .isEqualTo("crash-test --only 'outage in step 1' ./manager --apply 'it'\\''s $HOME'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./manager --env PIN=123",
                "./manager --env=PIN=123",
                "-f test.yaml --env PIN=123",
                "./manager -- --pin=123",
                "-- ./manager --pin 123",
                "./manager 123"
            })
    void aCommandWithAValueForTheOperatorIsNotRepeated(String command) {
        assertThat(replay(command.split(" "))).isEqualTo("your command with --only 'outage in step 1'");
    }
}
