package io.operatorlib.crashtest.internal.junit;

import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** The executable jar of an operator. */
public record OperatorJar(Path path) {
    /** The JVM is killed before the second compiler pays off, and would leave its file of counters behind. */
    private static final List<String> JVM_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");

    private static final String BUILD_FIRST = " Build the jar before the test: with Maven, name the test class *IT,"
            + " add the Failsafe plugin and run mvn verify; with Gradle, let the test task depend on assemble.";

    /** Checks the jar, and returns the command that runs it on the test's Java runtime. */
    public List<String> command(List<String> arguments) {
        if (!Files.exists(path)) {
            throw new CannotTestException(path.toAbsolutePath() + " does not exist." + BUILD_FIRST);
        }
        try (var jar = new JarFile(path.toFile())) {
            Manifest manifest = jar.getManifest();
            if (manifest == null || !manifest.getMainAttributes().containsKey(Attributes.Name.MAIN_CLASS)) {
                throw new CannotTestException(path + " has no Main-Class. Give the jar that java -jar starts, such as"
                        + " target/quarkus-app/quarkus-run.jar or Spring Boot's repackaged jar, or use ofCommand.");
            }
            findNewerClass()
                    .ifPresent(file -> Progress.printUnconcealed("Warning: " + path + " is older than " + file
                            + ", so it may lack your last change." + BUILD_FIRST));
        } catch (IOException e) {
            throw new CannotTestException("cannot read " + path + " as a jar: " + e.getMessage(), e);
        }
        var command = new ArrayList<>(List.of(Subprocess.JAVA.toString()));
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-jar", path.toAbsolutePath().toString()));
        command.addAll(arguments);
        return command;
    }

    /** Looks where Maven and Gradle compile to: beside the jar, or beside its folder. */
    Optional<Path> findNewerClass() throws IOException {
        long built = path.toFile().lastModified();
        for (String name : List.of("classes", "../classes/java/main", "../classes")) {
            Path classes = path.resolveSibling(name).normalize();
            if (Files.isDirectory(classes)) {
                try (Stream<Path> files = Files.walk(classes)) {
                    return files.filter(file -> file.toString().endsWith(".class")
                                    && file.toFile().lastModified() > built)
                            .findFirst();
                }
            }
        }
        return Optional.empty();
    }
}
