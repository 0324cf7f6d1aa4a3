package io.operatorlib.etcd;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.internal.steps.Step;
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

    record Patch(Class<?> type, String name, String uid, Map<String, ?> patch) implements Planned {}

    record Delete(Class<?> type, String name, String uid) implements Planned {}

    record Run(ExternalAction action) implements Planned {}

    /** A step that no test takes apart, such as a wait. */
    record Other(String description) implements Planned {}

    /** The steps of a plan and of its independent parts, in the order in which they were stated. */
    static List<Planned> steps(Plan<?> plan) {
        return ValueInternals.stepsOf(plan).stream().flatMap(Planned::flatten).toList();
    }

    private static Stream<Planned> flatten(Step step) {
        if (step instanceof Step.Report) {
            return Stream.empty();
        }
        return step instanceof Step.Independent || step instanceof Step.Together
                ? step.parts().stream().flatMap(Planned::flatten)
                : Stream.of(convert(step));
    }

    private static Planned convert(Step step) {
        if (step instanceof Step.Create create) {
            return new Create(create.object());
        }
        if (step instanceof Step.DryRun trial) {
            return new DryRun(trial.object());
        }
        if (step instanceof Step.Apply apply) {
            return new Apply(apply.object());
        }
        if (step instanceof Step.Patch patch) {
            var target = patch.target();
            return new Patch(target.type(), target.key().name(), target.uid(), patch.patch());
        }
        if (step instanceof Step.Delete delete) {
            var target = delete.target();
            return new Delete(target.type(), target.key().name(), target.uid());
        }
        return step instanceof Step.Perform perform ? new Run(perform.action()) : new Other(step.toString());
    }
}
