package io.operatorlib.testing;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that lists the skipped tests at the end of the test run, so that a green run does not hide them. For
 * tests that need a program, or permissions, that not every machine has. It only prints the list: end the test with
 * {@code Assumptions.abort}, or JUnit counts it as passed.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final SkippedTests SKIPPED = new SkippedTests();
 * }</pre>
 * @hidden
 */
public final class SkippedTests implements BeforeAllCallback {
    private final String label;
    private final Set<String> lines = new ConcurrentSkipListSet<>();

    /** An extension for one test class. */
    public SkippedTests() {
        this("SKIPPED: ");
    }

    SkippedTests(String label) {
        this.label = label;
    }

    /** Adds a line to the list: what was not tested, and what to install or set so that it is. */
    public void report(String line) {
        lines.add(line);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        // JUnit closes the store of the root context after the last test
        context.getRoot()
                .getStore(ExtensionContext.Namespace.create(SkippedTests.class, this))
                .put("end", (AutoCloseable) () -> lines.forEach(line -> System.err.println(label + line)));
    }
}
