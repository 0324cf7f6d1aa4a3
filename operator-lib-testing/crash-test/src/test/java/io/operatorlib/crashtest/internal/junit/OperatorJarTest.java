package io.operatorlib.crashtest.internal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorJarTest {
    @TempDir
    Path folder;

    @Test
    void aJarThatCannotStartIsRefused() throws IOException {
        var jar = new OperatorJar(folder.resolve("app.jar"));
        assertThatThrownBy(() -> jar.command(List.of())).hasMessageContainingAll("does not exist", "mvn verify");

        Files.writeString(jar.path(), "text");
        assertThatThrownBy(() -> jar.command(List.of())).hasMessageContaining("as a jar");

        new JarOutputStream(Files.newOutputStream(jar.path()), new Manifest()).close();
        assertThatThrownBy(() -> jar.command(List.of())).hasMessageContaining("has no Main-Class");
    }

    @Test
    void aClassThatIsNewerThanTheJarIsFound() throws IOException {
        Path compiled = Files.createFile(
                Files.createDirectory(folder.resolve("classes")).resolve("A.class"));
        var jar = new OperatorJar(
                Files.createFile(Files.createDirectory(folder.resolve("app")).resolve("run.jar")));
        assertThat(jar.findNewerClass()).isEmpty();

        Files.setLastModifiedTime(jar.path(), FileTime.fromMillis(1000));
        assertThat(jar.findNewerClass()).contains(compiled);
    }
}
