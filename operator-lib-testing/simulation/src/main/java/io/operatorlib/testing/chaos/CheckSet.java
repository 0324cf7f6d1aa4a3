package io.operatorlib.testing.chaos;

/** The released sets of {@link Checks}. Each has all that the sets before it have. */
enum CheckSet {
    V0_4,
    V0_5,
    V0_6;

    boolean includes(CheckSet other) {
        return compareTo(other) >= 0;
    }
}
