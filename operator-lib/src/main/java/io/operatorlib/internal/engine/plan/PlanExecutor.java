package io.operatorlib.internal.engine.plan;

import com.google.common.base.Suppliers;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.FinalizerRelease;
import io.operatorlib.internal.engine.attempt.KindNotServedException;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.plan.StepLedger.State;
import io.operatorlib.internal.engine.write.StepRunner;
import io.operatorlib.internal.engine.write.StepTargets;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Remembered;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Carries out a plan.
 *
 * <p><b>Flow.</b> Add missing finalizers → the steps in order → repair the remembered values → if the resource is being deleted,
 * remove the finalizers that the plan ends. A failed step ends its sequence, which may be an {@linkplain Step.Independent
 * independent} part. After a step that is only held back, further objects are still created and applied.
 *
 * <p><b>Guarantees.</b> What cannot be taken back passes the {@link StepLedger}. A finalizer is stored before the first effect that it
 * must undo, and is removed after the last one. Permission to write is checked before each step. Writes of an action have the same
 * guarantees: see {@code RunningAction}.
 */
public final class PlanExecutor<S, T> {
    private static final String FINALIZERS = "Finalizers";
    private static final String MEMORY = "Remembered values";

    private final StepRunner<S, T> runner;
    private final Pruner pruner;
    private final RecordedJobs jobs;
    private final Finalizers finalizers;
    private final ActionListener listener;
    private final Scheduler scheduler;

    /** The actions that have succeeded in a plan that has not ended well, with the values that were to record them. */
    private final Map<ResourceKey, Map<PlannedAction, List<Step>>> unrecorded = new ConcurrentHashMap<>();

