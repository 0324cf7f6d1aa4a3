package io.operatorlib.testing.internal;

import java.util.regex.Pattern;

/** Shortens the names of objects in reports, so that a name of 253 characters does not hide the rest of its line. */
public final class LongNames {
    /** Longer names are shortened. */
    private static final int SHOWN = 70;

    /** A dot ends a name here, so that the name of a class stays whole. */
    private static final Pattern WORD = Pattern.compile("[a-z0-9-]+");

    private LongNames() {}

    public static String shorten(String name) {
        return name.length() > SHOWN ? name.substring(0, SHOWN / 2) + "… (" + name.length() + " characters)" : name;
    }

    public static String shortenIn(String text) {
        return WORD.matcher(text).replaceAll(word -> shorten(word.group()));
    }
}
