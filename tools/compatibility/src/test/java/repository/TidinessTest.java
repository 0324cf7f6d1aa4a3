package repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

    /** The limit for the {@linkplain SourceFile#linesOfCode code} of every Java file, tests included. */
    private static final int MAX_LINES = 400;

    /** Files that may exceed the limit, each with the reason why a split would make it harder to read. */
    private static final Map<String, String> LONG_FILES = Map.of();

    /** The limit for every package, tests included, without deprecated types: a newcomer reads the list at a glance. */
    private static final int MAX_FILES = 25;

    /** Packages that may exceed the limit, each with its reason. */
    private static final Map<String, String> LARGE_PACKAGES = Map.of(
            "operator-lib/src/main/java/io/operatorlib",
            "its public types alone exceed the limit, and moving one would break its users",
            "operator-lib/src/main/java/io/operatorlib/crd",
            "it has a public type for each schema annotation, and moving one would break its users");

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

    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SourceFile parsed(Path file) {
        return new SourceFile(String.join("\n", lines(file)));
    }

    static String name(Path path) {
        return Checkout.ROOT.relativize(path).toString().replace(File.separatorChar, '/');
    }

    /** The Java files below a folder, without build output and hidden folders. */
    static Stream<Path> checkedInJavaFiles(Path folder) {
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
        List<String> tooLong = files.stream()
                .filter(file -> lines(file).size() > MAX_LINES) // parses only the files that can be too long
                .filter(file -> parsed(file).linesOfCode() > MAX_LINES)
                .map(TidinessTest::name)
                .toList();
        assertThat(violations(tooLong, LONG_FILES))
                .as("files with more than %d lines of code", MAX_LINES)
                .isEmpty();
    }

    @Test
    void noPackageOfAnyModuleHasTooManyFiles() {
        Map<String, List<Path>> packages =
                checkedInJavaFiles(Checkout.ROOT).collect(Collectors.groupingBy(file -> name(file.getParent())));
        List<String> tooLarge = packages.entrySet().stream()
                .filter(each -> hasTooManyFiles(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        assertThat(violations(tooLarge, LARGE_PACKAGES))
                .as("packages with more than %d files that are not deprecated types", MAX_FILES)
                .isEmpty();
    }

    private static boolean hasTooManyFiles(List<Path> files) {
        return files.size() > MAX_FILES
                && files.stream()
                                .filter(file -> !parsed(file).isDeprecatedType())
                                .count()
                        > MAX_FILES;
    }

    /** Compares what exceeds a limit with the exceptions to that limit, and says what to do about each difference. */
    private static List<String> violations(List<String> exceeding, Map<String, String> exceptions) {
        var found = new TreeSet<String>();
        for (String name : exceeding) {
            if (exceptions.getOrDefault(name, "").isBlank()) {
                found.add(name + ": split it by responsibility, or add an exception with a reason");
            }
        }
        for (String name : exceptions.keySet()) {
            if (!exceeding.contains(name)) {
                found.add(name + ": remove its exception, which is no longer needed");
            }
        }
        return List.copyOf(found);
    }

    @Test
    void anExceptionMustHaveAReasonAndBeNeeded() {
        var exceptions = Map.of("allowed", "one table", "blank", " ", "shrunk", "one state machine");
        assertThat(violations(List.of("allowed", "blank", "unlisted"), exceptions))
                .containsExactly(
                        "blank: split it by responsibility, or add an exception with a reason",
                        "shrunk: remove its exception, which is no longer needed",
                        "unlisted: split it by responsibility, or add an exception with a reason");
    }

    @Test
    void everyPackageIsDocumentedAndNullMarked() {
        assertThat(sources()).as("sources are found").hasSizeGreaterThan(200);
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
