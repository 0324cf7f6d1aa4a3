package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Checkout;
import testsupport.Releases;
import testsupport.Releases.Release;
import testsupport.Slow;

/** The tests and examples of each release pass with today's jars, as they were compiled for that release. */
class ReleasedTestsIT {
    /** Replaces the sample: {@code all}, or a regular expression that is searched in "RELEASE package.Class#method". */
    private static final String SELECTION = System.getProperty("compatibility.tests", "");

    @TempDir
    Path folder;

    @TestFactory
    List<DynamicTest> theTestsOfThePublicApiPass() throws IOException {
        return listRuns(SELECTION.isEmpty() ? List.of(Releases.last()) : Releases.all());
    }

    @TestFactory
    @Slow
    List<DynamicTest> theSamplesOfEarlierReleasesPass() throws IOException {
        // a selection replaces the samples, and the other method runs it
        return SELECTION.isEmpty() ? listRuns(Releases.earlier()) : List.of();
    }

    private List<DynamicTest> listRuns(List<Release> releases) throws IOException {
        TestList sample = TestList.read("sample.txt");
        TestList exclusions = TestList.read("exclusions.txt");
        assertThat(exclusions.entries())
                .allSatisfy(entry -> assertThat(entry.reason()).matches("(Corrected|Not covered): .+"));
        List<DynamicTest> runs = new ArrayList<>();
        for (Release release : releases) {
            List<Suite> suites = findSuites(release);
            List<String> tests =
                    suites.stream().flatMap(suite -> suite.tests().stream()).toList();
            assertThat(exclusions.findUnused(release, tests))
                    .as("exclusions that name no test of the public API")
                    .isEmpty();
            assertThat(sample.findUnused(release, tests))
                    .as("entries of the sample that name no test of the public API")
                    .isEmpty();
            assertThat(sample.entries())
                    .as("the releases in sample.txt")
                    .extracting(TestList.Entry::release)
                    .contains(release.name());
            Path sources = copySources(release);
            for (Suite suite : suites) {
                List<String> selected = suite.tests().stream()
                        .filter(test -> isSelected(release, test, sample) && !exclusions.contains(release, test))
                        .toList();
                if (!selected.isEmpty()) {
                    runs.add(DynamicTest.dynamicTest(
                            "%s %s: %d tests".formatted(release, suite.module(), selected.size()),
                            () -> suite.run(selected, sources)));
                }
            }
        }
        assertThat(runs).as("modules with tests that match '%s'", SELECTION).isNotEmpty();
        return runs;
    }

    @Test
    void theExamplesOfTheLastManualCompile() {
        theExamplesOfTheManualCompile(Releases.last());
    }

    @ParameterizedTest
    @MethodSource("testsupport.Releases#earlier")
    @Slow
    void theExamplesOfTheManualCompile(Release release) {
        Path docs = release.checkout().resolve("docs");
        Javac.compile(
                List.of(docs.resolve("src/main/java"), docs.resolve("target/generated-sources")),
                Jars.concat(Jars.today(), Jars.libraries(release)),
                folder);
    }

    private static boolean isSelected(Release release, String test, TestList sample) {
        return switch (SELECTION) {
            case "" -> sample.contains(release, test);
            case "all" -> true;
            default -> Pattern.compile(SELECTION).matcher(release + " " + test).find();
        };
    }

    private List<Suite> findSuites(Release release) throws IOException {
        List<Suite> suites = new ArrayList<>(Suite.findAll(release));
        if (release.name().equals("7fe6d63")) {
            // written against that release, but committed after it
            List<Path> sources = Stream.of("main", "test")
                    .map(part -> Checkout.file("tools/compatibility/src/" + part + "/java/compatibility/program"))
                    .toList();
            suites.add(Suite.compile(release, "frozen-program", sources, folder.resolve("frozen-program")));
        }
        return suites;
    }

    /** The copy has no jars, so that no test can start the released product by its path. */
    private Path copySources(Release release) throws IOException {
        Path checkout = release.checkout();
        Path copy = folder.resolve(release.name());
        for (Path file : Jars.files(checkout, Integer.MAX_VALUE)) {
            Path name = checkout.relativize(file);
            if (!Jars.isJar(name) && !name.toString().contains("target/")) {
                Files.createDirectories(copy.resolve(name).getParent());
                Files.copy(file, copy.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return copy;
    }
}
