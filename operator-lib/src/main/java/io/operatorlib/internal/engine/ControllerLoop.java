package io.operatorlib.internal.engine;

import io.operatorlib.Kind;
import io.operatorlib.Outcome;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.ImperativeReconciler;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.attempt.SafeTrace;
import io.operatorlib.internal.engine.caches.EngineCaches;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.engine.crds.ResourceHolds;
import io.operatorlib.internal.engine.monitor.Explanations;
import io.operatorlib.internal.engine.monitor.HangReporter;
import io.operatorlib.internal.engine.monitor.LoopLog;
import io.operatorlib.internal.engine.monitor.LoopMetrics;
import io.operatorlib.internal.engine.monitor.TriggerReasons;
import io.operatorlib.internal.engine.monitor.Watchdog;
import io.operatorlib.internal.engine.places.FreshKeys;
import io.operatorlib.internal.engine.places.LargeCalls;
import io.operatorlib.internal.engine.places.WaitingCall;
import io.operatorlib.internal.engine.records.RecordTexts;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.log.LogScope;
import io.operatorlib.internal.queue.WorkQueue;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.spi.Tracing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs one controller: its queue, its workers, and the polling of its external state.
 *
 * <p><b>Flow.</b> {@link EventMapper} and changed external state add keys to the queue → a worker takes a key →
 * {@link KeyReconciler} reconciles it → {@link #finish} decides when the key is reconciled again, what the metrics
 * count and what is logged.
 *
 * <p><b>Guarantees.</b> No key is reconciled twice at the same time. A reconcile that throws, or exceeds the deadline
 * of its {@link ReconcileAttempt}, counts as failed and affects no other key. {@link Watchdog} checks that no live
 * resource is lost.
 *
 * <p><b>Limits.</b> The controller's number of workers limits the reconciles at a time, not counting a few extra threads:
 * see {@link Workers}.
 */
final class ControllerLoop<S, T> {
    /**
     * An event about our own write normally starts the next attempt. This is the interval for the case that no event
     * comes, for example after a re-list.
     */
    private static final Duration FALLBACK = Duration.ofSeconds(1);

    /** How often {@link #once} checks whether the external state is known. Short, because a person waits for it. */
    private static final Duration ASK = Duration.ofMillis(100);

    private final Declarations<S, T> controller;
    private final String name;
    private final EngineContext context;
    private final Scheduler scheduler;
    private final WorkQueue<ResourceKey> queue;
    private final LoopMetrics metrics;
    private final LoopLog log;
    private final FreshKeys fresh = new FreshKeys();
    private final TriggerReasons reasons = new TriggerReasons();
    private final Explanations explanations = new Explanations();
    private final ControllerState<S, T> state;
    private final KeyReconciler<S, T> reconciler;
    private final EventMapper<S, T> events;
    private final Workers workers;
    private final Watchdog watchdog;
    private final HangReporter hangs;
    private final WorkerSupervisor supervisor;
    private final List<Scheduler.Task> tasks = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    ControllerLoop(Declarations<S, T> controller, EngineContext context) {
        this.controller = controller;
        this.name = controller.kind().kind().toLowerCase(Locale.ROOT);
        this.context = context;
        this.scheduler = context.scheduler;
        this.log = new LoopLog(name);
        this.metrics = new LoopMetrics(context.meters, name, controller.workers());
        this.queue = new WorkQueue<>(
                scheduler, context.settings.of(controller.kind()).backoff(), metrics);
        this.state = new ControllerState<>(
                controller,
                context,
                key -> {
                    reasons.note(key, "external state has changed");
                    addFresh(key, FreshKeys.Cause.INPUT);
                },
                queue::addUnlessFailing,
                queue::add);
        this.reconciler = new KeyReconciler<>(controller, context, state);
        this.workers = new Workers(
                scheduler,
                name,
                queue,
                this::begin,
                this::reconcile,
                this::late,
                context.placesOfWorkers(controller),
                fresh,
                state,
                this::wakeSupervisor);
        this.watchdog =
                new Watchdog(state.observer::selected, key -> !(queue.place(key) instanceof WorkQueue.Place.Nowhere));
        this.hangs = new HangReporter(scheduler, "report-" + name, this::reportHang);
        this.supervisor = new WorkerSupervisor(
                scheduler, workers, hangs, WorkerSupervisor.shortestDeadline(controller), this::requeueLost);
        metrics.follow(queue, workers::attempts, workers::countBusy, scheduler);
        metrics.followWaiting(workers::listWaiting, state.poller::listWaiting);
        metrics.unreadable(state.observer::unreadable);
        this.events = new EventMapper<>(controller, state, queue, this::addFresh, reasons);
        if (!controller.isImperative()) {
            context.followClaims(state.observer.primary());
        }
        events.follow(context.caches, context.applier(controller));
        reconciler.heldSecrets().follow();
        context.namespaces.follow(namespace -> events.selectionChanged(context.caches, namespace));
        if (controller.reconciler() instanceof ImperativeReconciler<S, T> imperative) {
            imperative.attach(new EngineCaches(context.caches, context.codec));
        }
    }

    /** Begins to reconcile. Called once, after all caches have synced. */
    void start() {
        events.begin();
        state.poller.start(context.threads, "poller-" + name).ifPresent(tasks::add);
        reconciler
                .heldSecrets()
                .start(context.threads, "secrets-" + name, context.settings.namespaces())
                .ifPresent(tasks::add);
        tasks.add(context.threads.fork("supervisor-" + name, supervisor::run));
        workers.start();
    }

    /**
     * Instead of {@link #start}: the calling thread reconciles each resource once, when its external state is known.
     */
    void once(Consumer<String> held, Consumer<SeenSecrets> progress) throws InterruptedException {
        var keys = state.observer.selected().stream().map(StoredObject::key).toList();
        keys.forEach(state.poller::track);
        state.poller.start(context.threads, "poller-" + name).ifPresent(tasks::add);
        for (ResourceKey key : keys) {
            while (state.poller.pending(key) && state.observer.selected(key).isPresent()) {
                scheduler.sleep(ASK);
            }
            reconcileOnce(key, held);
            progress.accept(state.observer.secretsSeenBy(key));
        }
    }

    private void reconcileOnce(ResourceKey key, Consumer<String> held) throws InterruptedException {
        LogScope.run(state.observer.secretsSeenBy(key)::conceal, () -> {
            Optional<Failure> loss = reconciler.findLossByWrite(key);
            ReconcileResult result = loss.isPresent()
                    ? ReconcileResult.of(new End.Failed(loss.get()))
                    : run(begin(key, Tracing.Trace.NONE));
            state.writeTurns.leave(key);
            if (result.end() instanceof End.Failed failed) {
                if (loss.isPresent() || ResourceHolds.isHold(failed.failure())) {
                    held.accept(
                            kind().kind() + " " + key + ": " + failed.failure().reason() + ": "
                                    + failed.failure().message());
                }
                log.failed(key, failed.failure(), result, Duration.ZERO);
            } else {
                log.reconciled(key, result, Duration.ZERO);
            }
        });
    }

    Kind<S, T> kind() {
        return controller.kind();
    }

    /** Handles an event from outside Kubernetes. Unknown keys are dropped, so the queue is limited by the cache. */
    void trigger(ResourceKey key) {
        if (state.observer.selected(key).isPresent()) {
            reasons.note(key, "an external event has arrived");
            scheduler.externalStateChanged("an event for " + key);
            if (!state.poller.refresh(key)) {
                state.repeatedWrites.changed(key);
                addFresh(key, FreshKeys.Cause.INPUT);
            }
        }
    }

    private void addFresh(ResourceKey key, FreshKeys.Cause cause) {
        fresh.arrive(key, cause, scheduler.nanoTime());
        queue.add(key);
    }

    /** Begins to reconcile a resource that was taken over from another installation. */
    void arrived(ResourceKey key) {
        reasons.note(key, context.claims.isPresent() ? "it has entered the shard" : "its shard has stopped");
        state.poller.track(key);
        queue.add(key);
    }

    /** Reconciles all resources, because their CRD now keeps fields that earlier writes have lost. */
    void rewriteStatuses() {
        reconciler.forgetDroppedFields();
        for (StoredObject resource : state.observer.selected()) {
            reasons.note(resource.key(), "its CRD has new fields");
            state.repeatedWrites.changed(resource.key());
            queue.add(resource.key());
        }
    }

    /** Begins to stop: workers take no further keys. */
    void stop() {
        supervisor.stop();
        workers.stop();
        queue.shutDown();
        state.poller.stop();
        reconciler.heldSecrets().stop();
    }

    /** Takes the permission to write from all attempts that are still running, and removes the gauges. */
    void close() {
        closed = true;
        metrics.close();
        state.gauges.close();
    }

    /** The threads that end after a stop. */
    List<Scheduler.Task> tasks() {
        var all = new ArrayList<>(tasks);
        all.addAll(workers.tasks());
        all.addAll(hangs.tasks());
        return all;
    }

    /** Tells whether no thread hangs. */
    boolean ended() {
        return workers.abandoned() == 0;
    }

    boolean healthy() {
        return workers.healthy() && watchdog.lost() == 0 && !state.poller.stuck();
    }

    /** The explanation of a resource for people; empty if this controller does not reconcile its kind. */
    Optional<String> explain(String plural, ResourceKey key) {
        if (!plural.equals(controller.kind().plural())) {
            return Optional.empty();
        }
        var now = new Explanations.Now(
                queue.place(key),
                state.outcomes.of(key),
                state.poller.shown(key),
                state.pendingWrites.none(key),
                state.observer
                        .selected(key)
                        .map(resource -> RecordTexts.describe(RememberedValues.of(resource.json())))
                        .orElse(List.of()));
        return explanations
                .explain(controller.kind().kind(), key, now)
                .map(text -> state.observer.secretsSeenBy(key).conceal(text));
    }

    /** One line for each call that is waiting, the oldest first, and then one for each that stands in the line of a server. */
    List<String> describeWaiting() {
        String kind = controller.kind().kind() + " ";
        Stream<String> calls = Stream.concat(workers.listWaiting().stream(), state.poller.listWaiting().stream())
                .sorted(Comparator.comparing(WaitingCall::age).reversed())
                .map(call -> call.resource() + ": " + call.describe());
        Stream<String> lines = Stream.concat(state.writeTurns.describeLines(), state.poller.describeLines())
                .sorted();
        return Stream.concat(calls, lines).map(kind::concat).toList();
    }

    /** Why this controller is not healthy, for people. */
    List<String> problems() {
        var problems = new ArrayList<String>();
        for (ReconcileAttempt attempt : workers.attempts()) {
            if (attempt.state() == ReconcileAttempt.State.ABANDONED) {
                problems.add("the reconcile of " + name + " " + attempt.key() + " hangs at " + attempt.step());
            }
        }
        if (watchdog.lost() > 0) {
            problems.add(watchdog.lost() + " resources of " + name + " were not queued, and are queued again");
        }
        if (state.poller.stuck()) {
            problems.add("too many polls of external state for " + name + " hang");
        }
        return problems;
    }

    private ReconcileAttempt begin(ResourceKey key) {
        return begin(key, SafeTrace.begin(context.tracing, name, key));
    }

    private ReconcileAttempt begin(ResourceKey key, Tracing.Trace trace) {
        BooleanSupplier takenAway = context.takenAway(state.observer.primary(), key);
        return new ReconcileAttempt(
                key,
                () -> closed || takenAway.getAsBoolean() || !context.holds.isWritable(state.observer.primary())
                        ? Duration.ZERO
                        : context.fenced.remaining(),
                controller.deadline(),
                scheduler,
                trace,
                state.observer.secretsSeenBy(key));
    }

    private void reconcile(ReconcileAttempt attempt) throws InterruptedException {
        LogScope.run(attempt.secrets()::conceal, () -> runAndFinish(attempt));
    }

    private void runAndFinish(ReconcileAttempt attempt) throws InterruptedException {
        state.unread.beginReconcile(attempt.key());
        var because = reasons.take(attempt.key());
        Duration polls = state.poller.awaitedAfterEdit(attempt.key());
        ReconcileResult result;
        try {
            result = polls.isZero() ? runIfItFits(attempt) : ReconcileResult.of(new End.Delayed(polls));
        } finally {
            state.writeTurns.leave(attempt.key());
        }
        if (!attempt.end()) {
            result = reconciler.tookTooLong(attempt, result);
        }
        finish(attempt, result, because);
    }

    private void wakeSupervisor() {
        supervisor.wake();
    }

    private ReconcileResult runIfItFits(ReconcileAttempt attempt) throws InterruptedException {
        long bytes = state.estimateMemory(attempt.key());
        if (!context.largeReconciles.tryBegin(Map.entry(this, attempt.key()), bytes, scheduler.nanoTime())) {
            return ReconcileResult.of(new End.Delayed(LargeCalls.RECHECK));
        }
        try {
            return markAndRun(attempt);
        } finally {
            context.largeReconciles.end(bytes);
        }
    }

    private ReconcileResult markAndRun(ReconcileAttempt attempt) throws InterruptedException {
        Optional<Failure> held = reconciler.findLossByWrite(attempt.key());
        if (held.isPresent()) {
            return ReconcileResult.of(new End.Failed(held.get()));
        }
        return context.marks.update(state.observer.primary(), attempt.key(), state.observer::selected)
                ? ReconcileResult.of(new End.AwaitingWrites())
                : run(attempt);
    }

    private ReconcileResult run(ReconcileAttempt attempt) throws InterruptedException {
        try {
            return reconciler.reconcile(attempt);
        } catch (InterruptedException e) {
            if (attempt.end()) {
                throw e; // the operator is stopping
            }
            return ReconcileResult.of(new End.Failed(attempt.overdue()));
        } catch (RuntimeException e) {
            log.engineFailed(attempt.key(), e);
            return ReconcileResult.of(new End.Failed(Failure.of(StepName.of("Reconcile"), e)));
        }
    }

    /**
     * Decides everything that follows from the result of an attempt: the next attempt, the metrics and the log line.
     */
    private void finish(ReconcileAttempt attempt, ReconcileResult result, List<String> because) {
        ResourceKey key = attempt.key();
        Duration took = Duration.ofNanos(scheduler.nanoTime() - attempt.began());
        attempt.endTrace(result.end());
        fresh.end(key, classify(result.end()), took, scheduler.nanoTime());
        explanations.reconciled(key, new Explanations.Reconciled(scheduler.now(), took, because, result));
        switch (result.end()) {
            case End.Failed(var failure, var requeueAfter) -> {
                // after the back-off, or later if the server asked for that or only a change can help
                metrics.ended(LoopMetrics.Result.ERROR, took);
                metrics.failed(failure, state.outcomes);
                log.failed(key, failure, result, took);
                reasons.note(key, "it had failed");
                queue.retry(key, failure.atLeast());
                requeueAfter.ifPresent(time -> queue.addAfter(key, time));
                endWrites(key, result, Optional.empty());
            }
            case End.Stale _ -> {
                // after the back-off: the cache may need a moment to catch up
                log.reconciled(key, result, took);
                metrics.ended(LoopMetrics.Result.REQUEUE, took);
                reasons.note(key, "its last observation was out of date");
                queue.retry(key);
                endWrites(key, result, Optional.empty());
            }
            case End.Delayed(var time) -> {
                // later, unless something else changes before; the same reasons still hold
                log.reconciled(key, result, took);
                metrics.ended(LoopMetrics.Result.REQUEUE, took);
                queue.addAfter(key, time);
                because.forEach(reason -> reasons.note(key, reason));
            }
            case End.AwaitingWrites _ -> {
                // on the event about the write; the same reasons still hold
                log.reconciled(key, result, took);
                metrics.ended(LoopMetrics.Result.REQUEUE, took);
                queue.addAfter(key, FALLBACK);
                because.forEach(reason -> reasons.note(key, reason));
            }
            case End.Done(var requeueAfter, var repeatAfter) -> {
                // on the next event, or after the time that the plan asks for
                log.reconciled(key, result, took);
                metrics.ended(
                        requeueAfter.isPresent() ? LoopMetrics.Result.REQUEUE_AFTER : LoopMetrics.Result.SUCCESS, took);
                if (state.outcomes.of(key) instanceof Outcome.Failed waiting) {
                    metrics.exposeFailing(waiting.reason(), state.outcomes);
                }
                result.observed().ifPresent(watchdog::done);
                queue.settle(key);
                endWrites(key, result, requeueAfter);
                requeueAfter.ifPresent(time -> {
                    reasons.note(key, "its last plan asked for it");
                    setTimer(key, time);
                });
                repeatAfter.ifPresent(time -> {
                    reasons.note(key, "a part of its last plan had to wait");
                    setTimer(key, time);
                });
            }
            case End.Gone _ -> {
                // the resource does not exist: only if it is created again
                log.reconciled(key, result, took);
                metrics.ended(LoopMetrics.Result.SUCCESS, took);
                watchdog.forget(key);
                state.observer.forgetSecretsIfGone(key);
                queue.settle(key);
            }
        }
    }

    private void setTimer(ResourceKey key, Duration delay) {
        fresh.setTimer(key, scheduler.nanoTime() + WorkQueue.toNanos(delay));
        queue.addAfter(key, delay);
    }

    private static FreshKeys.End classify(End end) {
        return switch (end) {
            case End.Done _ -> FreshKeys.End.DONE;
            case End.Failed _ -> FreshKeys.End.FAILED;
            case End.Gone _ -> FreshKeys.End.GONE;
            case End.Stale _, End.AwaitingWrites _, End.Delayed _ -> FreshKeys.End.UNFINISHED;
        };
    }

    private void endWrites(ResourceKey key, ReconcileResult result, Optional<Duration> requeueAfter) {
        state.repeatedWrites
                .end(key, result.effects(), requeueAfter, queue.untilRetry(key), scheduler.nanoTime())
                .ifPresent(delay -> log.repeats(key, result, delay));
    }

    /** Called when an attempt exceeds its deadline, and again when it is abandoned. */
    private void late(ReconcileAttempt attempt) {
        if (attempt.state() == ReconcileAttempt.State.OVERDUE) {
            metrics.timedOut();
            log.overdue(attempt);
        } else {
            if (workers.abandoned()
                    <= Workers.MOST_ABANDONED) { // so many calls a server may have open beyond its places
                state.writeTurns.leave(attempt.key());
            }
            hangs.add(attempt);
            log.hangs(attempt, workers.abandoned());
        }
    }

    private boolean reportHang(ReconcileAttempt attempt) {
        return reconciler.reportHang(attempt, begin(attempt.key(), Tracing.Trace.NONE));
    }

    private void requeueLost() {
        for (ResourceKey key : watchdog.check()) {
            metrics.forgotten();
            log.forgotten(key);
            queue.add(key);
        }
    }
}
