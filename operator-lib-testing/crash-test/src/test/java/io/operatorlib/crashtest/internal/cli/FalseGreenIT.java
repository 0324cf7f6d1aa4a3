package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Slow;

/** Operators that do not work, or work slowly, must not pass. */
class FalseGreenIT {

    @TempDir
    Path folder;

    /** On a starved machine the loop is too slow to be told from periodic work, and the exit code is 2. */
    @Test
    @Slow
    void aHotLoopDoesNotPass() throws IOException {
        ExampleRun run = ExampleRun.of(folder, "tiny/loop.yaml");
        run.ends(run.output().contains("too busy to tell") ? 2 : 1, "\"patch gadgets/status a\"", "hot loop");
    }

    /** A starved machine needs that long for a handshake. The operator sleeps meanwhile, and has no request in flight. */
    @Test
    void aHotLoopThatSlowHandshakesDelayDoesNotPass() throws IOException {
        Path scenario = ExampleRun.copy(folder, "tiny/loop.yaml");
        Path operator = scenario.resolveSibling("tiny.py");
        String slowHandshakes = """
                wrap = tls.wrap_socket
                tls.wrap_socket = lambda plain, **options: time.sleep(0.3) or wrap(plain, **options)
                """;
        Files.writeString(operator, Files.readString(operator).replace("def send(", slowHandshakes + "def send("));

        ExampleRun.of(scenario, List.of()).ends(2, "\"patch gadgets/status a\"", "too busy to tell");
    }

    @Test
    @Slow
    void aStateThatIsWrongOnlyOnceFails() throws IOException {
        ExampleRun run = ExampleRun.of(folder, "tiny/race.yaml", "--ignore=Gadget:status.retries")
                .ends(1, "1. Gadget default/a: status.phase", "in one run only", "ignored: Gadget:status.retries.");

        assertThat(run.reports().resolve("junit.xml"))
                .content()
                .contains("<failure")
                .doesNotContain("<skipped");
    }

    @Test
    @Slow
    void oneSlowReferenceRunHidesNoBug() throws IOException {
        ExampleRun.of(folder, "tiny/slow.yaml", "--only=server-error create configmaps child in step 1")
                .ends(1, "1. ConfigMap default/child is missing", "omitted:  create configmaps child");
    }

    @Test
    void aFailedResourcePassesOnlyIfTheStepExpectsIt() throws IOException {
        Path scenario = Files.writeString(ExampleRun.copy(folder, "tiny/failed.yaml"), """
                command: [python3, tiny.py, execute]
                setup: [crd.yaml]
                faults: [killed-after]
                steps:
                  - apply: gadget-1.yaml
                  - wait: ConfigMap/input exists
                """);
        Files.writeString(
                folder.resolve("gadget-1.yaml"),
                "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: input}}",
                StandardOpenOption.APPEND);

        ExampleRun.of(scenario, List.of())
                .ends(
                        2,
                        "The operator was not tested",
                        "Gadget default/a after step 1: phase=Failed",
                        "Always refused, even without faults: create pods/exec (status 404)",
                        "--wait \"Gadget/a status.phase=Failed\"",
                        "- wait: Gadget/a status.phase=Failed");
        Files.writeString(scenario, "  - wait: Gadget/a status.phase=Failed\n", StandardOpenOption.APPEND);
        ExampleRun.of(scenario, List.of()).ends(0, "No wrong state in 1 trial");
    }
}
