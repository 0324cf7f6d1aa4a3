package io.operatorlib.postgres;

import static io.operatorlib.postgres.Decision.hold;
import static io.operatorlib.postgres.Decision.update;

import io.operatorlib.postgres.Decision.Create;
import io.operatorlib.postgres.Decision.Delete;
import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.InstanceState.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides on the next step for a cluster. It is a pure function of the spec, the recorded designation and the states that
 * the instances reported.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  BOOTSTRAP ─ the first instance has created the data ─▶ SERVING ─ switchover ─▶ NO PRIMARY ─┐
 *                                                         ▲  │                                │ the Lease is free:
 *                                                         │  └─ the primary is lost ──────────┤ the replica that
 *                                                         └───────────────────────────────────┘ received most
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <p>Data is created once: if the system identifier is known and the last copy is lost, the planner reports that, and creates
 * nothing in its place. {@link Failover} chooses the primary, and {@link Rollout} carries out changes of the spec.
 */
final class Planner {
    /** A switchover waits until the replica has received the rest of the log; a greater lag would make the pause long. */
    private static final long SWITCHOVER_LAG = 1L << 20;

    private final ClusterView cluster;
    private final ClusterSpec spec;
    private final Designation designation;
    private final Map<String, PodState> pods;
    private final Failover failover;
    private final Rollout rollout;

    Planner(ClusterView cluster) {
        this.cluster = cluster;
        this.spec = cluster.spec();
        this.designation = cluster.designation();
        this.pods = cluster.pods();
        this.failover = new Failover(cluster);
        this.rollout = new Rollout(cluster);
    }

    Decision decide() {
        var next = next();
        var decision = next.move() instanceof Decision.Nothing ? rollout.insteadOf(next) : next;
        if (decision.move() instanceof Decision.Nothing && decision.serving()) {
            return failover.recordPosition(state(designation.primary()))
                    .map(recorded -> update(recorded, decision.reason(), decision.message()))
                    .orElse(decision);
        }
        return decision;
    }

    // region decide
    private Decision next() {
        String primary = designation.primary();
        if (designation.system().isEmpty()) {
            return bootstrap(primary);
        }
        String lost = primary.isEmpty() ? "the primary has handed over" : failover.whyLost(primary);
        if (!lost.isEmpty()) {
            return failover.choosePrimary(lost);
        }
        return state(primary).primary() ? serve(primary) : awaitPrimary(primary);
    }
    // endregion

    private Decision awaitPrimary(String primary) {
        var pod = pods.get(primary);
        if (state(primary).role() == Role.SILENT && pod != null && pod.ready()) {
            return hold(
                    Reason.ASKING,
                    "the pod of the primary " + primary
                            + " is ready, but does not answer the operator: check that port "
                            + PostgresCluster.STATE_PORT + " can be reached, that the Secret "
                            + ClusterResources.secretName(cluster.name())
                            + " is unchanged, and that the pod's agent signs its replies");
        }
        return hold(Reason.PRIMARY_STARTING, explained(primary + " is becoming the primary", primary));
    }

    private String explained(String message, String instance) {
        String trouble = rollout.trouble(instance);
        return trouble.isEmpty() ? message : message + ": " + trouble;
    }

    private Decision bootstrap(String first) {
        if (!pods.containsKey(first)) {
            return new Decision(
                    new Create(List.of(first)), Reason.BOOTSTRAPPING, "the first instance is being created");
        }
        String system = state(first).data().system();
        return state(first).primary() && !system.isEmpty()
                ? update(designation.withSystem(system), Reason.BOOTSTRAPPING, "the data has been created")
                : hold(Reason.BOOTSTRAPPING, explained(first + " creates the data", first));
    }

    // ---- while a primary serves ----

