package compatibility.releases;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Checkout;
import testsupport.Command;
import testsupport.Releases;
import testsupport.Slow;

/**
 * A program that follows the last release's manual keeps working, after the steps in the changelog.
 *
 * <p><b>Flow.</b> Copy an example of that release → run the changelog's commands on it → compile it with today's jars → run its tests.
 *
 * <p><b>Limits.</b> Tests that need real servers are only compiled. Samples that need a compiler or a framework of their own are left out.
 */
class ReleasedExamplesIT {
    /** The release runs these two chaos tests only nightly. Its slow tests have a sample of each. */
    private static final String UNIT_TESTS = ".*(?<!WikiChaos|ValkeyChaos)Test";

    private static final String QUICK = "!(slow | large-only) | short-case";

    private final Path release = Releases.last().checkout();

    @TempDir
    Path folder;

    @Test
    void theOperatorOfTheReadmePassesTheTestOfItsSample() throws IOException {
        var project = createProject("readme");
        String program = findBlocks("java", Files.readString(release.resolve("README.md")))
                .get(0);
        project.write("src/main/java/GreetingOperator.java", "package com.example.greeting;\n" + program);
        project.copy(release.resolve("docs/samples/plain/src/test"), "src/test", identity());

        project.upgrade(readUpgradeCommands());
        project.test(UNIT_TESTS, QUICK);
    }

    @Test
    void theProjectOfTheArchetypePassesItsTests() throws IOException {
        var project = createProject("archetype");
        project.copy(
                release.resolve("operator-lib/archetype/src/main/resources/archetype-resources"),
                "",
                text -> text.replaceAll("__kind__|\\$\\{kind}", "Website")
                        .replace("${package}", "com.example")
                        .replace("${apiGroup}", "example.com")
                        .replace("${artifactId}", "website-operator"));

        project.upgrade(readUpgradeCommands());
        project.test(UNIT_TESTS, QUICK);
    }

    /** Its other test needs Spring Boot's actuator, which this module lacks. */
    @Test
    void theSampleForSpringBootPassesItsSliceTest() throws IOException {
        var project = createProject("spring-boot");
        project.copy(release.resolve("docs/samples/spring-boot/src"), "src", identity());
        Files.delete(project.folder().resolve("src/test/java/com/example/pages/PagesApplicationTest.java"));

        project.upgrade(readUpgradeCommands());
        project.test(UNIT_TESTS, QUICK);
    }

    @Test
    void theExamplesOfTheManualPassTheirTests() throws IOException {
        upgradeManual().test(UNIT_TESTS, QUICK);
    }

    @Test
    @Slow
    @Timeout(value = ExampleProject.DEADLINE_MINUTES, unit = TimeUnit.MINUTES)
    void theExamplesOfTheManualPassTheirSlowTests() throws IOException {
        upgradeManual().test(UNIT_TESTS, "!(" + QUICK + ")");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            @Test void a() { io.operatorlib.Plan.gone(); }                       | does not compile
            @Test void a() {} @Test void b() { throw new AssertionError(); }     | 1 tests passed, 1 failed
            @Test void a() { System.exit(0); }                                   | do not pass
            void a() {}                                                          | 0 tests passed
            """)
    void aBrokenExampleFails(String methods, String message) throws IOException {
        var project = createProject("broken");
        project.write(
                "src/test/java/BrokenTest.java",
                "import org.junit.jupiter.api.Test; class BrokenTest {" + methods + "}");

        assertThatThrownBy(() -> project.test(UNIT_TESTS, QUICK)).hasMessageContaining(message);
    }

    /** Some tests compare their output with a page, so the project stands in a copy of the release's sources. */
    private ExampleProject upgradeManual() throws IOException {
        Command.of(
                        "sh",
                        "-ec",
                        "git archive \"$1\" | tar -x -C \"$2\"",
                        "sh",
                        Releases.last().commit(),
                        folder)
                .in(Checkout.ROOT)
                .run()
                .successful();
        var project = createProject("docs");
        project.copy(release.resolve("docs/target/generated-sources/annotations"), "src/main/java", identity());
        String services = "META-INF/services"; // the annotation processor lists Gson's adapters there
        project.copy(release.resolve("docs/target/classes/" + services), "src/main/resources/" + services, identity());
        Path tests = project.folder().resolve("src/test/java");
        for (String entry : readList("left-out.txt")) {
            Path leftOut = tests.resolve(entry);
            assertThat(leftOut).as("an entry of left-out.txt").exists();
            for (Path file : Files.isDirectory(leftOut) ? Jars.files(leftOut, 1) : List.of(leftOut)) {
                Files.delete(file);
            }
        }
        for (String entry : readList("moved-types.txt")) {
            String[] names = entry.split(" ", 2);
            project.copy(tests, "src/test/java", text -> text.replace(names[0] + ";", names[1] + ";"));
        }
        project.upgrade(readUpgradeCommands());
        return project;
    }

    private static List<String> readList(String file) throws IOException {
        return Files.readAllLines(Checkout.file("tools/compatibility/" + file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** A project with the libraries of the manual's examples, and no class of the released product. */
    private ExampleProject createProject(String name) throws IOException {
        String classPath = Files.readString(release.resolve("docs/target/test-class-path"));
        return new ExampleProject(
                folder.resolve(name),
                Stream.of(classPath.split(File.pathSeparator))
                        .map(release::resolve)
                        .filter(file -> Jars.isJar(file) && !Jars.isProduct(file))
                        .toList());
    }

    /** The commands that edit a project's files, from the part of the changelog that is newer than the release. */
    private static List<String> readUpgradeCommands() throws IOException {
        String changelog = Files.readString(Checkout.file("CHANGELOG.md"));
        String heading = "\n## " + Releases.last().name() + " ";
        assertThat(changelog).contains(heading);
        return findBlocks("sh", changelog.substring(0, changelog.indexOf(heading))).stream()
                .filter(block -> block.startsWith("git ls-files"))
                .toList();
    }

    private static List<String> findBlocks(String language, String page) {
        return Pattern.compile("(?ms)^```" + language + "\\R(.*?)^```")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
