package io.operatorlib.internal.kube;

import java.util.List;
import java.util.regex.Pattern;

/** Texts within the limits of the API. Kubernetes counts the length of most texts in bytes of UTF-8. Pure functions. */
public final class Texts {
    /** What the API accepts as the reason of a condition: {@code metav1.Condition}. */
    private static final Pattern REASON = Pattern.compile("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?");

    private static final int LONGEST_REASON = 1024;

    /** So many names fit into a condition. */
    public static final int NAMED = 5;

    private Texts() {}

    /** Tells whether a text can be the reason of a condition: one word for programs. */
    public static boolean isReason(String text) {
        return text.length() <= LONGEST_REASON && REASON.matcher(text).matches();
    }

    /** The beginning of a text, with at most this many bytes in UTF-8 and only whole characters. */
    public static String shortened(String text, int mostBytes) {
        int bytes = 0;
        int end = 0;
        while (end < text.length()) {
            int character = text.codePointAt(end);
            bytes += bytes(character);
            if (bytes > mostBytes) {
                return text.substring(0, end);
            }
            end += Character.charCount(character);
        }
        return text;
    }

    private static int bytes(int character) {
        if (character < 0x80) {
            return 1;
        }
        if (character < 0x800) {
            return 2;
        }
        return character < 0x10000 ? 3 : 4;
    }

    /** The first few of some names, for a condition. */
    public static String abbreviate(List<String> names) {
        return names.size() <= NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMED)) + " and more";
    }
}
