package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterFolderTest {
    private final Path folder;

    ClusterFolderTest(@TempDir Path place) {
        folder = place.resolve("cluster");
    }

    @Test
    void aFileIsRefusedAsTheFolder() throws IOException {
        Path file = write("notes.txt");

        assertThatThrownBy(() -> ClusterFolder.lock(file)).hasMessageContaining("is no folder");
    }

    @Test
    void aSecondClusterIsRefusedUntilTheFirstHasEnded() throws IOException {
        try (var first = ClusterFolder.lock(folder)) {
            write("images/httpd");
            assertThatThrownBy(() -> ClusterFolder.lock(folder)).hasMessageContaining("already runs");
            assertThat(first.images()).isNotEmptyDirectory();
        }
        ClusterFolder.lock(folder).close();
        assertThat(folder).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"images/photo.png", "pods/web.yaml", "volumes"})
    void aFolderWithFilesOfTheUserIsRefusedEachTime(String name) throws IOException {
        Path file = write(name);
        for (int time = 0; time < 2; time++) {
            assertThatThrownBy(() -> ClusterFolder.lock(folder)).hasMessageContaining("would delete");
        }
        assertThat(file).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster.lock", "images/httpd"})
    void theFolderOfAKilledClusterIsTakenAndOtherFilesStay(String marker) throws IOException {
        write(marker);
        write("pods/uid/log");
        write("notes.txt");

        ClusterFolder.lock(folder).close();

        assertThat(folder.toFile().list()).containsExactly("notes.txt");
    }

    private Path write(String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), "text");
    }
}
