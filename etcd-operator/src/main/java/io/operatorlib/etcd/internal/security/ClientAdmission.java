package io.operatorlib.etcd.internal.security;

import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Optional;

/**
 * Keeps clients away from a cluster until its declared authentication is on.
 *
 * <p><b>Flow.</b> The client Service selects pods with the role {@link Labels#VOTER}, and no pod is created with it. While the
 * cluster is closed, voting members get {@link Labels#CLOSED_VOTER} instead.
 *
 * <p><b>Guarantees.</b> Closing needs no write, so no crash and no refused write opens a cluster. A cluster that has clients is not
 * closed: neither by an edit nor by an upgrade of the operator.
 *
 * <p><b>Limits.</b> The addresses of pods, and so the headless Service, are always reachable.
 */
public final class ClientAdmission {
    /**
     * On the bootstrap record, while declared authentication is off: the ID of the etcd cluster that had clients before. It keeps
     * the cluster open when all pods are recreated.
     */
    private static final String HAS_CLIENTS = EtcdCluster.GROUP + "/has-anonymous-clients";

    private ClientAdmission() {}

    /** Tells whether the client Service must not select the members yet. */
    public static boolean isClosed(ClusterView view) {
        return isDeclared(view)
                && !hasClients(view)
                && !(isOn(view).orElse(false) && UserSteps.of(view).isSettled());
    }

    /** The value of {@link Labels#ROLE} for the pods of voting members. */
    public static String voterRole(ClusterView view) {
        return isClosed(view) ? Labels.CLOSED_VOTER : Labels.VOTER;
    }

    /**
     * Sets or removes {@link #HAS_CLIENTS}.
     *
     * @param refused whether the spec cannot be carried out, so that the users may never be read
     */
    static Plan<ClusterStatus> recordClients(ClusterView view, boolean refused) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        var map = view.findMap();
        if (map.isEmpty()) {
            return plan;
        }
        if (!isDeclared(view) || isOn(view).orElse(false)) {
            return readRecord(view).isEmpty()
                    ? plan
                    : plan.patch(map.get(), BootstrapRecord.removeAnnotation(HAS_CLIENTS));
        }
        boolean off = refused || isOn(view).isPresent();
        return off && hasClients(view) && !readRecord(view).equals(id(view))
                ? plan.patch(map.get(), BootstrapRecord.annotate(HAS_CLIENTS, id(view)))
                : plan;
    }

    private static boolean isDeclared(ClusterView view) {
        var auth = view.spec().authentication();
        return auth != null && auth.enabled();
    }

    private static Optional<Boolean> isOn(ClusterView view) {
        return Users.of(view.seen()).known().map(users -> users.state().enabled());
    }

    /** The pods of a cluster that a restore has replaced do not count, however long they terminate. */
    private static boolean hasClients(ClusterView view) {
        String id = id(view);
        return readRecord(view).equals(id)
                || view.inventory().pods().values().stream()
                        .anyMatch(pod -> Labels.VOTER.equals(pod.labels().get(Labels.ROLE))
                                && id.equals(pod.annotations().getOrDefault(Annotations.CLUSTER_ID, id)));
    }

    private static String readRecord(ClusterView view) {
        return view.findMap()
                .map(map -> Ownership.meta(map.getMetadata()).annotations().get(HAS_CLIENTS))
                .orElse("");
    }

    private static String id(ClusterView view) {
        return Long.toHexString(view.clusterId());
    }
}
