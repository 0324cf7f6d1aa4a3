package io.operatorlib.testing;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The earlier name of {@link SkippedTests}.
 *
 * @deprecated use {@link SkippedTests}
 */
@Deprecated(since = "0.1.0")
public final class LeftOut implements BeforeAllCallback {
    private final SkippedTests skipped = new SkippedTests("LEFT OUT: ");

    /** The same as {@link SkippedTests#report}. */
    public void say(String line) {
        skipped.report(line);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        skipped.beforeAll(context);
    }
}
