package io.operatorlib.etcd;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.engine.markers.DryRunCreation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One step of a plan, for the tests that need more than {@link io.operatorlib.testing.PlannedSteps} shows: the content of a patch, and
 * the order across kinds. It is the only test code that knows how the library stores a plan.
 */
public sealed interface Planned {
    record Create(KubernetesObject object) implements Planned {}

    record DryRun(KubernetesObject object) implements Planned {}

    record Apply(KubernetesObject object) implements Planned {}

    record Patch(String name, String uid, Map<String, ?> patch) implements Planned {}

    record Delete(String name, String uid) implements Planned {}

    record Run(ExternalAction action) implements Planned {}

    /** A step that no test takes apart, such as a wait. */
    record Other(String description) implements Planned {}

    /** The steps of a plan and of its independent parts, in the order in which they were stated. */
    static List<Planned> steps(Plan<?> plan) {
        return plan.steps().stream().flatMap(Planned::flatten).toList();
    }

    private static Stream<Planned> flatten(Step step) {
        return step instanceof Step.Independent part
                ? part.steps().stream().flatMap(Planned::flatten)
                : Stream.of(convert(step));
    }

    private static Planned convert(Step step) {
        if (DryRunCreation.of(step).isPresent()) {
            return new DryRun(DryRunCreation.of(step).orElseThrow());
        }
        if (step instanceof Step.Create create) {
            return new Create(create.object());
        }
        if (step instanceof Step.Apply apply) {
            return new Apply(apply.object());
        }
        if (step instanceof Step.Patch patch) {
            return new Patch(patch.target().key().name(), patch.target().uid(), patch.patch());
        }
        if (step instanceof Step.Delete delete) {
            return new Delete(delete.target().key().name(), delete.target().uid());
        }
        return step instanceof Step.Perform perform ? new Run((ExternalAction) perform.act()) : new Other(step.toString());
    }
}
