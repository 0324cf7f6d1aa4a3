package io.operatorlib.testing;

import io.operatorlib.testing.internal.Invariants;
import org.jspecify.annotations.Nullable;

/** Thrown by a simulated run that violates an invariant, or does not reach the expected state in time. */
public final class SimulationFailure extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String invariant;

    SimulationFailure(String message) {
        this(Invariants.CONVERGES, message, null);
    }

    /**
     * A failure.
     *
     * @param invariant what should have been true, in a few words; the same for failures of the same kind
     * @param message what happened instead
     */
    public SimulationFailure(String invariant, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.invariant = invariant;
    }

    /** What should have been true, in a few words. */
    public String invariant() {
        return invariant;
    }
}
