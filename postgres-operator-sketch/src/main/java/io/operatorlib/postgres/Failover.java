package io.operatorlib.postgres;

import static io.operatorlib.postgres.Decision.hold;
import static io.operatorlib.postgres.Decision.update;

import io.operatorlib.postgres.Decision.Create;
import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.InstanceState.Role;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the primary is lost, and which replica takes its place. A pure function, like the {@link Planner}.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A primary is chosen only among replicas that found the Lease free before they reported how much of the log they
 *       have received. No write can have been acknowledged since, unless the Lease's term has advanced, and then the
 *       choice is void.
 *   <li>The chosen replica has received the most of all that answered, on the latest timeline. Its lag is known and within the
 *       limit, or a user has {@linkplain Consent accepted the loss}. An unknown lag is accepted only after every member has
 *       reported its data, because waiting longer cannot bring back more.
 *   <li>With synchronous replication, every replica for which a commit may have waited must answer before one is chosen,
 *       and the chosen replica has at least what the last primary had when it was chosen: a primary that no replica
 *       followed may have the only copy.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>Without synchronous replication, nobody knows what a primary wrote in its last seconds, if it lost its replicas and the
 * operator at the same time. Those writes are not part of the lag.
 */
final class Failover {
    private static final String REMEDY = "bring it back, or set synchronous to false";

    /** The primary's position is recorded in steps of at least this size, so that not every commit changes the designation. */
    private static final long RECORDED_STEP = 1L << 20;

    private static final Comparator<Data> BY_PROGRESS =
            Comparator.comparingInt(Data::timeline).thenComparingLong(Data::received);

    private final ClusterView cluster;
    private final ClusterSpec spec;
    private final Designation designation;
    private final Collection<InstanceState> states;

    Failover(ClusterView cluster) {
        this.cluster = cluster;
        this.spec = cluster.spec();
        this.designation = cluster.designation();
        this.states = cluster.states().values();
    }

    /** Why the primary is gone or cannot come back; empty while it may still serve. */
    String whyLost(String primary) {
        var pod = cluster.pods().get(primary);
        if (pod == null || pod.deleting()) {
            return "the pod of " + primary + " is " + (pod == null ? "gone" : "being deleted");
        }
        var state = state(primary);
        if (state.role() == Role.SILENT) {
            boolean free = states.stream().anyMatch(other -> other.replica() && other.leaseFree());
            return free ? primary + " does not answer, and its Lease has expired" : "";
        }
        // a primary that refuses clients stays: the cause is usually in the data or the parameters, which the replicas
        // share
        if (state.fit() || state.primary()) {
            return "";
        }
        return primary + (state.problem().isEmpty() ? " cannot be the primary yet" : ": " + state.problem());
    }

    private List<InstanceState> eligible() {
        return states.stream()
                .filter(state -> state.replica() && state.leaseFree() && cluster.hasClusterData(state))
                .filter(state -> !state.data().unread())
                .sorted(Comparator.comparing(InstanceState::data, BY_PROGRESS.reversed()))
                .toList();
    }

    Decision choosePrimary(String why) {
        var candidates = eligible();
        if (candidates.isEmpty()) {
            return withoutCandidate(why);
        }
        var best = candidates.get(0);
        // an instance that is being removed may have the only copy of a commit that waited for it
        var unheard = Stream.concat(
                        designation.synchronous().stream(),
                        cluster.pods().keySet().stream().filter(cluster::surplus))
                .filter(name -> mayHaveMore(state(name), best))
                .toList();
        if (cluster.isSynchronous() && !unheard.isEmpty()) {
            return blocked(
                    Reason.STANDBY_SILENT,
                    why + "; " + String.join(", ", unheard) + " may have commits that no other replica has: " + REMEDY);
        }
        if (cluster.isSynchronous() && BY_PROGRESS.compare(best.data(), designation.had()) < 0) {
            return blocked(
                    Reason.STANDBY_SILENT,
                    why + "; no replica has all the commits from before they began to wait for a standby: " + REMEDY);
        }
        if (states.stream().anyMatch(state -> worthWaitingFor(state, best))) {
            return hold(Reason.PRIMARY_LOST, why + "; waiting until another replica finds the Lease free");
        }
        var consent = new Consent(best.name(), designation.epoch() + 1);
        String lack = describeLack(best, candidates);
        if (!lack.isEmpty() && !consent.isGivenBy(cluster.consent())) {
            String problem = why + "; the best replica, " + best.name() + ", " + lack;
            return blocked(Reason.REPLICAS_LAG, problem + ". Bring the primary back. " + consent.advice());
        }
        var chosen = candidates.stream()
                .filter(state ->
                        lack.isEmpty() ? BY_PROGRESS.compare(state.data(), best.data()) == 0 : state.equals(best))
                .min(Comparator.comparing((InstanceState state) -> !cluster.preferred(state))
                        .thenComparing(state -> !state.fit())
                        .thenComparing(state ->
                                cluster.outdated(state.name()) || state.data().pendingRestart())
                        .thenComparing(InstanceState::replayPaused))
                .orElse(best);
        if (chosen.name().equals(designation.primary()) && chosen.revision() < designation.revision()) {
            return hold(Reason.PRIMARY_STARTING, chosen.name() + " has not read its designation yet");
        }
        var next = designation.succeededBy(chosen).withSynchronous(cluster.standbys(chosen.name()));
        return update(next, Reason.PRIMARY_LOST, why + "; " + chosen.name() + " becomes the primary");
    }

