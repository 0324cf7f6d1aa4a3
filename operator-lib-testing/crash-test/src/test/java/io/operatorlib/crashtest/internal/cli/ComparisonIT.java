package io.operatorlib.crashtest.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Slow;

/** Operators that write times and random values. */
class ComparisonIT {
    @Test
    @Slow
    void theRevisionOfATimestampNeedsNoConfirmingRun(@TempDir Path folder) throws IOException {
        ExampleRun run = ExampleRun.of(folder, "tiny/stamp.yaml").ends(0, "No wrong state");
        assertThat(run.output()).doesNotContain("Confirming", "Revision");
    }

    @Test
    void serverAndClientMustHaveTheSamePassword(@TempDir Path folder) throws IOException {
        ExampleRun.of(folder, "tiny/password.yaml")
                .ends(1, "Secret default/server: data.password does not match Secret default/client: data.password");
    }

    @Test
    @Slow
    void aLostDeletionOfPodsIsFound(@TempDir Path folder) throws IOException {
        ExampleRun.of(
                        folder,
                        "tiny/delete-pods.yaml",
                        "--attempts=1",
                        "--only=killed-after patch configmaps settings in step 1")
                .ends(1, "1. Deployment default/web: pods were not restarted", "omitted:  deletecollection pods");
    }

    @Test
    @Slow
    void aSecondRestartAfterACrashPasses(@TempDir Path folder) throws IOException {
        ExampleRun.of(folder, "tiny/delete-pods-safely.yaml").ends(0, "(3 passed)");
    }

    @Test
    @Slow
    void aRestartThatIsLostInTheSecondStepIsFound(@TempDir Path folder) throws IOException {
        ExampleRun.of(folder, "tiny/restart.yaml", "--only=killed-after patch configmaps settings in step 2")
                .ends(1, "spec.template.metadata.annotations.restartedAt did not change in this step, but should");
    }
}
