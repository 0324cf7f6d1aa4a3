package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.Minimum;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings of a cluster's PodDisruptionBudget. */
public record DisruptionBudget(
        @Description("Whether the cluster has a PodDisruptionBudget. Without one, a node drain may evict any number of"
                + " members, and those without volumes lose their data. Default: true.")
        @Nullable
        Boolean enabled,

        @Description("Number of members that can be evicted at once, outside rollouts. A quorum must remain, but a"
                + " cluster of one or two members with volumes can set 1 to accept downtime. Default: the most that"
                + " preserves a quorum.")
        @Minimum(0)
        @Nullable
        Integer maxUnavailable) {

    /** The largest cluster that tolerates no failure. */
    private static final int SMALL = 2;

    public static boolean isEnabled(ClusterSpec spec) {
        return spec.disruptionBudget() == null
                || !Boolean.FALSE.equals(spec.disruptionBudget().enabled());
    }

    /** The number of pods that node drains must leave of a cluster at rest. An invalid setting has no effect. */
    public static int minAvailable(ClusterSpec spec, int voters) {
        int quorum = voters / 2 + 1;
        return declared(spec)
                .filter(_ -> problem(spec).isEmpty())
                .map(evicted -> Math.max(voters - evicted, voters <= SMALL && size(spec) <= SMALL ? 0 : quorum))
                .orElse(quorum);
    }

    /** Why the setting is refused; empty if it is valid. */
    public static Optional<String> problem(ClusterSpec spec) {
        int size = size(spec);
        int largest = size <= SMALL && spec.persistent() ? 1 : (size - 1) / 2;
        return declared(spec)
                .filter(evicted -> size > 0 && evicted > largest)
                .map(evicted -> "spec.disruptionBudget.maxUnavailable is " + evicted + ", with which a node drain could"
                        + (spec.persistent() ? " stop the cluster" : " destroy the cluster's data")
                        + ": choose at most " + largest + ", or set spec.disruptionBudget.enabled to false");
    }

    private static int size(ClusterSpec spec) {
        return spec.size() == null ? 0 : spec.size();
    }

    private static Optional<Integer> declared(ClusterSpec spec) {
        return Optional.ofNullable(spec.disruptionBudget())
                .filter(_ -> isEnabled(spec))
                .map(DisruptionBudget::maxUnavailable);
    }
}
