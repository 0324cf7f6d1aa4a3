package io.operatorlib.internal.engine.plan;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the {@linkplain Step.Together groups} of one plan.
 *
 * <p><b>Flow.</b> When the executor reaches the first apply of a group, all are prepared in turn, and those with work left get a thread
 * each, unless the operator is short of memory. The executor then takes their results in the order of the plan, as if it had sent them one by one.
 *
 * <p><b>Guarantees.</b> Each request passes the attempt's own checks and the fence. No request outlives the step, even after an interrupt,
 * so a worker that has ended writes nothing.
 */
final class ConcurrentApplies {
    /** Only the interval of the wait: each request has its own deadline. */
    private static final Duration JOIN = Duration.ofMinutes(1);

    private final ReconcileAttempt attempt;
    private final StepTargets targets;
    private final Scheduler scheduler;
    private final ExtraMemory extraMemory;
    private final Queue<Apply> sent = new ArrayDeque<>();

    ConcurrentApplies(ReconcileAttempt attempt, StepTargets targets, Scheduler scheduler, ExtraMemory extraMemory) {
        this.attempt = attempt;
        this.targets = targets;
        this.scheduler = scheduler;
        this.extraMemory = extraMemory;
    }

    /**
     * Sends a group.
     *
     * @return the names of the steps that have changed something
     */
    List<String> send(Step.Together group, Function<Step.Apply, Optional<BooleanSupplier>> prepare)
            throws InterruptedException {
        attempt.begin(group.name(targets));
        attempt.checkMayWrite();
        var work = new ArrayList<Runnable>();
        for (Step.Apply step : group.applies()) {
            var apply = new Apply(step.name(targets).text());
            sent.add(apply);
            apply.run(() -> {
                prepare.apply(step).ifPresent(write -> work.add(() -> apply.run(write)));
                return false;
            });
        }
        runAll(work);
        return sent.stream()
                .filter(apply -> apply.changed)
                .map(apply -> apply.name)
                .toList();
    }

    /** Tells whether the next step was sent with its group, and throws its failure. */
    boolean takeResult() {
        Apply apply = sent.poll();
        if (apply != null && !apply.succeeded) {
            throw Objects.requireNonNullElseGet(
                    apply.failure, () -> new IllegalStateException("the thread of the step has died: see the log"));
        }
        return apply != null;
    }

    /** Drops the results of the steps after one that has ended its sequence. */
    void dropResults() {
        sent.clear();
    }

    private void runAll(List<Runnable> work) throws InterruptedException {
        if (work.size() <= 1 || !extraMemory.reserve(work.size() * ExtraMemory.OF_THREAD)) {
            work.forEach(Runnable::run);
            return;
        }
        var tasks = new ArrayList<Scheduler.Task>();
        try {
            work.forEach(each -> tasks.add(RealScheduler.forkRequest(scheduler, "apply", () -> runCounted(each))));
        } finally {
            extraMemory.release((work.size() - tasks.size()) * ExtraMemory.OF_THREAD);
            joinAll(tasks);
        }
    }

    private void runCounted(Runnable apply) {
        try {
            apply.run();
        } finally {
            extraMemory.release(ExtraMemory.OF_THREAD);
        }
    }

    private static void joinAll(List<Scheduler.Task> tasks) throws InterruptedException {
        InterruptedException interrupt = null;
        for (int ended = 0; ended < tasks.size(); ) {
            try {
                ended += tasks.get(ended).join(JOIN) ? 1 : 0;
            } catch (InterruptedException e) {
                interrupt = e;
                tasks.forEach(Scheduler.Task::interrupt);
            }
        }
        if (interrupt != null) {
            throw interrupt;
        }
    }

    /** The result of one step. It is read after its task has ended. */
    private final class Apply {
        private final String name;
        private boolean changed;
        private boolean succeeded;
        private @Nullable RuntimeException failure;

        Apply(String name) {
            this.name = name;
        }

        void run(BooleanSupplier part) {
            succeeded = false;
            attempt.announce(name);
            try {
                changed = part.getAsBoolean();
                succeeded = true;
            } catch (RuntimeException e) {
                failure = e;
            }
        }
    }
}
