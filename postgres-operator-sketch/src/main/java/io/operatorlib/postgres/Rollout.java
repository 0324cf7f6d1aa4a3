package io.operatorlib.postgres;

import static io.operatorlib.postgres.Decision.hold;
import static io.operatorlib.postgres.Decision.update;

import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.InstanceState.Role;
import io.operatorlib.postgres.PodTemplate.Change;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides how changes of the spec reach the instances, one at a time. A pure function, like the {@link Planner}, which
 * decides first.
 *
 * <p><b>Flow.</b> Replicas change first. Then the primary hands over to one of them, and changes last. Another image only
 * restarts the container. For other changes the pod is replaced: on its volume, or, without one, by a new instance that joins
 * first. An instance whose volume claim was deleted is replaced in that way even if it matches the spec.
 * Changed parameters are taken over afterwards, by one instance after another.
 *
 * <p><b>Guarantees.</b> While all instances serve, at most one is taken down, and the next one only after it serves again. An
 * instance that does not run is changed at once, because it has nothing to lose: so a mistake in the spec affects one
 * instance, and its correction repairs that one.
 */
final class Rollout {
    private static final String CORRECT =
            ". No other instance is changed meanwhile. If the spec is the cause, correct it";

    private final ClusterView cluster;
    private final ClusterSpec spec;
    private final Designation designation;
    private final Map<String, PodState> pods;
    private final PodTemplate desired;

    Rollout(ClusterView cluster) {
        this.cluster = cluster;
        this.spec = cluster.spec();
        this.designation = cluster.designation();
        this.pods = cluster.pods();
        this.desired = PodTemplate.of(spec);
    }

    /** The pod of an instance that has one. */
    private PodState pod(String instance) {
        return Objects.requireNonNull(pods.get(instance));
    }

    private Change change(String instance) {
        var pod = pods.get(instance);
        return pod == null ? Change.NONE : pod.change();
    }

    /** Tells whether an instance can only change by leaving, because its data would be lost with its pod. */
    boolean leaves(String instance) {
        return change(instance) == Change.INSTANCE;
    }

    /** How many instances there should be now: one more while one of them is to be replaced. */
    int size() {
        return spec.instances() + (designation.members().stream().anyMatch(this::leaves) ? 1 : 0);
    }

    /** The next step while a primary serves and all replicas stream; empty if all instances match the spec. */
    Optional<Decision> next(String primary, boolean successor) {
        return changePods(primary, successor).or(() -> changeParameters(primary, successor));
    }

    private Optional<Decision> changePods(String primary, boolean successor) {
        var outdated = designation.members().stream().filter(cluster::outdated).toList();
        var starting = designation.members().stream()
                .filter(pods::containsKey)
                .filter(name -> pod(name).restarting() || (!pod(name).ready() && !outdated.isEmpty()))
                .findFirst();
        if (starting.isPresent()) {
            return Optional.of(hold(
                    Reason.ROLLING_OUT, "the pod of " + starting.get() + " is not ready yet" + progress(outdated)));
        }
        if (outdated.isEmpty()) {
            return Optional.empty();
        }
        String next = primaryLast(outdated, primary);
        return Optional.of(
                next.equals(primary) && designation.members().size() > 1
                        ? handOver(primary, successor, "changes")
                        : changed(next, Reason.ROLLING_OUT, "changing " + next + progress(outdated)));
    }

    private String progress(List<String> outdated) {
        int members = designation.members().size();
        return outdated.isEmpty()
                ? ""
                : "; " + (members - outdated.size()) + " of " + members + " instances match the spec: "
                        + describeChange(outdated.get(0));
    }

    private String describeChange(String instance) {
        String differences = pod(instance).template().differences(desired);
        return differences.isEmpty() && leaves(instance)
                ? "the volume claim " + instance + " was deleted"
                : differences;
    }

    private static String primaryLast(List<String> instances, String primary) {
        return instances.stream().min(Comparator.comparing(primary::equals)).orElse("");
    }

    private Decision handOver(String primary, boolean successor, String why) {
        return successor
                ? update(designation.handedTo(""), Reason.SWITCHING_OVER, primary + " hands over before it " + why)
                : hold(Reason.ROLLING_OUT, primary + " " + why + " as soon as a replica can take over");
    }

    private Decision changed(String instance, Reason reason, String message) {
        if (change(instance) == Change.IMAGE) {
            return new Decision(new Decision.ChangeImage(instance), reason, message);
        }
        return leaves(instance) && !designation.system().isEmpty()
                ? update(designation.without(instance), reason, message)
                : new Decision(new Decision.Recreate(instance), reason, message);
    }

