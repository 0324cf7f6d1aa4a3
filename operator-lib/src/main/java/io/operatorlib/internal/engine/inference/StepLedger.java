package io.operatorlib.internal.engine.inference;

import com.google.common.base.Suppliers;
import io.operatorlib.Outcome;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.FormerBehavior;
import io.operatorlib.internal.compat.Rules;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.FailureCauses;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.PlanWarnings;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.Gaps;
import io.operatorlib.internal.engine.plan.Pruner;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How the steps of a plan have ended so far, and the rule for all that cannot be taken back: the observation was complete, and
 * what it depends on is done.
 *
 * <p>Pruning and the release of a finalizer depend on all earlier steps. A remembered value depends on the earlier steps of its own
 * sequence. If it follows an action, it records that action, and only an unfinished action before that one still counts: otherwise an
 * unrelated failure would repeat the action for as long as it lasts.
 *
 * <p>There are two exceptions, which cause a warning. A role binding is pruned as soon as the other bindings are done, because it
 * grants access that was withdrawn. A value does not wait for independent applies that were refused, unless one runs a Job.
 */
final class StepLedger {
    private final Gaps gaps;
    private final StepTargets targets;
    private final PlanWarnings warnings;
    private final Rules rules;
    private final List<Entry> entries;
    private final int first;
    private int lastAction;

    /** How a step has ended. */
    enum State {
        /** It was carried out, or the cluster had its result already. */
        DONE("is done"),
        WAITING("waits"),
        /** It is cleanup, and nothing tells whether the condition of its part means "not yet" or "not needed". */
        WAITING_CLEANUP(
                "waits. If it is not needed, remove the finalizer by hand, or let the reconciler leave the step out"),
        /** It waits in a live resource, perhaps for the deletion, and replaces no child. */
        PERHAPS_CLEANUP("waits. If it waits for the deletion, put Plan.release into its part"),
        /** It waits in a deleted resource, and would also wait without the deletion. */
        IN_DOUBT("waits, and may belong to the cleanup. If it is not needed, remove the finalizer by hand"),
        /** It has started a Job of a cleanup, which the deletion of its owner would end. */
        RUNNING("has a Job that has not succeeded"),
        SKIPPED("was skipped"),
        /** It has failed for another reason than an unavailable API server, so a retry may never help. */
        REFUSED("has failed"),
        /** Its kind has no CRD. */
        NOT_SERVED("waits"),
        FAILED("has failed");

        private final String text;

        State(String text) {
            this.text = text;
        }
    }

    /** @param undone the steps that are missing unless the state is done: this one, and those that it has stopped */
    private record Entry(String step, Supplier<State> state, boolean openAction, List<Step> undone) {
        boolean isOpen() {
            return state.get() != State.DONE;
        }
    }

    StepLedger(Gaps gaps, StepTargets targets, PlanWarnings warnings, Rules rules) {
        this(gaps, targets, warnings, rules, new ArrayList<>());
    }

    private StepLedger(Gaps gaps, StepTargets targets, PlanWarnings warnings, Rules rules, List<Entry> entries) {
        this.gaps = gaps;
        this.targets = targets;
        this.warnings = warnings;
        this.rules = rules;
        this.entries = entries;
        this.first = entries.size();
        this.lastAction = first;
    }

    /** The ledger of an independent sequence that begins here. */
    StepLedger beginPart() {
        return new StepLedger(gaps, targets, warnings, rules, entries);
    }

    void add(String step, State state) {
        add(step, state, List.of());
    }

    /** @param undone this step, and the later ones that it keeps from running */
    void add(String step, State state, List<Step> undone) {
        entries.add(new Entry(step, () -> state, false, undone));
    }

    /** Adds the failure of the first of these steps, which ends their sequence. */
    void addFailure(Failure failure, List<Step> undone) {
        boolean passing =
                FailureCauses.of(failure.step(), failure.reason(), failure.message()) == Outcome.Cause.UNAVAILABLE;
        add(failure.step(), passing ? State.FAILED : State.REFUSED, undone);
    }

    /** Adds the failure of an independent part with an action that the part does not remember itself. */
    void addFailedAction(String step) {
        entries.add(new Entry(step, () -> State.FAILED, true, List.of()));
    }

    boolean hasDoneAction() {
        return lastAction > first;
    }

    void addDoneAction(String step) {
        add(step, State.DONE);
        lastAction = entries.size();
    }

    /**
     * Adds a step of a part that waits.
     *
     * @param unrecordedAction whether it is an action that its own part does not remember
     * @param state is done if nothing is left for it to do. It may cost a request, so it is asked only when that matters
     */
    void addWaiting(String name, Step step, boolean unrecordedAction, Supplier<State> state) {
        entries.add(new Entry(name, Suppliers.memoize(state::get), unrecordedAction, List.of(step)));
    }

