package io.operatorlib.etcd.internal.restore;

import io.operatorlib.crd.Description;
import org.jspecify.annotations.Nullable;

/** The observed state of a restore, for users. Nothing is ever done because of it. */
@Description("The observed state of the restore.")
public record RestoreStatus(
        @Description("The restored snapshot or member, and its revision.") @Nullable
        String restored,

        @Description("The writes that the restored data lacks.") @Nullable
        String missing,

        @Description("Instructions for undoing the restore, if the replaced data was kept.") @Nullable
        String undo,

        @Description("The state that a restore with spec.to has reached.") @Nullable
        Reached restoredTo,

        @Description("The clients that you must restart, because their tokens no longer work.") @Nullable
        String clientsToRestart) {
    public static final RestoreStatus NONE = new RestoreStatus(null, null, null, null, null);

    /** The end of a replay. It is also stored in the records of a restore. */
    public record Reached(
            @Description("The last restored revision, as the cluster that was backed up counted it.") @Nullable
            Long revision,

            @Description("When the cluster had this state, by the clock of the uploader.") @Nullable
            String time,

            @Description(
                    "The highest revision at which the data matched a hash from the running cluster. Absent if none was compared.")
            @Nullable
            Long provenRevision) {}
}
