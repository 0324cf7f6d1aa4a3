package io.operatorlib.internal.engine.plan;

import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.attempt.ActionError;
import io.operatorlib.internal.engine.attempt.MissingInput;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StepListener;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.ReferencedObjects;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.engine.steps.StepRunner;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.steps.PlanTree;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of one plan: its input, its log, and the effects that its rules can cause. It decides nothing about the order of steps.
 *
 * <p><b>Guarantees.</b> Permission to write is checked before each effect.
 */
final class PlanRun<S, T> {
    private final Services<S, T> services;
    private final ReconcileAttempt attempt;
    private final Snapshot<S, T> from;
    private final Plan<T> plan;
    private final Optional<MissingInput> missingInput;
    private final PlanTree tree;
    private final StepLog log = new StepLog();
    private final ConcurrentApplies group;
    private final Set<PlannedAction> actions;

    private final Set<KindRef> pruned;
    private final Map<PlannedAction, List<Step.Remember>> succeeded;
    private final Map<ExternalAction, Integer> begun = new HashMap<>();
    private boolean hasActed;
    private boolean hasSucceeded;
    private boolean lacksObject;
    private boolean polls;

    /** What all runs of a controller share. */
    record Services<S, T>(
            Declarations<S, T> controller,
            StepRunner<S, T> runner,
            Pruner pruner,
            ChildRecords records,
            PrunedJobs prunedJobs,
            HeldChildren held,
            Finalizers<S, T> finalizers,
            ActionListener listener,
            Scheduler scheduler,
            ExtraMemory extraMemory) {}

    /** @param unrecorded see {@link #findUnrecordedActions} */
    PlanRun(
            Services<S, T> services,
            ReconcileAttempt attempt,
            Snapshot<S, T> from,
            Plan<T> plan,
            Optional<MissingInput> missingInput,
            Map<PlannedAction, List<Step.Remember>> unrecorded) {
        this.services = services;
        this.attempt = attempt;
        this.from = from;
        this.plan = plan;
        this.missingInput = missingInput;
        this.tree = new PlanTree(ValueInternals.stepsOf(plan));
        this.group = new ConcurrentApplies(
                attempt, services.runner().objects().targets(), services.scheduler(), services.extraMemory());
        this.actions = PlannedAction.in(tree, from.meta().deleting());

        this.pruned = services.pruner().prunedBy(tree.findAll(Step.Prune.class));
        this.succeeded = new HashMap<>(unrecorded);
    }

    ReconcileAttempt attempt() {
        return attempt;
    }

    Snapshot<S, T> from() {
        return from;
    }

    Plan<T> plan() {
        return plan;
    }

    /** The end of a sentence such as "the finalizer stays", if the plan was made from a poll without an answer, or from an unreadable status. */
    Optional<String> describeMissingInput() {
        return missingInput.map(MissingInput::until);
    }

    /** Empty if the plan was made with all its input. */
    Optional<MissingInputRule> missingInputRule() {
        return missingInput.map(input -> new MissingInputRule(this, input));
    }

    PlanTree tree() {
        return tree;
    }

    StepLog log() {
        return log;
    }

    StepRunner<S, T> runner() {
        return services.runner();
    }

    ObjectWriter objects() {
        return runner().objects();
    }

    Pruner pruner() {
        return services.pruner();
    }

    ChildRecords records() {
        return services.records();
    }

    PrunedJobs prunedJobs() {
        return services.prunedJobs();
    }

    StepName name(Step step) {
        return step.name(objects().targets());
    }

    private void begin(StepName name) {
        attempt.begin(name);
        attempt.checkMayWrite();
    }

    /** Carries out a step that writes an object or a value, unless it was sent with its group. */
    void write(StepName name, Step step) throws Exception {
        if (group.takeResult()) {
            return;
        }
        begin(name);
        services.held().prepare(this, step);
        if (step instanceof Step.Apply apply) {
            prunedJobs().check(this, apply);
        } else if (step instanceof Step.Delete delete) {
            PlainJob.forgetDeleted(this, delete);
        }
        StepTargets.applied(step).ifPresent(child -> pruner().track(attempt, child, pruned, from));
        if (runner().run(attempt, step, tree.singles(), from)) {
            log.addEffect(name.text());
        }
    }

