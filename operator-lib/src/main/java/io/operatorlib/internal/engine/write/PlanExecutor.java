package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.KindNotServedException;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Carries out a plan.
 *
 * <p><b>Flow.</b> Add missing finalizers → the steps in order → if the resource is being deleted, remove the finalizers
 * that the plan no longer names. The first failure ends it, with one exception: if the API server does not serve the kind
 * of an object, or if the object is {@linkplain UnstableObjects held back}, further objects are created and applied before it ends.
 * A failure among {@linkplain Step.Independent independent} steps ends only those.
 *
 * <p><b>Guarantees.</b> A finalizer is stored before the first effect that it must undo, and is removed after the last
 * one. Permission to write is checked before each step. Only finalizers that the controller declares are changed.
 * Writes of an action have the same guarantees: see {@link RunningAction}.
 */
public final class PlanExecutor<S, T> {
    private static final String FINALIZERS = "Finalizers";

    private final Controller<S, T> controller;
    private final StepRunner<S, T> runner;
    private final Writer writer;
    private final ActionListener listener;
    private final Scheduler scheduler;

    public PlanExecutor(
            Controller<S, T> controller,
            StepRunner<S, T> runner,
            Writer writer,
            ActionListener listener,
            Scheduler scheduler) {
        this.controller = controller;
        this.runner = runner;
        this.writer = writer;
        this.listener = listener;
        this.scheduler = scheduler;
    }

    /**
     * Learns when external actions begin and end: external state that was observed before the end is out of date. Decides
     * when an action may be repeated.
     */
    public interface ActionListener {
        /**
         * How long an action still has to wait, because the same one has succeeded before and its effect may show late;
         * zero if it may run now.
         */
        Duration untilRepeat(ResourceKey key, PlannedAction action);

        void actionBegins(ResourceKey key);

        void actionEnds(ResourceKey key);

        /**
         * Called after the end of an action that has succeeded.
         *
         * @param plan all actions of the plan
         */
        void actionDone(ResourceKey key, PlannedAction action, List<PlannedAction> plan);
    }

    /**
     * An external action of a plan.
     *
     * @param number counts equal actions of the same plan
     * @param deleting whether the resource is being deleted: an action that cleans up is never taken for an earlier one
     */
    public record PlannedAction(ExternalAction action, int number, boolean deleting) {
        private static List<PlannedAction> in(Plan<?> plan, boolean deleting) {
            var counts = new HashMap<ExternalAction, Integer>();
            return active(plan.steps())
                    .filter(Step.Perform.class::isInstance)
                    .map(step -> DeprecatedTypes.actionOf((Step.Perform) step))
                    .map(action -> new PlannedAction(action, counts.merge(action, 1, Integer::sum), deleting))
                    .toList();
        }
    }

    /** Carries out a plan; the result says how far it came. */
    public ReconcileResult execute(ReconcileAttempt attempt, Snapshot<S, T> from, Plan<T> plan)
            throws InterruptedException {
        return new Execution(attempt, from, plan).result();
    }

    /** The steps that can have an effect, in order. */
    private static Stream<Step> active(List<Step> steps) {
        return steps.stream()
                .filter(step -> !isPassive(step))
                .flatMap(step -> step instanceof Step.Independent group ? active(group.steps()) : Stream.of(step));
    }

    private static boolean isPassive(Step step) {
        return step instanceof Step.Keep || step instanceof Step.Waiting;
    }

    /** The first step that was skipped. If that was for its kind, the exception names all kinds that are not served. */
    private record Skipped(String step, Exception why) {
        static boolean isReason(Exception why) {
            return why instanceof KindNotServedException
                    || (why instanceof StepRefusedException refused && refused.heldBack());
        }

        static Skipped and(Optional<Skipped> before, String step, Exception why) {
            return before.map(first -> first.why() instanceof KindNotServedException kinds
                                    && why instanceof KindNotServedException more
                            ? new Skipped(first.step(), kinds.and(more))
                            : first)
                    .orElseGet(() -> new Skipped(step, why));
        }
    }

    /** Tells whether a step can be carried out although objects before it are missing: it takes nothing away. */
    private static boolean adds(Step step) {
        return step instanceof Step.Create
                || step instanceof Step.Apply
                || step instanceof Step.Generate
                || (step instanceof Step.ApplyWorkload workload && !workload.replaceable());
    }

    /** One run through a plan. */
    private final class Execution {
        private final ReconcileAttempt attempt;
        private final Snapshot<S, T> from;
        private final Plan<T> plan;
        private final List<PlannedAction> actions;
        private final Map<ExternalAction, Integer> begun = new HashMap<>();
        private final List<String> effects = new ArrayList<>();
        private final List<Failure> failures = new ArrayList<>();

        Execution(ReconcileAttempt attempt, Snapshot<S, T> from, Plan<T> plan) {
            this.attempt = attempt;
            this.from = from;
            this.plan = plan;
            this.actions = PlannedAction.in(plan, from.meta().deleting());
        }

        ReconcileResult result() throws InterruptedException {
            var planned = active(plan.steps()).map(runner.targets()::describe).toList();
            return new ReconcileResult(end(), Optional.of(from.meta()), planned, effects);
        }

