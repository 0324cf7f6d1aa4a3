package compatibility.releases;

import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Set;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * The program that runs the tests of an {@link ExampleProject}, and is compiled together with it. The arguments are the folder of
 * the classes, a regular expression for their names, and an expression for their tags.
 */
final class TestRunner {
    /** Not 0, so that a test that ends the JVM does not look like a success. */
    static final int PASSED = 64;

    private static final int SHOWN_FRAMES = 8;

    private TestRunner() {}

    public static void main(String[] arguments) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of(arguments[0]))))
                                .filters(
                                        ClassNameFilter.includeClassNamePatterns(arguments[1]),
                                        TagFilter.includeTags(arguments[2]))
                                .build(),
                        listener);
        var summary = listener.getSummary();
        var out = new PrintWriter(System.out, true, Charset.defaultCharset());
        summary.printFailuresTo(out, SHOWN_FRAMES);
        out.printf("%d tests passed, %d failed%n", summary.getTestsSucceededCount(), summary.getTotalFailureCount());
        System.exit(summary.getTestsSucceededCount() > 0 && summary.getTotalFailureCount() == 0 ? PASSED : 1);
    }
}
