package io.operatorlib.crashtest;

import io.operatorlib.crd.CrdChange;
import io.operatorlib.testing.CrdCheck;
import java.nio.file.Path;
import java.util.List;

/**
 * The test kit's {@link CrdCheck} for users of {@code crash-test-shaded}. That jar hides every other package, so that it can share a
 * class path with any release of the library.
 *
 * <pre>{@code
 * ShadedCrdCheck.verify(Path.of("released-crds"), Path.of("target/classes/META-INF/fabric8"));
 * }</pre>
 */
public final class ShadedCrdCheck {
    private ShadedCrdCheck() {}

    /**
     * Checks that the new CRDs can replace the released ones. Each path is a file or a folder.
     *
     * @throws AssertionError with each breaking change and its path
     * @throws IllegalArgumentException if a path has no CRD, or a malformed one
     */
    public static void verify(Path released, Path next) {
        CrdCheck.verify(released, next);
    }

    /**
     * A line for each breaking change, such as {@code shops.example.com v1 .spec.money: field removed}.
     *
     * @throws IllegalArgumentException if a path has no CRD, or a malformed one
     */
    public static List<String> findBreakingChanges(Path released, Path next) {
        return CrdCheck.compare(released, next).changes(CrdChange.Impact.BREAKING).stream()
                .map(CrdChange::toString)
                .toList();
    }

    /** Prints the changes between two paths. The exit code is 1 if a change is breaking, and 2 if the CRDs could not be compared. */
    public static void main(String[] args) {
        CrdCheck.main(args);
    }
}
