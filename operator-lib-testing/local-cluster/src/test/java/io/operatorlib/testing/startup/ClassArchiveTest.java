package io.operatorlib.testing.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {
    @Test
    void aClassPathThatIsMadeOnWindowsHasNoSeparatorAndLeadsToAllJars(@TempDir Path folder) throws IOException {
        Path lib = Files.createDirectory(folder.resolve("lib"));
        for (String name : List.of("a", "b c")) {
            try (var jar = new JarOutputStream(Files.newOutputStream(lib.resolve(name + ".jar")))) {
                jar.putNextEntry(new ZipEntry("marker"));
            }
        }

        String classPath = ClassArchive.classPath(folder, ";");

        assertThat(classPath).doesNotContain(";", ":");
        try (var loader =
                new URLClassLoader(new URL[] {folder.resolve(classPath).toUri().toURL()}, null)) {
            assertThat(Collections.list(loader.findResources("marker"))).hasSize(2);
        }
        assertThat(ClassArchive.classPath(folder, ":")).isEqualTo("lib/a.jar:lib/b c.jar");
    }
}
