package io.operatorlib.testing.apiproxy;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.operatorlib.testing.internal.CommandLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiProxyMainTest {
    @ParameterizedTest
    @CsvSource({
        "./config ././config, would be overwritten",
        "./config ./proxied --pod-kubeconfig ./config, would be overwritten",
        "./config ./proxied --for 5m, '5m is no duration, such as PT10S'",
        "./missing ./proxied, there is no file"
    })
    void aWrongArgumentIsRefusedWithItsReason(String line, String message, @TempDir Path folder) throws IOException {
        Files.createFile(folder.resolve("config"));
        String[] arguments = Stream.of(line.split(" "))
                .map(word -> word.startsWith(".") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> CommandLines.parse(new ApiProxyMain.Settings(), arguments)
                        .checkFiles())
                .withMessageContaining(message);
    }
}
