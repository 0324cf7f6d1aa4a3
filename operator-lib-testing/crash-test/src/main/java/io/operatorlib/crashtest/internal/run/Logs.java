package io.operatorlib.crashtest.internal.run;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the part of an operator's output that explains a failure. */
public final class Logs {

    /** Enough for a short stack trace. */
    private static final int EXCERPT_LINES = 20;

    /** Structured logs put a whole stack trace on one line. */
    private static final int LINE_LENGTH = 500;

    /** Go, Java and Rust print the message of a crash before its stack frames. */
    private static final Pattern CRASH =
            Pattern.compile("panic: |fatal error: |Exception in thread |thread '[^']*'.{0,12} panicked");

    /** Programs print this before their long usage text. */
    private static final Pattern BAD_FLAG =
            Pattern.compile("flag provided but not defined|(Error: )?unknown flag|invalid value ");

    /** The frames of a Java exception after its first. They would push its message and its causes out of an excerpt. */
    private static final Pattern LATER_FRAMES =
            Pattern.compile("(?m)^(\\tat .*\\R)(?:\\t++(?:at |\\.\\.\\. \\d).*\\R)++");

    private Logs() {}

    /** The last crash, or else the last lines, to be appended to an error message. */
    public static String excerpt(String log) {
        List<String> lines = lines(log);
        int crash = lastCrash(lines);
        return lines.stream()
                .skip(crash < 0 ? Math.max(0, lines.size() - EXCERPT_LINES) : crash)
                .limit(EXCERPT_LINES)
                .collect(Collectors.joining("\n  ", crash < 0 ? " Its output ends with:\n  " : " It printed:\n  ", ""));
    }

    static Optional<String> crashMessage(String log) {
        List<String> lines = lines(log);
        int crash = lastCrash(lines);
        return crash < 0 ? Optional.empty() : Optional.of(lines.get(crash));
    }

    private static int lastCrash(List<String> lines) {
        return IntStream.range(0, lines.size())
                .filter(at -> CRASH.matcher(lines.get(at)).lookingAt()
                        || BAD_FLAG.matcher(lines.get(at)).lookingAt())
                .max()
                .orElse(-1);
    }

    private static List<String> lines(String log) {
        return LATER_FRAMES
                .matcher(log)
                .replaceAll("$1")
                .lines()
                .map(line -> line.length() > LINE_LENGTH ? line.substring(0, LINE_LENGTH) + "..." : line)
                .toList();
    }
}
