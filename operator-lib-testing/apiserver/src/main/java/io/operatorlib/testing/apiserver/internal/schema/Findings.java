package io.operatorlib.testing.apiserver.internal.schema;

import java.util.ArrayList;
import java.util.List;

/**
 * The errors found in a value, and the number of passed checks, which identifies the closest alternative of {@code
 * anyOf} and {@code oneOf}.
 */
final class Findings {
    private final List<Cause> causes = new ArrayList<>();
    private int passed;

    void add(Cause cause) {
        if (!causes.contains(cause)) {
            causes.add(cause);
        }
    }

    void add(Findings others) {
        others.causes.forEach(this::add);
        passed += others.passed;
    }

    void pass() {
        passed++;
    }

    int passed() {
        return passed;
    }

    boolean clean() {
        return causes.isEmpty();
    }

    List<Cause> causes() {
        return causes;
    }
}