    boolean allowsPrune(KindRef kind) {
        return gaps.all().isEmpty() && neededToPrune(kind).noneMatch(Entry::isOpen);
    }

    void checkPrune(ObjectRef child) {
        check(child + " stays", gaps.all(), neededToPrune(child.kind()));
        if (isBinding(child.kind())) {
            warnOfOpen(
                    "a role binding is pruned although this step is not done: if it is still needed, use Plan.keep",
                    neededToPrune(false));
        }
    }

    static boolean isBinding(KindRef kind) {
        return kind.group().equals("rbac.authorization.k8s.io") && kind.kind().endsWith("RoleBinding");
    }

    private Stream<Entry> neededToPrune(KindRef kind) {
        boolean waitsForAll = !isBinding(kind) || rules.keeps(FormerBehavior.PARTS_HOLD_EVERYTHING_BACK);
        return neededToPrune(Pruner.losesData(kind)).filter(entry -> waitsForAll || lacksBinding(entry));
    }

    /** What looks like a cleanup may also be an export, for which a child with data has to wait. */
    private Stream<Entry> neededToPrune(boolean holdsData) {
        return entriesFrom(0).filter(entry -> holdsData || entry.state().get() != State.PERHAPS_CLEANUP);
    }

    private boolean lacksBinding(Entry entry) {
        return StepForms.flatten(entry.undone())
                .flatMap(step -> targets.kindOf(step).stream())
                .anyMatch(StepLedger::isBinding);
    }

    /**
     * A cleanup must not destroy what its last backup reads, whether that Job runs or has yet to start.
     *
     * @param isCleanup false for a step that a live resource has too. It may be what the Job waits for, so it precedes the Job's start
     */
    void checkNoJobRuns(BooleanSupplier isCleanup) {
        check(
                "the step does not run",
                List.of(),
                entries.stream()
                        .filter(entry -> entry.undone().isEmpty()
                                ? isRunning(entry)
                                : (waitsWithJob(entry) && isCleanup.getAsBoolean())));
    }

    private static boolean isRunning(Entry entry) {
        return entry.undone().isEmpty() && entry.state().get() == State.RUNNING;
    }

    private boolean waitsWithJob(Entry entry) {
        Step step = entry.undone().get(0);
        return StepTargets.object(step).isPresent()
                && targets.kindOf(step).filter(RecordedJobs.JOBS::equals).isPresent()
                && Set.of(State.WAITING_CLEANUP, State.IN_DOUBT)
                        .contains(entry.state().get());
    }

    void checkRelease() {
        check("the finalizer stays", gaps.namespaces(), entries.stream());
    }

    void checkRemember() {
        check(
                "the value is not stored",
                gaps.namespaces(),
                Stream.concat(openActions(), entriesFrom(lastAction).filter(entry -> !lacksOnlyRefusedApplies(entry))));
        warnOfOpen(
                "a value is stored although this independent step has failed: if it records the step, move it into that part",
                entriesFrom(lastAction));
    }

    /** Only an independent part has such an entry before a value, because the value's own sequence would have ended there. */
    private boolean lacksOnlyRefusedApplies(Entry entry) {
        State state = entry.state().get();
        return (state == State.REFUSED || state == State.NOT_SERVED)
                && !rules.keeps(FormerBehavior.PARTS_HOLD_EVERYTHING_BACK)
                && StepForms.flatten(entry.undone())
                        .allMatch(step -> (StepTargets.applied(step).isPresent()
                                        || step instanceof Step.Keep
                                        || step instanceof Step.Remember)
                                && targets.kindOf(step)
                                        .filter(RecordedJobs.JOBS::equals)
                                        .isEmpty());
    }

    /** An action that could not be remembered afterwards would run again with each retry. */
    void checkRememberedAction() {
        check("the action does not run", gaps.namespaces(), openActions());
    }

    private Stream<Entry> openActions() {
        return entriesFrom(first).filter(Entry::openAction);
    }

    /** The entries that can hold back pruning, a value or its action. */
    private Stream<Entry> entriesFrom(int index) {
        Stream<Entry> all = entries.stream().skip(index);
        return rules.keeps(FormerBehavior.PARTS_HOLD_NOTHING_BACK) ? all.filter(StepLedger::isRunning) : all;
    }

    private void warnOfOpen(String problem, Stream<Entry> passed) {
        passed.filter(Entry::isOpen).findFirst().ifPresent(open -> warnings.warnOnce(problem, open.step()));
    }

    /** @throws StepRefusedException if the step has to wait */
    private static void check(String result, List<String> unknown, Stream<Entry> needed) {
        StepRefusedException.checkObserved(result, unknown);
        needed.filter(Entry::isOpen).findFirst().ifPresent(open -> {
            throw new StepRefusedException(
                    StepRefusedException.WAITING,
                    result + ", because the step \"" + open.step() + "\" "
                            + open.state().get().text);
        });
    }
}
