package io.operatorlib.etcd;

import io.operatorlib.crd.Description;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of an {@code EtcdCluster} without {@code rollout} and {@code certificateExpiry}.
 *
 * @deprecated The operator uses an internal record with all fields. No public type replaces it. Read the resource as YAML, or declare a
 *     record with the fields that you need and a {@link io.operatorlib.Kind} for it. The fields are in
 *     {@code kubectl explain etcdcluster.status}.
 */
@Deprecated(since = "0.1.0")
@Description(
        "The observed state of the cluster. While etcd does not answer, the fields that only etcd knows are missing.")
public record EtcdClusterStatus(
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
        List<MemberStatus> members) {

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
