package io.operatorlib.crashtest.internal.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Slow;

/** User actions find mistakes that every fault-free run has too. */
class UserActionsIT {
    @TempDir
    Path folder;

    private ExampleRun run(String mistake, String... options) throws IOException {
        return ExampleRun.of(
                Files.writeString(ExampleRun.copy(folder, "tiny/parts.yaml"), """
    command: [python3, tiny.py, parts, %s]
    setup: [crd.yaml]
    steps: [apply: gadget-1.yaml, wait: Gadget/a status.size=1, apply: gadget-2.yaml, wait: Gadget/a status.size=2]
    faults: [none]
    userActions: true
    attempts: 1
    """.formatted(mistake)),
                List.of(options));
    }

    @Test
    void aLeftoverFailsWithItsCauseAndReplay() throws IOException {
        run("leftover", "--only=edit-reverted in step 2")
                .ends(
                        1,
                        "1. ConfigMap default/a-2 exists, but should not (after the edit was reverted)\n   cause:    the edit of step 2 was reverted and made again\n   replay:");
    }

    @Test
    @Slow
    void anOperatorThatDoesNotWatchItsChildrenFailsOnlyWhenOneIsDeleted() throws IOException {
        run("none")
                .ends(
                        1,
                        "(10 passed, 2 failed)",
                        "failed: child-deleted ConfigMap/a-1 in step 1",
                        "failed: child-deleted ConfigMap/a-2 in step 2",
                        "passed: edit-refused in step 2");
    }

    @ParameterizedTest
    @Slow
    @CsvSource({
        "orphan, recreated, a-1 is left behind",
        "random, restarted, a-1: data.id",
        "shared, copied, part-1: metadata.ownerReferences"
    })
    void aMistakeIsNamed(String mistake, String action, String finding) throws IOException {
        run(mistake, "--only=" + action + " in step 1").ends(1, "1. ConfigMap default/" + finding);
    }
}
