package io.operatorlib.internal.engine.inference;

import com.google.gson.JsonPrimitive;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.kube.Remembered;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Lets a plan that deletes a Secret, generates it and remembers a value change the Secret only once for that value.
 *
 * <p><b>Flow.</b> Remember the hash of the request with the UID of the former Secret → delete only that Secret, however long the
 * value takes to be stored → forget the record when the plan no longer has the request.
 */
final class Rotations {
    private static final String TOPIC = "rotation";

    private final ObjectWriter objects;
    private final ReconcileAttempt attempt;
    private final Snapshot<?, ?> from;
    private final List<Step> plan;
    private final Predicate<Step> isNewValue;

    Rotations(
            ObjectWriter objects,
            ReconcileAttempt attempt,
            Snapshot<?, ?> from,
            List<Step> plan,
            Predicate<Step> isNewValue) {
        this.objects = objects;
        this.attempt = attempt;
        this.from = from;
        this.plan = plan;
        this.isNewValue = isNewValue;
    }

    /** Tells whether a step deletes a Secret that the plan generates. */
    boolean isRotation(Step step) {
        if (!(step instanceof Step.Delete || step instanceof Step.DeleteWithPropagation)) {
            return false;
        }
        return objects.targets().namedBy(List.of(step), from.meta()).anyMatch(findGenerated()::contains);
    }

    private List<ObjectRef> findGenerated() {
        List<Step> generating =
                StepForms.active(plan).filter(Step.Generate.class::isInstance).toList();
        return objects.targets().namedBy(generating, from.meta()).toList();
    }

    /** Records a rotation, and tells whether its deletion is still to be done. */
    boolean begin(Step deletion) {
        List<String> requests = StepForms.flatten(plan)
                .dropWhile(step -> !step.equals(deletion))
                .filter(isNewValue)
                .map(this::hash)
                .toList();
        if (requests.isEmpty()) {
            return true;
        }
        Step.Target secret = StepTargets.observed(deletion).orElseThrow();
        String key = objects.keyOf(TOPIC, secret.key(), from);
        Optional<String> begun = objects.remembered(attempt, key, from)
                .filter(record -> requests.stream().allMatch(record::contains));
        if (begun.isEmpty()) {
            objects.memory().remember(attempt, key, secret.uid() + " " + String.join(" ", requests), from);
        }
        return begun.map(record -> record.startsWith(secret.uid() + " ")).orElse(true);
    }

    /** Forgets the rotations whose values are stored or withdrawn, and tells whether there was one. */
    boolean end() {
        boolean changed = false;
        // only those of this plan's Secrets, because another controller may be rotating its own
        for (ObjectRef secret : findGenerated()) {
            String key = objects.keyOf(TOPIC, secret.key(), from);
            if (objects.remembered(attempt, key, from)
                    .filter(record -> StepForms.flatten(plan)
                            .filter(isNewValue)
                            .map(this::hash)
                            .noneMatch(record::contains))
                    .isPresent()) {
                changed |= objects.memory().remember(attempt, key, null, from);
            }
        }
        return changed;
    }

    /** After a restore the Secret's UID tells nothing, so the request of another resource is another one. */
    private String hash(Step value) {
        var remember = (Step.Remember) value;
        return Remembered.hash(new JsonPrimitive(from.meta().uid() + " " + remember.key() + "=" + remember.value()));
    }
}
