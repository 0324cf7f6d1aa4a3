package io.operatorlib.internal.engine.plan;

import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredCleanup;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.MissingInput;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.observe.ForegroundDeletions;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.engine.records.InheritedValues;
import io.operatorlib.internal.engine.secrets.PlannedSecrets;
import io.operatorlib.internal.engine.steps.StepRunner;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Carries out the plans of one controller.
 *
 * <p><b>Flow.</b> Check the plan → store the finalizers → {@linkplain TreeWalk run the tree} → {@linkplain FinishedJobs record Jobs} →
 * {@linkplain HeldChildren hold children} → repair the remembered values → remove the finalizer of a finished cleanup.
 *
 * <p><b>Guarantees.</b> A finalizer is stored before the first effect that it must undo, and is removed after the last one.
 */
public final class PlanExecutor<S, T> {
    /** The name of the library's own work on remembered values, as a step. */
    public static final StepName MEMORY = StepName.of("Remembered values");

    private static final StepName FINALIZERS = StepName.of("Finalizers");
    private static final StepName JOBS = StepName.of("Record finished Jobs");
    private static final StepName HOLDS = StepName.of("Hold claims and Secrets for the cleanup");

    /** How late a stopped plan notices the end of a Job or a namespace that its controller does not watch. */
    private static final Duration POLL = Duration.ofSeconds(15);

    private final Reconciler<S, T> reconciler;
    private final Reconciler<S, T> skippedCleanup = _ -> Plan.withoutStatus();
    private final PlanRun.Services<S, T> services;
    private final HeldChildren held;
    private final WithdrawnCleanups<S, T> withdrawn;

    private final Map<ResourceKey, Unrecorded> unrecorded = new ConcurrentHashMap<>();

    /** The result of {@link PlanRun#findUnrecordedActions}, for the resource with this UID. */
    private record Unrecorded(String uid, Map<PlannedAction, List<Step.Remember>> actions) {}

    /**
     * The end of a plan.
     *
     * @param waiting why the plan has stopped, if no step has failed
     * @param awaitsAnswer whether it has stopped at a step only because a poll has no answer
     * @param withheld the plan's conditions and Events that would tell of work which is not done
     * @param gone whether the last finalizer was removed, so that the resource no longer exists
     */
    public record Executed(
            ReconcileResult result,
            Optional<Failure> waiting,
            boolean awaitsAnswer,
            Set<Object> withheld,
            boolean gone) {}

    public PlanExecutor(
            Declarations<S, T> controller,
            StepRunner<S, T> runner,
            ForegroundDeletions foreground,
            ActionListener listener,
            Scheduler scheduler,
            ExtraMemory extraMemory) {
        ObjectWriter objects = runner.objects();
        this.reconciler = controller.reconciler();
        this.held = new HeldChildren(controller, foreground);
        this.withdrawn = new WithdrawnCleanups<>(controller.cleanups(), objects);

        this.services = new PlanRun.Services<>(
                controller,
                runner,
                new Pruner(controller, objects),
                new ChildRecords(KindRef.of(controller.kind()), objects),
                new PrunedJobs(),
                held,
                new Finalizers<>(controller, objects.writer()),
                listener,
                scheduler,
                extraMemory);
    }

    /**
     * Chooses the function that plans for a resource: the reconciler, or for a deleted one the cleanup that is due. Without one, it is
     * that of {@code whileDeleted}, or none.
     *
     * @throws StepRefusedException if a user has to say whether the remembered values belong to the resource
     */
    public Optional<Reconciler<S, T>> chooseFunction(
            ReconcileAttempt attempt, Snapshot<S, T> from, Set<String> keptKeys) {
        Optional<DeclaredCleanup<S, T>> due = services.finalizers().findDue(from.meta());
        Optional<Reconciler<S, T>> function = from.meta().deleting()
                ? due.map(DeclaredCleanup::function).or(services.controller()::whileDeleted)
                : Optional.of(reconciler);
        if (function.isEmpty()) {
            return function;
        }
        var inherited = new InheritedValues(services.runner().objects().memory(), attempt, from);
        inherited.warnOfCopy();
        if (!inherited.settle(keptKeys, () -> services.pruner().hasStrays(from.key()))
                || due.filter(cleanup -> withdrawn.include(cleanup, attempt, from))
                        .isPresent()) {
            return Optional.of(skippedCleanup);
        }
        return function;
    }

    /** Tells whether the chosen function only lets the resource go, and so needs no external system. */
    public boolean skipsCleanup(Reconciler<S, T> chosen) {
        return chosen.equals(skippedCleanup);
    }

    /** Carries out a plan; the result says how far it came. */
    public Executed execute(
            ReconcileAttempt attempt, Snapshot<S, T> from, Plan<T> plan, Optional<MissingInput> missingInput)
            throws InterruptedException {
        Meta resource = from.meta();

        Unrecorded before = unrecorded.remove(from.key());
        var run = new PlanRun<>(
                services,
                attempt,
                from,
                plan,
                missingInput,
                before != null && before.uid().equals(resource.uid()) ? before.actions() : Map.of());
        try {
            return carryOut(run);
        } catch (StaleObservationException | LeadershipLostException e) {
            return end(run, new End.Stale(String.valueOf(e.getMessage())));
        } finally {
            run.end();
            var actions = run.findUnrecordedActions();
            if (!actions.isEmpty()) {
                unrecorded.put(from.key(), new Unrecorded(resource.uid(), actions));
            }
        }
    }

