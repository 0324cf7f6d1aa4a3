package io.operatorlib.etcd.internal.coreos.conversion;

import io.operatorlib.crd.Description;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of the CoreOS operator's {@code v1beta2}. */
@Description("The observed state of the cluster, in the form of the CoreOS operator.")
public record V1Beta2Status(
        @Description("Creating, Running or Failed.") @Nullable
        String phase,

        @Description("Why the cluster failed.") @Nullable String reason,

        @Description("Whether the operator leaves the cluster alone.") @Nullable
        Boolean controlPaused,

        @Description("Conditions, without the fields that Kubernetes' conventions require.")
        List<OldCondition> conditions,

        @Description("Number of voting members.") @Nullable Integer size,

        @Description("Name of the Service for clients.") @Nullable
        String serviceName,

        @Description("Port of the Service for clients.") @Nullable
        Integer clientPort,

        @Description("The members' pods.") @Nullable Members members,

        @Description("Version of etcd that runs.") @Nullable String currentVersion,

        @Description("Version of etcd to which the cluster is being upgraded.") @Nullable
        String targetVersion) {

    /** A condition in the form that preceded Kubernetes' conventions. */
    public record OldCondition(
            @Description("Type of the condition.") @Nullable String type,

            @Description("True, False or Unknown.") @Nullable
            String status,

            @Description("When the condition was last updated.") @Nullable
            String lastUpdateTime,

            @Description("When the status last changed.") @Nullable
            String lastTransitionTime,

            @Description("Reason of the last change, in one word.") @Nullable
            String reason,

            @Description("Details of the last change.") @Nullable
            String message) {}

    /** The names of members' pods. */
    public record Members(
            @Description("Names of the pods that are ready.")
            List<String> ready,

            @Description("Names of the pods that are not ready.")
            List<String> unready) {}
}
