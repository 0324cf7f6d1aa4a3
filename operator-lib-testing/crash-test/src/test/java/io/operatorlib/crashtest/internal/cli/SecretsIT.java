package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import io.operatorlib.crashtest.CrashTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An operator prints its variable, a Secret of the setup and a Secret of its own, and puts them into its status. */
class SecretsIT {
    private static final String TOKEN = "made-up&<7Rw2LxZ9";
    private static final String CARELESS = """
            def careless(gadget):
                given = base64.b64decode(call("GET", f"{NS}/secrets/given")["data"]["key"]).decode()
                values = f"{os.environ['TOKEN']} {given} own-7Rw2LxZ9"
                print("values:", values, flush=True)
                ensure(f"{NS}/secrets", "own", stringData={"key": "own-7Rw2LxZ9"})
                status(gadget, phase=values)

            """;

    private record Login(String token) {}

    enum Mode {
        COMMAND,
        UPGRADE,
        JUNIT
    }

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void neitherTheOutputNorAFileShowsAValue(Mode mode) throws IOException {
        Path operator = ExampleRun.copy(folder, "tiny/tiny.py");
        Files.writeString(operator, Files.readString(operator).replace("def idle(", CARELESS + "def idle("));
        Files.writeString(
                folder.resolve("given.yaml"),
                "{apiVersion: v1, kind: Secret, metadata: {name: given}, stringData: {key: given-7Rw2LxZ9}}");

        String output = switch (mode) {
            case COMMAND -> runCommand("");
            case UPGRADE -> runCommand("upgrade: {from: {env: {TOKEN: old-7Rw2LxZ9}}, then: [apply: gadget-2.yaml]}");
            case JUNIT -> runJUnit(operator);
        };

        String concealed = "values: <value of TOKEN> <secret> <secret>";
        assertThat(output).contains(concealed).doesNotContain("7Rw2");
        assertThat(folder.resolve("report/report.txt")).content().contains(concealed);
        try (Stream<Path> files = Files.walk(folder.resolve("report"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .hasSizeGreaterThan(2)
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("7Rw2"));
        }
    }

    /** The step has no wait, so the error shows the operator's output. */
    private String runCommand(String more) throws IOException {
        Path scenario = Files.writeString(folder.resolve("careless.yaml"), """
                command: [python3, tiny.py, careless]
                setup: [crd.yaml, given.yaml]
                steps: [apply: gadget-1.yaml]
                """ + more);
        return ExampleRun.of(scenario, List.of("--quiet=100ms", "--env", "TOKEN=" + TOKEN))
                .output();
    }

    private String runJUnit(Path operator) {
        var tests = CrashTests.ofCommand("python3", operator.toString(), "careless")
                .fixture(() -> new Login(TOKEN))
                .env("TOKEN", Login.class, Login::token)
                .setup(folder.resolve("crd.yaml"))
                .setup(folder.resolve("given.yaml"))
                .apply(folder.resolve("gadget-1.yaml"))
                .set("quiet", "100ms")
                .set("report", folder.resolve("report").toString());
        return Throwables.getStackTraceAsString(catchThrowable(tests::trials));
    }
}
