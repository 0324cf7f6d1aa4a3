package io.operatorlib.testing.internal.kernel;

import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.BugExceptions;
import io.operatorlib.testing.internal.Crashed;
import io.operatorlib.testing.internal.EventLog;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.Stages;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic scheduler: runs one thread of the simulation at a time, in an order that only the seed decides.
 *
 * <p>A thread of the simulation is called an actor. A simulated call is a call of {@code KubeApi}, {@code Scheduler} or an
 * adapter of another system: only there an actor hands over to another one.
 *
 * <p><b>Flow.</b> The running actor makes a simulated call. The kernel checks the invariants, draws the next actor from
 * those that are ready, and lets it run; the first one parks until it is drawn itself. When no actor is ready, virtual
 * time jumps to the next timeout. The first actor is the driver: the test's own thread. {@link RunQueue} holds
 * the ready actors and the virtual time, and {@link RunChecks} the invariants and the failure.
 *
 * <p><b>Guarantees.</b> At most one actor runs. The same seed and the same program give the same order, in every JVM.
 * Every actor that is ready is drawn at some time. A violated invariant, an uncaught exception, a deadlock and a loop in
 * which virtual time does not advance end the run and reach the driver as a {@link SimulationFailure}.
 *
 * <p><b>Limits.</b> Interleavings between two simulated calls are not explored. An actor that blocks outside a simulated
 * call ends the run, and is reported after {@link #STUCK}.
 */
public final class Kernel {
    /** Steps without any progress of virtual time after which a run counts as an endless loop: no start needs as many. */
    private static final int STEPS_AT_ONE_INSTANT = 300_000;

    /** Simulated calls that an actor may make in its finally blocks after a crash. */
    private static final int CALLS_AFTER_CRASH = 200;

    /** Real time without a step after which an actor counts as blocked: a loaded machine can pause for seconds, and a debugger for any time. */
    private static final Duration STUCK =
            isDebugged() ? Duration.ofDays(365) : Duration.ofSeconds(Long.getLong("operatorlib.sim.stuckSeconds", 30));

    /** The deadline of a wait without a timeout. */
    static final long NEVER = Long.MAX_VALUE;

    private final EventLog log;
    private final Journal journal = new Journal();
    private final ExternalSystems external = new ExternalSystems(this::nanos);
    private final Stages stages = new Stages();
    private final SplittableRandom choices;
    private final SimThreads threads;
    private final Actor driver;
    private final List<Actor> living = new ArrayList<>();
    private final RunQueue queue;
    private final RunChecks checks = new RunChecks();
    private final List<String> escaped = new ArrayList<>();

    private Actor current;
    private int actorsMade;
    private final AtomicLong steps = new AtomicLong();
    private long disturbances;
    private boolean closing;

    /**
     * Starts a run whose driver is the calling thread.
     *
     * @param sink gets each line of the event log; null if nothing reads it
     */
    public Kernel(long seed, SimThreads threads, String driverName, @Nullable Consumer<String> sink) {
        this.choices = new SplittableRandom(seed);
        this.queue = new RunQueue(choices);
        this.threads = threads;
        this.log = new EventLog(
                sink == null ? null : line -> sink.accept(journal.generated().conceal(line)));
        var outside = new ProcessRun(this, driverName, choices.split());
        this.driver = new Actor(this, outside, driverName, () -> {});
        driver.bind(Thread.currentThread());
        driver.state = Actor.State.RUNNING;
        this.current = driver;
    }

    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
    }

    public ExternalSystems external() {
        return external;
    }

    public Stages stages() {
        return stages;
    }

    public Actor driver() {
        return driver;
    }

    public Actor current() {
        return current;
    }

    public long nanos() {
        return queue.nanos();
    }

    public long steps() {
        return steps.get();
    }

    public SplittableRandom newRandom() {
        return choices.split();
    }

    /** Adds an invariant. It is checked between two steps whenever something has changed. */
    public void check(String name, Runnable body) {
        checks.add(name, body);
    }

    /** Ends all invariants but those with these names. */
    public void retainChecks(Set<String> names) {
        checks.retain(names);
    }

    /** Records an exception that a program threw and a library caught. */
    void caught(String where, Throwable thrown) {
        note("threw: " + where + ": " + thrown);
        disturbed();
    }

    /**
     * Counts a caught exception as escaped if it reveals a bug. An {@code Error} of an action ends the run, because it may be the failed
     * assertion of a test.
     */
    void judge(String where, Throwable thrown) {
        if (thrown instanceof Error && where.startsWith(Journal.ACTION)) {
            checks.fail(Invariants.NO_UNCAUGHT_EXCEPTION, "uncaught exception in " + where + ": " + thrown, thrown);
        } else if (BugExceptions.isOne(thrown)) {
            escaped.add(where + " threw " + thrown + BugExceptions.place(thrown));
            changed();
        }
    }

    /** Records a fault, a crash, an exception or new external state: the operator may have to repeat its writes. */
    public void disturbed() {
        disturbances++;
    }

    /** The number of faults, crashes and exceptions so far. */
    public long disturbances() {
        return disturbances;
    }

    /** The caught exceptions that are bugs of the program, in order. */
    public List<String> escaped() {
        return List.copyOf(escaped);
    }

    /** Makes the kernel check the invariants before the next step. */
    public void changed() {
        checks.changed();
    }

    /**
     * Adds an event of the current actor to the event log.
     *
     * @param digest of the data that came with it; 0 if none did
     */
    public void log(String what, long digest) {
        log.add(nanos(), current.name, what, digest);
    }

    /** Adds an event to the event log and to the journal. */
    public void note(String what) {
        log(what, 0);
        journal.addNote(nanos(), what, false);
    }

    /** Like {@link #note}, for a fault: a report shows the effects around it. */
    public void noteFault(String what) {
        log(what, 0);
        journal.addNote(nanos(), what, true);
    }

    public Journal journal() {
        return journal;
    }

    /** The digest of all events so far. */
    public long hash() {
        return log.hash();
    }

    /** The last lines of the event log. */
    public List<String> lastEvents() {
        return log.lastLines();
    }

    // ---- simulated calls ----

    /** Begins a simulated call of a process, in the current actor. */
    public void enter(ProcessRun caller) {
        if (checks.running()) {
            throw new IllegalStateException("an invariant or an awaited condition made a simulated call of "
                    + caller.name()
                    + ". These conditions are evaluated between two steps, when no other thread can run."
                    + " Read the state directly, for example by SimCluster.get or ApiServer.as(caller)");
        }
        if (!current.isCurrentThread()) {
            throw new IllegalStateException("thread " + Thread.currentThread().getName() + " made a simulated call of "
                    + caller.name() + ", but does not belong to the simulation. Start threads only by Scheduler.fork");
        }
        if (closing || caller.crashed() || current.process.crashed()) {
            if (++current.callsAfterCrash > CALLS_AFTER_CRASH) {
                checks.fail(
                        Invariants.PROGRESS,
                        current + " continues after its crash: it catches Throwable or Error, and tries again",
                        null);
                current.lost = true;
                handOver(driver);
            }
            throw new Crashed(caller.name());
        }
    }

    /** Starts an actor. */
    public Actor fork(ProcessRun process, String name, Runnable body) {
        var actor = new Actor(this, process, process.name() + "/" + name + "#" + ++actorsMade, body);
        living.add(actor);
        queue.add(actor);
        return actor;
    }

    /** Lets other actors run. An interrupt does not end it. */
    public void pass() {
        var me = current;
        me.state = Actor.State.READY;
        me.interruptible = false;
        queue.add(me);
        step(me);
        if (me.interrupted) {
            me.interrupted = false;
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Parks the current actor until another one wakes it.
     *
     * @param what the actor waits for, for reports
     * @return false if the deadline came first
     */
    boolean await(String what, long deadline) throws InterruptedException {
        var me = current;
        me.takeInterrupt();
        me.beginWait(what);
        queue.wakeAt(deadline, me);
        step(me);
        me.takeInterrupt();
        return me.woken;
    }

    /** Ends the wait of an actor, if it waits. */
    void wake(Actor actor) {
        if (actor.state == Actor.State.WAITING) {
            actor.woken = true;
            queue.makeReady(actor);
        }
    }

    void interrupt(Actor actor) {
        if (actor.state == Actor.State.ENDED) {
            return;
        }
        actor.interrupted = true;
        if (actor.state == Actor.State.WAITING && actor.interruptible) {
            queue.makeReady(actor);
        }
    }

    /** Wakes all waiting actors of a crashed process, so that their stacks unwind. */
    void unwind(ProcessRun crashed) {
        thaw(crashed);
        for (var actor : living) {
            if (actor.process == crashed && actor.state == Actor.State.WAITING) {
                queue.makeReady(actor);
            }
        }
    }

    /** The virtual time after a duration, counted from now. */
    public long deadlineIn(Duration time) {
        return queue.deadlineIn(time);
    }

    // ---- the driver ----

    /**
     * Lets the other actors run until a condition is true. Called by the driver.
     *
     * @return false if it was not true in time
     */
    public boolean runUntil(String what, BooleanSupplier condition, Duration atMost) {
        if (condition.getAsBoolean()) {
            return true;
        }
        checks.await(condition);
        try {
            await(what, deadlineIn(atMost));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the test was interrupted", e);
        } finally {
            checks.await(null);
        }
        return condition.getAsBoolean();
    }

    void throwFailure() {
        checks.throwFailure();
    }

    /** A line for each waiting actor, with what it waits for. */
    public String waiting() {
        return living.stream()
                .filter(actor -> actor.state == Actor.State.WAITING)
                .map(actor -> "  " + actor + " waits for " + actor.waitsFor)
                .collect(Collectors.joining("\n"));
    }

    /** Ends the run: the stacks of all actors unwind, in the order of their start. */
    public void close() {
        closing = true;
        for (var actor : List.copyOf(living)) {
            if (actor.isBound() && !actor.lost) {
                current = actor;
                actor.process.end();
                actor.giveTurn();
                if (!driver.awaitTurn(STUCK)) {
                    throw new SimulationFailure(Invariants.PROGRESS, actor.blockedFor(STUCK), null);
                }
                current = driver;
            }
        }
        living.clear();
        queue.clear();
    }

    // ---- steps ----

    private void step(Actor me) {
        steps.incrementAndGet();
        checks.run();
        handOver(next());
        if (me == driver) {
            throwFailure();
        }
        if (closing || me.process.crashed()) {
            throw new Crashed(me.process.name());
        }
    }

    private void handOver(Actor next) {
        var me = current;
        if (next != me) {
            resume(next);
            awaitTurn(me);
        }
        me.state = Actor.State.RUNNING;
    }

    private void awaitTurn(Actor me) {
        if (me != driver) {
            me.awaitTurn();
            return;
        }
        long seen = -1;
        while (!me.awaitTurn(STUCK)) {
            if (steps.get() == seen) {
                throw new SimulationFailure(Invariants.PROGRESS, current.blockedFor(STUCK), null);
            }
            seen = steps.get();
        }
    }

    /** The last step of an actor, after which its thread is free for another one. */
    void end(Actor actor, @Nullable Throwable uncaught) {
        actor.state = Actor.State.ENDED;
        living.remove(actor);
        if (closing) {
            driver.giveTurn();
            return;
        }
        if (uncaught != null) {
            checks.fail(Invariants.NO_UNCAUGHT_EXCEPTION, "uncaught exception in " + actor + ": " + uncaught, uncaught);
        }
        actor.joiners.forEach(this::wake);
        steps.incrementAndGet();
        checks.run();
        resume(next());
    }

    private void resume(Actor next) {
        current = next;
        if (next.state == Actor.State.NEW) {
            threads.assign(next);
        }
        next.state = Actor.State.RUNNING;
        next.giveTurn();
    }

    private Actor next() {
        if (checks.takeConditionMet()) {
            return driver;
        }
        while (queue.isEmpty() && !checks.failed()) {
            if (!queue.advanceTime()) {
                checks.fail(
                        Invariants.PROGRESS,
                        "deadlock: no thread can run, and no timeout is pending\n" + waiting(),
                        null);
            }
        }
        if (!checks.failed() && queue.countStep() > STEPS_AT_ONE_INSTANT) {
            String problem = "endless loop: " + STEPS_AT_ONE_INSTANT + " steps at the same virtual time";
            checks.fail(Invariants.PROGRESS, problem + ", the last one by " + current, null);
        }
        if (checks.failed()) {
            queue.remove(driver);
            return driver;
        }
        var chosen = queue.draw();
        log.add(nanos(), chosen.name, EventLog.SWITCH, 0);
        return chosen;
    }

    /** Pauses all actors of a process, while virtual time goes on. */
    public void freeze(ProcessRun process) {
        queue.freeze(process);
    }

    /** Resumes the actors of a paused process. */
    public void thaw(ProcessRun process) {
        queue.thaw(process);
    }
}
