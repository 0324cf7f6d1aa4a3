package io.operatorlib.etcd;

/** Why the operator waits or is blocked. The codes are stable, because conditions and Events contain them. */
public enum Reason {
    /** A member that was added has not joined yet. */
    LEARNER_STARTING("LearnerStarting"),
    /** A voting member has not joined yet; no other member is added meanwhile. */
    MEMBER_NOT_STARTED("MemberNotStarted"),
    /** A member's pod is terminating. The operator waits until it is gone, or until its node counts as lost. */
    MEMBER_LEAVING("MemberLeaving"),
    /** A member does not answer. Its data is not lost, so the operator waits for it. */
    MEMBER_SILENT("MemberSilent"),
    /** A member answers and has raised an alarm, such as NOSPACE, with which the cluster refuses writes. */
    MEMBER_COMPLAINS("MemberComplains"),
    /** The pod of a former member is terminating. */
    POD_LEAVING("PodLeaving"),
    /** A change would leave too few healthy voting members, so it waits for more of them. */
    TOO_FEW_HEALTHY("TooFewHealthy"),
    /** The leader is not known, or is about to leave. */
    LEADER_UNSETTLED("LeaderUnsettled"),
    /** The seed members are starting and have not formed a cluster yet. */
    BOOTSTRAPPING("Bootstrapping"),
    /** etcd does not answer quorum reads; nothing is changed until it does. */
    ETCD_UNREACHABLE("EtcdUnreachable"),
    /** Authentication is enabled in etcd, and the operator has no user: it can neither observe nor change the cluster. */
    AUTHENTICATION_ENABLED("AuthenticationEnabled"),
    /** A Secret that the spec names is missing, or contains no certificate or user that works. */
    SECRET_INVALID("SecretInvalid"),
    /** The first observation of etcd after a start or a change is under way; there is no report before it ends. */
    ASKING("Asking"),
    /** A pod cannot run, for the reason that its container gives. */
    POD_NOT_RUNNING("PodNotRunning"),
    /** The API server refuses an object that the cluster needs, for example because of a quota or a LimitRange. */
    OBJECT_REFUSED("ObjectRefused"),
    /** A hibernated cluster is being resumed: pods start on its volumes. */
    WAKING("Waking"),
    /** The desired size is 0: pods are deleted, volumes are kept. */
    HIBERNATED("Hibernated"),
    /** So many members have lost their data that the others have no quorum, or there has been no quorum for long. */
    QUORUM_LOST("QuorumLost"),
    /** The data of all members is lost. */
    DATA_LOST("DataLost"),
    /** The member list contains a member that this operator did not create. */
    FOREIGN_MEMBER("ForeignMember"),
    /** Seed members were lost, and it is not known whether the cluster had formed. */
    BOOTSTRAP_BROKEN("BootstrapBroken"),
    /** The spec is invalid. */
    SPEC_INVALID("SpecInvalid"),
    /** The CoreOS operator still runs, and would undo what this one does. */
    OLD_OPERATOR("OldOperatorRuns"),
    /** The cluster has members that the CoreOS operator created, and that this one cannot take over. */
    OLD_MEMBERS("OldMembers"),
    /** {@code spec.paused} is true. */
    PAUSED("Paused"),
    /** The members are changed to match the spec, one after the other. */
    ROLLING_OUT("RollingOut"),
    /** All members run the new version, and etcd has not raised the cluster version yet. */
    VERSION_PENDING("VersionPending"),
    /** An image contains another release of etcd than the spec says; no other member is changed. */
    WRONG_VERSION("WrongVersion"),
    /** etcd prepares its data for an earlier version. */
    DOWNGRADING("Downgrading"),
    /** A member with restored data replaces the others, as an EtcdRestore requests. */
    RESTORING("Restoring"),
    /** A step is being carried out. */
    CHANGING("Changing"),
    /** All members answer, and the cluster has its desired size. */
    ALL_SERVING("AllServing"),
    /** A change of the version waits for a verified snapshot. */
    SNAPSHOT_PENDING("SnapshotPending"),
    /** The objects of an earlier cluster of the same name are being adopted. */
    TAKING_BACK("TakingBack"),
    /** An earlier cluster of the same name has left data, or its data is expected, and a user has to choose. */
    EARLIER_DATA("EarlierData"),
    /** The operator gets no answer from members that are ready, or cannot read its credentials. Their state is unknown. */
    NOT_OBSERVED("NotObserved"),
    /** All voting members serve, and one of them is being replaced by a member on another node or in another zone. */
    SPREADING("Spreading"),
    /** The data of the members differs, and the operator cannot tell which is right, or may not replace the others. */
    DATA_DIFFERS("DataDiffers"),
    /** A member is being defragmented, and does not answer meanwhile. */
    DEFRAGMENTING("Defragmenting"),
    /** The volume claims of members were deleted. These members are moved to new claims, and keep their pods until then. */
    CLAIM_TERMINATING("ClaimTerminating");

    private final String code;

    Reason(String code) {
        this.code = code;
    }

    /** The reason as it appears in conditions. */
    public String code() {
        return code;
    }
}
