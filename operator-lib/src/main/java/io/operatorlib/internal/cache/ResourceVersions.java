package io.operatorlib.internal.cache;

import java.util.OptionalInt;

/**
 * Compares resource versions. They are opaque strings, but if both are whole numbers, their order is the order of the
 * writes (KEP-5504).
 */
public final class ResourceVersions {
    private ResourceVersions() {}

    /** Compares two versions; empty if they cannot be compared. */
    public static OptionalInt compare(String a, String b) {
        if (!number(a) || !number(b)) {
            return OptionalInt.empty();
        }
        int byLength = Integer.compare(a.length(), b.length());
        return OptionalInt.of(byLength != 0 ? byLength : a.compareTo(b));
    }

    /** Tells whether the first version is known to be older than the second. */
    public static boolean older(String a, String b) {
        var order = compare(a, b);
        return order.isPresent() && order.getAsInt() < 0;
    }

    private static boolean number(String version) {
        for (int i = 0; i < version.length(); i++) {
            if (version.charAt(i) < '0' || version.charAt(i) > '9') {
                return false;
            }
        }
        return !version.isEmpty() && (version.charAt(0) != '0' || version.length() == 1);
    }
}
