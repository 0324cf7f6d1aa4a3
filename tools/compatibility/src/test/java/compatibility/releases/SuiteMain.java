package compatibility.releases;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The program that runs a {@link Suite}. It reads the tests from one file, and appends each failure to another. */
final class SuiteMain implements TestExecutionListener {
    /** Not 0, so that a test that ends the JVM does not look like a success. */
    static final int COMPLETED = 64;

    /** Keeps a failure to a few lines of the report. The output has all of it. */
    private static final int MAX_MESSAGE = 600;

    private final Set<String> notRun;
    private final Path failures;

    private SuiteMain(List<String> tests, Path failures) {
        this.notRun = new ConcurrentSkipListSet<>(tests);
        this.failures = failures;
    }

    public static void main(String[] arguments) throws IOException {
        List<String> tests = Files.readAllLines(Path.of(arguments[0]));
        var main = new SuiteMain(tests, Path.of(arguments[1]));
        try (LauncherSession session = LauncherFactory.openSession()) {
            tests.stream()
                    .collect(Collectors.groupingBy(test -> test.split("[#$]")[0], TreeMap::new, Collectors.toSet()))
                    .forEach((type, selected) -> main.run(session.getLauncher(), type, selected));
        }
        main.notRun.forEach(test -> main.report(test, "has not run"));
        System.exit(COMPLETED);
    }

    private void run(Launcher launcher, String type, Set<String> selected) {
        PostDiscoveryFilter filter = test -> FilterResult.includedIf(
                test.getSource().map(SuiteMain::name).filter(selected::contains).isPresent());
        long began = System.nanoTime();
        try {
            launcher.execute(
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(type))
                            .filters(filter, EngineFilter.includeEngines("junit-jupiter"))
                            .build(),
                    this);
        } catch (RuntimeException | LinkageError e) {
            fail(type, e);
        }
        System.out.printf("== %s: %d tests in %d ms%n", type, selected.size(), (System.nanoTime() - began) / 1_000_000);
    }

    private static String name(TestSource source) {
        if (!(source instanceof MethodSource method)) {
            return source.toString();
        }
        URL origin = method.getJavaMethod()
                .getDeclaringClass()
                .getProtectionDomain()
                .getCodeSource()
                .getLocation();
        boolean inherited = Jars.isProduct(Path.of(origin.getPath()));
        return method.getClassName() + "#" + (inherited ? PublicApiTests.INHERITED : method.getMethodName());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String name = test.getSource().map(SuiteMain::name).orElse(test.getUniqueId());
        // A contract skips the cases that its subclass gives no input. A test without any other case has not run.
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            System.out.println("SKIPPED " + name + ": " + result);
            return;
        }
        if (test.isTest() || result.getThrowable().isPresent()) {
            notRun.remove(name);
        }
        result.getThrowable().ifPresent(cause -> fail(name, cause));
    }

    private void fail(String test, Throwable cause) {
        System.out.println("FAILED " + test);
        cause.printStackTrace(System.out);
        String message = cause.toString().replaceAll("\\s+", " ");
        report(test, message.substring(0, Math.min(message.length(), MAX_MESSAGE)));
    }

    private void report(String test, String problem) {
        try {
            Files.write(
                    failures,
                    (test + ": " + problem + "\n").getBytes(StandardCharsets.UTF_8),
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
