package io.operatorlib.internal.leader;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.leader.LeaseMachine.Attempt;
import io.operatorlib.internal.leader.LeaseMachine.Leading;
import io.operatorlib.internal.leader.LeaseMachine.Waiting;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.ElectionStatus;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.LeaderTask;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs a leader election. One thread reads, writes and watches the Lease as {@link LeaseMachine} decides; another one,
 * the {@link LeaderThread}, does the leader's work while the Lease is held.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  STANDING BY ── Lease written ──▶ AT WORK ── stop, or unhealthy ──▶ DRAINING ── work ended ──▶ Lease released
 *      ▲                              │                                  │
 *      │                              │ lapsed, or taken                 │ lapsed, or taken
 *      │                              ▼                                  ▼
 *      └──────── work ended ─────── CUT OFF: no more writes ◀────────────┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>While the work is ending, the Lease is still renewed. It is released only after the work has ended.
 *   <li>A renewal request never takes longer than the leadership lasts, so that the end of the leadership is noticed in
 *       time.
 *   <li>{@link #stop} returns within its time limit plus {@link #LAST_REQUEST}.
 *   <li>A waiting candidate watches the Lease. If no watch is possible it polls; it reads the Lease at least every
 *       {@link LeaderElection#retry()}.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>A loop is started once.
 */
public final class LeaseLoop {
    private static final Logger LOG = Loggers.get(LeaseLoop.class);

    /** Enough for a healthy server to release the Lease. Otherwise the other candidates wait until it expires. */
    private static final Duration LAST_REQUEST = Duration.ofSeconds(2);

    /** Nothing tells when a candidate that finds the Lease free becomes eligible. The retry period of a long Lease would be too late. */
    private static final Duration ELIGIBLE_SOON = Duration.ofSeconds(3);

    /** Even a healthy server could not meet a shorter deadline. */
    private static final Duration LEAST = Duration.ofMillis(10);

    private final LeaderElection election;
    private final String me;
    private final Scheduler scheduler;
    private final LeaseClient client;
    private final LeaseWatch watch;
    private final LeaderTask work;
    private final BooleanSupplier eligible;
    private final ElectionMetrics metrics;
    private final Scheduler.Gate gate;
    private final LeaseAccess access = new LeaseAccess();

    private volatile LeaseMachine machine;
    private boolean refused;
    private volatile @Nullable LeaderThread leader;
    private volatile Scheduler.@Nullable Task task;
    private volatile String problem = "";
    private volatile long seenAt;
    private volatile boolean standingBy;
    private volatile boolean stopping;
    private volatile boolean cutOff;
    private volatile boolean done;
    private volatile boolean died;

    public LeaseLoop(
            LeaderElection election, OperatorEnvironment environment, LeaderTask work, BooleanSupplier eligible) {
        this(election, LeaseScope.ALL, environment, work, eligible);
    }

    public LeaseLoop(
            LeaderElection election,
            LeaseScope scope,
            OperatorEnvironment environment,
            LeaderTask work,
            BooleanSupplier eligible) {
        this.election = election.namespace().isEmpty() ? election.namespace("default") : election;
        this.scheduler = environment.scheduler();
        this.work = work;
        this.eligible = eligible;
        this.client = new LeaseClient(environment.kubeApi(), this.election, scope);
        this.watch = new LeaseWatch(client);
        this.gate = scheduler.gate();
        this.me = identity();
        this.machine = LeaseMachine.begin(this.election, me);
        this.metrics = new ElectionMetrics(environment.meterRegistry(), election.name(), this::status);
    }

    // the random part distinguishes this process from an earlier one with the same name
    private String identity() {
        String prefix = election.identity().isEmpty() ? election.name() : election.identity();
        return prefix + "_" + String.format("%016x", scheduler.random().nextLong());
    }

    public void start() {
        task = scheduler.fork("lease-" + election.name(), this::run);
    }

    private void run() {
        try {
            problem = LeasePermissions.missing(client, election, look());
            while (!done && !cutOff && (!stopping || leader != null)) {
                step();
            }
            if (!cutOff) {
                release();
            }
            done = true;
        } finally {
            died = !done && !cutOff;
            watch.close();
            gate.open();
        }
    }

    private void step() {
        try {
            boolean _ = Thread.interrupted(); // the reason for the interrupt is checked below
            LeaderThread present = leader;
            if (present == null) {
                standBy();
            } else {
                atWork(present);
            }
        } catch (InterruptedException _) {
            LOG.debug("woken lease={} stopping={}", client, stopping);
        } catch (RuntimeException e) {
            failed(String.valueOf(e.getMessage()));
            pause();
        }
    }

    /** Logs a problem once, however often the request is retried. */
    private void failed(String why) {
        access.failed(why, scheduler.nanoTime());
        if (!why.equals(problem)) {
            LOG.warn("the lease could not be read or written and will be retried lease={} problem=\"{}\"", client, why);
            problem = why;
        }
    }

    private void pause() {
        try {
            gate.await(gate.ticket(), soon());
        } catch (InterruptedException _) {
            LOG.debug("woken lease={} stopping={}", client, stopping);
        }
    }

    // ---- standing by ----

    private void standBy() throws InterruptedException {
        switch (machine.decide(scheduler.nanoTime(), scheduler.now())) {
            case LeaseMachine.Look _ -> seen(client.look(look()));
            case LeaseMachine.Write(var lease) when eligible.getAsBoolean() -> write(lease);
            case LeaseMachine.Rest(var until) ->
                restAtMost(Duration.ofNanos(Math.max(0, until - scheduler.nanoTime())));
            case LeaseMachine.Write _, LeaseMachine.Lapse _ -> restAtMost(ELIGIBLE_SOON);
        }
        beginIfLeading();
    }

    private void restAtMost(Duration left) throws InterruptedException {
        Duration patience = watch.open() ? election.retry() : soon();
        restWatching(left.compareTo(patience) < 0 ? left : patience);
    }

    private void restWatching(Duration atMost) throws InterruptedException {
        standingBy = true;
        try {
            if (stopping || !(machine.standing() instanceof Waiting waiting)) {
                return;
            }
            Optional<Lease> changed = watch.next(waiting.seen(), atMost, look());
            if (changed.isPresent()) {
                seen(changed.get());
                return;
            }
            if (!watch.open()) {
                gate.await(gate.ticket(), atMost);
            }
        } finally {
            standingBy = false;
        }
        if (!stopping) {
            seen(client.look(look()));
        }
    }

    private void seen(Lease lease) {
        long now = scheduler.nanoTime();
        machine = machine.seen(lease, now);
        seenAt = now;
        if (!machine.free(now) && !machine.holder().equals(me)) {
            access.worked();
        }
        problem = "";
    }

    private void beginIfLeading() {
        if (!stopping && machine.standing() instanceof Leading leading) {
            long until = machine.validUntil().orElseThrow();
            var term = new LeadershipTerm(scheduler, leading.mine().term(), me, until);
            if (term.leads()) {
                watch.close();
                metrics.began();
                LOG.info("started leading lease={} holder={} term={}", client, me, term.term());
                leader = new LeaderThread(term, work, scheduler, gate, election.name());
            } else {
                machine = machine.lapsed(scheduler.nanoTime());
            }
        }
    }

    // ---- at work ----

    private void atWork(LeaderThread present) throws InterruptedException {
        long ticket = gate.ticket();
        if (present.end() != LeaderThread.End.AT_WORK) {
            ended(present);
            return;
        }
        if (!present.isStopping() && (stopping || !eligible.getAsBoolean())) {
            LOG.info("stopping to lead lease={} term={}", client, present.term().term());
            present.stop();
        }
        if (!(machine.standing() instanceof Leading) || !present.term().leads()) {
            cutOff(present);
            gate.await(ticket, election.retry());
            return;
        }
        switch (machine.decide(scheduler.nanoTime(), scheduler.now())) {
            case LeaseMachine.Write(var lease) -> write(lease);
            case LeaseMachine.Look _ -> seen(client.look(renewal()));
            case LeaseMachine.Rest(var until) ->
                gate.await(ticket, Duration.ofNanos(Math.max(0, until - scheduler.nanoTime())));
            case LeaseMachine.Lapse _ -> {} // the term has ended too, so the next round cuts its work off
        }
        machine.validUntil().ifPresent(present.term()::renewed);
    }

    private void cutOff(LeaderThread present) {
        if (!present.term().closed()) {
            LOG.warn(
                    "leadership lost lease={} term={} last_seen_holder={}",
                    client,
                    present.term().term(),
                    machine.holder());
            present.term().close();
            present.stop();
        }
    }

    private void ended(LeaderThread present) {
        boolean cut = present.term().closed() || !present.term().leads();
        present.term().close();
        leader = null;
        LOG.info(
                "stopped leading lease={} term={} how={}",
                client,
                present.term().term(),
                present.end());
        done = present.end() == LeaderThread.End.DONE && !cut;
        machine = machine.lapsed(scheduler.nanoTime());
        if (!cut) {
            release();
        }
    }

    // ---- requests ----

    private void write(Lease lease) {
        var attempt = new Attempt(lease, scheduler.nanoTime());
        try {
            machine = machine.written(client.write(lease, renewal()), attempt);
            access.worked();
            problem = "";
            refused = false;
        } catch (KubeApi.NoReplyException e) {
            machine = machine.unanswered(attempt);
            throw e;
        } catch (ApiException e) {
            if (e.code() >= 500) {
                machine = machine.unanswered(attempt); // a server that failed half-way may have carried out the write
                throw e;
            }
            if (!e.conflict() && !e.alreadyExists() && !e.notFound()) {
                throw e;
            }
            access.failed(String.valueOf(e.getMessage()), scheduler.nanoTime());
            seen(client.look(look()));
            if (refused) {
                pause(); // a write that is refused twice in a row is not a lost race: do not retry at once
            }
            refused = true;
        }
    }

    /** Releases the Lease if this candidate holds it. */
    private void release() {
        try {
            boolean _ = Thread.interrupted();
            if (machine.unanswered().isPresent()) {
                seen(client.look(LAST_REQUEST));
            }
            Optional<Lease> free = machine.release(scheduler.now());
            if (free.isPresent()) {
                machine = machine.released(client.write(free.get(), LAST_REQUEST), scheduler.nanoTime());
                LOG.info("released lease={}", client);
            }
        } catch (ApiException | KubeApi.NoReplyException e) {
            LOG.warn("the lease could not be released and will expire lease={} problem=\"{}\"", client, e.getMessage());
        }
    }

    /** A random part of the retry period, so that candidates do not send their requests at the same time. */
    private Duration soon() {
        double part = 0.5 + scheduler.random().nextDouble() / 2;
        return Duration.ofNanos((long) (election.retry().toNanos() * part));
    }

    /** Long enough for a slow server, and short enough for several attempts within the validity of a Lease. */
    private Duration look() {
        return election.validity().dividedBy(3);
    }

    /** Half of the validity of a leadership, and never more than its remaining time. */
    private Duration renewal() {
        Duration half = election.validity().dividedBy(2);
        return machine.validUntil()
                .map(until -> Duration.ofNanos(until - scheduler.nanoTime()))
                .filter(left -> left.compareTo(half) < 0)
                .map(left -> left.compareTo(LEAST) < 0 ? LEAST : left)
                .orElse(half);
    }

    // ---- called by other threads ----

    public boolean stop(Duration atMost) throws InterruptedException {
        stopping = true;
        gate.open();
        Scheduler.Task mine = task;
        if (mine == null) {
            return true;
        }
        if (standingBy) {
            mine.interrupt();
        }
        boolean ended = mine.join(atMost);
        if (!ended) {
            cutOff = true;
            LeaderThread present = leader;
            if (present != null) {
                present.term().close();
                present.stop();
            }
            mine.interrupt();
            mine.join(LAST_REQUEST);
        }
        metrics.close();
        return ended;
    }

    public void reconsider() {
        gate.open();
        Scheduler.Task mine = task;
        if (standingBy && mine != null) {
            mine.interrupt();
        }
    }

    public boolean await(Duration atMost) throws InterruptedException {
        Scheduler.Task mine = task;
        return mine == null || mine.join(atMost);
    }

    public ElectionStatus status() {
        LeaderThread present = leader;
        LeaseMachine now = machine;
        Optional<LeadershipTerm> term =
                Optional.ofNullable(present).map(LeaderThread::term).filter(LeadershipTerm::leads);
        return new ElectionStatus(
                term.isPresent(),
                term.map(LeadershipTerm::term).orElse(now.highest()),
                term.map(LeadershipTerm::remaining).orElse(Duration.ZERO),
                now.holder(),
                now.free(seenAt),
                metrics.transitions(),
                problem);
    }

    /** Why this candidate neither gets the Lease nor sees another one hold it; empty if the election works. */
    public Optional<String> obstacle() {
        return access.problem(scheduler::nanoTime).map(why -> "cannot hold the Lease " + client + ": " + why);
    }

    public boolean healthy() {
        LeaderThread present = leader;
        return !died && (present == null || !present.hung());
    }
}
