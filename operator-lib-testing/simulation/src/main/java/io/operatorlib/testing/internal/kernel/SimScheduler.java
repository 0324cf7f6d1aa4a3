package io.operatorlib.testing.internal.kernel;

import io.operatorlib.ExternalState;
import io.operatorlib.Outcome;
import io.operatorlib.internal.engine.attempt.StepListener;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The {@link Scheduler} of one {@link ProcessRun}: virtual time, actors instead of threads, random numbers from the seed.
 * Each blocking call lets other actors run. After a crash of the process every call throws {@link Crashed}.
 */
final class SimScheduler implements Scheduler, StepListener {
    /** The start of virtual time: a date that cannot be mistaken for today. */
    private static final Instant BEGINNING = Instant.parse("2030-01-01T00:00:00Z");

    private final Kernel kernel;
    private final ProcessRun process;

    SimScheduler(Kernel kernel, ProcessRun process) {
        this.kernel = kernel;
        this.process = process;
    }

    @Override
    public Instant now() {
        kernel.enter(process);
        return BEGINNING.plusNanos(kernel.nanos()).plus(process.clockAhead());
    }

    @Override
    public long nanoTime() {
        kernel.enter(process);
        return kernel.nanos();
    }

    @Override
    public RandomGenerator random() {
        kernel.enter(process);
        return process.random();
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        kernel.enter(process);
        var _ = kernel.await("the end of a sleep", kernel.deadlineIn(time));
    }

    @Override
    public Gate gate() {
        return new SimGate();
    }

    @Override
    public Task fork(String name, Runnable body) {
        kernel.enter(process);
        return new SimTask(kernel.fork(process, name, body));
    }

    @Override
    public void caught(String where, Throwable thrown) {
        caughtWithoutInput(where, thrown);
        kernel.judge(where, thrown);
    }

    @Override
    public void controllerBuilt(String kind, Predicate<Outcome.Failed> readyDespite) {
        if (process.isOperator()) {
            kernel.journal().errors().setHarmless(kind, readyDespite);
        }
    }

    @Override
    public void polled(String resource, Class<?> type, ExternalState<?> state, Duration interval) {
        if (process.isOperator()) {
            kernel.external().recordPoll(resource, type, state, kernel.deadlineIn(interval));
        }
    }

    @Override
    public void caughtWithoutInput(String where, Throwable thrown) {
        kernel.enter(process);
        process.caught(where, thrown);
        if (process.isOperator()) {
            kernel.journal().errors().addException(where, thrown);
        }
        kernel.caught(where, thrown);
    }

    @Override
    public void externalStateChanged(String what) {
        kernel.enter(process);
        kernel.disturbed();
    }

    @Override
    public void stepBegins(String resource, String step) {
        kernel.current().resource = resource;
        kernel.current().step = step;
        if (process.isOperator()) {
            kernel.journal().addStep(step, resource);
            kernel.journal().errors().addStep(step);
        }
    }

    private final class SimGate implements Gate {
        private final List<Actor> waiters = new ArrayList<>();
        private long openings;

        @Override
        public long ticket() {
            kernel.enter(process);
            return openings;
        }

        @Override
        public void open() {
            kernel.enter(process);
            openings++;
            waiters.forEach(kernel::wake);
            waiters.clear();
        }

        @Override
        public boolean await(long ticket, Duration atMost) throws InterruptedException {
            kernel.enter(process);
            if (openings > ticket) {
                kernel.pass();
                return true;
            }
            var me = kernel.current();
            waiters.add(me);
            try {
                kernel.await("a gate", kernel.deadlineIn(atMost));
            } finally {
                waiters.remove(me);
            }
            return openings > ticket;
        }
    }

    private final class SimTask implements Task {
        private final Actor actor;

        SimTask(Actor actor) {
            this.actor = actor;
        }

        @Override
        public void interrupt() {
            kernel.enter(process);
            kernel.interrupt(actor);
        }

        @Override
        public boolean join(Duration atMost) throws InterruptedException {
            kernel.enter(process);
            if (actor.state == Actor.State.ENDED) {
                kernel.pass();
                return true;
            }
            var me = kernel.current();
            actor.joiners.add(me);
            try {
                kernel.await("the end of " + actor, kernel.deadlineIn(atMost));
            } finally {
                actor.joiners.remove(me);
            }
            return actor.state == Actor.State.ENDED;
        }
    }
}
