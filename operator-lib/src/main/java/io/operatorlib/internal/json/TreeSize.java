package io.operatorlib.internal.json;

/**
 * Estimates the memory that Gson's tree of a JSON text takes, without parsing it. The length of the text says little: a tree of long
 * strings is hardly larger than its text, one of a dashboard is 20 times as large, and one of empty objects 70 times.
 */
public final class TreeSize {
    // the bytes of Gson's classes on a 64-bit JVM with compressed pointers
    private static final int OBJECT = 140;
    private static final int LIST = 96;
    private static final int MEMBER = 92;
    private static final int VALUE = 76;

    /** A string with one character beyond Latin-1 takes two bytes for each. */
    private static final int CHARACTER = 2;

    /** No character adds more to an estimate. */
    static final int MOST_PER_CHARACTER = OBJECT + CHARACTER;

    private TreeSize() {}

    /** The bytes of the tree of a text in UTF-8. */
    public static long estimate(byte[] text) {
        return estimate(text, 0, text.length);
    }

    static long estimate(byte[] text, int from, int to) {
        var levels = new Levels();
        long size = VALUE + (long) CHARACTER * (to - from);
        for (int i = from; i < to; i++) {
            if (levels.take(text[i]) >= 0 && !levels.inString()) {
                size += switch (text[i]) {
                    case '{' -> OBJECT;
                    case '[' -> LIST;
                    // Gson also reads the second character of each pair
                    case ':', '=' -> MEMBER;
                    case ',', ';' -> VALUE;
                    default -> 0;
                };
            }
        }
        return size;
    }
}
