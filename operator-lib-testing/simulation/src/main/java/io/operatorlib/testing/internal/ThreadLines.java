package io.operatorlib.testing.internal;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of a report that say what each thread waits for. They are many and tell the least, so they come last. */
public final class ThreadLines {
    private static final Predicate<String> ABOUT_THREAD =
            Pattern.compile(" +\\S.*#\\d+ waits for .*").asMatchPredicate();

    private ThreadLines() {}

    public static String moveToEnd(String report) {
        return Stream.concat(
                        report.lines().filter(ABOUT_THREAD.negate()),
                        report.lines().filter(ABOUT_THREAD))
                .collect(Collectors.joining("\n"));
    }
}