    private Executed carryOut(PlanRun<S, T> run) throws InterruptedException {
        Meta resource = run.from().meta();
        PlannedSecrets.conceal(
                run.attempt(), run.tree().singles(), run.objects().targets());
        services.prunedJobs().beginPlan(run);
        services.pruner().announce(run.plan(), run.tree(), resource);
        if (passes(run, StepName.PLAN, () -> ConflictingSteps.check(run))
                && passes(run, MEMORY, () -> checkRecords(run))
                && writes(
                        run,
                        FINALIZERS,
                        () -> storeFinalizers(run, services.finalizers().choose(run.from())))) {
            TreeWalk.runAll(run);
            writes(run, JOBS, () -> new FinishedJobs(run).recordLeftOut());
            writes(run, HOLDS, () -> held.hold(run, services.finalizers().choose(run.from())));
            writes(
                    run,
                    MEMORY,
                    () -> run.objects().memory().repair(run.attempt(), run.from(), run.tree()::storesValues));
        } else {
            TreeWalk.skipAll(run);
        }
        return conclude(run, run.log().failures().isEmpty() && endCleanup(run));
    }

    /** Nothing would release a child after its resource has gone, so that comes first. */
    private boolean storeFinalizers(PlanRun<S, T> run, Set<String> finalizers) {
        boolean changed = held.rememberForeground(run);
        changed |= held.release(run, finalizers);
        return services.finalizers().store(run.attempt(), run.from().meta(), finalizers) || changed;
    }

    /** Throws {@link StaleObservationException} if the plan was made without something that had to be recorded first. */
    private void checkRecords(PlanRun<S, T> run) {
        new FinishedJobs(run).markClaims();
        if (run.from().meta().deleting()) {
            run.runner().secrets().showRestored(run.attempt(), run.tree().singles(), run.from());
        }
    }

    /** Removes the finalizer of a cleanup whose steps are all done, and tells whether the resource is gone with it. */
    private boolean endCleanup(PlanRun<S, T> run) {
        Meta resource = run.from().meta();
        Optional<String> finalizer = services.finalizers().findDue(resource).map(DeclaredCleanup::finalizer);
        if (finalizer.isEmpty()) {
            return false;
        }
        Optional<StepLog.Open> open = run.log().firstOpen();
        if (open.isPresent()) {
            run.log().addStop(open.get());
            return false;
        }
        Optional<String> until = run.describeMissingInput();
        if (until.isPresent()) {
            run.log().addStop(new StepLog.Open(FINALIZERS, StepState.WAITING, "the finalizer stays" + until.get()));
            run.pollIfStopped(); // a change of the status alone causes no reconcile
            return false;
        }
        if (held.awaitsGarbageCollector(run)) {
            String why = "Kubernetes is still deleting the children of the resource";
            run.log().addStop(new StepLog.Open(FINALIZERS, StepState.WAITING, why));
            return false;
        }
        boolean removed = writes(run, FINALIZERS, () -> {
            StepRefusedException.checkObserved(
                    "the finalizer stays", run.from().gaps().namespaces());
            Set<String> kept = services.finalizers().choose(run.from());
            kept.remove(finalizer.get());
            return storeFinalizers(run, kept);
        });
        return removed && resource.finalizers().stream().allMatch(finalizer.get()::equals);
    }

    private Executed conclude(PlanRun<S, T> run, boolean gone) {
        StepLog log = run.log();
        Optional<Duration> timer = run.plan().requeueAfter();
        if (!log.failures().isEmpty()) {
            return end(run, new End.Failed(Failure.first(log.failures()), timer.filter(_ -> log.keepsTimer())));
        }
        if (run.attempt().isPruningPostponed()) {
            return end(run, new End.Stale("a generated Secret is not observed yet"));
        }
        if (log.stop().isPresent() && run.polls()) {
            run.attempt().repeatAfter(POLL);
        }
        Meta resource = run.from().meta();
        return new Executed(
                log.toResult(new End.Done(timer, run.attempt().repeatAfter()), resource),
                log.stop()
                        .map(step -> Failure.ofWait(
                                step.step(),
                                step.reason() + services.finalizers().describeWayOut(resource))),
                log.awaitsAnswer() && !resource.deleting(),
                log.findWithheld(),
                gone);
    }

    private static Executed end(PlanRun<?, ?> run, End end) {
        return new Executed(
                run.log().toResult(end, run.from().meta()),
                Optional.empty(),
                /* awaitsAnswer= */ false,
                run.log().findWithheld(),
                /* gone= */ false);
    }

    /** Like {@link #passes}, for work that tells whether it has changed something. */
    private static boolean writes(PlanRun<?, ?> run, StepName name, BooleanSupplier work) {
        return passes(run, name, () -> {
            if (work.getAsBoolean()) {
                run.log().addEffect(name.text());
            }
        });
    }

    /** Does a part of the library's own work, and tells whether it succeeded. */
    private static boolean passes(PlanRun<?, ?> run, StepName name, Runnable work) {
        run.attempt().announce(name.text());
        try {
            work.run();
            return true;
        } catch (StaleObservationException | LeadershipLostException e) {
            throw e;
        } catch (RuntimeException e) {
            run.fail(name, e);
            return false;
        }
    }

    /** Forgets a resource that no longer exists. */
    public void forget(ResourceKey key) {
        unrecorded.remove(key);
        services.pruner().forget(key);
        services.prunedJobs().forget(key);
    }
}
