package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import testsupport.Checkout;
import testsupport.Command;

/**
 * A user's project with Maven's layout, which is built with today's jars.
 *
 * @param libraries the jars of other projects that it needs
 */
record ExampleProject(Path folder, List<Path> libraries) {
    /** The slow tests of the manual take about a third of this. */
    static final int DEADLINE_MINUTES = 30;

    private static final Path MODULE = Checkout.file("tools/compatibility");

    /** Enough for the failures, which the runner prints last. The log has the whole output. */
    private static final int SHOWN_LINES = 100;

    /** Adds a file, by its path in the project. */
    void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }

    /** Copies the text files of a folder into a folder of the project. The filter changes their names and their contents. */
    void copy(Path from, String to, UnaryOperator<String> filter) throws IOException {
        List<Path> files = Jars.files(from, Integer.MAX_VALUE);
        assertThat(files).as("the files of %s", from).isNotEmpty();
        for (Path file : files) {
            write(
                    filter.apply(Path.of(to).resolve(from.relativize(file)).toString()),
                    filter.apply(Files.readString(file)));
        }
    }

    /** Runs shell commands in the project's root, as its author would in a working copy. */
    void upgrade(List<String> commands) {
        Command.of("sh", "-ec", "git init -q; git add src").in(folder).run().successful();
        commands.forEach(
                command -> Command.of("sh", "-ec", command).in(folder).run().successful());
    }

    /**
     * Compiles all sources, and runs tests in a JVM of their own. It fails unless some test passes, and none fails.
     *
     * @param names a regular expression for the names of the test classes
     * @param tags an expression of JUnit for their tags
     */
    void test(String names, String tags) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("target/classes"));
        Path runner = MODULE.resolve("src/test/java/compatibility/releases/TestRunner.java");
        Javac.compile(List.of(folder.resolve("src"), runner), Jars.concat(Jars.today(), libraries), classes);

        List<Path> own = List.of(classes, folder.resolve("src/test/resources"), folder.resolve("src/main/resources"));
        Path log = Files.createDirectories(MODULE.resolve("target/examples")).resolve(folder.getFileName() + ".log");
        int exitCode = Command.of(Command.JAVA, "-ea", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xms512m")
                .with("-XX:ReservedCodeCacheSize=240m", "-Dsun.net.httpserver.nodelay=true")
                // on an overloaded machine, a simulated thread may wait long without being blocked
                .with("-Doperatorlib.sim.stuckSeconds=300")
                .with(
                        "-cp",
                        Jars.join(Jars.concat(own, upgradeLibraries())),
                        TestRunner.class.getName(),
                        classes,
                        names,
                        tags)
                .in(folder)
                .log(log)
                .run(Duration.ofMinutes(DEADLINE_MINUTES))
                .exitCode();
        List<String> output = Files.readAllLines(log);
        assertThat(exitCode)
                .withFailMessage(
                        "the tests of %s do not pass with today's jars: see tools/compatibility/README.md. The end of %s:%n%s",
                        folder.getFileName(),
                        log,
                        String.join("\n", output.subList(Math.max(0, output.size() - SHOWN_LINES), output.size())))
                .isEqualTo(TestRunner.PASSED);
    }

    /** Today's jars, and those of the project's libraries that they do not replace. */
    private List<Path> upgradeLibraries() {
        Set<String> replaced = Jars.today().stream().map(Jars::artifactId).collect(Collectors.toSet());
        return Jars.concat(
                Jars.today(),
                libraries.stream()
                        .filter(jar -> !replaced.contains(Jars.artifactId(jar)))
                        .toList());
    }
}
