package io.operatorlib.kubectl.internal.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The standard error of real processes. */
final class LocalHostIT {
    @Test
    void theQuestionOfACredentialPluginIsShownWhileKubectlWaitsForTheAnswer(@TempDir Path folder) throws IOException {
        Path screen = folder.resolve("screen");
        String login = """
                echo 'E1231 10:00:00.000000 1 memcache.go:265] retrying' >&2
                printf 'Enter the code ABCD: ' >&2
                for attempt in $(seq 300); do grep -q ABCD "$0" && exit; sleep 0.1; done
                exit 1""";

        try (var err = new PrintWriter(Files.newBufferedWriter(screen, UTF_8));
                var host = new LocalHost(err)) {
            assertThat(host.run(List.of("sh", "-c", login, screen.toString()), "")
                            .exitCode())
                    .isZero();
        }

        assertThat(screen).hasContent("Enter the code ABCD: ");
    }

    @Test
    void theErrorWithWhichKubectlEndsIsLeftToTheCaller() {
        var screen = new StringWriter();
        try (var host = new LocalHost(new PrintWriter(screen))) {
            assertThat(host.run(List.of("sh", "-c", "sleep 2; echo Forbidden >&2; exit 1"), ""))
                    .isEqualTo(new Host.Result(1, "", "Forbidden\n"));
        }
        assertThat(screen.toString()).isEmpty();
    }
}