    /** @param explicit see {@link io.operatorlib.ControllerOptions#explicitRemoval} */
    public PlanExecutor(
            Controller<S, T> controller,
            StepRunner<S, T> runner,
            Writer writer,
            ActionListener listener,
            Scheduler scheduler,
            boolean explicit) {
        this.runner = runner;
        this.pruner = new Pruner(controller, runner, runner.caches(), writer, explicit);
        this.finalizers = new Finalizers(controller, writer, explicit);
        this.jobs = new RecordedJobs(runner, writer);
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
            return StepTargets.active(plan.steps())
                    .filter(StepTargets::performs)
                    .map(step -> DeprecatedTypes.actionOf((Step.Perform) step))
                    .map(action -> new PlannedAction(action, counts.merge(action, 1, Integer::sum), deleting))
                    .toList();
        }
    }

    /**
     * Carries out a plan; the result says how far it came.
     *
     * @param ordinary the steps that the reconciler would plan if the resource were not being deleted. These lapse with the resource,
     *     whereas all others are its cleanup
     */
    public ReconcileResult execute(
            ReconcileAttempt attempt, Snapshot<S, T> from, Plan<T> plan, Supplier<List<Step>> ordinary)
            throws InterruptedException {
        var groups = new ConcurrentApplies(attempt, runner.targets(), scheduler);
        var undeleted = Suppliers.memoize(() -> groups.takeGroups(ordinary.get()));
        return new Execution(attempt, from, groups.takeGroups(plan), undeleted, groups).result();
    }

    /** Tells whether the plan removes the last finalizer, after which the resource no longer exists. */
    public boolean releases(Snapshot<S, T> from, Plan<T> plan) {
        List<String> ending = finalizers.ending(from.meta(), plan);
        return !ending.isEmpty() && ending.containsAll(from.meta().finalizers());
    }

    /** Forgets a resource that no longer exists. */
    public void forget(ResourceKey key) {
        unrecorded.remove(key);
        pruner.forget(key);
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
                || (step instanceof Step.Remember remember && Remembered.isAboutChild(remember.key()))
                || step instanceof Step.Apply
                || step instanceof Step.Generate
                || (step instanceof Step.ApplyWorkload workload && !workload.replaceable());
    }

    /** One run through a plan. */
    private final class Execution {
        private final ReconcileAttempt attempt;
        private final Snapshot<S, T> from;
        private final Plan<T> plan;
        private final Supplier<List<Step>> ordinary;
        private final ConcurrentApplies groups;
        private final StepEvidence evidence;
        private final Cleanup cleanup;
        private final Rotations rotations;
        private final List<PlannedAction> actions;
        private final Set<KindRef> pruned;
        private final Map<PlannedAction, List<Step>> succeeded;
        private final Map<ExternalAction, Integer> begun = new HashMap<>();
        private final List<String> effects = new ArrayList<>();
        private final List<Failure> failures = new ArrayList<>();
        private final List<Failure> independentFailures = new ArrayList<>();

        /** Whether an object is missing that the successor of a replaced workload may need. */
        private boolean objectHeldBack;

        Execution(
                ReconcileAttempt attempt,
                Snapshot<S, T> from,
                Plan<T> plan,
                Supplier<List<Step>> ordinary,
                ConcurrentApplies groups) {
            this.groups = groups;
            this.attempt = attempt;
            this.from = from;
            this.plan = plan;
            this.ordinary = ordinary;
            this.evidence = new StepEvidence(runner, attempt, from);
            this.cleanup = new Cleanup(runner.targets(), evidence, from, plan.steps(), ordinary);
            this.rotations = new Rotations(runner, attempt, from, plan.steps(), this::isNewValue);
            this.actions = PlannedAction.in(plan, from.meta().deleting());
            this.pruned = pruner.prunedBy(StepTargets.flatten(plan.steps()));
            this.succeeded = new HashMap<>(unrecorded.getOrDefault(from.key(), Map.of()));
        }

        ReconcileResult result() throws InterruptedException {
            var planned = StepTargets.active(plan.steps())
                    .map(runner.targets()::describe)
                    .toList();
            End end = end();
            succeeded.keySet().retainAll(actions);
            succeeded.values().removeIf(values -> values.stream().noneMatch(this::isNewValue));
            unrecorded.compute(from.key(), (key, before) -> succeeded.isEmpty() ? null : succeeded);
            return new ReconcileResult(end, Optional.of(from.meta()), planned, effects);
        }

        private End end() throws InterruptedException {
            var ledger = new StepLedger(from.gaps(), runner.targets(), runner.warnings());
            pruner.announce(plan.steps(), from.meta());
            try {
                if (tries(MEMORY, this::checkRestore)
                        && tries(FINALIZERS, () -> finalizers.add(attempt, from.meta(), plan))) {
                    runInOrder(plan.steps(), ledger, List.of(), false);
                    tries(MEMORY, () -> rotations.end() || runner.memory().repair(attempt, from));
                }
                if (failures.isEmpty()) {
                    tries(FINALIZERS, () -> release(ledger));
                }
            } catch (StaleObservationException | LeadershipLostException e) {
                return new End.Stale(String.valueOf(e.getMessage()));
            }
            if (failures.isEmpty() && attempt.isPruningPostponed()) {
                return new End.Stale("a generated Secret is not observed yet");
            }
            return failures.isEmpty()
                    ? new End.Done(plan.requeueAfter(), attempt.repeatAfter())
                    : new End.Failed(
                            Failure.first(failures), plan.requeueAfter().filter(any -> keepsTimer()));
        }

        /** The rest of a plan goes on after independent failures, and so does its timer, unless the server has asked for a pause. */
        private boolean keepsTimer() {
            return independentFailures.containsAll(failures)
                    && failures.stream()
                            .allMatch(failure ->
                                    failure.terminal() || failure.atLeast().isZero());
        }

        private boolean release(StepLedger ledger) {
            if (from.meta().deleting()) {
                evidence.findRunningCleanupJobs()
                        .forEach(job -> ledger.add("Create Job " + job.key().name(), State.RUNNING));
            }
            return finalizers.remove(attempt, from.meta(), plan, ledger);
        }

        private boolean checkRestore() {
            if (finalizers.held(from.meta()).findAny().isPresent()) {
                runner.secrets().showRestored(attempt, ordinary, from);
            }
            runner.memory().checkNamespace(attempt, from, () -> pruner.hasStrays(from.key()));
            return false;
        }

        /** Does a part of the library's own work, which tells whether it has changed something. Tells whether it succeeded. */
        private boolean tries(String name, BooleanSupplier work) {
            attempt.announce(name);
            try {
                if (work.getAsBoolean()) {
                    effects.add(name);
                }
                return true;
            } catch (StaleObservationException | LeadershipLostException e) {
                throw e;
            } catch (RuntimeException e) {
                failed(name, e);
                return false;
            }
        }

        /**
         * Runs one sequence.
         *
         * @param outerValues the new values that the enclosing sequences remember
         * @param afterSkipped whether a step before these was held back
         */
        private void runInOrder(List<Step> steps, StepLedger ledger, List<Step> outerValues, boolean afterSkipped)
                throws InterruptedException {
            List<Step> ownValues = steps.stream().filter(this::isNewValue).toList();
            List<Step> values =
                    Stream.concat(outerValues.stream(), ownValues.stream()).toList();
            Optional<Skipped> skipped = Optional.empty();
            for (int i = 0; i < steps.size(); i++) {
                Step step = steps.get(i);
                boolean onlyAdding = afterSkipped || skipped.isPresent();
                if (step instanceof Step.Independent part) {
                    int before = failures.size();
                    runInOrder(part.steps(), ledger.beginPart(), values, onlyAdding);
                    independentFailures.addAll(failures.subList(before, failures.size()));
                    if (failures.size() > before && WaitingParts.hasUnrecordedAction(part.steps())) {
                        ledger.addFailedAction(failures.get(before).step());
                    }
                    continue;
                }
                if (step instanceof Step.Waiting part) {
                    new WaitingParts<>(runner, finalizers, attempt, from, plan, cleanup, evidence, this::isNewValue)
                            .add(part, ledger);
                    continue;
                }
                String name = runner.targets().describe(step);
                List<Step> rest = steps.subList(i, steps.size());
                if (onlyAdding
                        && !adds(step)
                        && !(step instanceof Step.Keep)
                        && !(step instanceof Step.ApplyWorkload && !objectHeldBack)) {
                    ledger.add(name, State.SKIPPED, rest);
                    break;
                }
                try {
                    if (isAction(step) && ownValues.stream().anyMatch(this::isNewValue)) {
                        ledger.checkRememberedAction();
                    }
                    if (!from.meta().deleting()) { // a cleanup judges each step by those before it
                        effects.addAll(groups.sendNext(rest, this::prepare));
                    }
                    run(step, name, ledger, values);
                    jobs.mark(attempt, step, values, from);
                } catch (InterruptedException | StaleObservationException | LeadershipLostException e) {
                    throw e;
                } catch (Exception e) {
                    if (!Skipped.isReason(e)) {
                        groups.dropResults();
                        ledger.addFailure(Failure.of(name, e), rest);
                        failed(name, e);
                        return;
                    }
                    ledger.add(
                            name,
                            e instanceof KindNotServedException ? State.NOT_SERVED : State.WAITING,
                            List.of(step));
                    if (step instanceof Step.Prune) {
                        failed(name, e); // a child that stays for now keeps no later step from running
                    } else {
                        objectHeldBack |= !(step instanceof Step.Remember || StepTargets.performs(step));
                        skipped = Optional.of(Skipped.and(skipped, name, e));
                    }
                }
            }
            skipped.ifPresent(first -> failed(first.step(), first.why()));
        }

        private Optional<BooleanSupplier> prepare(Step.Apply step) {
            pruner.track(attempt, step.object(), pruned, from);
            return runner.prepareApply(attempt, step, plan.steps(), from);
        }

        /** The rotation of a generated Secret counts as an action, because each repetition would change the values again. */
        private boolean isAction(Step step) {
            return StepTargets.performs(step) || rotations.isRotation(step);
        }

        /** The library's own values state what it has observed of a child, so they depend on no step. */
        private boolean isNewValue(Step step) {
            return step instanceof Step.Remember remember
                    && !Remembered.isAboutChild(remember.key())
                    && !runner.remembered(attempt, remember.key(), from).equals(Optional.ofNullable(remember.value()));
        }

        private boolean isCleanup(Step step) {
            return finalizers.held(from.meta()).findAny().isPresent() && cleanup.includes(step);
        }

        private void run(Step step, String name, StepLedger ledger, List<Step> values) throws Exception {
            if (FinalizerRelease.of(step).isPresent()) {
                return;
            }
            if (!(step instanceof Step.Keep) && !groups.takeResult()) {
                attempt.begin(name);
                attempt.checkMayWrite();
                try {
                    if (change(step, ledger, values)) {
                        effects.add(name);
                    }
                } catch (StepRefusedException e) {
                    if (step instanceof Step.Remember
                            && e.heldBack()
                            && from.meta().deleting()
                            && !isCleanup(step)) {
                        return; // the value lapses with the resource, and must not stop the cleanup
                    }
                    if (!e.reason().equals(StepRefusedException.DELETING)) {
                        throw e;
                    }
                    // the children go anyway, so no step depends on this one; but the reconciler may be waiting for it
                    if (finalizers.areKept(from.meta(), plan)) {
                        failed(name, e);
                    }
                    return;
                }
            }
            if (isAction(step)) {
                ledger.addDoneAction(name);
            } else if (from.meta().deleting() && evidence.hasUnfinishedJob(step) && isCleanup(step)) {
                ledger.add(name, State.RUNNING);
            } else if (!from.meta().deleting() && StepTargets.replacesJob(step)) {
                ledger.add(name, State.WAITING);
            } else {
                ledger.add(name, State.DONE);
            }
        }

        /** Carries out a step, and tells whether it changed something. */
        private boolean change(Step step, StepLedger ledger, List<Step> values) throws Exception {
            if (StepTargets.performs(step) || Cleanup.deletesOtherThanJob(step)) {
                ledger.checkNoJobRuns();
            }
            if (step instanceof Step.Perform action && StepTargets.performs(step)) {
                return perform(action, values);
            }
            if (step instanceof Step.Prune prune) {
                return pruner.prune(
                        attempt,
                        prune,
                        plan.steps(),
                        from,
                        ledger,
                        why -> failed(runner.targets().describe(step), why));
            }
            if (rotations.isRotation(step) && !from.meta().deleting()) {
                if (!rotations.begin(step)) {
                    return false;
                }
                runner.secrets()
                        .checkSuccessor(
                                attempt,
                                StepTargets.observed(step).orElseThrow().key(),
                                plan.steps(),
                                from);
            }
            if (step instanceof Step.Remember value && isNewValue(step)) {
                // A first value is stored at once: a new resource must not take a retained Secret for one that is due
                if (!ledger.hasDoneAction()
                        && runner.remembered(attempt, value.key(), from).isPresent()) {
                    attempt.checkChildrenSeen();
                }
                ledger.checkRemember();
            }
            StepTargets.applied(step).ifPresent(child -> pruner.track(attempt, child, pruned, from));
            return runner.run(
                    attempt,
                    step,
                    plan.steps(),
                    from.meta().deleting() ? from.withCleanup(() -> isCleanup(step)) : from);
        }

        /**
         * Runs an action, unless it has succeeded already and only its effect does not show yet. New values make it another request
         * than the equal action before.
         */
        private boolean perform(Step.Perform step, List<Step> values) throws Exception {
            ExternalAction external = DeprecatedTypes.actionOf(step);
            var action = new PlannedAction(
                    external,
                    begun.merge(external, 1, Integer::sum),
                    from.meta().deleting());
            boolean repeats = succeeded.getOrDefault(action, List.of()).containsAll(values);
            Duration wait = repeats ? listener.untilRepeat(from.key(), action) : Duration.ZERO;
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
            succeeded.put(action, values);
            listener.actionDone(from.key(), action, actions);
            return true;
        }

        private void failed(String step, Exception why) {
            scheduler.caught(step + " for " + attempt.key(), why);
            failures.add(finalizers.explain(from.meta(), step, why));
        }
    }
}
