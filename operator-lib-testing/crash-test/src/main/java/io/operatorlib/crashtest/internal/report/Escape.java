package io.operatorlib.crashtest.internal.report;

import java.util.regex.Pattern;

/** Keeps text from operators and manifests from being read as markup. */
public final class Escape {
    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");

    /** Control characters, and what else XML 1.0 forbids. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}&&[^\\n\\t]]");

    private Escape() {}

    public static String terminal(String text) {
        return UNPRINTABLE.matcher(COLOR.matcher(text).replaceAll("")).replaceAll("?");
    }

    /** For content and double-quoted attributes of HTML and XML. */
    static String markup(String text) {
        return terminal(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
