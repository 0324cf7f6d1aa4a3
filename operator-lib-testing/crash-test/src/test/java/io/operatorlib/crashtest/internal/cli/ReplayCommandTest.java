package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplayCommandTest {
    private static String replay(String... arguments) {
        return new ReplayCommand(List.of(arguments), "crash-test", Map.of("TOKEN", "hunter2", "MODE", "fast"))
                .write("outage in step 1");
    }

    @Test
    void theTrialReplacesTheFormerOnesButNoArgumentOfTheOperator() {
        assertThat(replay("--only", "a", "--only=b", "./manager", "--", "--only", "it's $HOME"))
                .isEqualTo("crash-test --only 'outage in step 1' ./manager -- --only 'it'\\''s $HOME'");
    }

    @Test
    void aVariableThatWasPassedOnIsNamedWithoutItsValue() {
        assertThat(replay("--env", "TOKEN=hunter2", "--env=TOKEN=hunter2"))
                .endsWith(" --env TOKEN=\"$TOKEN\" --env=TOKEN=\"$TOKEN\"");
    }

    @Test
    void aValueThatDiffersFromTheEnvironmentStays() {
        assertThat(replay("--env", "MODE=slow", "--env", "URL=http://localhost"))
                .endsWith(" --env MODE=slow --env URL=http://localhost");
    }
}
