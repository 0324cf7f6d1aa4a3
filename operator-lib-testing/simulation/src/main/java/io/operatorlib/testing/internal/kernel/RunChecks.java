package io.operatorlib.testing.internal.kernel;

import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.Invariants;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The checks that the {@link Kernel} runs between two steps: the invariants, and then the condition that the driver waits
 * for. Keeps the first failure of the run.
 */
final class RunChecks {
    private record Check(String name, Runnable body) {}

    private final List<Check> invariants = new ArrayList<>();
    private @Nullable BooleanSupplier awaited;
    private boolean conditionMet;
    private boolean changed;
    private boolean running;
    private @Nullable SimulationFailure failure;

    /** Adds an invariant. */
    void add(String name, Runnable body) {
        invariants.add(new Check(name, body));
    }

    /** Ends all invariants but those with these names. */
    void retain(Set<String> names) {
        invariants.removeIf(check -> !names.contains(check.name()));
    }

    /** Sets the condition that the driver waits for; null if it waits for none. */
    void await(@Nullable BooleanSupplier condition) {
        awaited = condition;
    }

    /** Makes the next {@link #run} evaluate the checks. */
    void changed() {
        changed = true;
    }

    /** Tells whether a check is being evaluated now. */
    boolean running() {
        return running;
    }

    /** Evaluates the checks, unless nothing has changed or the run has failed already. */
    void run() {
        if (!changed || failed()) {
            return;
        }
        changed = false;
        running = true;
        try {
            checkAll();
        } finally {
            running = false;
        }
    }

    private void checkAll() {
        for (var check : invariants) {
            try {
                check.body().run();
            } catch (Exception | AssertionError e) {
                var detail = e.getMessage() == null ? "" : ": " + e.getMessage();
                fail(check.name(), "invariant violated: " + check.name() + detail, e);
                return;
            }
        }
        try {
            var condition = awaited;
            if (condition != null && condition.getAsBoolean()) {
                awaited = null;
                conditionMet = true;
            }
        } catch (Exception | AssertionError e) {
            fail(Invariants.CONVERGES, "the awaited condition threw " + e, e);
        }
    }

    /** Returns true once after the awaited condition has become true. */
    boolean takeConditionMet() {
        boolean met = conditionMet;
        conditionMet = false;
        return met;
    }

    /** Records a failure, unless the run has failed already. */
    void fail(String invariant, String message, @Nullable Throwable cause) {
        if (failure == null) {
            failure = new SimulationFailure(invariant, message, cause);
        }
    }

    boolean failed() {
        return failure != null;
    }

    void throwFailure() {
        if (failure != null) {
            throw failure;
        }
    }
}
