package io.operatorlib.testing.internal;

import io.operatorlib.testing.internal.cores.RunningCheck;
import java.util.List;

/** The Maven command that repeats a failed test. */
public final class ReplayCommand {
    /** Users extend it, so its name is not that of a test that can be run. */
    private static final String CONTRACT = "OperatorContract";

    private ReplayCommand() {}

    /**
     * The command for the test that is running in this thread.
     *
     * @param properties system properties that select the failed run
     */
    public static String with(String properties) {
        String test = findTestClass();
        return "mvn test " + (test.isEmpty() || test.equals(CONTRACT) ? "" : "-Dtest=" + test + " ") + properties;
    }

    /** The simple name of the test class that is running in this thread; empty if there is none. */
    public static String findTestClass() {
        return RunningCheck.current()
                .map(RunningCheck::testClass)
                .orElseGet(() -> testClass(List.of(new Throwable().getStackTrace())));
    }

    /** Text as one word of a shell's command line. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** The class whose method was called by reflection, as JUnit calls tests; empty if there is none. */
    private static String testClass(List<StackTraceElement> stack) {
        var last = "";
        for (var frame : stack) {
            var name = frame.getClassName();
            if (name.startsWith("jdk.internal.reflect.") || name.startsWith("java.lang.reflect.")) {
                return last.replaceFirst(".*[.]", "").replaceFirst("[$].*", "");
            }
            last = name;
        }
        return "";
    }
}
