package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of an etcd cluster.
 */
@Description(
        "The observed state of the cluster. While etcd does not answer, the fields that only etcd knows are missing.")
public record ClusterStatus(
        @Description("Summary in one word: Bootstrapping, Running, Changing, Degraded, Unknown, QuorumLost, Hibernated,"
                + " Paused or Failed. The conditions give the reason.")
        String phase,

        @Description("Number of voting members in etcd's member list.") @Nullable
        Integer voters,

        @Description("Number of voting members that answer.") @Nullable
        Integer ready,

        @Description("Lowest etcd version that a member runs.") @Nullable
        String version,

        @Description("etcd's ID of the cluster, in hexadecimal digits.") @Nullable
        String clusterId,

        @Description("Name of the member that is the leader, which is also the name of its pod.") @Nullable
        String leader,

        @Description("Name of the Service through which clients reach the voting members, on port 2379.") @Nullable
        String clientService,

        @Description("The members, and the pods and volumes of former members that still exist.")
        List<MemberStatus> members,

        @Description("The change of the members that is under way. Missing if they match the spec.") @Nullable
        Rollout rollout,

        @Description("Time at which the first certificate of the cluster expires, unless it is renewed before. Missing"
                + " without certificates.")
        @Nullable
        String certificateExpiry,

        @Description("The size of the database, its quota, and the alarms.") @Nullable
        Database database,

        @Description("Names of the members whose data differs from that of a majority, or of all that were compared if"
                + " there is no majority. Missing if no difference is known.")
        @Nullable
        List<String> corruptMembers) {

    /** The database of the members. */
    public record Database(
            @Description("Size of the largest database file of a member, which counts against the quota. It is updated"
                    + " when it has changed by more than 2 % and 1 MiB.")
            @Nullable
            Long sizeBytes,

            @Description(
                    "Size of the keys and their history in the fullest database. A defragmentation frees the rest.")
            @Nullable
            Long sizeInUseBytes,

            @Description("Smallest quota of a member.") long quotaBytes,

            @Description("The alarms that are raised: NOSPACE, CORRUPT. Either makes etcd refuse writes.")
            List<String> alarms) {}

    /** The progress of a change that is rolled out to the members one at a time. */
    public record Rollout(
            @Description("What changes, and on how many members it has, for example 3.5.35: 1/3 or tls: 0/3.")
            String progress,

            @Description("The etcd versions that all members will run one after the other, up to the one in the spec.")
            List<String> path,

            @Description("Number of members that have been changed in the current step.")
            int updated,

            @Description("What the next step waits for, or is.")
            String message) {}

    /** One member, or what is left of a former one. */
    public record MemberStatus(
            @Description("Name of the member, which is also the name of its pod and its volume claim.")
            String name,

            @Description("etcd's ID of the member, in hexadecimal digits. Missing if it is not in the member list.")
            @Nullable
            String id,

            @Description(
                    "Voter; Learner, which has no vote yet; None, if it is not in the member list; or Unknown, while"
                            + " etcd does not answer.")
            String role,

            @Description("Serving; Silent, if it does not answer; Lost, if its data is lost; or Unknown.")
            String health,

            @Description("etcd version that the member runs.") @Nullable
            String version,

            @Description("What is wrong with the member. Missing if nothing is.") @Nullable
            String message) {}
}
