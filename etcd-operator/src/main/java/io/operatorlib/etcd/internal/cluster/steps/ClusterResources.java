package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1LabelSelectorRequirement;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudgetSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.DisruptionBudget;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Renders the resources that a cluster has besides its members: two Services and a PodDisruptionBudget. */
public final class ClusterResources {
    private ClusterResources() {}

    /** A plan that applies the headless Service, and the declared budget for so many voting members. */
    public static Plan<ClusterStatus> plan(Observed<ClusterSpec, ?> seen, int voters) {
        return Plan.<ClusterStatus>withoutStatus()
                .apply(peers(seen))
                .and(budgetKeeping(seen, DisruptionBudget.minAvailable(seen.spec(), voters)));
    }

    /** A plan that applies a budget which keeps so many pods of voting members. */
    static Plan<ClusterStatus> budgetKeeping(Observed<ClusterSpec, ?> seen, int pods) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        if (DisruptionBudget.isEnabled(seen.spec())) {
            return plan.apply(budget(seen, pods));
        }
        return seen.owned(V1PodDisruptionBudget.class, seen.meta().name())
                .map(plan::delete)
                .orElse(plan);
    }

    /**
     * Tells whether the budget for so many pods is in force, and no eviction was allowed just before. The API server refuses
     * evictions until the budget's status has been computed for the new number.
     */
    static boolean isEnforced(Observed<ClusterSpec, ?> seen, MemberInventory inventory, int pods) {
        if (!DisruptionBudget.isEnabled(seen.spec())) {
            return true; // there is nothing to wait for
        }
        return seen.owned(V1PodDisruptionBudget.class, seen.meta().name())
                .filter(budget -> budget.getSpec() != null
                        && new IntOrString(pods).equals(budget.getSpec().getMinAvailable()))
                .filter(budget -> listDisruptedPods(budget).stream().noneMatch(inventory::stays))
                .isPresent();
    }

    private static Set<String> listDisruptedPods(V1PodDisruptionBudget budget) {
        var status = budget.getStatus();
        return status == null || status.getDisruptedPods() == null
                ? Set.of()
                : status.getDisruptedPods().keySet();
    }

    /** The headless Service that gives members their DNS names, also before they are ready: peers must find each other. */
    public static V1Service peers(Observed<?, ?> seen) {
        return Resources.headlessService(
                meta(seen, seen.meta().name()),
                Labels.of(seen.meta()),
                Map.of("client", EtcdCluster.CLIENT_PORT, "peer", EtcdCluster.PEER_PORT));
    }

    /** The Service through which clients reach the voting members. */
    public static V1Service clients(Observed<?, ?> seen) {
        return Resources.service(
                meta(seen, Addresses.clientService(seen.meta())),
                voters(seen),
                Map.of("client", EtcdCluster.CLIENT_PORT));
    }

    /** Keeps node drains from breaking the quorum. For pods without a controller only {@code minAvailable} is possible. */
    private static V1PodDisruptionBudget budget(Observed<?, ?> seen, int pods) {
        return new V1PodDisruptionBudget()
                .metadata(meta(seen, seen.meta().name()))
                .spec(new V1PodDisruptionBudgetSpec()
                        .minAvailable(new IntOrString(pods))
                        .selector(allVoters(seen)));
    }

    /** The quorum also needs the voting members that get no clients yet. */
    private static V1LabelSelector allVoters(Observed<?, ?> seen) {
        if (seen.owned(PodView.class).stream()
                .noneMatch(pod -> Labels.CLOSED_VOTER.equals(pod.labels().get(Labels.ROLE)))) {
            return new V1LabelSelector().matchLabels(voters(seen));
        }
        return new V1LabelSelector()
                .matchLabels(Labels.of(seen.meta()))
                .addMatchExpressionsItem(new V1LabelSelectorRequirement()
                        .key(Labels.ROLE)
                        .operator("In")
                        .values(List.of(Labels.VOTER, Labels.CLOSED_VOTER)));
    }

    private static Map<String, String> voters(Observed<?, ?> seen) {
        var labels = new TreeMap<>(Labels.of(seen.meta()));
        labels.put(Labels.ROLE, Labels.VOTER);
        return labels;
    }

    private static V1ObjectMeta meta(Observed<?, ?> seen, String name) {
        return seen.ownedMeta(name).labels(Labels.of(seen.meta()));
    }
}
