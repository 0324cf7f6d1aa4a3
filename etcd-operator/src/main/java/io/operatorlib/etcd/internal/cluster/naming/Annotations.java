package io.operatorlib.etcd.internal.cluster.naming;

import io.operatorlib.etcd.EtcdCluster;

/**
 * The annotations of members' pods and volume claims. They record how a member was made, and are stored in users'
 * clusters, so they never change.
 */
public final class Annotations {
    /** The value of {@code --initial-cluster-token}. */
    public static final String TOKEN = EtcdCluster.GROUP + "/token";

    /** etcd's ID of the cluster. An EtcdCluster with volumes has it too, once it has formed. */
    public static final String CLUSTER_ID = EtcdCluster.GROUP + "/cluster-id";

    /** The names of the members in {@code --initial-cluster}, separated by spaces. */
    public static final String INITIAL_CLUSTER = EtcdCluster.GROUP + "/initial-cluster";

    /** The part of the spec from which the member was made, in JSON. */
    public static final String TEMPLATE = EtcdCluster.GROUP + "/template";

    /** On a pod whose image was changed while its member served: the restart count of the container before that. */
    public static final String RESTARTS_BEFORE_IMAGE = EtcdCluster.GROUP + "/restarts-before-image";

    /** On the pod and the volume claim of a member that restores data beside a cluster: the name of the EtcdRestore. */
    public static final String RESTORE = EtcdCluster.GROUP + "/restore";

    /** On a pod that has access to the source of a restore, which a member must not keep. */
    public static final String HAS_SOURCE = EtcdCluster.GROUP + "/has-restore-source";

    /** On a pod whose encrypted peer port accepts only the certificates of members. Earlier releases made pods without that. */
    public static final String PEER_PORT = EtcdCluster.GROUP + "/peer-port";

    /** On a pod: when its certificates last changed. The kubelet updates the files of a pod at once if an annotation changes. */
    public static final String CERTIFICATES_CHANGED = EtcdCluster.GROUP + "/certificates-changed-at";

    /** On a volume claim: the namespace in the member's address, which a copy of the claim may not be in. */
    public static final String NAMESPACE = EtcdCluster.GROUP + "/namespace";

    /** On a volume claim that the operator has left without an owner, so that it outlives its cluster. */
    public static final String KEPT = EtcdCluster.GROUP + "/kept";

    /** Instead of {@link #KEPT} if the spec names no retention. Release 0.6.0 would give a claim with that one its owner back. */
    public static final String KEPT_BY_DEFAULT = EtcdCluster.GROUP + "/kept-by-default";

    /** On the volume claim of a member that a restore has replaced: when it is deleted. */
    public static final String KEEP_UNTIL = EtcdCluster.GROUP + "/keep-until";

    /** On the volume claim of an earlier cluster: when a user chose other data instead. */
    public static final String DECLINED = EtcdCluster.GROUP + "/declined";

    /** On the volume claim of a seed member, until the cluster has formed. */
    public static final String UNFORMED = EtcdCluster.GROUP + "/unformed";

    /** On a pod: the value of {@code --initial-cluster-state} for the next start of its container. */
    public static final String JOIN_STATE = EtcdCluster.GROUP + "/join-state";

    /** On a pod: the value of {@code --initial-cluster} for the next start of its container. */
    public static final String JOIN_MEMBERS = EtcdCluster.GROUP + "/join-members";

    /** On the pod of a member that joins in order to spread the members: when that attempt began. */
    public static final String SPREADS = EtcdCluster.GROUP + "/spreads";

    /** On a volume claim whose {@link #TEMPLATE} has changed, until the member has been ready with it. */
    public static final String UNPROVEN = EtcdCluster.GROUP + "/unproven";

    private Annotations() {}
}