    private Optional<Decision> changeParameters(String primary, boolean successor) {
        if (!designation.members().stream().allMatch(name -> state(name).revision() >= designation.revision())) {
            return Optional.of(hold(Reason.SETTING_PARAMETERS, "an instance has not read the latest designation yet"));
        }
        var pending = designation.members().stream()
                .filter(name -> state(name).data().pendingRestart())
                .toList();
        String next = primaryLast(pending, primary);
        if (!next.equals(designation.restart())) {
            return Optional.of(update(designation.withRestart(next), Reason.RESTARTING_INSTANCE, takesOver(next)));
        }
        if (next.isEmpty()) {
            return Optional.empty();
        }
        // the primary has taken the parameters over by now, and one of them needs a restart
        return Optional.of(
                next.equals(primary) && designation.members().size() > 1
                        ? handOver(primary, successor, "restarts")
                        : hold(Reason.RESTARTING_INSTANCE, takesOver(next)));
    }

    private String takesOver(String instance) {
        String problem = state(instance).problem();
        return instance.isEmpty()
                ? "all instances have taken over the parameters"
                : instance + " takes over the parameters, and restarts if one needs it"
                        + (problem.isEmpty() ? "" : ": " + problem + CORRECT);
    }

    // ---- while something is awaited ----

    /** A change that repairs what the planner waits for; otherwise its decision to wait. */
    Decision insteadOf(Decision waiting) {
        var parameters = ParameterCheck.allowed(spec.settings());
        // another revision would delay the choice of a new primary
        boolean choosing =
                !waiting.serving() && cluster.states().values().stream().anyMatch(InstanceState::replica);
        if (!choosing && !parameters.equals(designation.parameters())) {
            var reason = waiting.serving() ? Reason.SETTING_PARAMETERS : waiting.reason();
            return update(designation.withParameters(parameters), reason, "parameters are being changed");
        }
        var repaired = choosing ? Optional.<String>empty() : unconfigured();
        if (repaired.isPresent()) {
            return update(designation.withRestart(repaired.get()), waiting.reason(), takesOver(repaired.get()));
        }
        return broken(waiting.serving())
                .map(name -> changed(
                        name, waiting.reason(), "repairing " + name + ", which does not run: " + describeChange(name)))
                .orElse(waiting);
    }

    /** An instance that does not serve, and may do so with changed parameters; empty while another one tries them. */
    private Optional<String> unconfigured() {
        var idle = designation.members().stream()
                .filter(name -> !state(name).serves())
                .toList();
        boolean tried = idle.stream().anyMatch(name -> !state(name).data().pendingRestart());
        return idle.stream()
                .filter(name -> !tried && !name.equals(designation.restart()))
                .findFirst();
    }

    /** An instance that does not run and has to change; empty while another one starts with the spec of today. */
    private Optional<String> broken(boolean serving) {
        boolean starting = pods.values().stream().anyMatch(pod -> pod.change() == Change.NONE && !pod.ready());
        return designation.members().stream()
                .filter(name ->
                        !starting && cluster.outdated(name) && !pod(name).deleting())
                .filter(name -> failsToStart(name) || (serving && isStopped(name)) || isUnheard(name, serving))
                .filter(name -> !leaves(name)
                        || designation.system().isEmpty()
                        || (serving && !name.equals(designation.primary())))
                .findFirst();
    }

    private boolean failsToStart(String instance) {
        var pod = pod(instance);
        return !pod.ready() && (!pod.trouble().isEmpty() || !isProven(pod.template()));
    }

    /** The pod of such a replica may be ready, as when a changed password has locked out an agent of 0.2.0. */
    private boolean isStopped(String instance) {
        return state(instance).role() == Role.STOPPED
                && !state(instance).problem().isEmpty();
    }

    /** The agent of a wrong image may run, and not sign its replies. A primary with replicas is left alone, because it may serve. */
    private boolean isUnheard(String instance, boolean serving) {
        return state(instance).role() == Role.SILENT
                && change(instance) == Change.IMAGE
                && !isProven(pod(instance).template())
                && (serving || designation.members().size() == 1);
    }

    /** Tells whether an instance serves with this template. */
    private boolean isProven(PodTemplate template) {
        return pods.entrySet().stream()
                .anyMatch(pod -> pod.getValue().ready()
                        && pod.getValue().template().changeTo(template) == Change.NONE
                        && state(pod.getKey()).serves());
    }

    /** The reason for which an instance does not stream, as far as the spec has changed. */
    Reason reason(String instance) {
        if (instance.equals(designation.restart())) {
            return Reason.RESTARTING_INSTANCE;
        }
        boolean changing = pods.values().stream().anyMatch(pod -> pod.restarting() || pod.change() != Change.NONE);
        return changing ? Reason.ROLLING_OUT : Reason.REPLICA_NOT_STREAMING;
    }

    /** Why an instance does not run, and what to do if a change of the spec is the cause; empty if nothing is known. */
    String trouble(String instance) {
        var pod = pods.get(instance);
        var state = state(instance);
        String trouble = pod == null || pod.trouble().isEmpty() ? state.problem() : pod.trouble();
        if (trouble.isEmpty() || (state.role() == Role.SILENT && pod == null)) {
            return "";
        }
        boolean isNew = pod != null && pod.change() == Change.NONE && !isProven(pod.template());
        return trouble + (isNew || instance.equals(designation.restart()) ? CORRECT : "");
    }

    private InstanceState state(String name) {
        return cluster.state(name);
    }
}
