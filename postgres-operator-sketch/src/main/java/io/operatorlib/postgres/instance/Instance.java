package io.operatorlib.postgres.instance;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.agent.Agent;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.leader.ElectionStatus;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.LeaderLatch;
import io.operatorlib.leader.Leadership;
import io.operatorlib.postgres.Designation;
import io.operatorlib.postgres.InstanceState;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.PostgresCluster;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Server} as the {@link Designation} demands, and lets it accept writes only while this instance holds the
 * cluster's Lease.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  no data ── first instance of the cluster: data created ──┐
 *     │ copied                                              ▼
 *     ▼        designated, Lease held
 *  REPLICA ── promoted ─────────────────────────────────▶ PRIMARY ── not designated, or Lease over ──▶ STOPPED
 *     ▲                                                                                                 │
 *     └───────────────────────────────── rewound, or copied again ──────────────────────────────────────┘
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>PostgreSQL accepts writes only between the acquisition of the Lease and its end: all traffic of clients passes a
 *       fencing proxy that checks the Lease against a monotonic clock. The Lease is released after PostgreSQL has stopped.
 *   <li>A replica is promoted only by the designation that chose it, and only if no other instance has held the Lease since.
 *   <li>Data that a primary wrote in an earlier epoch is never started as a primary's again.
 *   <li>Data is created only if the designation has no system identifier yet.
 *   <li>Data is overwritten only while a primary can be followed, and never if it belongs to another cluster.
 * </ul>
 */
public final class Instance implements Agent {
    private static final Logger LOG = LoggerFactory.getLogger(Instance.class);

    private static final Duration TICK = Duration.ofMillis(150);

    /** After so many failed starts in a row, a primary gives way to a replica. */
    private static final int MAX_STARTS = 5;

    /** Within this time the processes of the last start have ended. */
    private static final Duration BETWEEN_STARTS = Duration.ofMillis(500);

    /** After this time a primary that gave way may start again, if no replica has taken over. */
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    /** A replica connects to a new primary in less time; if it does not, its data may have diverged. */
    private static final Duration STREAMING_TIMEOUT = Duration.ofSeconds(8);

    /** The time between a failed step and the next one. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private static final String FOREIGN_DATA =
            "its volume has the data of another cluster: to discard that data, delete the claim and the pod";

    private final Identity identity;
    private final Scheduler scheduler;
    private final Server server;
    private final Reporter reporter;
    private final AgentConfig<Designation> config;
    private final LeaderLatch latch;
    private final Elector elector;
    private final Scheduler.Gate wake;

    private volatile boolean ending;
    private volatile boolean fit;
    private volatile @Nullable InstanceState state;

    private String problem = "";
    private int failures;
    private long lastStart;
    private long notBefore;
    private long lastStreaming;
    private boolean rewound;
    private boolean rewindFailed;
    private boolean startedInVain;

    /** Starts to compete for the Lease when the designation names this instance; {@link #run} does everything else. */
    public Instance(Identity identity, OperatorEnvironment environment, Server server) {
        this.identity = identity;
        this.scheduler = environment.scheduler();
        this.server = server;
        this.reporter = new Reporter(identity, server, scheduler);
        this.wake = scheduler.gate();
        this.lastStart = scheduler.nanoTime() - RECOVERY.toNanos();
        this.notBefore = scheduler.nanoTime();
        var map = new ResourceKey(identity.namespace(), PostgresCluster.designation(identity.cluster()));
        this.config = AgentConfig.follow(environment, map, Designation.class, Designation::revision, wake::open);
        // region elector
        this.latch = new LeaderLatch(scheduler, wake::open);
        this.elector = Elector.start(
                LeaderElection.lease(PostgresCluster.lease(identity.cluster()))
                        .namespace(identity.namespace())
                        .leaseDuration(identity.lease())
                        .asPod(holder()),
                environment,
                latch,
                this::eligible);
        // endregion
    }

    @Override
    public Optional<InstanceState> state(long revision) {
        config.expect(revision);
        return Optional.ofNullable(state);
    }

    @Override
    public boolean ready() {
        return server.admits();
    }

    @Override
    public boolean alive() {
        return elector.healthy();
    }

    /** Asks {@link #run} to stop the server, release the Lease and return. */
    @Override
    public void stop() {
        ending = true;
        wake.open();
    }

