package io.operatorlib.crashtest.internal.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** A scenario without a wait, whose operator correctly reports a suspended resource as not ready. */
@Slow
class FinalFailureIT {
    private static final String SUSPENDED = """
            def suspended(gadget):
                status(gadget, conditions=[{"type": "Ready", "status": "False", "reason": "Suspended"}])

            """;

    @TempDir
    Path folder;

    private ExampleRun run() throws Exception {
        Path example = Checkout.file("operator-lib-testing/crash-test/examples/tiny");
        Path operator = Files.writeString(
                folder.resolve("tiny.py"),
                Files.readString(example.resolve("tiny.py")).replaceFirst("(?m)^def ", SUSPENDED + "def "));
        var tool = Command.java(CrashTest.class)
                .with("--crd=" + example.resolve("crd.yaml"), "--apply=" + example.resolve("gadget-1.yaml"))
                .with("--faults=killed-after", "--quiet=500ms", "--patience=1s", "--report=" + folder)
                .with("--", Programs.onPath("python3"), operator, "suspended")
                .run();
        return new ExampleRun(tool.exitCode(), tool.output(), folder);
    }

    @Test
    void withoutAWaitNoFaultIsTried() throws Exception {
        run().ends(2, "nothing proves step 1", "Ready=False (Suspended)", "--wait");
    }
}
