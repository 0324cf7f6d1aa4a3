package testsupport;

import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * Ends a test for which this machine lacks a program or a permission. The test is reported as skipped. Where the
 * environment has {@code CI=true}, it fails.
 */
public final class Prerequisites {
    private Prerequisites() {}

    /**
     * Ends the test unless the prerequisite is met.
     *
     * @param what what the test needs, and how to get it; it follows "this test needs"
     */
    public static void require(boolean met, String what) {
        if (!met) {
            end(what, Boolean.parseBoolean(System.getenv("CI")));
        }
    }

    static void end(String what, boolean inCi) {
        String message = "this test needs " + what;
        if (inCi) {
            throw new AssertionFailedError(message + " (with CI=true, no test may be skipped)");
        }
        throw new TestAbortedException(message);
    }
}
