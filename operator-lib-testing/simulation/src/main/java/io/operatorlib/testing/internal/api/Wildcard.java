package io.operatorlib.testing.internal.api;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Patterns in which {@code *} is any text, and every other character is itself. */
public final class Wildcard {
    private Wildcard() {}

    /** The regular expression of a pattern. */
    public static String regex(String pattern) {
        return Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }
}
