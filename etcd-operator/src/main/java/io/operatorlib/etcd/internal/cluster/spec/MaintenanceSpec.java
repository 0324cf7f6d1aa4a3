package io.operatorlib.etcd.internal.cluster.spec;

import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Pattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The routine work that the operator does on a running cluster. */
public record MaintenanceSpec(
        @Description("When members give the free space in their databases back.") @Nullable
        Defragmentation defragmentation,

        @Description("If true, the operator deletes all history when the alarm NOSPACE cannot be cleared otherwise. The"
                + " present value of every key stays. Default: false.")
        @Nullable
        Boolean compactWhenFull,

        @Description("Things to do once. A request may stay in the manifest: applying it again has no effect.")
        @Nullable
        Requests requests,

        @Description("The regular comparison of the members' data, which finds a corrupt member.") @Nullable
        CorruptionCheck corruptionCheck) {

    /** The defaults. */
    public static final MaintenanceSpec NONE = new MaintenanceSpec(null, null, null, null);

    private static final String TIME = EmptyValues.OR_PATTERN
            + "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$";

    private static final String TIME_OF_DAY = "^([01][0-9]|2[0-3]):[0-5][0-9]$";

    /** The settings of a cluster, or the defaults. */
    public static MaintenanceSpec of(ClusterSpec spec) {
        return spec.maintenance() == null ? NONE : spec.maintenance();
    }

    /** When members are defragmented without a request. */
    public record Defragmentation(
            @Description("Whether the operator defragments members without a request. If false, it does not even do so"
                    + " to clear the alarm NOSPACE. Default: true.")
            @Nullable
            Boolean automatic,

            @Description(
                    "Free space in a member's database from which it is defragmented, for example 500Mi. Default: a"
                            + " third of the database, and at least 100Mi. Near the quota, a tenth of the quota is enough.")
            @MaxLength(32)
            @Pattern(EmptyValues.OR_PATTERN + SpecCheck.QUANTITY)
            @Nullable
            String minimumGain,

            @Description(
                    "The time in which a defragmentation may begin. Requests and the alarm NOSPACE do not wait for it."
                            + " Default: any time.")
            @Nullable
            Window window) {

        /** The defaults. */
        public static final Defragmentation NONE = new Defragmentation(null, null, null);
    }

    /** A time of the day, on some days of the week. */
    public record Window(
            @Description("Time of day at which the window opens, for example 22:30.") @Pattern(TIME_OF_DAY)
            String start,

            @Description("Time of day at which it closes. If that is not after start, it is on the next day.")
            @Pattern(TIME_OF_DAY)
            String end,

            @Description("Days on which it opens. Default: every day.") @MaxItems(7) @Nullable
            List<Day> days,

            @Description("Time zone of start and end, for example Europe/Berlin. Default: Etc/UTC.")
            @MaxLength(64)
            @Nullable
            String timeZone) {}

    /** The days of the week, with the names of {@link java.time.DayOfWeek}. */
    public enum Day {
        @SerializedName("Monday")
        MONDAY,
        @SerializedName("Tuesday")
        TUESDAY,
        @SerializedName("Wednesday")
        WEDNESDAY,
        @SerializedName("Thursday")
        THURSDAY,
        @SerializedName("Friday")
        FRIDAY,
        @SerializedName("Saturday")
        SATURDAY,
        @SerializedName("Sunday")
        SUNDAY
    }

    /** Things to do once. */
    public record Requests(
            @Description("Defragments all members, one at a time, once this time has come, for example"
                    + " 2030-12-24T02:30:00Z. For another request, set a later time. A time before the creation of the"
                    + " EtcdCluster has no effect.")
            @MaxLength(40)
            @Pattern(TIME)
            @Nullable
            String defragmentAt,

            @Description(
                    "Gives all members new pods, one at a time, once this time has come. Members without volumes are"
                            + " replaced by new ones.")
            @MaxLength(40)
            @Pattern(TIME)
            @Nullable
            String restartAt,

            @Description("Makes another member the leader, once this time has come.")
            @MaxLength(40)
            @Pattern(TIME)
            @Nullable
            String moveLeaderAt,

            @Description("Name of the member that becomes the leader at moveLeaderAt. Default: any other member.")
            @MaxLength(63)
            @Nullable
            String moveLeaderTo,

            @Description(
                    "Name of a member that is replaced by a new one, with a new volume. Names are not used again, so"
                            + " this needs no time.")
            @MaxLength(63)
            @Nullable
            String replaceMember) {

        /** No request. */
        public static final Requests NONE = new Requests(null, null, null, null, null);
    }
}
