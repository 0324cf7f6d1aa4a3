package io.operatorlib.internal.engine.plan;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.FinalizerRelease;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.write.StepTargets;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Stores and removes the finalizers that a controller declares. Those of others are never changed. */
final class Finalizers {
    private static final Logger LOG = Loggers.get(Finalizers.class);

    private final Controller<?, ?> controller;
    private final Writer writer;
    private final boolean explicit;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** @param explicit whether only {@link Plan#release} removes a finalizer */
    Finalizers(Controller<?, ?> controller, Writer writer, boolean explicit) {
        this.controller = controller;
        this.writer = writer;
        this.explicit = explicit;
    }

    /** Stores those that the plan needs, and tells whether one was missing. */
    boolean add(ReconcileAttempt attempt, Meta resource, Plan<?> plan) {
        for (String name : Iterables.concat(plan.finalizers(), releasedBy(plan))) {
            if (!controller.finalizers().contains(name)) {
                throw new IllegalArgumentException("the controller of " + controller.kind()
                        + " does not declare the finalizer " + name + ": add .finalizer(...)");
            }
        }
        if (resource.deleting() || resource.finalizers().containsAll(plan.finalizers())) {
            return false;
        }
        var all = new LinkedHashSet<>(resource.finalizers());
        all.addAll(plan.finalizers());
        write(attempt, resource, all);
        return true;
    }

    /** Those that are to be removed once the plan is done. */
    List<String> ending(Meta resource, Plan<?> plan) {
        return held(resource)
                .filter(name -> releasedBy(plan).contains(name)
                        || (!explicit && !plan.finalizers().contains(name)))
                .toList();
    }

    /** Tells whether the deletion of a resource still waits for this controller after the plan. */
    boolean areKept(Meta resource, Plan<?> plan) {
        return held(resource).findAny().isPresent() && ending(resource, plan).isEmpty();
    }

    /** Removes those that the plan ends, and tells whether there was one. */
    boolean remove(ReconcileAttempt attempt, Meta resource, Plan<?> plan, StepLedger ledger) {
        List<String> ending = ending(resource, plan);
        if (ending.isEmpty()) {
            held(resource)
                    .filter(name -> !plan.finalizers().contains(name))
                    .findFirst()
                    .ifPresent(name -> {
                        ledger.checkRelease();
                        throw new StepRefusedException(
                                StepRefusedException.WAITING,
                                "the finalizer " + name + " stays until a plan releases it");
                    });
            return false;
        }
        ledger.checkRelease();
        if (!explicit && !warned.getAndSet(true)) {
            LOG.warn(
                    "any plan without a finalizer removes it, also an early return: use Plan.release with"
                            + " ControllerOptions.explicitRemoval kind={}",
                    controller.kind());
        }
        var kept = new LinkedHashSet<>(resource.finalizers());
        ending.forEach(kept::remove);
        write(attempt, resource, kept);
        return true;
    }

    /** Tells whether a waiting part of a live resource's plan may be a cleanup, although it has no release. */
    boolean mayHideCleanup(Plan<?> plan) {
        return !releasedBy(plan).isEmpty()
                || (!explicit && !plan.finalizers().isEmpty() && !Cleanup.hasRelease(plan.steps()));
    }

    /** The failure of a step, with the way out if it blocks a deletion and no retry can help. */
    Failure explain(Meta resource, String step, Exception why) {
        Failure failure = Failure.of(step, why);
        String names = held(resource).collect(Collectors.joining(", "));
        if (names.isEmpty()
                || !(why instanceof ApiException refused)
                || !(failure.terminal() || refused.causedBy("NamespaceTerminating"))) {
            return failure;
        }
        String remedy = failure.terminal() ? "correct the spec, which is still possible, or " : "";
        return new Failure(
                step,
                failure.reason(),
                failure.message() + ". To finish the deletion, " + remedy + "clean up by hand and remove the finalizer "
                        + names,
                failure.atLeast());
    }

    /** The controller's finalizers for which a deletion waits. */
    Stream<String> held(Meta resource) {
        return resource.deleting()
                ? resource.finalizers().stream().filter(controller.finalizers()::contains)
                : Stream.empty();
    }

    private static List<String> releasedBy(Plan<?> plan) {
        return StepTargets.active(plan.steps())
                .flatMap(step -> FinalizerRelease.of(step).stream())
                .toList();
    }

    private void write(ReconcileAttempt attempt, Meta resource, Set<String> finalizers) {
        var target = new ObjectRef(KindRef.of(controller.kind()), resource.key());
        // the plan's own writes, such as a remembered value, are no reason to repeat its cleanup
        String version = attempt.result(target)
                .filter(written -> Json.number(0, written, "metadata", "generation") == resource.generation()
                        && Json.array(resource.finalizers()).equals(Json.at(written, "metadata", "finalizers")))
                .map(Json::resourceVersion)
                .orElse(resource.resourceVersion());
        // a merge patch replaces the whole list, so it must be the list that was read
        var meta = new JsonObject();
        meta.addProperty("uid", resource.uid());
        meta.addProperty("resourceVersion", version);
        meta.add("finalizers", Json.array(finalizers));
        try {
            writer.mergePatch(attempt, target, Json.with(new JsonObject(), "metadata", meta));
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                // until the cache has caught up, the same plan would be made and carried out again at once
                writer.unknown(attempt, target);
                throw new StaleObservationException(e.status());
            }
            throw e;
        }
    }
}
