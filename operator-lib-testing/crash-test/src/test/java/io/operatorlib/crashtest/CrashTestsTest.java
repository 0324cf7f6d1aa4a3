package io.operatorlib.crashtest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wrong input is refused before any cluster starts. */
class CrashTestsTest {
    private final CrashTests tests = CrashTests.of(_ -> () -> {});

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            qiuet     | 1s                      | unknown option
            command   | java                    | unknown option
            quiet     | 5                       | a duration such as
            parallel  | 0                       | a number from 1
            faults    | outage, crash           | unknown fault 'crash'
            only      | killed-after            | is not a fault
            only      | missed-events in step 2 | cannot happen in this scenario
            exec      | {command: [             | must be YAML
            exec      | {stdout: a}             | a map with command
            known     | missing.yaml            | missing.yaml does not exist
            network   | own                     | begin with ofJar or ofCommand
            verbose   | yes                     | true or false
            container | a                       | give one with install(...)
            """)
    void aWrongOptionIsRefused(String key, String value, String message) {
        assertThatThrownBy(
                        () -> tests.step("deleteChild", "Pod/a").set(key, value).trials())
                .hasMessageContaining(message);
    }

    @Test
    void wrongCommandsAndVariablesAreRefused() {
        assertThatThrownBy(CrashTests::ofCommand).hasMessageContaining("name the operator's program");
        assertThatThrownBy(CrashTests.ofCommand("java -jar a.jar").step("deleteChild", "Pod/a")::trials)
                .hasMessageContaining("give each argument separately");
        assertThatThrownBy(() -> tests.env("A", "b")).hasMessageContaining("begin with ofJar or ofCommand");
        assertThatThrownBy(() -> CrashTests.ofCommand("java").env("KUBECONFIG", "mine"))
                .hasMessageContaining("its own cluster");
    }

    @Test
    void wrongStepsAreRefused() {
        assertThatThrownBy(tests::trials).hasMessageContaining("there is no step");
        assertThatThrownBy(() -> tests.check("early", _ -> {})).hasMessageContaining("put it after a step");
        assertThatThrownBy(() -> tests.apply(Path.of("missing.yaml"))).hasMessage("missing.yaml does not exist");
        assertThatThrownBy(() -> tests.step("remove", "Pod/a")).hasMessageContaining("one of apply, delete");
    }
}