    private Decision serve(String primary) {
        var standbys = cluster.standbys(primary);
        if (!standbys.equals(designation.synchronous())) {
            // no standby has confirmed the commits so far, so a failover has to check that its candidate has them
            var marked = designation.synchronous().isEmpty()
                    ? designation.withPosition(state(primary).data())
                    : designation;
            return update(marked.withSynchronous(standbys), Reason.SETTING_PARAMETERS, "commits wait for " + standbys);
        }
        boolean successor = cluster.states().values().stream()
                .anyMatch(state -> readyToTakeOver(state) && !cluster.outdated(state.name()));
        return changeMembers(primary).or(() -> rollout.next(primary, successor)).orElseGet(() -> {
            boolean other = cluster.states().values().stream()
                    .anyMatch(state -> cluster.preferred(state) && readyToTakeOver(state));
            return other
                    ? update(
                            designation.handedTo(""),
                            Reason.SWITCHING_OVER,
                            primary + " hands over to " + spec.primary())
                    : reportHealth();
        });
    }

    /** A paused replay comes last, so that it delays no change: a restart or a promotion ends the pause. */
    private Decision reportHealth() {
        return designation.members().stream()
                .filter(name -> state(name).replayPaused())
                .findFirst()
                .map(name -> hold(Reason.REPLICA_NOT_STREAMING, explained(name + " is not healthy", name)))
                .orElseGet(() -> hold(Reason.ALL_SERVING, "all instances serve"));
    }

    private Optional<Decision> changeMembers(String primary) {
        for (var pod : pods.entrySet()) {
            String name = pod.getKey();
            if (cluster.surplus(name)) {
                boolean wait = pod.getValue().deleting() || !removable(name);
                Decision.Move move = wait ? new Decision.Nothing() : new Delete(name);
                return Optional.of(new Decision(move, Reason.REMOVING_INSTANCE, name + " is being removed"));
            }
        }
        if (!cluster.missing().isEmpty()) {
            String message = "creating " + String.join(", ", cluster.missing());
            return Optional.of(new Decision(new Create(cluster.missing()), Reason.ADDING_INSTANCE, message));
        }
        var replicas = designation.members().stream().filter(name -> !name.equals(primary));
        if (designation.members().size() > rollout.size()) {
            var byNumber = Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder());
            String last = replicas.max(Comparator.comparing(rollout::leaves).thenComparing(byNumber))
                    .orElseThrow();
            return Optional.of(update(designation.without(last), Reason.REMOVING_INSTANCE, last + " is being removed"));
        }
        var behind = replicas.filter(name -> !state(name).serves()).findFirst();
        if (behind.isPresent()) {
            String problem =
                    behind.get() + (state(behind.get()).data().streaming() ? " is not healthy" : " does not stream");
            return Optional.of(hold(rollout.reason(behind.get()), explained(problem, behind.get())));
        }
        return designation.members().size() < rollout.size()
                ? Optional.of(update(
                        designation.withMember(freeName()), Reason.ADDING_INSTANCE, "an instance is being added"))
                : Optional.empty();
    }

    /**
     * Tells whether an instance can be removed without losing a commit that waited for it alone: another replica must have as
     * much, and no commit may wait for this one any more.
     */
    private boolean removable(String name) {
        if (!cluster.isSynchronous() || designation.synchronous().isEmpty()) {
            return true;
        }
        var primary = state(designation.primary());
        boolean waitedFor =
                designation.synchronous().contains(name) || primary.role() == Role.SILENT || primary.waitsFor(name);
        long received = state(name).data().received();
        return !waitedFor
                && !state(name).data().unread()
                && designation.synchronous().stream().anyMatch(other -> hasReceived(other, received));
    }

    private boolean hasReceived(String instance, long position) {
        return state(instance).role() != Role.SILENT && state(instance).data().received() >= position;
    }

    private String freeName() {
        int number = 1;
        while (designation.members().contains(cluster.name() + "-" + number)) {
            number++;
        }
        return cluster.name() + "-" + number;
    }

    private boolean readyToTakeOver(InstanceState state) {
        var data = state.data();
        return state.replica() && data.streaming() && data.told() - data.received() <= SWITCHOVER_LAG;
    }

    private InstanceState state(String name) {
        return cluster.state(name);
    }
}
