package io.operatorlib.postgres;

import static io.operatorlib.postgres.Decision.hold;
import static io.operatorlib.postgres.Decision.update;

import io.operatorlib.postgres.Decision.Create;
import io.operatorlib.postgres.Decision.Delete;
import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.InstanceState.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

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
 * <ul>
 *   <li>A primary is chosen only among replicas that found the Lease free before they reported how much of the log they
 *       have received. No write can have been acknowledged since, unless the Lease's term has advanced, and then the
 *       choice is void.
 *   <li>The chosen replica has received the most of all that answered, on the latest timeline, and its lag is within the
 *       limit.
 *   <li>With synchronous replication, every replica for which a commit may have waited must answer before one is chosen,
 *       and the chosen replica has at least what the last primary had when it was chosen: a primary that no replica
 *       followed may have the only copy.
 *   <li>Data is created once: if the system identifier is known and the last copy is lost, the planner reports that, and
 *       creates nothing in its place.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>Without synchronous replication, what the primary wrote after every replica had lost its connection is not known: the
 * lag is measured against the position that the primary last reported to the replicas that answer.
 */
final class Planner {
    /** A switchover waits until the replica has received the rest of the log; a greater lag would make the pause long. */
    private static final long SWITCHOVER_LAG = 1L << 20;

    private static final String REMEDY = "bring it back, or set synchronous to false";

    private static final Comparator<Data> BY_PROGRESS =
            Comparator.comparingInt(Data::timeline).thenComparingLong(Data::received);

    private final String cluster;
    private final ClusterSpec spec;
    private final Designation designation;
    private final Map<String, PodState> pods;
    private final SortedMap<String, InstanceState> states;
    private final Rollout rollout;

    /**
     * A planner of one decision.
     *
     * @param pods by instance
     */
    Planner(
            String cluster,
            ClusterSpec spec,
            Designation designation,
            Map<String, PodState> pods,
            Instances instances) {
        this.cluster = cluster;
        this.spec = spec;
        this.designation = designation;
        this.pods = pods;
        this.states = instances.answers();
        this.rollout = new Rollout(spec, designation, pods, instances);
    }

    Decision decide() {
        var decision = next();
        return decision.move() instanceof Decision.Nothing ? rollout.insteadOf(decision) : decision;
    }

    // region decide
    private Decision next() {
        String primary = designation.primary();
        if (designation.system().isEmpty()) {
            return bootstrap(primary);
        }
        String lost = primary.isEmpty() ? "the primary has handed over" : whyLost(primary);
        if (!lost.isEmpty()) {
            return choosePrimary(lost);
        }
        return state(primary).primary()
                ? serve(primary)
                : hold(Reason.PRIMARY_STARTING, explained(primary + " is becoming the primary", primary));
    }
    // endregion

    private String explained(String message, String instance) {
        String trouble = rollout.trouble(instance);
        return trouble.isEmpty() ? message : message + ": " + trouble;
    }

    private Decision bootstrap(String first) {
        if (!pods.containsKey(first)) {
            return new Decision(new Create(first), Reason.BOOTSTRAPPING, "the first instance is being created");
        }
        String system = state(first).data().system();
        return state(first).primary() && !system.isEmpty()
                ? update(designation.withSystem(system), Reason.BOOTSTRAPPING, "the data has been created")
                : hold(Reason.BOOTSTRAPPING, explained(first + " creates the data", first));
    }

    // ---- choosing a primary ----

    /** Why the primary is gone or cannot come back; empty while it may still serve. */
    private String whyLost(String primary) {
        var pod = pods.get(primary);
        if (pod == null || pod.deleting()) {
            return "the pod of " + primary + " is " + (pod == null ? "gone" : "being deleted");
        }
        var state = state(primary);
        if (state.role() == Role.SILENT) {
            boolean free = states.values().stream().anyMatch(other -> other.replica() && other.leaseFree());
            return free ? primary + " does not answer, and its Lease has expired" : "";
        }
        return state.fit() ? "" : primary + ": " + state.problem();
    }