    @Override
    public void run() throws InterruptedException {
        boolean wasEligible = false;
        while (!ending || server.running() || latch.leadership().isPresent()) {
            long ticket = wake.ticket();
            Designation designation = config.latest().orElse(null);
            try {
                if (scheduler.nanoTime() - notBefore >= 0 || ending || writable()) {
                    step(designation);
                }
                state = reporter.report(designation, elector.status(), fit, problem);
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage());
                LOG.warn("a step failed and is tried again problem=\"{}\"", problem);
                notBefore = scheduler.nanoTime() + RETRY_DELAY.toNanos();
            }
            if (eligible() != wasEligible) {
                wasEligible = !wasEligible;
                elector.recheckEligibility();
            }
            wake.await(ticket, TICK);
        }
        elector.stop(STOP_TIMEOUT);
    }

    private boolean eligible() {
        return fit && !ending && config.latest().map(this::designated).orElse(false);
    }

    private boolean designated(Designation designation) {
        return designation.primary().equals(identity.name());
    }

    private boolean writable() {
        return latch.held().isPresent();
    }

    private void step(@Nullable Designation designation) throws IOException, InterruptedException {
        Leadership term = latch.leadership().orElse(null);
        if (designation != null && !writable()) {
            String obstacle = obstacle(designation, term);
            fit = obstacle.isEmpty();
            problem = fit ? problem : obstacle;
        }
        if (designation != null && term != null && term.leads() && eligible()) {
            lead(designation, term);
        } else if (writable() || ending) {
            server.admitWhile(Server.SHUT);
            server.stop(latch.held().map(Leadership::leads).orElse(true));
            latch.release();
        } else if (designation != null && (term == null || !fit) && !hasForeignData(designation)) {
            follow(designation);
        }
    }

    /** Why this instance cannot be the primary if it is designated; empty if it can. */
    private String obstacle(Designation designation, @Nullable Leadership term) {
        ElectionStatus election = elector.status();
        if (term == null && !election.problem().isEmpty()) {
            return "it cannot read the Lease";
        }
        if (hasForeignData(designation)) {
            return FOREIGN_DATA;
        }
        if (!designated(designation) || scheduler.nanoTime() - lastStart > RECOVERY.toNanos()) {
            failures = 0;
        }
        boolean writtenInEpoch = server.epoch() == designation.epoch();
        if (!designated(designation) || (server.empty() && designation.system().isEmpty())) {
            return "";
        }
        if (server.empty()) {
            return "its data is lost";
        }
        if (!server.standby() && !writtenInEpoch) {
            return "its data was written by a primary of an earlier epoch";
        }
        boolean overtaken = term == null
                ? hasAnotherLed(election, designation.term(), holder())
                : term.term() != designation.term() + 1;
        if (server.standby() && !writtenInEpoch && overtaken) {
            return "another instance has led since it was chosen";
        }
        return failures < MAX_STARTS ? "" : "PostgreSQL does not start";
    }

    /** The election shows this instance's own term shortly before the latch offers that term. */
    static boolean hasAnotherLed(ElectionStatus election, long termOfChoice, String holder) {
        return election.term() > termOfChoice + (election.holder().startsWith(holder) ? 1 : 0);
    }

    private String holder() {
        return identity.name() + "." + identity.uid();
    }

    private boolean hasForeignData(Designation designation) {
        String system = server.system();
        return !system.isEmpty() && !designation.system().isEmpty() && !system.equals(designation.system());
    }

    private boolean configure(Designation designation, String upstream) throws IOException, InterruptedException {
        boolean changed = server.configure(designation, upstream);
        if (changed) {
            reporter.checkClientsAgain();
        }
        return changed;
    }

    // ---- as the primary ----

    private void lead(Designation designation, Leadership term) throws IOException, InterruptedException {
        if (!writable()) {
            server.admitWhile(Server.SHUT);
            if (!latch.acquire(term)) {
                return;
            }
        }
        if (server.empty()) {
            server.initialise(designation);
        }
        server.epoch(designation.epoch());
        configure(designation, "");
        if (!server.running()) {
            if (scheduler.nanoTime() - lastStart >= BETWEEN_STARTS.toNanos()) {
                lastStart = scheduler.nanoTime();
                LOG.info("starting as the primary epoch={} term={}", designation.epoch(), term.term());
                server.admitWhile(Server.SHUT);
                fit = failures++ < MAX_STARTS;
                server.start();
            }
            return;
        }
        Data now = server.look().orElse(null);
        if (now == null) {
            return;
        }
        failures = 0;
        if (now.recovering()) {
            LOG.info("promoting epoch={} term={}", designation.epoch(), term.term());
            server.promote(designation.epoch());
        } else if (now.pendingRestart()
                && restarts(designation)
                && designation.members().size() == 1) {
            server.stop(true); // otherwise the operator lets a replica take over first
            return;
        }
        server.keepFor(designation.without(identity.name()).members());
        if (designation.system().isEmpty()) {
            server.admitReplicas();
        } else if (server.admits()) {
            problem = ""; // a step that failed earlier has succeeded now
        } else if (designation.system().equals(now.system())) {
            problem = "";
            server.admitReplicas(); // the Secret may have been generated again
            server.admitWhile(term::leads);
            LOG.info("accepting writes of clients term={}", term.term());
        }
    }

    private boolean restarts(Designation designation) {
        return designation.restart().equals(identity.name());
    }

    // ---- as a replica ----

    private void follow(Designation designation) throws IOException, InterruptedException {
        boolean noPrimary = designation.primary().isEmpty() || designated(designation);
        String upstream =
                noPrimary ? "" : PostgresCluster.host(designation.primary(), identity.cluster(), identity.namespace());
        // a frozen primary neither sends more data nor closes its connections
        server.transferWhile(() -> config.latest().orElse(designation).primary().equals(designation.primary()));
        if (server.empty()) {
            if (!designation.system().isEmpty() && !upstream.isEmpty()) {
                LOG.info("copying the primary's data from={}", upstream);
                server.copy(upstream);
            }
            return;
        }
        if (!server.standby()) {
            if (server.running()) {
                server.stop(true);
            } else if (followable(upstream)) {
                rejoin(upstream);
            }
            return;
        }
        if (rewindFailed && !server.running() && followable(upstream)) {
            rejoin(upstream); // PostgreSQL does not start on data that was half rewound
            return;
        }
        if (!upstream.isEmpty() || !server.running()) {
            if (configure(designation, upstream) || !server.running()) {
                lastStreaming = scheduler.nanoTime();
            }
            if (!server.running()) {
                LOG.info("starting as a replica upstream={}", upstream);
                problem = startedInVain ? "PostgreSQL does not start: the log of the pod tells why" : problem;
                startedInVain = true;
                server.start();
                notBefore = lastStreaming + TICK.toNanos();
                return;
            }
        }
        server.admitWhile(Server.OPEN);
        Data now = server.look().orElse(null);
        startedInVain &= now == null;
        if (now != null && now.streaming()) {
            problem = fit ? "" : problem;
            rewound = false;
            rewindFailed = false;
            lastStreaming = scheduler.nanoTime();
            if (now.pendingRestart() && restarts(designation)) {
                server.stop(true);
            }
            server.keepFor(List.of());
        } else if (now != null && now.received() == 0) {
            lastStreaming = scheduler.nanoTime();
        } else if (scheduler.nanoTime() - lastStreaming > STREAMING_TIMEOUT.toNanos() && followable(upstream)) {
            LOG.info("the primary is available, but this replica does not stream: rewinding upstream={}", upstream);
            lastStreaming = scheduler.nanoTime();
            server.stop(true);
            rejoin(upstream);
        }
    }

    private boolean followable(String upstream) throws IOException, InterruptedException {
        if (upstream.isEmpty()) {
            return false;
        }
        boolean followable = server.followable(upstream);
        if (!followable && problem.isEmpty()) {
            problem = "it cannot reach the primary, or log in there. If the Secret has changed, restart all instances";
        }
        return followable;
    }

    /**
     * Rewinds the data, or discards it if that was tried before. The caller has just found the primary: a rewind also fails if
     * the primary is lost, and then this data may be the best that is left.
     */
    private void rejoin(String upstream) throws IOException, InterruptedException {
        server.admitWhile(Server.SHUT);
        if (rewound) {
            LOG.warn("the data cannot be rewound: copying it again");
            server.discard();
            rewound = false;
            rewindFailed = false;
            return;
        }
        LOG.info("rewinding the data to={}", upstream);
        rewound = true;
        rewindFailed = true;
        server.rewind(upstream);
        rewindFailed = false;
    }
}
