package io.operatorlib.testing.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/** Each artifact starts programs in one place. This test reads sources, since no class path has all modules. */
class ProcessLaunchersTest {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Pattern LAUNCH =
            Pattern.compile("new ProcessBuilder[(]|ProcessBuilder[:]:new|getRuntime[(][)]\\s*[.]exec");

    private static final List<String> LAUNCHERS = List.of(
            "process/Subprocess", // the test kit, and all that is built on it
            // these cannot depend on the test kit
            "testsupport/Command", // our tests, also the library's
            "testsupport/DeadlinesIT", // needs a read that blocks
            "config/CredentialPlugin",
            "instance/Psql",
            "io/LocalHost");

    @Test
    void onlyTheListedClassesStartAProcessThemselves() throws IOException {
        var found = new ArrayList<String>();
        var modules = MODULE.matcher(Files.readString(Checkout.file("pom.xml")));
        while (modules.find()) {
            Path sources = Checkout.file(modules.group(1)).resolve("src");
            try (Stream<Path> files = Files.exists(sources) ? Files.walk(sources) : Stream.empty()) {
                for (Path file : files.toList()) {
                    String name = file.getName(file.getNameCount() - 2) + "/" + file.getFileName();
                    if (name.endsWith(".java")
                            && LAUNCH.matcher(Files.readString(file)).find()) {
                        found.add(name.replace(".java", ""));
                    }
                }
            }
        }
        assertThat(found)
                .as("classes that use neither Subprocess nor testsupport.Command")
                .containsExactlyInAnyOrderElementsOf(LAUNCHERS);
    }
}