    private List<InstanceState> eligible() {
        return states.values().stream()
                .filter(state -> state.replica() && state.leaseFree() && hasClusterData(state))
                .filter(state -> !state.data().unread())
                .sorted(Comparator.comparing(InstanceState::data, BY_PROGRESS.reversed()))
                .toList();
    }

    private Decision choosePrimary(String why) {
        var candidates = eligible();
        if (candidates.isEmpty()) {
            return withoutCandidate(why);
        }
        var best = candidates.get(0);
        // an instance that is being removed may have the only copy of a commit that waited for it
        var unheard = Stream.concat(
                        designation.synchronous().stream(),
                        pods.keySet().stream().filter(this::surplus))
                .filter(name -> mayHaveMore(state(name), best))
                .toList();
        if (spec.isSynchronous() && !unheard.isEmpty()) {
            return blocked(
                    Reason.STANDBY_SILENT,
                    why + "; " + String.join(", ", unheard) + " may have commits that no other replica has: " + REMEDY);
        }
        if (spec.isSynchronous() && BY_PROGRESS.compare(best.data(), designation.had()) < 0) {
            return blocked(
                    Reason.STANDBY_SILENT,
                    why + "; no replica has all the data that it had when it became the primary: " + REMEDY);
        }
        if (states.values().stream().anyMatch(state -> worthWaitingFor(state, best))) {
            return hold(Reason.PRIMARY_LOST, why + "; waiting until another replica finds the Lease free");
        }
        long lag = knownEnd(best.data().timeline()) - best.data().received();
        if (lag > spec.maximumLag()) {
            String most = best.name() + ", lacks " + lag + " bytes, more than maximumLagBytes";
            return blocked(Reason.REPLICAS_LAG, why + "; the best replica, " + most);
        }
        var chosen = candidates.stream()
                .filter(state -> BY_PROGRESS.compare(state.data(), best.data()) == 0)
                .min(Comparator.comparing((InstanceState state) -> !preferred(state))
                        .thenComparing(state ->
                                rollout.outdated(state.name()) || state.data().pendingRestart()))
                .orElse(best);
        if (chosen.name().equals(designation.primary()) && chosen.revision() < designation.revision()) {
            return hold(Reason.PRIMARY_STARTING, chosen.name() + " has not read its designation yet");
        }
        var next = designation.succeededBy(chosen).withSynchronous(standbys(chosen.name()));
        return update(next, Reason.PRIMARY_LOST, why + "; " + chosen.name() + " becomes the primary");
    }

    /** No primary can be chosen now. A member without a pod gets one, because its data may be on a volume. */
    private Decision blocked(Reason reason, String why) {
        return memberWithoutPod()
                .map(name -> new Decision(new Create(name), reason, why))
                .orElseGet(() -> hold(reason, why));
    }

