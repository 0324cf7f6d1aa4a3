package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.operatorlib.testing.internal.local.CommandLines;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalClusterMainTest {
    private static LocalClusterOptions parse(String line) throws IOException {
        return CommandLines.parse(new LocalClusterMain.Arguments(), line.split(" "))
                .toOptions();
    }

    @Test
    void theFirstMatchingImageAndTheLastPortCount() throws IOException {
        var options = parse("--port 1 --simulated-image ab --machine-image a* --simulated-image * --port 2");

        assertThat(options.port()).isEqualTo(2);
        assertThat(options.images().find("ab").orElseThrow().isSimulated()).isTrue();
        assertThat(options.images().find("ac").orElseThrow().isSimulated()).isFalse();
        assertThat(options.images().find("b").orElseThrow().isSimulated()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"--port 70000, --port 70000: a port", "--image a, a = is missing", "--prot 1, Unknown option"})
    void aMistakeIsReportedWithTheUsage(String line, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse(line))
                .withMessageStartingWith(message)
                .withMessageContaining("--java-image");
    }
}
