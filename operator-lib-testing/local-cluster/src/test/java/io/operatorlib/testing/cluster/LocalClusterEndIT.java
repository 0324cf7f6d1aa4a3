package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Slow;

/** However the local cluster's program ends, no process is left. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class LocalClusterEndIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @Test
    void killMinusNineOfTheProgramLeavesNoProcess(@TempDir Path folder) throws Exception {
        var program = program(folder, "left-by-kill");
        assertThat(processes("left-by-kill")).isNotEmpty();
        program.process().destroyForcibly().waitFor();
        awaitNone("left-by-kill");
    }

    @Test
    void sigtermEndsTheProgramWithItsProcessesAndFiles(@TempDir Path folder) throws Exception {
        program(folder, "left-by-term").terminate().awaitExit();
        awaitNone("left-by-term");
        assertThat(Files.exists(folder.resolve("left-by-term"))).isFalse();
    }

    /** Starts the program with a pod whose processes bear a mark, and waits until they run. */
    private static ChildProcess program(Path folder, String mark) {
        var program = Command.java(MarkedCluster.class, "-Doperatorlib.log=OFF")
                .with(folder.resolve(mark), mark)
                .inheritErrors()
                .start();
        return program.await(() -> program.lines().contains("running"));
    }

    private static void awaitNone(String mark) throws InterruptedException, IOException {
        Await.within(DEADLINE)
                .untilAsserted(() -> assertThat(processes(mark))
                        .as("processes that are left")
                        .isEmpty());
    }

    // the mark is in the environment of everything that the pod has started
    private static List<Long> processes(String mark) throws IOException {
        try (var folders = Files.list(Path.of("/proc"))) {
            return folders.filter(path -> path.getFileName().toString().matches("\\d+"))
                    .filter(path -> environment(path).contains("MARK=" + mark))
                    .map(path -> Long.valueOf(path.getFileName().toString()))
                    .toList();
        }
    }

    private static String environment(Path process) {
        try {
            return Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return ""; // it has ended, or belongs to somebody else
        }
    }
}
