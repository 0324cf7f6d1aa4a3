package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.compat.FormerBehavior;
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
class FormerBehaviorIT {
    private static final String SUSPENDED = """
            def suspended(gadget):
                status(gadget, conditions=[{"type": "Ready", "status": "False", "reason": "Suspended"}])

            """;

    @TempDir
    Path folder;

    private ExampleRun runFor(String release) throws Exception {
        Path example = Checkout.file("operator-lib-testing/crash-test/examples/tiny");
        Path operator = Files.writeString(
                folder.resolve("tiny.py"),
                Files.readString(example.resolve("tiny.py")).replaceFirst("(?m)^def ", SUSPENDED + "def "));
        var tool = Command.java(CrashTest.class)
                .with("--crd=" + example.resolve("crd.yaml"), "--apply=" + example.resolve("gadget-1.yaml"))
                .with("--faults=killed-after", "--quiet=500ms", "--patience=1s", "--report=" + folder)
                .with("--", Programs.onPath("python3"), operator, "suspended")
                .env(FormerBehavior.VARIABLE, release)
                .run();
        return new ExampleRun(tool.exitCode(), tool.output(), folder);
    }

    @Test
    void theEarlierReleaseGetsAWarningAndItsFaultsAreTried() throws Exception {
        String warning = "Warning: without any fault, a resource ends in a failure";

        runFor("765abb2c").ends(0, "No wrong state in 1 trial", warning, "Ready=False (Suspended)");

        assertThat(folder.resolve("report.html")).content().contains(warning);
    }

    @Test
    void aReleaseThatDoesNotExistIsRefused() throws Exception {
        runFor("765").ends(2, FormerBehavior.VARIABLE + " is \"765\"");
    }
}
