package io.operatorlib.postgres;

import io.operatorlib.postgres.Decision.Reason;
import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.InstanceState.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides what happens when the ConfigMap with the {@link Designation} is missing, although instances exist. That is
 * also how a cluster takes back the volumes of a deleted one. A pure function.
 *
 * <p>The instances know all that the designation said: which data is the cluster's, and which of them wrote last. So the
 * designation is written again when all of them have answered. It always has a system identifier, so no instance creates
 * data.
 */
final class Recovery {
    private final ClusterView cluster;
    private final List<InstanceState> withData;

    /** @param cluster its designation has as members all instances with a pod or a claim, and says nothing else */
    Recovery(ClusterView cluster) {
        this.cluster = cluster;
        this.withData = cluster.states().values().stream()
                .filter(state -> state.role() != Role.EMPTY)
                .toList();
    }

    Decision decide() {
        var members = cluster.designation().members();
        if (!cluster.missing().isEmpty()) {
            // an agent without a designation only reports its data
            return decision(
                    new Decision.Create(cluster.missing()), "starting " + cluster.missing() + " to read the volumes");
        }
        var silent = members.stream()
                .filter(name -> cluster.state(name).role() == Role.SILENT)
                .toList();
        if (!silent.isEmpty()) {
            return hold("waiting for " + silent + ". If an instance is gone for good, delete its claim and its pod");
        }
        if (withData.isEmpty()) {
            return hold(
                    "no instance has data. To start with an empty database, delete the cluster and its claims, and create it again");
        }
        var systems =
                withData.stream().map(state -> state.data().system()).distinct().toList();
        if (systems.size() > 1 || systems.contains("")) {
            return hold("the instances do not report one system identifier: " + systems
                    + ". Restore the ConfigMap, or delete" + " the claims and the pods whose data you do not need");
        }
        long epoch = withData.stream()
                .mapToLong(state -> Math.max(state.epoch(), state.data().timeline()))
                .max()
                .orElseThrow();
        var last = withData.stream()
                .filter(state -> (state.primary() || state.role() == Role.FORMER) && state.epoch() == epoch)
                .findFirst();
        // an instance that does not know its timeline may have the commits of a later primary that is gone
        var consent = last.filter(state -> !state.primary() && hasUnknownTimelineBeside(state))
                .map(state -> new Consent(state.name(), epoch));
        if (consent.isPresent() && !consent.get().isGivenBy(cluster.consent())) {
            return hold("no primary runs, and " + consent.get().instance() + " was the last one among these instances. "
                    + consent.get().advice());
        }
        return decision(new Decision.Update(rebuild(epoch, last)), "writing it again from the states of the instances");
    }

    private boolean hasUnknownTimelineBeside(InstanceState last) {
        return withData.stream()
                .anyMatch(other -> !other.equals(last) && other.data().timeline() == 0);
    }

    /** Without a last primary, the failover chooses one. */
    private Designation rebuild(long epoch, Optional<InstanceState> last) {
        var newest = cluster.states().values().stream().max(Comparator.comparingLong(InstanceState::revision));
        return new Designation(
                newest.orElseThrow().revision() + 1, // an agent ignores revisions that it has seen
                epoch,
                last.map(InstanceState::name).orElse(""),
                newest.orElseThrow().term(),
                last.map(state -> state.data().stopped()).orElse(Data.NONE),
                withData.get(0).data().system(),
                cluster.designation().members(),
                last.map(state -> cluster.standbys(state.name())).orElse(List.of()),
                cluster.designation().synchronousByDefault(),
                ParameterCheck.allowed(cluster.spec().settings()),
                "");
    }

    private Decision hold(String message) {
        return decision(new Decision.Nothing(), message);
    }

    private Decision decision(Decision.Move move, String message) {
        String lost = "the ConfigMap " + PostgresCluster.designation(cluster.name()) + " is missing; ";
        return new Decision(move, Reason.DESIGNATION_LOST, lost + message);
    }
}
