package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.KubeApis;
import io.operatorlib.crashtest.CrashTests;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Slow;

/** A step counts as tested only if the runs without faults prove it. */
class ProvenStepsIT {
    private static final String WHOLE_LIFE =
            "apply: gadget-1.yaml, wait: Gadget/a status.size=1, delete: gadget-1.yaml";

    @TempDir
    Path folder;

    private ExampleRun run(String operator, String steps, String... options) throws IOException {
        Path scenario = Files.writeString(
                ExampleRun.copy(folder, "tiny/proofs.yaml"),
                "{command: [python3, tiny.py, %s], setup: [crd.yaml], faults: [none], steps: [%s]}"
                        .formatted(operator, steps));
        return ExampleRun.of(
                scenario,
                Stream.concat(Stream.of("--quiet=100ms"), Stream.of(options)).toList());
    }

    @Test
    void aWaitThatWasFalseAndADeletionThatEndsProveTheirSteps() throws IOException {
        run("copy", WHOLE_LIFE, "--prove-steps").ends(0, "No wrong state");
    }

    @Test
    @Slow
    void aDeletionThatNeverEndsIsAnError() throws IOException {
        run("stuck", WHOLE_LIFE, "--timeout=10s")
                .ends(2, "step 2 (delete gadget-1.yaml) did not end", "example.com/guard", "no credentials");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--faults=none", "--only=killed-after create configmaps first in step 1"})
    void aStepWithoutAWaitOrWithOneThatHeldBeforeIsAnErrorThatShowsTheOutput(String option) throws IOException {
        run(
                        "broken",
                        "apply: gadget-1.yaml, wait: ConfigMap/first exists, apply: gadget-2.yaml, wait: ConfigMap/first exists, apply: gadget-1.yaml",
                        option)
                .ends(
                        2,
                        "nothing proves step 2 (apply gadget-2.yaml), step 3 (apply gadget-1.yaml).",
                        "What step 2 waits for held before",
                        "Step 3 has no wait",
                        "no client");
    }

    @Test
    void aCheckProvesOnlyTheStepBeforeWhichItFailed() throws IOException {
        var tests = CrashTests.ofCommand(
                        "python3", ExampleRun.copy(folder, "tiny/tiny.py").toString(), "parts")
                .setup(folder.resolve("crd.yaml"))
                .apply(folder.resolve("gadget-1.yaml"))
                .check("a part", ProvenStepsIT::readPart)
                .step("nothing", _ -> {})
                .check("a part", ProvenStepsIT::readPart)
                .set("quiet", "100ms")
                .set("report", folder.resolve("report").toString());

        assertThatThrownBy(tests::trials)
                .hasMessageStartingWith("The test is incomplete: nothing proves step 2 (nothing).");
    }

    private static void readPart(CrashTests.Run run) {
        new KubeClient(KubeApis.fromKubeconfig(run.kubeconfigFile()))
                .send(ApiRequest.of(ApiRequest.Method.GET, "/api/v1/namespaces/default/configmaps/a-1"));
    }
}
