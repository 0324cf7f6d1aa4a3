package io.operatorlib.postgres;

import io.operatorlib.Condition;
import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.InstanceState.Role;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The status and the condition {@code Ready} of a cluster, computed from what its instances report. */
record ClusterReport(ClusterView cluster, Decision decision) {
    /** The status reports the possible loss in steps of this size, so that not every commit changes the status. */
    private static final long LOSS_STEP = 1L << 20;

    PostgresStatus status() {
        var answers = cluster.states().values();
        var reported = answers.stream().map(PostgresStatus.Instance::of).toList();
        return new PostgresStatus(
                cluster.designation().primary(),
                (int) answers.stream()
                        .filter(state -> state.serves() && state.fit() && !state.replayPaused())
                        .count(),
                reported.stream()
                        .mapToInt(PostgresStatus.Instance::timeline)
                        .max()
                        .orElse(0),
                ready().reason(),
                isSynchronous() ? Long.valueOf(0) : loss(),
                reported);
    }

    /** True if a new client can connect and commit, and unknown if the operator cannot tell. */
    Condition ready() {
        Reason reason = decision.reason();
        String message = decision.message();
        String name = cluster.designation().primary();
        var primary = cluster.state(name);
        if (reason == Reason.ASKING
                || reason == Reason.DESIGNATION_LOST
                || (reason == Reason.PAUSED && primary.role() == Role.SILENT && isInService(name))) {
            return Condition.unknown(Condition.READY, reason.text(), message);
        }
        if (!decision.serving() || !primary.primary()) {
            return Condition.ready(false, reason.text(), message);
        }
        if (!primary.fit()) {
            return Condition.ready(false, Reason.CLIENTS_REFUSED.text(), name + ": " + primary.problem());
        }
        if (!isInService(name)) {
            return Condition.ready(false, Reason.PRIMARY_STARTING.text(), "the pod of " + name + " is not ready yet");
        }
        return commitsWait(primary)
                ? Condition.ready(false, reason.text(), "commits wait, because no standby streams; " + message)
                : Condition.ready(true, reason.text(), message);
    }

    /** Why the instance that should take over the parameters keeps the former ones. */
    Optional<String> refusal() {
        return Optional.of(cluster.state(cluster.designation().restart()))
                .filter(state -> state.serves() && state.fit() && state.data().pendingRestart())
                .map(InstanceState::problem)
                .filter(problem -> !problem.isEmpty() && !problem.startsWith(InstanceState.REPLAY_PAUSED));
    }

    private boolean isInService(String instance) {
        var pod = cluster.pods().get(instance);
        return pod != null && pod.ready();
    }

    private boolean commitsWait(InstanceState primary) {
        return !primary.data().synchronous().isEmpty()
                && cluster.states().values().stream()
                        .noneMatch(state -> state.data().streaming() && primary.waitsFor(state.name()));
    }

    /** Tells whether commits wait for a standby, and a replica also has those from before they did. */
    private boolean isSynchronous() {
        var designation = cluster.designation();
        var primary = cluster.state(designation.primary());
        return !designation.synchronous().isEmpty()
                && !(primary.primary() && primary.data().synchronous().isEmpty())
                && cluster.states().values().stream()
                        .anyMatch(state -> state.replica()
                                && state.data().received() >= designation.had().received());
    }

    private @Nullable Long loss() {
        var primary = cluster.state(cluster.designation().primary());
        var best = cluster.states().values().stream()
                .map(InstanceState::data)
                .filter(Data::streaming)
                .mapToLong(Data::received)
                .max();
        return !primary.primary() || best.isEmpty()
                ? null
                : (Math.max(0, primary.data().received() - best.getAsLong()) / LOSS_STEP + 1) * LOSS_STEP;
    }
}
