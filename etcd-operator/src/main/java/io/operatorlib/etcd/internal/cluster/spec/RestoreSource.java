package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Pattern;
import io.operatorlib.crd.Rule;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The snapshot with whose data a new cluster starts. */
@Rule(
        value = "has(self.snapshot) && self.snapshot == '' || has(self.file) && self.file == ''"
                + " || (!has(self.snapshot) || !has(self.file))",
        message = "set either snapshot or file, not both")
public record RestoreSource(
        @Description("The object store with the snapshot, as in the EtcdBackup. Set either this or volume.") @Nullable
        StoreSpec store,

        @Description("The volume with the snapshot, as in the EtcdBackup. Set either this or store.") @Nullable
        SnapshotVolume volume,

        @Description("Cluster that was backed up, as NAME or NAMESPACE/NAME. Default: this cluster.")
        @MaxLength(317)
        @Pattern(CLUSTER_PATTERN)
        @Nullable
        String cluster,

        @Description(
                "Name of the snapshot, for example 20301224T023000.000Z-5f0c91ab.db. Set this, file, to or optional.")
        @MaxLength(253)
        @Pattern(SNAPSHOT_PATTERN)
        @Nullable
        String snapshot,

        @Description("Path of a file from another tool, such as etcdctl snapshot save, relative to the path of the"
                + " store or volume. Its integrity is checked, but not its cluster or version.")
        @MaxLength(1024)
        @Rule(value = FILE_RULE, message = FILE_ADVICE)
        @Nullable
        String file,

        @Description("ServiceAccount of the restore pod, for workload identity. Default: the members' ServiceAccount.")
        @MaxLength(253)
        @Nullable
        String serviceAccountName,

        @Description("Whether to start empty if the store is readable and has no snapshot or change of the cluster,"
                + " once you have confirmed that with the object NAMESPACE/NAME/start-empty below the path. The object is"
                + " valid for a day. Otherwise the latest state is restored, with the changes of a continuous backup. Cannot be"
                + " combined with snapshot, file, to.time or to.revision. Default: false.")
        @Nullable
        Boolean optional,

        @Description("Overrides for the restore pod, which inherits the cluster's pod settings.") @Nullable
        SnapshotPod pod,

        @Description("Has no effect, because optional always needs the object start-empty.") @Nullable
        Boolean requireMarker,

        @Description("The keys of an encrypted backup, as in the EtcdBackup.") @Nullable
        SnapshotEncryption encryption,

        @Description(Point.DESCRIPTION) @Nullable Point to) {

    public RestoreSource {
        store = EmptyValues.object(store);
        volume = EmptyValues.object(volume);
        pod = SnapshotPod.NONE.equals(pod) ? null : pod;
    }

    /** A name, or a namespace, a slash and a name. */
    public static final String CLUSTER_PATTERN = EmptyValues.OR_PATTERN + "^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$";

    public static final String SNAPSHOT_PATTERN = EmptyValues.OR_PATTERN + "^[0-9A-Za-z.-]+[.]db$";

    /** Keeps a path below that of the store or the volume. */
    public static final String FILE_RULE = "!self.startsWith('/') && !self.contains('..')";

    public static final String FILE_ADVICE =
            "must be a path below that of the store or the volume, such as 2030/db.snapshot";

    /** Tells whether it says which of the states in the store is meant. */
    public boolean namesState() {
        return Stream.of(to, EmptyValues.text(snapshot), EmptyValues.text(file)).anyMatch(Objects::nonNull)
                || Boolean.TRUE.equals(optional);
    }

    /**
     * What is wrong with {@code to}; empty if nothing is.
     *
     * @param field the field that contains it, with a dot at its end
     */
    public Optional<String> targetProblem(String field) {
        if (to == null) {
            return Optional.empty();
        }
        if (file != null) {
            return Optional.of(
                    field + "to needs a snapshot that the operator has taken: remove it, or " + field + "file");
        }
        return Boolean.TRUE.equals(optional) && to.latest() == null
                ? Optional.of(field + "to names data that must exist: remove it, or " + field + "optional")
                : to.problem(field + "to");
    }

    /** The settings of the pod; none if the spec has none. */
    public SnapshotPod ownPod() {
        return pod == null ? SnapshotPod.NONE : pod;
    }

    /** etcdutl can raise the revision of a restored snapshot from this patch of etcd 3.5 on. */
    private static final EtcdRelease OLDEST = new EtcdRelease(5, 10);

    /** Why members of this version cannot restore snapshots, with what to do; empty if they can. */
    public static Optional<String> versionProblem(String version) {
        return EtcdRelease.parse(version)
                .filter(release -> release.compareTo(OLDEST) < 0)
                .map(_ -> "spec.version is " + version + ", which cannot restore snapshots: choose 3." + OLDEST.minor()
                        + "." + OLDEST.patch() + " or later");
    }

    /**
     * The state to which a restore replays a continuous backup. Unlike other objects of a spec, an empty one is a mistake: it is what
     * remains of a mistyped field or of an unset variable.
     */
    public record Point(
            @Description("A time with its zone, for example 2030-12-24T14:07:30Z. Later changes are left out.")
            @MaxLength(40)
            @Nullable
            String time,

            @Description("The last revision to restore.") @Nullable
            Long revision,

            @Description("Whether to restore all changes that were uploaded. Default: false.") @Nullable
            Boolean latest,

            @Description("Whether to restore the changes although a member's hash contradicts them, as after a fault of"
                    + " that member's disk. Default: false.")
            @Nullable
            Boolean acceptUnproven) {

        public static final String DESCRIPTION =
                "The state to restore from a continuous backup: set one of time, revision and latest."
                        + " The replay starts from snapshot, if that is set. Default: the named snapshot, without the"
                        + " changes after it.";

        public Point {
            time = EmptyValues.text(time);
            latest = Boolean.TRUE.equals(latest) ? latest : null; // false is the same decision
            acceptUnproven = Boolean.TRUE.equals(acceptUnproven) ? acceptUnproven : null;
        }

        /**
         * Why it names no state, with what to write; empty if it names one.
         *
         * @param field the path of this object
         */
        Optional<String> problem(String field) {
            if (Stream.of(time, revision, latest).filter(Objects::nonNull).count() != 1) {
                return Optional.of(field
                        + " needs exactly one of time, revision and latest: true. To restore only a snapshot, name it and remove "
                        + field);
            }
            if (revision != null && revision < 1) {
                return Optional.of(field + ".revision is " + revision + ": revisions begin with 1");
            }
            return time != null && findUtcTime().isEmpty()
                    ? Optional.of(field + ".time is " + time + ": write a date, a time and its zone, such as"
                            + " 2030-12-24T14:07:30Z or 2030-12-24T15:07:30+01:00")
                    : Optional.empty();
        }

        /** The value of {@code --to}. Only for an object without a problem. */
        public String argument() {
            if (latest != null) {
                return "latest";
            }
            return revision != null ? revision.toString() : findUtcTime().orElseThrow();
        }

        /** Also reads what {@code date} writes: a space after the date or before the offset, and an offset without a colon. */
        private Optional<String> findUtcTime() {
            try {
                return Optional.ofNullable(time)
                        .map(text -> OffsetDateTime.parse(text.strip()
                                        .replaceFirst(" ?([-+]\\d\\d):?(\\d\\d)$", "$1:$2")
                                        .replace(' ', 'T'))
                                .toInstant()
                                .toString());
            } catch (DateTimeException _) {
                return Optional.empty();
            }
        }
    }
}
