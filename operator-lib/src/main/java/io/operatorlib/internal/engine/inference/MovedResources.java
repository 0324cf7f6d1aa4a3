package io.operatorlib.internal.engine.inference;

import io.operatorlib.internal.compat.FormerBehavior;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.plan.PlanRun;
import io.operatorlib.internal.engine.records.Memory;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Remembered;
import io.operatorlib.internal.kube.RememberedValues;
import java.util.List;
import java.util.stream.Collectors;

/** Tells a resource that was restored into another namespace, whose records of children hold, from a copy of its manifest. */
final class MovedResources {
    private MovedResources() {}

    /** Throws {@link StepRefusedException} if nothing tells which of the two has happened. */
    static void check(PlanRun<?, ?> run) {
        Snapshot<?, ?> from = run.from();
        Memory memory = run.objects().memory();
        RememberedValues known = RememberedValues.of(from.object());
        if (from.meta().deleting() || known.writtenFor().equals(from.key())) {
            return;
        }
        String namespace = from.key().namespace();
        List<String> aboutChildren = known.values().keySet().stream()
                .filter(Remembered::isAboutChild)
                .toList();
        if (aboutChildren.isEmpty()
                || Json.text(from.object(), "metadata", "annotations", RememberedValues.RESTORED_INTO)
                        .equals(namespace)
                || run.pruner().hasStrays(from.key())
                || memory.hasRestoredManagers(from)) {
            return;
        }
        if (run.objects().writer().rules().keeps(FormerBehavior.COPIES_START_AFRESH)) {
            memory.forget(run.attempt(), aboutChildren, from);
            throw new StaleObservationException("the plan was made with the values of another namespace");
        }
        throw new StepRefusedException(
                StepRefusedException.MOVED,
                "the resource remembers its children in the namespace "
                        + known.writtenFor().namespace()
                        + ". If their data was restored here, annotate it with " + RememberedValues.RESTORED_INTO + "="
                        + namespace + ". For a fresh start, remove the annotations "
                        + aboutChildren.stream().map(Remembered::annotation).collect(Collectors.joining(", ")));
    }
}
