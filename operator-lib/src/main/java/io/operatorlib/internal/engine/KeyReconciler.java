package io.operatorlib.internal.engine;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.ValueInternals;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.ImperativeReconciler;
import io.operatorlib.internal.declarations.KindOptions;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.MissingAnswers;
import io.operatorlib.internal.engine.attempt.MissingInput;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepListener;
import io.operatorlib.internal.engine.crds.ResourceHolds;
import io.operatorlib.internal.engine.crds.migration.PreservedValues;
import io.operatorlib.internal.engine.credentials.HeldSecrets;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.objects.VerifiedApplies;
import io.operatorlib.internal.engine.observe.ForegroundDeletions;
import io.operatorlib.internal.engine.observe.Gaps;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.observe.UndecodableException;
import io.operatorlib.internal.engine.plan.ActionListener;
import io.operatorlib.internal.engine.plan.PlanExecutor;
import io.operatorlib.internal.engine.plan.UndeclaredFinalizers;
import io.operatorlib.internal.engine.records.Memory;
import io.operatorlib.internal.engine.status.StatusForm;
import io.operatorlib.internal.engine.status.StatusWriter;
import io.operatorlib.internal.engine.steps.StepRunner;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.WorkloadInspector;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles one key, once.
 *
 * <p><b>Flow.</b> Check that the caches show our own writes → observe → call the reconciler for a plan → carry out its
 * steps → write the status → write Events. {@link #reconcile} has these stages. A <em>guard</em> ends the reconcile before its
 * plan, always by throwing {@link EndedEarly}. Each stage lists its guards in the order in which it applies them.
 *
 * <p><b>Guarantees.</b> No plan is based on a state older than our own writes. A reconciler that throws affects only
 * its own key. The status shows the outcome, also if there was no plan. Where it cannot, a failure is a Warning Event.
 */
final class KeyReconciler<S, T> {
    /** A failure of the API server that has passed before this many attempts is not worth an Event. */
    private static final int FAILURES_BEFORE_EVENT = 3;

    /** How long a resource of a forbidden namespace waits for its next turn: as long as its informers do for theirs. */
    private static final Duration FORBIDDEN_HOLD = Duration.ofSeconds(10);

    /** No event tells that a skipped namespace is watched again. All resources may wait for that, so they ask seldom. */
    private static final Duration SKIPPED_RECHECK = Duration.ofMinutes(1);

    /** The end of a listing starts the next reconcile, unless the resource is failing. */
    private static final Duration LISTING_RECHECK = Duration.ofSeconds(10);

    private static final StepName OWN_WRITES = StepName.of("Look up own writes");
    private static final StepName OBSERVE = StepName.of("Observe");

    private final Kind<S, T> kind;
    private final String name;
    private final Reconciler<S, T> reconciler;
    private final EngineContext context;
    private final ControllerState<S, T> state;
    private final Scheduler scheduler;
    private final WorkloadInspector workloads;
    private final PlanExecutor<S, T> executor;
    private final StatusWriter<S, T> status;
    private final VerifiedApplies verified;
    private final PreservedValues preserved;
    private final HeldSecrets<S, T> heldSecrets;
    private final UndeclaredFinalizers undeclared;
    private final MissingAnswers polls;

    /** The polls whose answers {@code Reconciled} needs. */
    private final MissingAnswers answers;

    private final boolean skipsUnreadChanges;

    KeyReconciler(Declarations<S, T> controller, EngineContext context, ControllerState<S, T> state) {
        this.kind = controller.kind();
        this.name = context.applier(controller);
        this.reconciler = controller.reconciler();
        this.context = context;
        this.state = state;
        this.scheduler = context.scheduler;
        if (scheduler instanceof StepListener listener) {
            listener.controllerBuilt(kind.kind(), context.settings.of(kind).readyDespite());
        }
        boolean shortcuts = !context.settings.has(kind, KindOptions.Flag.NO_SHORTCUTS);
        // no event tells of a change of an object that is looked up
        this.skipsUnreadChanges = shortcuts && controller.lookups().isEmpty();
        this.workloads =
                new WorkloadInspector(controller, context.managers.numberInKind(name), context.client, scheduler);
        var writer = new Writer(
                context.client,
                scheduler,
                state.pendingWrites,
                state.repeatedWrites,
                context.managers,
                context.applier(controller));
        this.polls = MissingAnswers.of(controller);
        this.answers = context.settings.requiresPolls(kind) ? polls : MissingAnswers.IGNORED;
        this.undeclared = new UndeclaredFinalizers(KindRef.of(kind), context.controllers, writer);
        this.heldSecrets = new HeldSecrets<>(controller, context.caches, context.codec, writer, scheduler);
        this.preserved = new PreservedValues(writer, context.installed);
        this.verified = new VerifiedApplies(controller, context.caches, writer, shortcuts);
        var form = new StatusForm(kind, context.settings.has(kind, KindOptions.Flag.PLAIN_STATUS));
        this.executor =
                createExecutor(controller, form, context, writer, verified, state.observer.foreground(), state.poller);
        this.status = new StatusWriter<>(
                controller,
                form,
                context.codec,
                context.caches,
                writer,
                scheduler,
                context.settings.of(kind).readyDespite(),
                answers);
    }

    private static <S, T> PlanExecutor<S, T> createExecutor(
            Declarations<S, T> controller,
            StatusForm form,
            EngineContext context,
            Writer writer,
            VerifiedApplies verified,
            ForegroundDeletions foreground,
            ActionListener listener) {

        var memory = new Memory(controller.kind(), form, writer);
        var objects = new ObjectWriter(controller, context.codec, context.caches, writer, memory);
        return new PlanExecutor<>(
                controller,
                new StepRunner<>(controller, context.codec, objects, verified, context.scheduler),
                foreground,
                listener,
                context.scheduler,
                context.extraMemory);
    }

    /** Carries the result of a reconcile that a guard has ended. */
    private static final class EndedEarly extends Exception {
        private static final long serialVersionUID = 1;

        private final transient ReconcileResult result;

        EndedEarly(ReconcileResult result) {
            super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
            this.result = result;
        }

        EndedEarly(End end) {
            this(ReconcileResult.of(end));
        }
    }

    ReconcileResult reconcile(ReconcileAttempt attempt) throws InterruptedException {
        try {
            guardObservation(attempt);
            Snapshot<S, T> from = observe(attempt);
            guardPlan(attempt, from);
            Planned<T> planned = callForPlan(attempt, from, chooseFunction(attempt, from));
            Plan<T> plan = planned.plan();
            PlanExecutor.Executed executed = executor.execute(attempt, from, plan, planned.missingInput());
            verified.endPlan(from.key());
            if (executed.result().end() instanceof End.Stale) {
                return executed.result();
            }
            ReconcileResult result = writeStatusAndEvents(attempt, from, planned, executed);
            noteIfConverged(from, result);
            return result;
        } catch (EndedEarly e) {
            return e.result;
        }
    }

    /**
     * Ends a reconcile that must not observe its resource now.
     *
     * <ol>
     *   <li>The operator may not watch the resource's namespace.
     *   <li>The reconciler reads and writes by itself, so it is only called.
     *   <li>The installed CRD allows no write of the kind.
     *   <li>The caches do not show our own writes yet.
     *   <li>The resource has left this shard.
     *   <li>The last reconciles have only repeated their writes, so this one is delayed.
     * </ol>
     */
    private void guardObservation(ReconcileAttempt attempt) throws EndedEarly, InterruptedException {
        ResourceKey key = attempt.key();
        if (context.readiness.holdsBack(key.namespace())) {
            throw new EndedEarly(new End.Delayed(FORBIDDEN_HOLD));
        }
        if (reconciler instanceof ImperativeReconciler<S, T> imperative) {
            throw new EndedEarly(
                    context.namespaces.contain(key) ? call(imperative, attempt) : ReconcileResult.of(new End.Gone()));
        }
        if (!context.holds.isWritable(state.observer.primary())) {
            throw new EndedEarly(new End.Delayed(ResourceHolds.RECHECK));
        }
        attempt.begin(OWN_WRITES);
        try {
            state.pendingWrites.resolve(key, context.client, scheduler.nanoTime());
        } catch (ApiException | KubeApi.NoReplyException e) {
            throw new EndedEarly(readFailed(attempt, e));
        }
        if (!state.pendingWrites.seen(key)) {
            throw new EndedEarly(new End.AwaitingWrites());
        }
        Optional<End> left =
                context.releases.flatMap(shard -> shard.releaseIfLeft(state.observer.primary(), name, attempt));
        if (left.isPresent()) {
            forget(key);
            throw new EndedEarly(left.get());
        }
        Duration delay = state.repeatedWrites.begin(key, scheduler.nanoTime());
        if (!delay.isZero()) {
            throw new EndedEarly(new End.Delayed(delay));
        }
    }

    /**
     * Observes the resource, or ends the reconcile.
     *
     * <ol>
     *   <li>The observation has failed, or preserved values had to be moved first.
     *   <li>The resource is gone.
     *   <li>The resource is held back because of its CRD.
     * </ol>
     */
    private Snapshot<S, T> observe(ReconcileAttempt attempt) throws EndedEarly {
        ResourceKey key = attempt.key();
        attempt.begin(OBSERVE);
        Optional<Snapshot<S, T>> snapshot;
        Optional<Failure> held;
        try {
            snapshot = state.observer.observe(key, state.outcomes.of(key), state.poller::shown, gaps(key), seen -> {
                workloads.addTo(seen, attempt::repeatAfter);
                state.poller.noteOutdatedAnswer(seen);
            });
            snapshot.ifPresent(from -> state.observer.incompleteReads().checkSpec(kind, from.object()));
            held = snapshot.flatMap(from -> context.holds.beforePlan(state.observer.primary(), from.object()));
            // a move would count as the user's edit that ends a hold
            if (held.isEmpty() && snapshot.isPresent() && movePreservedValues(attempt, snapshot.get())) {
                throw new EndedEarly(new End.Stale("preserved values were moved to the hub"));
            }
        } catch (StaleObservationException e) {
            throw new EndedEarly(endAsStale(e));
        } catch (UndecodableException e) {
            throw new EndedEarly(withoutPlan(attempt, Failure.of(attempt.step(), e)));
        } catch (ApiException | KubeApi.NoReplyException e) {
            throw new EndedEarly(readFailed(attempt, e));
        }
        if (snapshot.isEmpty()) {
            forget(key);
            throw new EndedEarly(new End.Gone());
        }
        Snapshot<S, T> from = snapshot.get();
        if (!from.gaps().namespaces().isEmpty()) {
            attempt.repeatAfter(SKIPPED_RECHECK);
        }
        state.poller.pace(from.seen());
        state.gauges.show(from.seen().resource());
        if (held.isPresent()) {
            throw new EndedEarly(withoutPlan(attempt, held.get()));
        }
        return from;
    }

    private static ReconcileResult endAsStale(RuntimeException why) {
        return ReconcileResult.of(new End.Stale(String.valueOf(why.getMessage())));
    }

    private boolean movePreservedValues(ReconcileAttempt attempt, Snapshot<S, T> from) {
        var conversion = context.ownCrds.conversionOf(state.observer.primary());
        return conversion.isPresent() && preserved.moveToHub(attempt, conversion.get(), from.object());
    }

    HeldSecrets<S, T> heldSecrets() {
        return heldSecrets;
    }

    void forgetDroppedFields() {
        status.forgetDroppedFields();
    }

    private Gaps gaps(ResourceKey key) {
        boolean local = !key.namespace().isEmpty() && context.settings.has(kind, KindOptions.Flag.WITHIN_NAMESPACE);
        return state.observer.gaps(key, () -> local ? List.of() : context.readiness.heldBack());
    }

    /**
     * Ends a reconcile that must not plan now.
     *
     * <ol>
     *   <li>The last attempt has exceeded its deadline, and that is reported first.
     *   <li>The Secrets that a cleanup needs could not be kept.
     *   <li>A listing of external objects, or the state of the members, is about to arrive.
     * </ol>
     */
    private void guardPlan(ReconcileAttempt attempt, Snapshot<S, T> from) throws EndedEarly {
        // The attempt that took too long could not report this itself. If the report fails now, the plan is made
        // all the same, and its outcome is reported.
        if (from.seen().lastOutcome() instanceof Outcome.Failed failed
                && failed.cause() == Outcome.Cause.DEADLINE_EXCEEDED
                && report(attempt, failed) == StatusWriter.Report.WRITTEN) {
            throw new EndedEarly(ReconcileResult.of(new End.AwaitingWrites()).withEffect(StatusWriter.STATUS));
        }
        try {
            heldSecrets.hold(attempt, from.seen());
            if (awaitsListing(from) || state.poller.awaitMembers(from.seen())) {
                throw new EndedEarly(new End.Delayed(LISTING_RECHECK));
            }
        } catch (StaleObservationException | LeadershipLostException e) {
            throw new EndedEarly(endAsStale(e));
        } catch (ApiException | KubeApi.NoReplyException e) {
            throw new EndedEarly(readFailed(attempt, e));
        } catch (RuntimeException e) {
            throw new EndedEarly(withoutPlan(attempt, Failure.of(attempt.step(), e))); // the author's keptIf has thrown
        }
    }

    /** Tells whether the plan has to wait for a listing, and asks for a new one in place of one that is outdated. */
    private boolean awaitsListing(Snapshot<S, T> from) {
        return state.systems.awaitListing(from.seen())
                || (state.systems.haveOutdatedListing(from.seen())
                        && state.poller.refresh(from.key())
                        && !state.systems.isCleanupPaused(from.seen()));
    }

    /** Returns the reconciler, or the cleanup that is due. A deleted resource without a cleanup needs no plan. */
    private Reconciler<S, T> chooseFunction(ReconcileAttempt attempt, Snapshot<S, T> from) throws EndedEarly {
        Optional<Reconciler<S, T>> function;
        try {
            function = executor.chooseFunction(
                    attempt, from, context.settings.of(from.seen().kind()).keptKeys());
        } catch (StaleObservationException | LeadershipLostException e) {
            throw new EndedEarly(endAsStale(e));
        } catch (RuntimeException e) {
            throw new EndedEarly(withoutPlan(attempt, Failure.of(PlanExecutor.MEMORY, e)));
        }
        if (function.isEmpty()) {
            guardDeletion(attempt, from);
            state.outcomes.done(from.key());
            throw new EndedEarly(new ReconcileResult(
                    new End.Done(Optional.empty()), Optional.of(from.meta()), List.of(), List.of()));
        }
        return function.get();
    }

    /** Ends the reconcile of a deleted resource that waits for a finalizer which nothing will remove. */
    private void guardDeletion(ReconcileAttempt attempt, Snapshot<S, T> from) throws EndedEarly {
        Optional<Failure> stuck;
        try {
            stuck = undeclared.find(from.meta());
        } catch (ApiException | KubeApi.NoReplyException e) {
            throw new EndedEarly(readFailed(attempt, e));
        }
        if (stuck.isPresent()) {
            throw new EndedEarly(withoutPlan(attempt, stuck.get()));
        }
    }

    /**
     * A plan as the executor carries it out.
     *
     * @param knowsFailure whether the author's function has read that the last plan has failed
     */
    private record Planned<T>(Plan<T> plan, Optional<MissingInput> missingInput, boolean knowsFailure) {}

    /** Calls the author's function. */
    private Planned<T> callForPlan(ReconcileAttempt attempt, Snapshot<S, T> from, Reconciler<S, T> function)
            throws EndedEarly {
        attempt.begin(StepName.PLAN);
        @Nullable Plan<T> plan;
        Set<Class<?>> unknownReads = Set.of();
        try {
            var _ = ValueInternals.takeUnknownReads(from.seen()); // the engine's own
            plan = function.reconcile(from.seen());
            unknownReads = ValueInternals.takeUnknownReads(from.seen());
            if (plan != null && !executor.skipsCleanup(function)) {
                plan = state.systems.expand(plan, from);
            }
        } catch (Exception | Error e) {
            if (from.findFailedRead().isEmpty()) {
                scheduler.caught("the reconciler of " + from.seen().kind().kind() + " " + attempt.key(), e);
                throw new EndedEarly(withoutPlan(attempt, Failure.of(StepName.PLAN, e)));
            }
            plan = null;
        }

        Optional<RuntimeException> undecodable = from.findFailedRead();
        if (undecodable.isPresent()) {
            throw new EndedEarly(withoutPlan(attempt, Failure.of(OBSERVE, undecodable.get())));
        }
        if (plan == null) {
            throw new EndedEarly(withoutPlan(
                    attempt,
                    Failure.of(
                            StepName.PLAN, Outcome.Cause.RECONCILER_FAILED, "NoPlan", "the reconciler returned null")));
        }
        return new Planned<>(
                workloads.report(from.key(), plan),
                findMissingInput(from, unknownReads),
                unknownReads.contains(Outcome.class));
    }

    private Optional<MissingInput> findMissingInput(Snapshot<S, T> from, Set<Class<?>> unknownReads) {
        return polls.findAmong(unknownReads, from.seen(), !context.settings.requiresPolls(kind))
                .or(() -> from.gaps()
                        .status()
                        .filter(_ -> unknownReads.contains(Resource.class))
                        .map(why -> new MissingInput(
                                ", because " + why + ". Correct the status",
                                /* holdsAllWrites= */ false,
                                /* onlyListings= */ false)));
    }

    /** After a reconcile that had nothing to do, a change that the reconciler has not read needs no further one. */
    private void noteIfConverged(Snapshot<S, T> from, ReconcileResult result) {
        if (skipsUnreadChanges
                && !from.meta().deleting()
                && result.effects().isEmpty()
                && result.end() instanceof End.Done done
                && done.repeatAfter().isEmpty()
                && !(from.seen().lastOutcome() instanceof Outcome.Failed)) {
            state.unread.markConverged(from);
        }
    }

    private ReconcileResult writeStatusAndEvents(
            ReconcileAttempt attempt, Snapshot<S, T> from, Planned<T> planned, PlanExecutor.Executed ended) {
        Plan<T> plan = planned.plan();
        ReconcileResult executed = ended.result();
        Instant now = scheduler.now();
        // a plan that waits is reported like one that has failed, but the awaited change takes the place of a retry
        Optional<Failure> poll = answers.findFailed(from.seen()).map(failed -> failed.append(describeStop(ended)));
        // the state of the poll is reported in place of a pruning that waits for it, so a restart changes no verdict
        boolean pollTells = ended.awaitsAnswer()
                && (poll.isPresent() || answers.findPending(from.seen()).isPresent());
        Optional<Failure> waiting = pollTells ? Optional.empty() : ended.waiting();
        Optional<Failure> unfinished = executed.end() instanceof End.Failed failed
                ? Optional.of(Failure.first(Stream.concat(Stream.of(failed.failure()), poll.stream())
                        .toList()))
                : waiting.or(() -> poll);
        Outcome outcome = unfinished.isPresent()
                ? state.outcomes.failed(from.key(), unfinished.get(), now)
                : state.outcomes.done(from.key());
        var written = ended.gone()
                ? StatusWriter.Written.of(executed)
                : status.write(attempt, from, plan, ended.withheld(), planned.knowsFailure(), outcome, executed);
        if (attempt.mayWrite()) {
            var events = new ArrayList<>(plan.events());
            events.removeAll(ended.withheld());
            events.addAll(attempt.warnings());
            state.gauges.warning(from.key()).ifPresent(events::add);
            written.refused().ifPresent(why -> events.add(new Plan.Note(true, "StatusRefused", why.message())));
            if (written.hidden() && outcome instanceof Outcome.Failed failed) {
                events.addAll(
                        waiting.isEmpty()
                                ? warning(failed)
                                : List.of(new Plan.Note(
                                        false, failed.reason(), failed.step() + ": " + failed.message())));
            }
            context.events.record(from.seen().kind(), from.meta(), events, attempt.secrets(), now);
        }
        return written.result();
    }

    /** The end of a failed poll's message. Without it, nothing would tell a user why the edit that repairs the polled pods is not carried out. */
    private static String describeStop(PlanExecutor.Executed ended) {
        return ended.waiting()
                .filter(_ -> ended.awaitsAnswer())
                .map(stop -> ". Until the poll has an answer, the plan stops at: " + stop.step()
                        + ". If only the rest of the plan can bring that answer, make its changes by hand")
                .orElse("");
    }

    private ReconcileResult readFailed(ReconcileAttempt attempt, RuntimeException why) {
        Failure failure = Failure.of(attempt.step(), why);
        return failure.cause() == Outcome.Cause.UNAVAILABLE
                ? ReconcileResult.of(new End.Failed(failure))
                : withoutPlan(attempt, failure);
    }

    private ReconcileResult withoutPlan(ReconcileAttempt attempt, Failure failure) {
        var outcome = state.outcomes.failed(attempt.key(), failure, scheduler.now());
        var result = ReconcileResult.of(new End.Failed(failure));
        return switch (report(attempt, outcome)) {
            case WRITTEN -> result.withEffect(StatusWriter.STATUS);
            case UNNECESSARY, HIDDEN -> result;
            case REFUSED, FAILED -> result.withoutStatus(result.end());
        };
    }

    /** Reports a failure without a plan: in the status, or else in an Event. */
    private StatusWriter.Report report(ReconcileAttempt attempt, Outcome.Failed failed) {
        var report = status.writeWithoutPlan(attempt, object(attempt.key()), failed);
        if (report.needsEvent()) {
            state.observer
                    .meta(attempt.key())
                    .ifPresent(meta ->
                            context.events.record(kind, meta, warning(failed), attempt.secrets(), scheduler.now()));
        }
        return report;
    }

    /** Returns why a resource must not be written at all, and reports that in an Event. A deleted one has nothing to lose. */
    Optional<Failure> findLossByWrite(ResourceKey key) {
        Optional<Failure> loss = context.holds
                .beforeWrite(new ObjectRef(state.observer.primary(), key))
                .filter(_ -> state.observer
                        .selected(key)
                        .filter(stored -> !stored.deleting())
                        .isPresent());
        loss.ifPresent(why -> {
            var notes = warning(state.outcomes.failed(key, why, scheduler.now()));
            state.observer
                    .meta(key)
                    .ifPresent(meta -> context.events.record(
                            kind, meta, notes, state.observer.secretsSeenBy(key), scheduler.now()));
        });
        return loss;
    }

    private static List<Plan.Note> warning(Outcome.Failed failed) {
        return failed.cause() == Outcome.Cause.UNAVAILABLE && failed.times() < FAILURES_BEFORE_EVENT
                ? List.of()
                : List.of(new Plan.Note(true, failed.reason(), failed.step() + ": " + failed.message()));
    }

    private Optional<JsonObject> object(ResourceKey key) {
        return context.caches.of(state.observer.primary()).get(key).map(StoredObject::json);
    }

    /** Calls a reconciler that reads and writes by itself. */
    private ReconcileResult call(ImperativeReconciler<S, T> imperative, ReconcileAttempt attempt)
            throws InterruptedException {
        Optional<Meta> observed = state.observer.meta(attempt.key());
        var _ = state.repeatedWrites.begin(attempt.key(), scheduler.nanoTime()); // not delayed: its writes are unknown
        attempt.begin(StepName.PLAN);
        ImperativeReconciler.Answer answer;
        try {
            answer = imperative.run(attempt.key());
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("interrupted in a reconciler");
            }
            scheduler.caught("the reconciler of " + attempt.key(), e);
            return ReconcileResult.of(new End.Failed(Failure.of(attempt.step(), e)));
        }
        return new ReconcileResult(end(answer, observed), observed, List.of(), List.of());
    }

    private static End end(ImperativeReconciler.Answer answer, Optional<Meta> observed) {
        return switch (answer) {
            case ImperativeReconciler.Answer.Again _ -> new End.Stale("the reconciler asked to be called again");
            case ImperativeReconciler.Answer.Later(var time) -> new End.Done(Optional.of(time));
            case ImperativeReconciler.Answer.Done _ ->
                observed.isEmpty() ? new End.Gone() : new End.Done(Optional.empty());
        };
    }

    /** The result of an attempt that exceeded its deadline. The next attempt reports it in the status. */
    ReconcileResult tookTooLong(ReconcileAttempt attempt, ReconcileResult result) {
        Failure failure = attempt.overdue();
        state.outcomes.failed(attempt.key(), failure, scheduler.now());
        return result.withEnd(new End.Failed(failure));
    }

    /**
     * Reports in the status of a resource that its reconcile hangs. The hanging attempt may not write any more, so the
     * two cannot conflict.
     *
     * @param reporting an attempt for the report alone
     * @return whether the status shows it
     */
    boolean reportHang(ReconcileAttempt hanging, ReconcileAttempt reporting) {
        return report(reporting, hanging.overdue().toOutcome(scheduler.now(), 1)) != StatusWriter.Report.FAILED;
    }

    private void forget(ResourceKey key) {
        state.outcomes.forget(key);
        status.forget(key);
        executor.forget(key);
        verified.forget(key);
        preserved.forget(key);
        context.holds.forget(state.observer.primary(), key);
        state.pendingWrites.forget(key);
        state.repeatedWrites.forget(key);
        context.events.forget(state.observer.primary(), key);
        state.poller.forget(key);
        state.gauges.forget(key);
        workloads.forget(key);
    }
}