        private End end() throws InterruptedException {
            try {
                if (addFinalizers(attempt, from, plan)) {
                    effects.add(FINALIZERS);
                }
                runInOrder(plan.steps(), false);
                if (failures.isEmpty() && removeFinalizers(attempt, from, plan)) {
                    effects.add(FINALIZERS);
                }
            } catch (StaleObservationException | LeadershipLostException e) {
                return new End.Stale(String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                failed(FINALIZERS, e);
            }
            if (failures.isEmpty()) {
                return new End.Done(plan.requeueAfter(), attempt.repeatAfter());
            }
            return new End.Failed(Failure.first(failures));
        }

        /** @param afterSkipped whether a step before these was skipped */
        private void runInOrder(List<Step> steps, boolean afterSkipped) throws InterruptedException {
            Optional<Skipped> skipped = Optional.empty();
            for (Step step : steps) {
                boolean onlyAdding = afterSkipped || skipped.isPresent();
                if (step instanceof Step.Independent group) {
                    runInOrder(group.steps(), onlyAdding);
                } else if (!isPassive(step)) {
                    if (onlyAdding && !adds(step)) {
                        break;
                    }
                    String name = runner.targets().describe(step);
                    try {
                        run(step, name);
                    } catch (InterruptedException | StaleObservationException | LeadershipLostException e) {
                        throw e;
                    } catch (Exception e) {
                        if (!Skipped.isReason(e)) {
                            failed(name, e);
                            return;
                        }
                        skipped = Optional.of(Skipped.and(skipped, name, e));
                    }
                }
            }
            skipped.ifPresent(first -> failed(first.step(), first.why()));
        }

        private void run(Step step, String name) throws Exception {
            attempt.begin(name);
            attempt.checkMayWrite();
            if (step instanceof Step.Perform action ? perform(action) : runner.run(attempt, step, plan.steps(), from)) {
                effects.add(name);
            }
        }

        /** Runs an action, unless it has succeeded already and only its effect does not show yet. */
        private boolean perform(Step.Perform step) throws Exception {
            ExternalAction external = DeprecatedTypes.actionOf(step);
            var action = new PlannedAction(
                    external,
                    begun.merge(external, 1, Integer::sum),
                    from.meta().deleting());
            Duration wait = listener.untilRepeat(from.key(), action);
            if (!wait.isZero()) {
                attempt.repeatAfter(wait);
                return false;
            }
            listener.actionBegins(from.key());
            try {
                runner.run(attempt, step, plan.steps(), from);
            } finally {
                listener.actionEnds(from.key());
            }
            listener.actionDone(from.key(), action, actions);
            return true;
        }

        private void failed(String step, Exception why) {
            scheduler.caught(step + " for " + attempt.key(), why);
            failures.add(Failure.of(step, why));
        }
    }

    private boolean addFinalizers(ReconcileAttempt attempt, Snapshot<S, T> from, Plan<T> plan) {
        for (String name : plan.finalizers()) {
            if (!controller.finalizers().contains(name)) {
                throw new IllegalArgumentException("the controller of " + controller.kind()
                        + " does not declare the finalizer " + name + ": add .finalizer(...)");
            }
        }
        if (from.meta().deleting() || from.meta().finalizers().containsAll(plan.finalizers())) {
            return false;
        }
        var all = new LinkedHashSet<>(from.meta().finalizers());
        all.addAll(plan.finalizers());
        writeFinalizers(attempt, from, all);
        return true;
    }

    private boolean removeFinalizers(ReconcileAttempt attempt, Snapshot<S, T> from, Plan<T> plan) {
        Set<String> kept = keptFinalizers(from, plan);
        if (!from.meta().deleting() || kept.size() == from.meta().finalizers().size()) {
            return false;
        }
        writeFinalizers(attempt, from, kept);
        return true;
    }

    /** Tells whether the plan removes the last finalizer, after which the resource no longer exists. */
    public boolean releases(Snapshot<S, T> from, Plan<T> plan) {
        return from.meta().deleting()
                && !from.meta().finalizers().isEmpty()
                && keptFinalizers(from, plan).isEmpty();
    }

    private Set<String> keptFinalizers(Snapshot<S, T> from, Plan<T> plan) {
        var kept = new LinkedHashSet<>(from.meta().finalizers());
        kept.removeIf(name ->
                controller.finalizers().contains(name) && !plan.finalizers().contains(name));
        return kept;
    }

    private void writeFinalizers(ReconcileAttempt attempt, Snapshot<S, T> from, Set<String> finalizers) {
        // a merge patch replaces the whole list, so it must be the list that was read
        var meta = new JsonObject();
        meta.addProperty("uid", from.meta().uid());
        meta.addProperty("resourceVersion", from.meta().resourceVersion());
        meta.add("finalizers", Json.array(finalizers));
        var patch = new JsonObject();
        patch.add("metadata", meta);
        var target = new ObjectRef(KindRef.of(controller.kind()), from.key());
        try {
            writer.mergePatch(attempt, target, patch);
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                // the cache is stale: until it has caught up, the same plan would be made and carried out again at once
                writer.unknown(attempt, target);
                throw new StaleObservationException(e.status());
            }
            throw e;
        }
    }
}
