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

/** Tests and benchmarks start programs with one runner. This test reads sources, since no class path has all modules. */
class ProcessLaunchersTest {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Pattern LAUNCH =
            Pattern.compile("new ProcessBuilder[(]|ProcessBuilder[:]:new|getRuntime[(][)]\\s*[.]exec");

    private static final List<String> LAUNCHERS = List.of(
            "testsupport/Command",
            "testsupport/DeadlinesIT", // needs a read that blocks
            // what users run cannot depend on test-support
            "cluster/Kubectl",
            "config/CredentialPlugin",
            "contract/KubeApiServerProcess",
            "instance/Postgres",
            "instance/Psql",
            "io/LocalHost",
            "isolation/Namespaces",
            "process/Disks",
            "process/Isolation",
            "process/OperatorProcess",
            "process/ProcessRuntime",
            "process/ProcessTree",
            "quickstart/LocalPrograms",
            "quickstart/PortForwards",
            "startup/ClassArchive",
            "startup/TrainingRun");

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
                .as("classes that do not use testsupport.Command")
                .containsExactlyInAnyOrderElementsOf(LAUNCHERS);
    }
}
