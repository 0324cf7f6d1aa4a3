package io.operatorlib.etcd.internal.cluster.naming;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Meta;
import io.operatorlib.Selection;
import io.operatorlib.etcd.EtcdCluster;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The labels of everything that belongs to a cluster. They are stored in users' clusters, so they never change. */
public final class Labels {
    public static final String APP = "app";
    public static final String CLUSTER = "etcd_cluster";

    /** The member's name, on its pod and its volume claim. */
    public static final String MEMBER = "etcd_node";

    /** Tells a cluster's objects from those of an earlier cluster of the same name. */
    public static final String CLUSTER_UID = EtcdCluster.GROUP + "/cluster-uid";

    /** On the pods of voting members: the client Service and the PodDisruptionBudget select {@link #VOTER}. */
    public static final String ROLE = EtcdCluster.GROUP + "/role";

    public static final String VOTER = "voter";

    /** The role of a voting member that gets no clients until authentication is on. The PodDisruptionBudget selects it too. */
    public static final String CLOSED_VOTER = "closed-voter";

    /** On the volume claims of former members that are kept, and on those that a user has declined. */
    public static final String RETIRED = EtcdCluster.GROUP + "/retired";

    /** Beside {@link #RETIRED}, for people: {@code removal}, {@code restore} if the claim is kept for an undo, or {@code answer}. */
    public static final String RETIRED_BY = EtcdCluster.GROUP + "/retired-by";

    /** Tells the pods of members from those of backups. */
    public static final String COMPONENT = "app.kubernetes.io/component";

    private static final Pattern VALUE = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?");

    private Labels() {}

    /**
     * Kubernetes' recommended labels, for users' network policies. The operator selects nothing by them: pods of earlier
     * releases lack them, and users may set other values.
     *
     * @param cluster left out if it is no valid value, as the name for a backup of other endpoints may be
     * @param component member or backup
     */
    public static Map<String, String> recommended(String cluster, String component) {
        var labels = new TreeMap<>(Map.of("app.kubernetes.io/name", "etcd", COMPONENT, component));
        if (VALUE.matcher(cluster).matches()) {
            labels.put("app.kubernetes.io/instance", cluster);
        }
        return labels;
    }

    /** The objects of all clusters. The API server sends no others, so other people's objects cost no memory. */
    public static <K extends KubernetesObject> Selection<K, K> select(Class<K> type) {
        return Selection.of(type).withLabel(APP, "etcd");
    }

    /** The labels of all objects of one cluster. */
    public static Map<String, String> of(Meta cluster) {
        var labels = new TreeMap<String, String>();
        labels.put(APP, "etcd");
        labels.put(CLUSTER, cluster.name());
        labels.put(CLUSTER_UID, cluster.uid());
        return labels;
    }

    /** The selector of the members' pods, as {@code kubectl get --selector} takes it. The pods of backups lack these labels. */
    public static String formatSelector(Meta cluster) {
        return of(cluster).entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    /** The labels of the objects of one member. */
    public static Map<String, String> of(Meta cluster, String member) {
        var labels = of(cluster);
        labels.put(MEMBER, member);
        return labels;
    }
}
