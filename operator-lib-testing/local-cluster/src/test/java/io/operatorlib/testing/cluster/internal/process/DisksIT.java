package io.operatorlib.testing.cluster.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Command;
import testsupport.Prerequisites;

/** Volumes that have a size, and that nobody has to clear away. */
@Execution(ExecutionMode.CONCURRENT)
class DisksIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int BYTES = 1 << 20;

    @BeforeEach
    void requireRoot() {
        Prerequisites.require(Disks.canBeSized(), "root, to mount file systems");
    }

    @Test
    void aFolderHasTheRoomThatItWasGivenAndNoMore(@TempDir Path place) throws IOException {
        Path folder = place.resolve("volume");
        try (var disks = Disks.sized()) {
            Path file = disks.at(folder, BYTES).resolve("file");
            Files.write(file, new byte[BYTES / 2]);
            assertThat(disks.at(folder, BYTES)).as("again").isEqualTo(folder);
            assertThat(file).exists();
            assertThatThrownBy(() -> Files.write(folder.resolve("more"), new byte[BYTES]))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("No space left on device");
            disks.delete(folder);
            assertThat(folder).doesNotExist();
            disks.at(folder, BYTES);
        }
        assertThat(mounted(folder)).as("closed").isFalse();
    }

    @Test
    void killMinusNineOfTheProgramLeavesNothingMounted(@TempDir Path place) throws Exception {
        Path folder = place.resolve("volume");
        var program = Command.java(DisksIT.class).with(folder).inheritErrors().start();
        program.await(() -> !program.output().isEmpty());
        assertThat(mounted(folder)).isTrue();
        program.process().destroyForcibly().waitFor();
        Await.within(DEADLINE)
                .untilAsserted(
                        () -> assertThat(mounted(folder)).as("still mounted").isFalse());
    }

    /** Mounts a folder and is killed. */
    public static void main(String[] arguments) throws Exception {
        Disks.sized().at(Path.of(arguments[0]), BYTES);
        System.out.println("mounted");
        new CountDownLatch(1).await();
    }

    private static boolean mounted(Path folder) throws IOException {
        try (var lines = Files.lines(Path.of("/proc/self/mounts"))) {
            return lines.anyMatch(line -> line.contains(" " + folder + " "));
        }
    }
}
