package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.formats.CleanupRecords;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.steps.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The record of {@link io.operatorlib.Plan#runOnce}: the value for which the action has last succeeded.
 *
 * <p><b>Guarantees.</b> An action that fails may still have had its effect. So before the action for another value begins, a second
 * remembered value notes the hash of that value. If the user then goes back to the recorded value, its action runs again. The hash ends in
 * the write that stores or forgets the value, because after that write no plan would remove it.
 */
record ActionRecord(PlanRun<?, ?> run, Step.Remember value) {

    boolean isDone() {
        return run.isStored(value)
                && !precedesCleanup()
                && read(begunKey()).map(hash()::equals).orElse(true);
    }

    void begin() {
        if (read(value.key()).isPresent() && !run.isStored(value)) {
            run.writeAtOnce(List.of(new Step.Remember(begunKey(), hash())));
        }
    }

    void complete() {
        store(findValues());
    }

    /** Carries out a {@code forget} of the key. */
    void forget() {
        store(List.of(value));
    }

    /** The values that the success of the action is yet to store. */
    List<Step.Remember> findValues() {
        return precedesCleanup() ? List.of(value, renewal()) : List.of(value);
    }

    private boolean precedesCleanup() {
        return CleanupRecords.isEarlier(value.key(), run.from().meta(), this::read);
    }

    private Step.Remember renewal() {
        return new Step.Remember(
                CleanupRecords.keyOfRenewal(value.key()), run.from().meta().uid());
    }

    private void store(List<Step.Remember> values) {
        var steps = new ArrayList<>(values);
        steps.add(new Step.Remember(begunKey(), null));
        run.writeAtOnce(steps);
    }

    private Optional<String> read(String key) {
        return run.objects().remembered(run.attempt(), key, run.from());
    }

    /** It has a form that all releases hide from the reconciler. */
    private String begunKey() {
        return Remembered.hashed("child.begun", value.key());
    }

    private String hash() {
        return Remembered.hash(new JsonPrimitive(String.valueOf(value.value())));
    }
}
