package io.operatorlib.internal.engine.inference;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.markers.FinalizerRelease;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.kube.Remembered;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells which steps of one plan are the cleanup of its resource.
 *
 * <p><b>Flow.</b> A step of a deleted resource is cleanup if the plan without the deletion lacks it, or has it in one more waiting
 * part. A step that waits in both plans is in doubt if it has the form of a cleanup, because {@code when(deleting && ready, …)} and
 * {@code when(ready, …)} give the same plans.
 *
 * <p><b>Limits.</b> No deletion is ever pretended: a reconciler that is not pure would clean up a live resource.
 */
final class Cleanup {
    private final StepTargets targets;
    private final StepEvidence evidence;
    private final Snapshot<?, ?> from;
    private final List<Step> plan;
    private final Supplier<Map<String, Integer>> waits;
    private final Supplier<Map<String, Integer>> ordinaryWaits;
    private final Supplier<Set<Step>> candidates;

    Cleanup(
            StepTargets targets,
            StepEvidence evidence,
            Snapshot<?, ?> from,
            List<Step> plan,
            Supplier<List<Step>> withoutDeletion) {
        this.targets = targets;
        this.evidence = evidence;
        this.from = from;
        this.plan = plan;
        this.waits = Suppliers.memoize(() -> StepForms.countWaits(targets, plan));
        this.ordinaryWaits = Suppliers.memoize(() -> StepForms.countWaits(targets, withoutDeletion.get()));
        this.candidates = Suppliers.memoize(() -> {
            Set<Step> found = Sets.newIdentityHashSet();
            findCandidates(plan, false, found);
            return found;
        });
    }

    /** Tells whether a step of a deleted resource is planned for the deletion. */
    boolean includes(Step step) {
        String name = StepForms.identify(targets, step);
        Integer otherwise = ordinaryWaits.get().get(name);
        return otherwise == null || otherwise > waits.get().getOrDefault(name, 0);
    }

    /** Like {@link #includes}, for a step that waits. The Job that a rollout keeps during a replacement goes with its deletion. */
    boolean includesWaiting(Step step) {
        return includes(findReplacement(step).orElse(step));
    }

    /** Tells whether a waiting step of a deleted resource may wait for the deletion and for something else. */
    boolean mayInclude(Step step) {
        String name = StepForms.identify(targets, step);
        int depth = waits.get().getOrDefault(name, 0);
        return depth > 0 && depth == ordinaryWaits.get().getOrDefault(name, 0) && isCandidate(step);
    }

    /** Tells whether a step that is certainly cleanup comes before this one. */
    boolean beginsBefore(Step step) {
        return StepForms.flatten(plan).takeWhile(each -> !each.equals(step)).anyMatch(this::includesWaiting);
    }

    /** Tells whether the plan has a step that is certainly cleanup. */
    boolean exists() {
        return StepForms.flatten(plan).anyMatch(this::includesWaiting);
    }

    /** Tells whether a waiting step has the form of a cleanup: its effect outlasts the resource, and its part builds no application. */
    boolean isCandidate(Step step) {
        return candidates.get().contains(step);
    }

    private void findCandidates(List<Step> steps, boolean possible, Set<Step> found) {
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            if (step instanceof Step.Independent part) {
                findCandidates(part.steps(), possible, found);
            } else if (step instanceof Step.Waiting part) {
                findCandidates(part.steps(), StepForms.flatten(part.steps()).noneMatch(this::builds), found);
            } else if (possible
                    && (StepForms.performs(step)
                            ? findRecord(steps.subList(i, steps.size())).isEmpty() || releasesWithoutCleanup()
                            : findReplacement(step).isEmpty() && evidence.outlastsResource(step))) {
                found.add(step);
            }
        }
    }

    /** An action that is remembered usually sets something up, unless the finalizer has no other purpose. */
    private boolean releasesWithoutCleanup() {
        return from.meta().deleting()
                && hasRelease(plan)
                && StepForms.flatten(plan)
                        .noneMatch(step -> FinalizerRelease.of(step).isEmpty() && includesWaiting(step));
    }

    static boolean deletesOtherThanJob(Step step) {
        return (step instanceof Step.Delete || step instanceof Step.DeleteWithPropagation)
                && !StepTargets.observed(step).orElseThrow().type().equals(V1Job.class);
    }

    static boolean deletesSecret(Step step) {
        return step instanceof Step.Delete delete && delete.target().type().equals(V1Secret.class);
    }

    /** A cleanup may stop a workload, but then another step of the plan runs it. */
    private boolean builds(Step step) {
        return step instanceof Step.Generate
                || targets.wantedBy(List.of(step), from.meta())
                        .anyMatch(object -> object.kind().group().equals("apps")
                                && targets.wantedBy(StepForms.flatten(plan).toList(), from.meta())
                                                .filter(object::equals)
                                                .count()
                                        == 1);
    }

    private Optional<Step> findReplacement(Step step) {
        if (!(step instanceof Step.Keep)) {
            return Optional.empty();
        }
        List<ObjectRef> kept = targets.namedBy(List.of(step), from.meta()).toList();
        return StepForms.flatten(plan)
                .filter(other -> StepForms.replacesJob(other)
                        && targets.namedBy(List.of(other), from.meta()).anyMatch(kept::contains))
                .findFirst();
    }

    /** The value that directly follows the actions or the rotation with which these steps begin. */
    static Optional<Step> findRecord(List<Step> steps) {
        return steps.stream()
                .dropWhile(step -> StepForms.performs(step) || deletesSecret(step) || step instanceof Step.Generate)
                .findFirst()
                .filter(next -> next instanceof Step.Remember remember
                        && remember.value() != null
                        && !Remembered.isAboutChild(remember.key()));
    }

    /** Like {@link #findRecord}, but children may be written between the actions and the value. */
    static Optional<Step> findLaterRecord(List<Step> steps) {
        return findRecord(steps.stream()
                .filter(step -> !(StepTargets.applied(step).isPresent()
                        || step instanceof Step.Create
                        || step instanceof Step.Keep
                        || step instanceof Step.Patch
                        || (step instanceof Step.Remember value && Remembered.isAboutChild(value.key()))))
                .toList());
    }

    /** Tells whether one of these steps is a release, whether it is carried out or waits. */
    static boolean hasRelease(List<Step> steps) {
        return StepForms.flatten(steps)
                .anyMatch(step -> FinalizerRelease.of(step).isPresent());
    }
}
