package io.operatorlib.postgres;

import io.operatorlib.postgres.InstanceState.Data;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operator's decision on a cluster, which its instances carry out: which instance is the primary, and with which
 * settings. It is stored in a ConfigMap, so that instances can read it while the operator is away.
 *
 * @param revision counts the changes
 * @param epoch counts the primaries; an instance repairs data that was written in an earlier epoch before it uses it
 * @param primary the instance that competes for the Lease; empty for none
 * @param term the Lease's term when the primary was chosen: if another instance has led since, there may be writes that
 *     the choice did not take into account, and it is void
 * @param had a state that the primary's data has reached: when it was chosen, with everything that earlier primaries had
 *     acknowledged, or later, when it was far ahead of its replicas or its commits began to wait
 * @param system PostgreSQL's identifier of the cluster's data; empty while the first instance creates the data. Once it
 *     is set, no instance creates data again.
 * @param members the instances that belong to the cluster
 * @param synchronous the instances of which one must have received a commit before it is acknowledged; empty if commits do
 *     not wait
 * @param synchronousByDefault whether commits wait for a replica if the spec does not say. It is null only for a cluster that
 *     was created before this field existed, and whose commits have not waited since.
 * @param parameters of PostgreSQL
 * @param restart the instance that takes over changed parameters, and restarts if one needs it; empty for none
 */
public record Designation(
        long revision,
        long epoch,
        String primary,
        long term,
        Data had,
        String system,
        List<String> members,
        List<String> synchronous,
        @Nullable Boolean synchronousByDefault,
        Map<String, String> parameters,
        String restart) {
    public Designation {
        members = List.copyOf(members);
        synchronous = List.copyOf(synchronous);
        if (!synchronous.isEmpty()) {
            synchronousByDefault = true;
        }
        parameters = new TreeMap<>(parameters);
    }

    /** The designation of a new cluster: one instance, which creates the data. */
    static Designation first(String instance, Map<String, String> parameters) {
        return new Designation(1, 1, instance, -1, Data.NONE, "", List.of(instance), List.of(), true, parameters, "");
    }

    /** What is known about a cluster whose designation is lost: the instances that have a pod or a claim. */
    static Designation lost(Collection<String> instances) {
        return new Designation(0, 0, "", -1, Data.NONE, "", List.copyOf(instances), List.of(), true, Map.of(), "");
    }

    private Designation withPrimary(long nextEpoch, String next, long leaseTerm, Data data) {
        return new Designation(
                revision + 1,
                nextEpoch,
                next,
                leaseTerm,
                data,
                system,
                members,
                synchronous,
                synchronousByDefault,
                parameters,
                "");
    }

    private Designation withInstances(List<String> all, List<String> standbys) {
        return new Designation(
                revision + 1,
                epoch,
                primary,
                term,
                had,
                system,
                all,
                standbys,
                synchronousByDefault,
                parameters,
                restart);
    }

    private Designation withSettings(String identifier, Map<String, String> settings, String restarting) {
        return new Designation(
                revision + 1,
                epoch,
                primary,
                term,
                had,
                identifier,
                members,
                synchronous,
                synchronousByDefault,
                settings,
                restarting);
    }

    Designation withSystem(String identifier) {
        return withSettings(identifier, parameters, restart);
    }

    /** Makes a replica the primary of a new epoch. */
    Designation succeededBy(InstanceState next) {
        var all = members.contains(next.name()) ? this : withMember(next.name());
        return all.withPrimary(epoch + 1, next.name(), next.term(), next.data().stopped());
    }

    /**
     * Leaves the cluster without a primary, or returns to the last one, which is possible because there was no other since.
     *
     * @param lastPrimary empty for none
     */
    Designation handedTo(String lastPrimary) {
        return withPrimary(epoch, lastPrimary, term, had);
    }

    Designation withPosition(Data data) {
        return new Designation(
                revision + 1,
                epoch,
                primary,
                term,
                data.stopped(),
                system,
                members,
                synchronous,
                synchronousByDefault,
                parameters,
                restart);
    }

    Designation withMember(String member) {
        return withInstances(Stream.concat(members.stream(), Stream.of(member)).toList(), synchronous);
    }

    /** Removes a member. */
    public Designation without(String member) {
        return withInstances(
                members.stream().filter(other -> !other.equals(member)).toList(), synchronous);
    }

    Designation withSynchronous(List<String> standbys) {
        return withInstances(members, standbys);
    }

    Designation withParameters(Map<String, String> others) {
        return withSettings(system, others, restart);
    }

    Designation withRestart(String instance) {
        return withSettings(system, parameters, instance);
    }

    /** The value of PostgreSQL's parameter {@code synchronous_standby_names}. */
    public String synchronousNames() {
        return synchronous.isEmpty() ? "" : "ANY 1 (\"" + String.join("\",\"", synchronous) + "\")";
    }
}
