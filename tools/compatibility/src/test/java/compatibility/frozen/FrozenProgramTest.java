package compatibility.frozen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Holds the library to its promise that a program written against an earlier version keeps working. The program in package
 * {@code compatibility.program} was written against commit 7fe6d63 and is never edited.
 *
 * <p>It is tested twice: compiled against today's library, by its own tests, and as it was compiled against 7fe6d63, here. A
 * change can break the second while it leaves the first alone: another return type or parameter type, for example.
 */
class FrozenProgramTest {
    private static final Path FILES = Path.of("src", "test", "resources", "compatibility", "frozen");
    private static final Path HASHES = FILES.resolve("program.sha256");
    private static final Path COMPILED = FILES.resolve("program-7fe6d63.jar");
    private static final String PACKAGE = "compatibility.program.";

    /** {@link FrozenProgramIT} runs this test. */
    static final String STARTS_PROCESSES = PACKAGE + "CacheOnMachineTest";

    @Test
    void itsFilesAreUnchanged() throws IOException {
        var hashes = new ArrayList<String>();
        for (String root : List.of("src/main/java", "src/test/java")) {
            try (Stream<Path> files = Files.list(Path.of(root, "compatibility", "program"))) {
                for (Path file : files.sorted().toList()) {
                    hashes.add(sha256(file) + "  " + file.toString().replace('\\', '/'));
                }
            }
        }
        assertThat(hashes)
                .as(
                        "The files of %s are never edited. If they do not compile, or their tests fail, the library has broken"
                                + " its promise to programs written against earlier versions: restore the files with"
                                + " `git checkout`, and repair the library.",
                        PACKAGE)
                .isEqualTo(Files.readAllLines(HASHES));
    }

    private static String sha256(Path file) throws IOException {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
            return HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Test
    void itRunsAsItWasCompiledAgainstTheEarlierVersion() throws Exception {
        assertThat(runCompiledTests(name -> !name.equals(STARTS_PROCESSES))).isGreaterThan(20);
    }

    /** Runs the tests of the classes with these names from the jar, and returns how many passed. */
    static long runCompiledTests(Predicate<String> selected) throws Exception {
        var results = new SummaryGeneratingListener();
        try (var loader = new ProgramLoader(COMPILED.toUri().toURL())) {
            var request = LauncherDiscoveryRequestBuilder.request()
                    .selectors(tests(loader, selected))
                    .build();
            LauncherFactory.create().execute(request, results);
        }
        var report = new StringWriter();
        results.getSummary().printFailuresTo(new PrintWriter(report), 30);
        assertThat(report.toString())
                .as(
                        "Programs that were compiled against 7fe6d63 do not run with today's library: a signature has changed")
                .isEmpty();
        return results.getSummary().getTestsSucceededCount();
    }

    private static List<ClassSelector> tests(ProgramLoader loader, Predicate<String> selected)
            throws IOException, ClassNotFoundException {
        var tests = new ArrayList<ClassSelector>();
        try (var jar = new JarFile(COMPILED.toFile())) {
            for (String entry : jar.stream().map(Object::toString).sorted().toList()) {
                if (entry.endsWith("Test.class")) {
                    String name = entry.substring(0, entry.length() - ".class".length())
                            .replace('/', '.');
                    if (selected.test(name)) {
                        tests.add(selectClass(loader.loadClass(name)));
                    }
                }
            }
        }
        return tests;
    }

    /** Takes the program from the jar, although today's compilation of it is on the class path. */
    private static final class ProgramLoader extends URLClassLoader {
        ProgramLoader(URL jar) {
            super(new URL[] {jar}, FrozenProgramTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PACKAGE)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
