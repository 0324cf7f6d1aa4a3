package io.operatorlib.postgres;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * All that the decisions about a cluster depend on.
 *
 * @param pods by instance
 * @param states by instance; one that has not answered is missing
 * @param consent the value of the annotation with which a user {@linkplain Consent accepts a loss}; empty for none
 */
record ClusterView(
        String name,
        ClusterSpec spec,
        Designation designation,
        Map<String, PodState> pods,
        SortedMap<String, InstanceState> states,
        String consent) {

    InstanceState state(String instance) {
        return states.getOrDefault(instance, InstanceState.SILENT);
    }

    /** The members that have no pod. */
    List<String> missing() {
        return designation.members().stream()
                .filter(member -> !pods.containsKey(member))
                .toList();
    }

    /** Tells whether an instance is no member any more. */
    boolean surplus(String instance) {
        return !designation.members().contains(instance);
    }

    /** Tells whether commits should wait for a replica, if there is one. Only an explicit value ends that. */
    boolean isSynchronous() {
        return Objects.requireNonNullElse(spec.synchronous(), Boolean.TRUE.equals(designation.synchronousByDefault()));
    }

    /** The instances for which the commits of this primary should wait. */
    List<String> standbys(String primary) {
        var replicas = designation.members().stream().filter(member -> !member.equals(primary));
        return isSynchronous() ? replicas.filter(member -> !isJoining(member)).toList() : List.of();
    }

    /** Tells whether an instance is to replace another one, and has not streamed yet. Nothing waits for it: it may never start. */
    private boolean isJoining(String member) {
        return designation.members().indexOf(member) >= spec.instances()
                && !designation.synchronous().contains(member)
                && !member.equals(designation.primary())
                && !state(member).data().streaming();
    }

    boolean hasClusterData(InstanceState state) {
        return state.data().system().equals(designation.system());
    }

    /** Tells whether an instance should be the primary. One whose pod has to change first is not preferred until then. */
    boolean preferred(InstanceState state) {
        return state.name().equals(spec.primary()) && !outdated(state.name());
    }

    /** Tells whether the pod of an instance has to change. */
    boolean outdated(String instance) {
        var pod = pods.get(instance);
        return pod != null && pod.change() != PodTemplate.Change.NONE;
    }
}
