package repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/** The size of all Java files and packages, and the layout of the sources of the library and its test tools. */
class TidinessTest {
    private static final List<Path> SOURCES = Stream.of(
                    "operator-lib",
                    "operator-lib-testing/apiserver",
                    "operator-lib-testing/simulation",
                    "operator-lib-testing/local-cluster")
            .map(module -> Checkout.file(module + "/src/main/java"))
            .toList();

    /** The limit for every Java file of the repository, tests included: a longer file has more than one job. */
    private static final int MAX_LINES = 400;

    /** The limit for every package, tests included: a newcomer reads the list of its files at a glance. */
    private static final int MAX_FILES = 25;

    /** Packages that exceed the limit with their public types alone. Moving a public type would break its users. */
    private static final Set<Path> PUBLIC_API = Set.of(
            Path.of("operator-lib/src/main/java/io/operatorlib"),
            Path.of("operator-lib/src/main/java/io/operatorlib/crd"),
            Path.of("operator-lib-testing/simulation/src/main/java/io/operatorlib/testing"));

    /** Most files are shorter than this. */
    private static final int USUAL = 200;

    private static List<Path> sources() {
        return SOURCES.stream().flatMap(TidinessTest::javaFiles).sorted().toList();
    }

    private static Stream<Path> javaFiles(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The Java files below a folder, without build output and hidden folders. */
    private static Stream<Path> checkedInJavaFiles(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList().stream().flatMap(entry -> {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    return name.equals("target") || name.startsWith(".") ? Stream.empty() : checkedInJavaFiles(entry);
                }
                return name.endsWith(".java") ? Stream.of(entry) : Stream.empty();
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void noJavaFileOfAnyModuleIsTooLong() {
        List<Path> files = checkedInJavaFiles(Checkout.ROOT).toList();
        assertThat(files)
                .as("more than the library's sources are found")
                .hasSizeGreaterThan(sources().size());
        assertThat(files.stream().filter(file -> lines(file).size() > MAX_LINES).map(Checkout.ROOT::relativize))
                .as("files with more than %d lines: split each by responsibility", MAX_LINES)
                .isEmpty();
    }

    @Test
    void noPackageOfAnyModuleHasTooManyFiles() {
        Map<Path, Long> files = checkedInJavaFiles(Checkout.ROOT)
                .collect(Collectors.groupingBy(
                        file -> Checkout.ROOT.relativize(file.getParent()), Collectors.counting()));
        assertThat(files.keySet().stream().filter(folder -> files.get(folder) > MAX_FILES))
                .as("packages with more than %d files: split each by responsibility", MAX_FILES)
                .containsExactlyInAnyOrderElementsOf(PUBLIC_API);
    }

    @Test
    void mostFilesOfTheLibraryAreShort() {
        List<Path> sources = sources();
        assertThat(sources).as("sources are found").hasSizeGreaterThan(200);
        assertThat(sources.stream().filter(file -> lines(file).size() <= USUAL).count())
                .isGreaterThan(sources.size() * 8L / 10);
    }

    @Test
    void everyPackageIsDocumentedAndNullMarked() {
        var packages = new TreeSet<Path>();
        sources().forEach(file -> packages.add(file.getParent()));
        assertThat(packages).allSatisfy(folder -> {
            Path info = folder.resolve("package-info.java");
            assertThat(info).exists();
            String text = String.join("\n", lines(info));
            assertThat(text).contains("/**").contains("@NullMarked");
        });
    }

    @Test
    void nothingIsLeftToDo() {
        assertThat(sources())
                .allSatisfy(file -> assertThat(String.join("\n", lines(file))).doesNotContainPattern("TODO|FIXME|XXX"));
    }
}