    private Optional<String> memberWithoutPod() {
        return designation.members().stream()
                .filter(name -> !pods.containsKey(name))
                .findFirst();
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
                hasClusterData(state)
                        && (state.data().unread() ? maybe : BY_PROGRESS.compare(state.data(), best.data()) > 0);
            default -> false;
        };
    }

    /** Tells whether a replica is preferred or has more than the best candidate, and will soon have looked at the Lease. */
    private boolean worthWaitingFor(InstanceState state, InstanceState best) {
        boolean successor = designation.primary().isEmpty() && preferred(state);
        boolean ahead =
                state.revision() >= designation.revision() && BY_PROGRESS.compare(state.data(), best.data()) > 0;
        return state.replica() && hasClusterData(state) && !state.leaseFree() && (successor || ahead);
    }

    /** Tells whether an instance should be the primary. One that has to change first is not preferred until then. */
    private boolean preferred(InstanceState state) {
        return state.name().equals(spec.primary()) && !rollout.outdated(state.name());
    }

    /** The last known position in the log of a timeline. */
    private long knownEnd(int timeline) {
        return states.values().stream()
                .filter(this::hasClusterData)
                .map(InstanceState::data)
                .filter(data -> data.timeline() == timeline)
                .mapToLong(data -> Math.max(data.received(), data.told()))
                .max()
                .orElse(0);
    }

    private Decision withoutCandidate(String why) {
        for (var state : states.values()) {
            boolean former =
                    state.role() == Role.FORMER && hasClusterData(state) && state.epoch() == designation.epoch();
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

    // ---- while a primary serves ----

    private Decision serve(String primary) {
        var standbys = standbys(primary);
        if (!standbys.equals(designation.synchronous())) {
            return update(
                    designation.withSynchronous(standbys), Reason.SETTING_PARAMETERS, "commits wait for " + standbys);
        }
        boolean successor =
                states.values().stream().anyMatch(state -> readyToTakeOver(state) && !rollout.outdated(state.name()));
        return changeMembers(primary).or(() -> rollout.next(primary, successor)).orElseGet(() -> {
            boolean other = states.values().stream().anyMatch(state -> preferred(state) && readyToTakeOver(state));
            return other
                    ? update(
                            designation.handedTo(""),
                            Reason.SWITCHING_OVER,
                            primary + " hands over to " + spec.primary())
                    : hold(Reason.ALL_SERVING, "all instances serve");
        });
    }

    private Optional<Decision> changeMembers(String primary) {
        for (var pod : pods.entrySet()) {
            String name = pod.getKey();
            if (surplus(name)) {
                boolean wait = pod.getValue().deleting() || !removable(name);
                Decision.Move move = wait ? new Decision.Nothing() : new Delete(name);
                return Optional.of(new Decision(move, Reason.REMOVING_INSTANCE, name + " is being removed"));
            }
        }
        var missing = memberWithoutPod()
                .map(name -> new Decision(new Create(name), Reason.ADDING_INSTANCE, name + " is being created"));
        if (missing.isPresent()) {
            return missing;
        }
        var replicas = designation.members().stream().filter(name -> !name.equals(primary));
        if (designation.members().size() > rollout.size()) {
            var byNumber = Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder());
            String last = replicas.max(byNumber).orElseThrow();
            return Optional.of(update(designation.without(last), Reason.REMOVING_INSTANCE, last + " is being removed"));
        }
        var behind = replicas.filter(name -> !state(name).data().streaming()).findFirst();
        if (behind.isPresent()) {
            String problem = behind.get() + " does not stream";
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
        if (!spec.isSynchronous() || designation.synchronous().isEmpty()) {
            return true;
        }
        var primary = state(designation.primary());
        boolean waitedFor = designation.synchronous().contains(name)
                || primary.role() == Role.SILENT
                || primary.data().synchronous().contains('"' + name + '"');
        long received = state(name).data().received();
        return !waitedFor
                && !state(name).data().unread()
                && designation.synchronous().stream().anyMatch(other -> hasReceived(other, received));
    }

    private boolean hasReceived(String instance, long position) {
        return state(instance).role() != Role.SILENT && state(instance).data().received() >= position;
    }

    /** Tells whether an instance has a pod, and is no member any more. */
    private boolean surplus(String instance) {
        return !designation.members().contains(instance);
    }

    private String freeName() {
        int number = 1;
        while (designation.members().contains(cluster + "-" + number)) {
            number++;
        }
        return cluster + "-" + number;
    }

    private List<String> standbys(String primary) {
        var replicas = designation.members().stream().filter(name -> !name.equals(primary));
        return spec.isSynchronous() ? replicas.toList() : List.of();
    }

    private boolean readyToTakeOver(InstanceState state) {
        var data = state.data();
        return state.replica() && data.streaming() && data.told() - data.received() <= SWITCHOVER_LAG;
    }

    /** Tells whether an instance's data is this cluster's. */
    private boolean hasClusterData(InstanceState state) {
        return state.data().system().equals(designation.system());
    }

    private InstanceState state(String name) {
        return states.getOrDefault(name, InstanceState.SILENT);
    }
}
