package io.operatorlib.postgres;

import com.google.common.base.CaseFormat;
import java.util.List;

/** The planner's decision: at most one change, and its reason. */
record Decision(Move move, Reason reason, String message) {

    /** One change of the cluster. */
    sealed interface Move {}

    /** No change now. */
    record Nothing() implements Move {}

    /** Writes another designation for the instances. */
    record Update(Designation designation) implements Move {}

    /** Creates the pods of instances, and their volumes if the spec asks for storage. */
    record Create(List<String> instances) implements Move {}

    /** Deletes the pod and the volume of an instance that is no member any more. */
    record Delete(String instance) implements Move {}

    /** Restarts an instance with the image that the spec names, in its pod. */
    record ChangeImage(String instance) implements Move {}

    /** Deletes the pod of an instance, so that it gets another one on its volume. */
    record Recreate(String instance) implements Move {}

    /** The reason. It is shown in the condition {@code Ready}, so users rely on its name. */
    enum Reason {
        BOOTSTRAPPING,
        PRIMARY_STARTING,
        PRIMARY_LOST,
        SWITCHING_OVER,
        STANDBY_SILENT,
        REPLICAS_LAG,
        DATA_LOST,
        DESIGNATION_LOST,
        CLIENTS_REFUSED,
        ASKING,
        // from here on a primary accepts writes, as far as was observed
        ALL_SERVING,
        ADDING_INSTANCE,
        REMOVING_INSTANCE,
        REPLICA_NOT_STREAMING,
        SETTING_PARAMETERS,
        RESTARTING_INSTANCE,
        ROLLING_OUT,
        PAUSED;

        /** Tells whether the cluster is not waiting for any change. */
        boolean settled() {
            return this == ALL_SERVING || this == PAUSED;
        }

        /** The reason as a condition shows it. */
        String text() {
            return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
        }
    }

    static Decision hold(Reason reason, String message) {
        return new Decision(new Nothing(), reason, message);
    }

    static Decision update(Designation designation, Reason reason, String message) {
        return new Decision(new Update(designation), reason, message);
    }

    /** Tells whether the cluster has a primary that accepts writes, as far as was observed. */
    boolean serving() {
        return reason.compareTo(Reason.ALL_SERVING) >= 0;
    }
}
