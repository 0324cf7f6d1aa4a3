package io.operatorlib.testing.apiproxy.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.internal.local.CommandLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiProxyMainTest {
    @ParameterizedTest
    @CsvSource({
        "./config ././config, would be overwritten",
        "./config ./proxied --pod-kubeconfig ./config, would be overwritten",
        "./earlier ./config, give the cluster's kubeconfig first",
        "./config ./proxied --pod-kubeconfig ././proxied, --pod-kubeconfig needs a file of its own",
        "./config ./proxied --for 5m, '5m is no duration, such as PT10S'",
        "./config ./proxied --longest=-PT1S, -PT1S is negative",
        "./missing ./proxied, there is no file"
    })
    void aWrongArgumentIsRefusedWithItsReason(String line, String message, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("earlier"), "users: [name: \"through-proxy\"]");
        Files.writeString(folder.resolve("config"), "users: [name: admin]");
        String[] arguments = Stream.of(line.split(" "))
                .map(word -> word.startsWith(".") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> CommandLines.parse(new ApiProxyMain.Settings(), arguments)
                        .checkFiles())
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"PT2S, 0", "PT10.1S, 1", "PT25S, 2"})
    void theRunEndsOnTimeBeforeDuringAndAfterAFault(Duration time, int faults) throws InterruptedException {
        var settings = CommandLines.parse(new ApiProxyMain.Settings(), "config", "proxied", "--for=" + time);
        var ended = new ArrayList<ApiFaultKind>();
        var printed = new ByteArrayOutputStream();
        try (var sim = Sim.seeded(1);
                var out = new PrintStream(printed)) {
            ApiProxyMain.injectFaults(fault -> () -> ended.add(fault), settings, sim.scheduler(), out);

            assertThat(sim.elapsed()).isEqualTo(time);
            assertThat(ended).hasSize(faults);
            assertThat(printed.toString(StandardCharsets.UTF_8).contains("No fault"))
                    .isEqualTo(faults == 0);
        }
    }
}
