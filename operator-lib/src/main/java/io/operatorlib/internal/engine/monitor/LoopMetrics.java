package io.operatorlib.internal.engine.monitor;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.LastOutcomes;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.places.WaitingCall;
import io.operatorlib.internal.queue.Priority;
import io.operatorlib.internal.queue.QueueMetrics;
import io.operatorlib.internal.queue.WorkQueue;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The metrics of one controller. They have the names and labels of controller-runtime, so that its dashboards work; the
 * names of additional metrics begin with {@code operatorlib}.
 *
 * <p><b>Limits.</b> The only label with free values is the reason of a failure; {@link #MOST_REASONS} reasons get
 * series of their own.
 */
public final class LoopMetrics implements QueueMetrics {
    /** Kubernetes has about twenty reasons, and the external actions of an operator have some more. */
    static final int MOST_REASONS = 50;

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(2),
        Duration.ofSeconds(10),
        Duration.ofSeconds(60)
    };

    private final MeterRegistry meters;
    private final Tags controller;
    private final Tags queue;
    private final List<Gauge> gauges = new ArrayList<>();
    private final Set<String> reasons = new HashSet<>();
    private final Map<Result, Counter> results = new EnumMap<>(Result.class);
    private final Counter adds;
    private final Counter retries;
    private final Counter errors;
    private final Counter terminal;
    private final Counter panics;
    private final Counter timeouts;
    private final Counter forgotten;
    private final Timer waited;
    private final Timer worked;
    private final Timer reconciled;

    /** The values of the label {@code result}. */
    public enum Result {
        SUCCESS,
        ERROR,
        REQUEUE,
        REQUEUE_AFTER
    }

    public LoopMetrics(MeterRegistry meters, String name, int workers) {
        this.meters = meters;
        this.controller = Tags.of("controller", name);
        this.queue = Tags.of("name", name, "controller", name);
        for (Result result : Result.values()) {
            var tags = controller.and("result", result.name().toLowerCase(Locale.ROOT));
            results.put(result, counter("controller.runtime.reconcile", tags));
        }
        this.errors = counter("controller.runtime.reconcile.errors", controller);
        this.terminal = counter("controller.runtime.terminal.reconcile.errors", controller);
        this.panics = counter("controller.runtime.reconcile.panics", controller);
        this.timeouts = counter("controller.runtime.reconcile.timeouts", controller);
        this.reconciled = timer("controller.runtime.reconcile.time", controller);
        gauge("controller.runtime.max.concurrent.reconciles", controller, () -> workers);
        this.adds = counter("workqueue.adds", queue);
        this.retries = counter("workqueue.retries", queue);
        this.waited = timer("workqueue.queue.duration", queue);
        this.worked = timer("workqueue.work.duration", queue);
        this.forgotten = counter("operatorlib.objects.forgotten", controller);
    }

    /**
     * Registers gauges of the current state of the queue and of the running reconciles.
     *
     * @param busy leaves out the reconciles that have given up their places, because alerts compare it with the number of workers
     */
    public void follow(
            WorkQueue<?> keys, Supplier<List<ReconcileAttempt>> running, Supplier<Number> busy, Scheduler scheduler) {
        for (Priority priority : Priority.values()) {
            gauge(
                    "workqueue.depth",
                    queue.and("priority", String.valueOf(priority.number())),
                    () -> keys.depth(priority));
        }
        gauge("workqueue.unfinished.work.seconds", queue, () -> {
            long now = scheduler.nanoTime();
            return seconds(running.get().stream()
                    .mapToLong(attempt -> now - attempt.began())
                    .sum());
        });
        gauge("workqueue.longest.running.processor.seconds", queue, () -> {
            long now = scheduler.nanoTime();
            return seconds(running.get().stream()
                    .mapToLong(attempt -> now - attempt.began())
                    .max()
                    .orElse(0));
        });
        gauge("controller.runtime.active.workers", controller, busy);
        gauge(
                "operatorlib.workers.hanging",
                controller,
                () -> running.get().stream()
                        .filter(attempt -> attempt.state() == ReconcileAttempt.State.ABANDONED)
                        .count());
    }

    /** Registers gauges of the calls that are waiting. */
    public void followWaiting(Supplier<List<WaitingCall>> reconciles, Supplier<List<WaitingCall>> polls) {
        String name = "operatorlib.calls.waiting";
        gauge(name, controller.and("call", "reconcile"), () -> reconciles.get().size());
        gauge(name, controller.and("call", "poll"), () -> polls.get().size());
    }

    /** Registers a gauge of the watched objects that cannot be decoded. */
    public void unreadable(Supplier<Number> objects) {
        gauge("operatorlib.objects.unreadable", controller, objects);
    }

    private static double seconds(long nanos) {
        return nanos / (double) TimeUnit.SECONDS.toNanos(1);
    }

    private void gauge(String name, Tags tags, Supplier<Number> value) {
        gauges.add(Gauge.builder(name, value).tags(tags).register(meters));
    }

    /** Removes the gauges. The counters continue with the next loop of the same name. */
    public synchronized void close() {
        gauges.forEach(meters::remove);
    }

    @Override
    public void added() {
        adds.increment();
    }

    @Override
    public void retried() {
        retries.increment();
    }

    @Override
    public void taken(long waitedNanos) {
        waited.record(waitedNanos, TimeUnit.NANOSECONDS);
    }

    public void timedOut() {
        timeouts.increment();
    }

    public void forgotten() {
        forgotten.increment();
    }

    /** Counts a reconcile that has ended. */
    public void ended(Result result, Duration took) {
        worked.record(took);
        reconciled.record(took);
        Objects.requireNonNull(results.get(result)).increment();
    }

    /** Counts a failure, in addition to {@link #ended}. */
    public void failed(Failure failure, LastOutcomes outcomes) {
        errors.increment();
        if (failure.terminal()) {
            terminal.increment();
        }
        if (failure.step().equals(StepName.PLAN) && !failure.reason().equals(Failure.DEADLINE)) {
            panics.increment();
        }
        exposeFailing(failure.reason(), outcomes);
    }

    /** Adds the gauge of the resources whose condition {@code Reconciled} has this reason, unless it exists. */
    public synchronized void exposeFailing(String reason, LastOutcomes outcomes) {
        if (reasons.size() < MOST_REASONS && reasons.add(reason)) {
            gauge("operatorlib.resources.failing", controller.and("reason", reason), () -> outcomes.failing(reason));
        }
    }

    private Counter counter(String name, Tags tags) {
        return Counter.builder(name).tags(tags).register(meters);
    }

    private Timer timer(String name, Tags tags) {
        return Timer.builder(name).tags(tags).serviceLevelObjectives(BUCKETS).register(meters);
    }
}
