package io.operatorlib.internal.engine;

import io.operatorlib.Kind;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.engine.monitor.ThreadDeaths;
import io.operatorlib.internal.leader.LeaseLoop;
import io.operatorlib.internal.leader.LeaseScope;
import io.operatorlib.leader.ElectionStatus;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.Leadership;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An operator with several replicas, of which one reconciles.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  an engine syncs its caches and waits ── elected ──▶ it reconciles ── leadership ends ──▶ it stops; a new one waits
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A waiting replica keeps its caches up to date. A replica whose caches have not synced, or whose workers hang,
 *       is not elected.
 *   <li>A replica is ready only while it holds the Lease or sees another one hold it, apart from short failures.
 *   <li>The Lease is released after the last worker has ended. The state of one leadership is discarded with its
 *       engine: the next leadership begins with new observations.
 * </ul>
 */
public final class ElectedEngine implements RunningOperator {
    /** The time for running reconciles to end if this process is unhealthy but still leads. */
    private static final Duration HAND_OVER = Duration.ofSeconds(5);

    /** The time between two attempts to stop an engine that has not ended. */
    private static final Duration STOP_RETRY_DELAY = Duration.ofSeconds(1);

    /** Only an interrupt ends this wait. */
    private static final Duration FOR_EVER = Duration.ofDays(365);

    /** The time to release the Lease after the last worker has ended. */
    private static final Duration RELEASE = Duration.ofSeconds(2);

    private final Supplier<Engine> engines;
    private final LeaseLoop elector;
    private final ThreadDeaths electorThreads;
    private final Scheduler scheduler;
    private volatile Engine engine;
    private volatile Duration drain = HAND_OVER;
    private volatile boolean stopping;

    /** @param engines creates engines that have not been started */
    public ElectedEngine(
            LeaderElection election, LeaseScope scope, Supplier<Engine> engines, OperatorEnvironment environment) {
        this.engines = engines;
        this.scheduler = environment.scheduler();
        this.engine = engines.get().start();
        this.electorThreads = new ThreadDeaths(scheduler);
        var watched = OperatorEnvironment.of(environment.kubeApi(), electorThreads)
                .meterRegistry(environment.meterRegistry());
        this.elector = new LeaseLoop(election, scope, watched, this::work, () -> engine.mayLead());
        elector.start();
    }

    private void work(Leadership leadership) {
        Engine mine = engine;
        mine.lead(leadership);
        try {
            while (true) {
                scheduler.sleep(FOR_EVER);
            }
        } catch (InterruptedException _) {
            end(mine, leadership);
        }
        if (!stopping) {
            discard(mine);
            engine = engines.get().start();
        }
    }

    /** Stops the caches of an engine in the background, because that may take a moment. */
    private void discard(Engine mine) {
        scheduler.fork("discard", () -> {
            try {
                boolean _ = mine.stop(Duration.ZERO);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void end(Engine mine, Leadership leadership) {
        boolean ended = false;
        Duration time = drain;
        while (!ended) {
            try {
                ended = mine.stopWork(leadership.leads() ? time : Duration.ZERO);
                if (!ended && mine.hasHangingWork()) {
                    scheduler.sleep(STOP_RETRY_DELAY); // a stop does not wait for such threads
                }
            } catch (InterruptedException _) {
                time = Duration.ZERO;
                continue;
            }
            time = STOP_RETRY_DELAY;
        }
    }

    @Override
    public boolean stop(Duration atMost) throws InterruptedException {
        drain = atMost;
        stopping = true;
        boolean ended = elector.stop(atMost.plus(RELEASE));
        return engine.stop(Duration.ZERO) && ended;
    }

    @Override
    public boolean healthy() {
        return engine.healthy() && elector.healthy();
    }

    @Override
    public boolean ready() {
        return engine.ready() && elector.obstacle().isEmpty();
    }

    @Override
    public boolean trigger(Kind<?, ?> kind, ResourceKey key) {
        return engine.trigger(kind, key);
    }

    @Override
    public Optional<String> explain(String plural, ResourceKey key) {
        return engine.explain(plural, key);
    }

    @Override
    public List<String> waitingCalls() {
        return engine.waitingCalls();
    }

    @Override
    public List<String> problems() {
        var problems = new ArrayList<>(engine.problems());
        elector.obstacle().ifPresent(problems::add);
        if (!elector.healthy()) {
            List<String> deaths = electorThreads.deaths();
            problems.addAll(
                    deaths.isEmpty()
                            ? List.of(
                                    "the leader election has failed, or the work of an ended leadership does not stop")
                            : deaths);
        }
        return problems;
    }

    @Override
    public Optional<ElectionStatus> election() {
        return Optional.of(elector.status());
    }
}
