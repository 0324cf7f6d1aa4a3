package io.operatorlib.postgres.instance;

import io.operatorlib.leader.ElectionStatus;
import io.operatorlib.postgres.Designation;
import io.operatorlib.postgres.InstanceState;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.InstanceState.Role;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Observes a {@link Server}, and builds the state that its instance reports to the operator. For one thread. */
final class Reporter {
    /** How often a new connection is tried. Each try starts two processes. */
    private static final Duration CLIENT_CHECK = Duration.ofSeconds(3);

    /** A primary releases the Lease within this time after it has sent the end of its log. */
    private static final Duration RELEASE = Duration.ofSeconds(3);

    /** The reported end of the primary's log, if the primary may have written more than it has told this replica. */
    private static final long UNKNOWN = -1;

    private static final String PAUSED = InstanceState.REPLAY_PAUSED
            + ", so its clients read old data. A user has paused it, or the primary has a higher limit, such as"
            + " max_connections. Run SELECT pg_wal_replay_resume() on this replica";

    private final Identity identity;
    private final Server server;
    private final Scheduler scheduler;

    private Data data = Data.NONE;
    private String clientError = "";
    private boolean checked;
    private long checkedAt;
    private long told = UNKNOWN;
    private long streamedAt;
    private long leaseHeldAt;

    Reporter(Identity identity, Server server, Scheduler scheduler) {
        this.identity = identity;
        this.server = server;
        this.scheduler = scheduler;
    }

    /** Lets the next report try a new connection, because the parameters have changed. */
    void checkClientsAgain() {
        checked = false;
    }

    /**
     * Builds the current state.
     *
     * @param election read before this call: if the Lease was free, the log that has been received by now is final
     */
    InstanceState report(@Nullable Designation designation, ElectionStatus election, boolean fit, String problem)
            throws IOException, InterruptedException {
        Data now = server.look().orElse(null);
        if (checkClients(now)) {
            now = server.look().orElse(null); // the check may have taken long
        }
        trackPrimary(now, election);
        boolean empty = server.empty();
        data = now != null ? now : empty ? Data.NONE : data.stopped();
        Role roleIfStopped = empty ? Role.EMPTY : server.standby() ? Role.STOPPED : Role.FORMER;
        // the operator would withdraw its choice of a replica that is unfit
        boolean chosen = designation != null && designation.primary().equals(identity.name()) && data.recovering();
        boolean refusesClients = now != null && !chosen && !clientError.isEmpty();
        String otherProblem = server.refusal().isEmpty() ? problem : server.refusal();
        if (now != null && server.replayPaused()) {
            otherProblem = otherProblem.isEmpty() ? PAUSED : otherProblem + "; " + PAUSED;
        }
        return new InstanceState(
                identity.name(),
                now == null ? roleIfStopped : now.recovering() ? Role.REPLICA : Role.PRIMARY,
                empty ? data : describeData(),
                election.free() && election.problem().isEmpty(),
                election.term(),
                designation == null ? 0 : designation.revision(),
                server.epoch(),
                fit && !refusesClients,
                clientError.isEmpty() ? otherProblem : "a new client gets this error: " + clientError);
    }

    /**
     * Tries a new connection if one is due, and tells whether it did. The agent's own session proves little: an old session
     * goes on when PostgreSQL refuses every new one.
     */
    private boolean checkClients(@Nullable Data now) throws IOException, InterruptedException {
        checked &= now != null;
        if (!server.running()) {
            clientError = "";
            checkedAt = scheduler.nanoTime();
            return false;
        }
        if ((checked || now == null) && scheduler.nanoTime() - checkedAt < CLIENT_CHECK.toNanos()) {
            return false;
        }
        clientError = server.tryClient(now != null && !now.recovering());
        checked = now != null;
        checkedAt = scheduler.nanoTime();
        return true;
    }

    /**
     * Keeps the end of the primary's log when the stream breaks, unless the primary has outlived the stream. A lost primary
     * still seems to hold its Lease until the Lease expires.
     */
    private void trackPrimary(@Nullable Data now, ElectionStatus election) {
        if (!election.free()) {
            leaseHeldAt = scheduler.nanoTime();
        }
        if (now != null && now.streaming()) {
            told = now.told();
            streamedAt = scheduler.nanoTime();
        }
        boolean released = election.free() && election.holder().isEmpty();
        if (leaseHeldAt - streamedAt > (released ? RELEASE : RELEASE.plus(identity.lease())).toNanos()) {
            told = UNKNOWN;
        }
    }

    private Data describeData() {
        return new Data(
                data.recovering(),
                data.system().isEmpty() ? server.system() : data.system(),
                data.timeline() == 0 ? server.timeline() : data.timeline(),
                data.received(),
                data.recovering() ? told : 0,
                data.streaming(),
                data.pendingRestart() || !server.configured(),
                data.synchronous());
    }
}
