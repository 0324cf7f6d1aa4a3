package io.operatorlib.testing.internal.local;

/** Quotes text for a POSIX shell. */
public final class ShellWords {
    private ShellWords() {}

    /** The text as one word, in quotes only if it needs them. */
    public static String quote(String text) {
        return text.matches("[\\w./:,@+-][\\w./:=,@+-]*") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
