package io.operatorlib.etcd.internal.restore;

import io.operatorlib.crd.Description;
import org.jspecify.annotations.Nullable;

/** The observed state of a restore, for users. Nothing is ever done because of it. */
@Description("The observed state of the restore.")
public record RestoreStatus(
        @Description(
                "The snapshot with its revision, or the member, whose data the cluster has. Missing until the cluster"
                        + " has it.")
        @Nullable
        String restored,

        @Description("What is missing in the restored data. Missing until the cluster has it.") @Nullable
        String missing,

        @Description("How to go back to the data from before the restore. Missing if that was not kept.") @Nullable
        String undo) {
    public static final RestoreStatus NONE = new RestoreStatus(null, null, null);
}
