package io.operatorlib.testing.internal;

import java.util.Optional;

/** Reads the system properties that are counts. {@link Integer#getInteger} would take a typo for no setting at all. */
public final class Counts {
    private Counts() {}

    /** Empty if the property is not set. */
    public static Optional<Integer> read(String property) {
        String text = System.getProperty(property, "");
        if (!text.matches("([1-9]\\d{0,8})?")) {
            throw new IllegalArgumentException(
                    "-D" + property + "=" + text + ": write a positive whole number, such as 30");
        }
        return Optional.of(text).filter(_ -> !text.isEmpty()).map(Integer::valueOf);
    }
}
