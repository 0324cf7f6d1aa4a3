package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.process.RunningOperator;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.internal.json.Durations;
import io.operatorlib.testing.internal.state.Field;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Keeps the operator of a run going, as a kubelet does, and waits until it has settled. Used by one thread. */
final class Supervisor {

    /** An operator may exit after an error. One that does so this often in a run is in a crash loop. */
    private static final int MAX_EXITS = 5;

    /** A fault lasts for this many quiet times at most, because some operators spin until it ends. */
    static final int MAX_HOLD = 3;

    /** A hot loop must last for this many quiet times. */
    private static final int HOT_LOOP_LENGTH = 5;

    private final Scenario.Waits waits;
    private final boolean reference;
    private final BooleanSupplier cancelled;
    private final Testbed testbed;
    private final RunningOperator operator;
    private final Traffic traffic;
    private final Injector injector;
    private final ClusterView view;

    private Set<Field> changing = Set.of();
    private List<String> hotLoops = List.of();
    private long lastChange = System.nanoTime();
    private boolean ready;
    private int exits;

    /** Some operators exit with code 0 after they have made their certificate, to be started with it. */
    private boolean mayExitOnce = true;

    Supervisor(
            Scenario.Waits waits,
            boolean reference,
            BooleanSupplier cancelled,
            Testbed testbed,
            Traffic traffic,
            Injector injector,
            ClusterView view) {
        this.waits = waits;
        this.reference = reference;
        this.cancelled = cancelled;
        this.testbed = testbed;
        this.operator = testbed.operator();
        this.traffic = traffic;
        this.injector = injector;
        this.view = view;
    }

    /** Waits until nothing has happened for so long, or the operator is in a crash loop or a hot loop. */
    void settle(Duration quiet) throws IOException, InterruptedException {
        var settling = new Settling();
        var loops = new HotLoops(waits.quiet().multipliedBy(HOT_LOOP_LENGTH));
        traffic.sampleWrites();
        long begun = System.nanoTime();
        long held = 0;
        while ((!settling.quietFor(quiet) || loops.suspected())
                && loops.confirmed().isEmpty()
                && !crashLoop()
                && held <= MAX_HOLD * quiet.dividedBy(Settling.INTERVAL)) {
            if (since(begun).compareTo(waits.timeout().plus(starting() ? Duration.ZERO : quiet)) > 0) {
                timedOut(settling.changedWithin(quiet));
                break;
            }
            List<Field> changed = tick();
            boolean computes = operator.busy();
            boolean requests = traffic.sampleActivity();
            // on a busy machine, connecting can take so long that a hot loop would look like periodic work
            settling.sample(changed, requests || computes || testbed.proxy().isConnecting());
            if (starting()) {
                settling.reset();
            }
            if (!injector.faultsLast()) {
                held = 0;
            } else if (operator.started() && (traffic.connected() || injector.inOutage()) && (requests || !computes)) {
                held++; // time in which the operator waits for a CPU does not use up the fault
            }
            List<HotLoops.Repetition> writes = traffic.sampleWrites();
            loops.sample(since(begun), writes, settling.progressed());
            if (!writes.isEmpty() || !changed.isEmpty()) {
                lastChange = System.nanoTime();
            }
        }
        mayExitOnce = false;
        changing = settling.changedWithin(quiet);
        hotLoops = loops.confirmed();
        if (!injector.faultsLast()
                && !crashLoop()
                && hotLoops.isEmpty()
                && !settling.idleFor(quiet)
                && !loops.repeated().isEmpty()) {
            throw new CannotTestException("the operator is never idle and keeps repeating \""
                    + loops.repeated().get(0) + "\". That is a hot loop, or this machine is too busy to tell."
                    + " A write that sets a new time, such as lastTransitionTime, triggers the next reconcile.");
        }
    }

    private void timedOut(Set<Field> stillChanging) throws IOException {
        String timeout = Durations.format(waits.timeout());
        if (starting()) {
            throw new CannotTestException(testbed.whyNotReady(traffic.connected(), timeout)
                    + " If it starts slowly, raise --timeout."
                    + Logs.excerpt(operator.log()));
        }
        if (reference && !stillChanging.isEmpty()) {
            throw new CannotTestException("without any fault, the operator did not settle within " + timeout
                    + ". Raise --timeout, or --ignore what keeps changing, such as "
                    + stillChanging.iterator().next());
        }
    }

    /** Keeps the operator running for one interval, and returns the fields that have changed. */
    List<Field> tick() throws IOException, InterruptedException {
        check(cancelled);
        operator.exitCode().ifPresent(code -> {
            exits += injector.faultsLast() || (mayExitOnce && code == 0) ? 0 : 1;
            mayExitOnce = false;
            traffic.note("the operator exited with code " + code);
            operator.kill();
            if (injector.faultsLast()) {
                injector.endLastingFaults(); // or each restart would meet the same error
            }
        });
        if (injector.allowsStart() && !crashLoop()) {
            // or the successor would wait for them to expire
            traffic.leases().forEach(testbed.cluster().client()::deleteLease);
            traffic.operatorStarts();
            operator.start();
        }
        Thread.sleep(Settling.INTERVAL.toMillis());
        ready = operator.started() && testbed.operatorReady();
        return view.refresh();
    }

    /** Timestamps have a resolution of one second, and those of two steps must differ. */
    void awaitNewTimestamps() throws InterruptedException {
        Thread.sleep(Math.max(0, Duration.ofSeconds(1).minus(since(lastChange)).toMillis()));
    }

    private boolean starting() {
        return !injector.keepsDown()
                && (!ready
                        || !operator.started()
                        || !traffic.connected()
                        || operator.exitCode().isPresent());
    }

    boolean crashLoop() {
        return exits >= (reference ? 1 : MAX_EXITS);
    }

    /** The fields that were still changing when the last wait ended. */
    Set<Field> changing() {
        return changing;
    }

    /** The writes that were in a hot loop when the last wait ended. */
    List<String> hotLoops() {
        return hotLoops;
    }

    static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }

    static void check(BooleanSupplier cancelled) {
        if (cancelled.getAsBoolean()) {
            throw new CancellationException();
        }
    }
}
