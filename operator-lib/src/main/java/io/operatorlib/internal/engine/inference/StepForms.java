package io.operatorlib.internal.engine.inference;

import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.markers.ApplyGroup;
import io.operatorlib.internal.engine.markers.DryRunCreation;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.pods.Revision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Questions about the form of nested steps, from which the other classes of this package infer their purpose. */
final class StepForms {
    private StepForms() {}

    /** The steps without the markers of their groups. */
    static List<Step> removeGroups(List<Step> steps) {
        var rest = new ArrayList<Step>();
        for (Step step : steps) {
            if (step instanceof Step.Independent part) {
                rest.add(new Step.Independent(removeGroups(part.steps())));
            } else if (step instanceof Step.Waiting part) {
                rest.add(new Step.Waiting(removeGroups(part.steps())));
            } else if (ApplyGroup.of(step).isEmpty()) {
                rest.add(step);
            }
        }
        return rest;
    }

    /** The description of a step, and for a Job what it runs: the same name may serve for a last run. */
    static String identify(StepTargets targets, Step step) {
        return targets.describe(step)
                + StepTargets.object(step)
                        .filter(V1Job.class::isInstance)
                        .map(job -> job.getMetadata().getAnnotations())
                        .map(annotations -> " " + annotations.get(Revision.ANNOTATION))
                        .orElse("");
    }

    /** For each step by its {@linkplain #identify identity}, the number of waiting parts around it. */
    static Map<String, Integer> countWaits(StepTargets targets, List<Step> steps) {
        var counts = new HashMap<String, Integer>();
        for (Step step : steps) {
            if (step instanceof Step.Independent part) {
                countWaits(targets, part.steps()).forEach((name, count) -> counts.merge(name, count, Math::min));
            } else if (step instanceof Step.Waiting part) {
                countWaits(targets, part.steps()).forEach((name, count) -> counts.merge(name, count + 1, Math::min));
            } else {
                counts.put(identify(targets, step), 0);
            }
        }
        return counts;
    }

    /** The single steps in order, whether they are carried out or wait. */
    static Stream<Step> flatten(List<Step> steps) {
        return steps.stream().flatMap(step -> {
            if (step instanceof Step.Independent part) {
                return flatten(part.steps());
            }
            return step instanceof Step.Waiting part ? flatten(part.steps()) : Stream.of(step);
        });
    }

    /** The steps that can have an effect, in order. */
    static Stream<Step> active(List<Step> steps) {
        return steps.stream()
                .filter(step -> !(step instanceof Step.Keep || step instanceof Step.Waiting))
                .flatMap(step -> step instanceof Step.Independent part ? active(part.steps()) : Stream.of(step));
    }

    /** Tells whether a step runs an action. A dry run only has the form of one. */
    static boolean performs(Step step) {
        return step instanceof Step.Perform && DryRunCreation.of(step).isEmpty();
    }

    /** Tells whether a step deletes a Job as a rollout does, which creates the next one only when it is gone. */
    static boolean replacesJob(Step step) {
        return step instanceof Step.DeleteWithPropagation delete
                && delete.target().type().equals(V1Job.class);
    }
}
