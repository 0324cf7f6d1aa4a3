package io.operatorlib.internal.engine.plan;

import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.Step;
import io.operatorlib.internal.ReusedThreads;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.compat.Rules;
import io.operatorlib.internal.engine.attempt.ActionError;
import io.operatorlib.internal.engine.attempt.FailureCauses;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StepListener;
import io.operatorlib.internal.engine.declarations.Declarations;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.ReferencedObjects;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.places.ThreadCeiling;
import io.operatorlib.internal.engine.steps.StepRunner;
import io.operatorlib.internal.kube.KindRef;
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
public final class PlanRun<S, T> {
    private final Services<S, T> services;
    private final ReconcileAttempt attempt;
    private final Snapshot<S, T> from;
    private final Plan<T> plan;
    private final PlanTree tree;
    private final StepLog log = new StepLog();
    private final ConcurrentApplies group;
    private final Set<PlannedAction> actions;
    private final List<Node.Value> valueSteps;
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
            Finalizers<S, T> finalizers,
            ActionListener listener,
            Scheduler scheduler,
            ReusedThreads applyThreads,
            ThreadCeiling ceiling) {}

    /** @param unrecorded see {@link #findUnrecordedActions} */
    PlanRun(
            Services<S, T> services,
            ReconcileAttempt attempt,
            Snapshot<S, T> from,
            Plan<T> plan,
            Map<PlannedAction, List<Step.Remember>> unrecorded) {
        this.services = services;
        this.attempt = attempt;
        this.from = from;
        this.plan = plan;
        this.tree = PlanTree.of(plan);
        this.group = new ConcurrentApplies(
                attempt, services.runner().objects().targets(), services.applyThreads(), services.ceiling());
        this.actions = PlannedAction.in(tree, from.meta().deleting());
        this.valueSteps = tree.findActive(Node.Value.class);
        this.pruned = services.pruner().prunedBy(tree.findAll(Node.Prune.class));
        this.succeeded = new HashMap<>(unrecorded);
    }

    public ReconcileAttempt attempt() {
        return attempt;
    }

    public Snapshot<S, T> from() {
        return from;
    }

    public Plan<T> plan() {
        return plan;
    }

    public PlanTree tree() {
        return tree;
    }

    public StepLog log() {
        return log;
    }

    public StepRunner<S, T> runner() {
        return services.runner();
    }

    public ObjectWriter objects() {
        return runner().objects();
    }

    public Pruner pruner() {
        return services.pruner();
    }

    public Finalizers<S, T> finalizers() {
        return services.finalizers();
    }

    Rules rules() {
        return objects().writer().rules();
    }

    ChildRecords records() {
        return services.records();
    }

    /** The name of a step in the log, the status and the metrics. */
    String describe(Node step) {
        if (step instanceof Node.Workload workload) {
            return objects()
                    .targets()
                    .describe(new Step.Apply(workload.rollout().workload()));
        }
        if (step instanceof Node.OnClaims work) {
            return objects()
                    .targets()
                    .describe(DeprecatedTypes.stepOf(work.statement().action()));
        }
        return step instanceof Node.Leaf leaf ? objects().targets().describe(leaf.step()) : "Wait";
    }

    private void begin(String name) {
        attempt.begin(name);
        attempt.checkMayWrite();
    }

    /**
     * Carries out a step that writes an object or a value, unless it was sent with its group.
     *
     * @param state the observation, which tells whether the step belongs to a cleanup
     */
    public void write(String name, Step step, Snapshot<S, T> state) throws Exception {
        if (group.takeResult()) {
            return;
        }
        begin(name);
        StepTargets.applied(step).ifPresent(child -> pruner().track(attempt, child, pruned, from));
        if (runner().run(attempt, step, tree.steps(), state)) {
            log.addEffect(name);
        }
    }

    /** Carries out several steps that store values in one write, under the name of the first. */
    void writeAtOnce(List<Step.Remember> steps) {
        String name = objects().targets().describe(steps.get(0));
        var values = new LinkedHashMap<String, @Nullable String>();
        steps.forEach(step -> values.put(step.key(), step.value()));
        begin(name);
        if (objects().memory().remember(attempt, values, from)) {
            log.addEffect(name);
        }
    }

    /** Stores several of the library's own values in one write. A null value removes its key. */
    void remember(String name, Map<String, @Nullable String> changes) {
        begin(name);
        if (objects().memory().rememberAll(attempt, changes, from)) {
            log.addEffect(name);
        }
    }

    /** Sends applies at the same time. The next calls of {@link #write} take their results. */
    void sendTogether(List<Step.Apply> applies) throws InterruptedException {
        group.send(applies, this::prepare).forEach(log::addEffect);
    }

    private Optional<BooleanSupplier> prepare(Step.Apply step) {
        pruner().track(attempt, step.object(), pruned, from);
        return runner().prepareApply(attempt, step, tree.steps(), from);
    }

    void endTogether() {
        group.dropResults();
    }

    /** Tells whether any step of the plan prunes a kind. */
    boolean prunes(KindRef kind) {
        return pruned.contains(kind);
    }

    public void prune(String name, Step.Prune step, PruneRule rule) {
        begin(name);
        if (pruner().prune(attempt, step, tree.steps(), from, rule)) {
            log.addEffect(name);
        }
    }

    /**
     * Runs an action, unless it has succeeded already and only its effect does not show yet.
     *
     * @param values those that are yet to be stored. With other values, the action is another request than the equal one before
     */
    public void perform(String name, Node.Action node, List<Step.Remember> values) throws Exception {
        begin(name);
        ActionListener listener = services.listener();
        var action = new PlannedAction(
                node.action(),
                begun.merge(node.action(), 1, Integer::sum),
                from.meta().deleting());
        boolean repeats = succeeded.getOrDefault(action, List.of()).containsAll(values);
        if (repeats && node.record().isPresent()) {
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
            runner().run(attempt, node.step(), tree.steps(), from);
        } finally {
            listener.actionEnds(from.key());
        }
        succeeded.put(action, values);
        listener.actionDone(from.key(), action, hasSucceeded ? Optional.empty() : Optional.of(actions));
        hasSucceeded = true;
        log.addEffect(name);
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

    public boolean isStored(Step.Remember value) {
        return objects().remembered(attempt, value.key(), from).equals(Optional.ofNullable(value.value()));
    }

    /** The values of the plan that the resource does not have yet. */
    List<Step.Remember> findNewValues() {
        return valueSteps.stream()
                .map(Node.Value::step)
                .filter(value -> !isStored(value))
                .toList();
    }

    void noteMissingObject() {
        lacksObject = true;
    }

    /** Tells whether an object was held back. No workload is replaced then, because its successor may need that object. */
    public boolean lacksObject() {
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
    public void fail(String step, Exception why) {
        String where = step + " for " + attempt.key();
        if (why instanceof ActionError wrapped) {
            services.scheduler().caught(where, wrapped.error());
        } else if (services.scheduler() instanceof StepListener listener
                && step.startsWith(FailureCauses.PERFORM)
                && ReferencedObjects.isAnyUnknown(services.controller(), from.seen())) {
            listener.caughtWithoutInput(where, why);
        } else {
            services.scheduler().caught(where, why);
        }
        log.addFailure(finalizers().explain(from.meta(), step, why));
    }
}