    /** No primary can be chosen now. A member without a pod gets one, because its data may be on a volume. */
    private Decision blocked(Reason reason, String why) {
        return cluster.missing().isEmpty()
                ? hold(reason, why)
                : new Decision(new Create(cluster.missing()), reason, why);
    }

    /**
     * Tells whether an instance may have commits that the best candidate lacks: it does not answer, is stopped, has not yet
     * read its own log, or has more and cannot be chosen. An instance without data or with that of an earlier timeline has none, and neither has a former
     * primary of an earlier epoch: no commit has waited for it since.
     */
    private boolean mayHaveMore(InstanceState state, InstanceState best) {
        int timeline = state.data().timeline();
        boolean maybe = timeline == 0 || timeline >= best.data().timeline();
        return switch (state.role()) {
            case SILENT -> true;
            case STOPPED -> maybe;
            case FORMER -> maybe && state.epoch() >= designation.epoch();
            case REPLICA ->
                cluster.hasClusterData(state)
                        && (state.data().unread() ? maybe : BY_PROGRESS.compare(state.data(), best.data()) > 0);
            case EMPTY, PRIMARY -> false;
        };
    }

    /** Tells whether a replica is preferred or has more than the best candidate, and will soon have looked at the Lease. */
    private boolean worthWaitingFor(InstanceState state, InstanceState best) {
        boolean successor = designation.primary().isEmpty() && cluster.preferred(state);
        boolean ahead =
                state.revision() >= designation.revision() && BY_PROGRESS.compare(state.data(), best.data()) > 0;
        return state.replica() && cluster.hasClusterData(state) && !state.leaseFree() && (successor || ahead);
    }

    /** Why the best replica lacks too much to be promoted; empty if it does not. */
    private String describeLack(InstanceState best, List<InstanceState> candidates) {
        long lag = knownEnd(best.data().timeline()) - best.data().received();
        if (lag > spec.maximumLag()) {
            return "lacks at least " + lag + " bytes, more than maximumLagBytes";
        }
        boolean known = !designation.synchronous().isEmpty()
                || candidates.stream().anyMatch(state -> state.data().told() >= 0)
                || state(designation.primary()).data().received() > 0;
        // if every member has told what it has, waiting cannot bring back more
        boolean allHeard = designation.members().stream()
                .map(this::state)
                .allMatch(state -> state.role() == Role.EMPTY || state.data().received() > 0);
        return known || allHeard ? "" : "did not stream until the end, so its lag is unknown";
    }

    /** The last known position in the log of this timeline, or of a later one. */
    private long knownEnd(int timeline) {
        var reported = states.stream().filter(cluster::hasClusterData).map(InstanceState::data);
        return Stream.concat(reported, Stream.of(designation.had()))
                .filter(data -> data.timeline() >= timeline)
                .mapToLong(data -> Math.max(data.received(), data.told()))
                .max()
                .orElse(0);
    }

    /**
     * A designation with the primary's position, if no replica could take over now and the designation does not show that.
     * After the primary's loss it would be too late to ask.
     */
    Optional<Designation> recordPosition(InstanceState primary) {
        long best = states.stream()
                .filter(InstanceState::replica)
                .mapToLong(state -> state.data().received())
                .max()
                .orElse(0);
        long end = primary.data().received();
        long recorded = designation.had().received();
        boolean behind = designation.members().size() > 1
                && designation.synchronous().isEmpty()
                && end - best > spec.maximumLag();
        boolean news = end - recorded > Math.max(spec.maximumLag(), RECORDED_STEP)
                || (recorded - best <= spec.maximumLag() && end - best > RECORDED_STEP);
        return behind && news ? Optional.of(designation.withPosition(primary.data())) : Optional.empty();
    }

    private Decision withoutCandidate(String why) {
        for (var state : states) {
            boolean former = state.role() == Role.FORMER
                    && cluster.hasClusterData(state)
                    && state.epoch() == designation.epoch();
            if (designation.primary().isEmpty() && former && state.leaseFree()) {
                return update(
                        designation.handedTo(state.name()),
                        Reason.PRIMARY_LOST,
                        "no replica can take over; " + state.name() + " becomes the primary again");
            }
        }
        return designation.members().stream().allMatch(name -> state(name).role() == Role.EMPTY)
                ? hold(Reason.DATA_LOST, "no instance has the cluster's data any more: restore a backup elsewhere")
                : blocked(Reason.PRIMARY_LOST, why + "; waiting for a replica that finds the Lease free");
    }

    private InstanceState state(String name) {
        return cluster.state(name);
    }
}