    /** Carries out several steps that store values in one write, under the name of the first. */
    void writeAtOnce(List<Step.Remember> steps) {
        StepName name = name(steps.get(0));
        var values = new LinkedHashMap<String, @Nullable String>();
        steps.forEach(step -> values.put(step.key(), step.value()));
        begin(name);
        if (objects().memory().remember(attempt, values, from)) {
            log.addEffect(name.text());
        }
    }

    /** Stores several of the library's own values in one write. A null value removes its key. */
    void remember(StepName name, Map<String, @Nullable String> changes) {
        begin(name);
        if (objects().memory().rememberAll(attempt, changes, from)) {
            log.addEffect(name.text());
        }
    }

    /** Sends applies at the same time. The next calls of {@link #write} take their results. */
    void sendTogether(Step.Together applies) throws InterruptedException {
        group.send(applies, this::prepare).forEach(log::addEffect);
    }

    private Optional<BooleanSupplier> prepare(Step.Apply step) {
        pruner().track(attempt, step.object(), pruned, from);
        return runner().prepareApply(attempt, step, tree.singles(), from);
    }

    void endTogether() {
        group.dropResults();
    }

    /** Tells whether any step of the plan prunes a kind. */
    boolean prunes(KindRef kind) {
        return pruned.contains(kind);
    }

    void prune(StepName name, Step.Prune step) {
        begin(name);
        if (pruner().prune(attempt, step, tree.singles(), from, new PruneRule(this, name, step))) {
            log.addEffect(name.text());
        }
    }

    /**
     * Runs an action, unless it has succeeded already and only its effect does not show yet.
     *
     * @param values those that are yet to be stored. With other values, the action is another request than the equal one before
     */
    void perform(StepName name, Step.Action step, List<Step.Remember> values) throws Exception {
        begin(name);
        ActionListener listener = services.listener();
        var action = new PlannedAction(
                step.action(),
                begun.merge(step.action(), 1, Integer::sum),
                from.meta().deleting());
        boolean repeats = succeeded.getOrDefault(action, List.of()).containsAll(values);
        if (repeats && step.record().isPresent()) {
            return; // only its record is missing
        }
        Duration wait = repeats ? listener.untilRepeat(from.key(), action) : Duration.ZERO;
        if (!wait.isZero()) {
            attempt.repeatAfter(wait);
            return;
        }
        hasActed = true;
        listener.actionBegins(from.key());
        try {
            runner().run(attempt, step, tree.singles(), from);
        } finally {
            listener.actionEnds(from.key());
        }
        succeeded.put(action, values);
        listener.actionDone(from.key(), action, hasSucceeded ? Optional.empty() : Optional.of(actions));
        hasSucceeded = true;
        log.addEffect(name.text());
    }

    void end() {
        if (hasActed) {
            services.listener().planEnds(from.key());
        }
    }

    /** The actions that have succeeded, with their values, if the plan has ended before it stored those. */
    Map<PlannedAction, List<Step.Remember>> findUnrecordedActions() {
        succeeded.keySet().retainAll(actions);
        succeeded.values().removeIf(values -> values.stream().allMatch(this::isStored));
        return succeeded;
    }

    boolean isStored(Step.Remember value) {
        return objects().remembered(attempt, value.key(), from).equals(Optional.ofNullable(value.value()));
    }

    boolean isRotationDue(Step.Generate step) {
        return runner().secrets().isRotationDue(attempt, step.secret(), from);
    }

    /** The values of the plan that the resource does not have yet. */
    List<Step.Remember> findNewValues() {
        return tree.values().stream().filter(value -> !isStored(value)).toList();
    }

    void noteMissingObject() {
        lacksObject = true;
    }

    /** Tells whether an object was held back. No workload is replaced then, because its successor may need that object. */
    boolean lacksObject() {
        return lacksObject;
    }

    /** Notes that a step waits for an object that the controller may not be watching. */
    void pollIfStopped() {
        polls = true;
    }

    boolean polls() {
        return polls;
    }

    /** Reports a failure, after which the plan is retried. */
    void fail(StepName step, Exception why) {
        String where = step + " for " + attempt.key();
        if (why instanceof ActionError wrapped) {
            services.scheduler().caught(where, wrapped.error());
        } else if (services.scheduler() instanceof StepListener listener
                && step.type() == StepName.Type.ACTION
                && ReferencedObjects.isAnyUnknown(services.controller(), from.seen())) {
            listener.caughtWithoutInput(where, why);
        } else {
            services.scheduler().caught(where, why);
        }
        log.addFailure(services.finalizers().explain(from.meta(), step, why));
    }
}
