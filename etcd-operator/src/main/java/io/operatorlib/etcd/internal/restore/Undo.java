package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The way back to the data that a restore has replaced: the volumes of the old members, or the snapshot that the new member has
 * stored of members without volumes.
 *
 * @param advice what to declare, for people
 * @param keepUntil when the old volumes are deleted, as an instant; null if there are none, or if the user deletes them
 * @param corrupt the old members whose data differed from that of the majority; null if an earlier release has replaced them
 * @param snapshot where the old data is stored; null if it is on the old volumes, or if an earlier release has stored it
 */
public record Undo(
        String advice,
        @Nullable String keepUntil,
        @Nullable List<String> corrupt,
        @Nullable RestoreSource snapshot) {
    /** Long enough to notice a wrong restore on the next working day. */
    private static final Duration KEPT = Duration.ofHours(24);

    /** On the volume claim of a replaced member: the name of the EtcdRestore. */
    static final String REPLACED_BY = EtcdCluster.GROUP + "/replaced-by";

    /** On the volume claim of a replaced member that was corrupt. */
    static final String CORRUPT = EtcdCluster.GROUP + "/replaced-corrupt";

    /** Where a member's volume has the database. */
    static final String DATABASE = "data/member/snap/db";

    /** Scripts take the fields that follow this text, so they stay at the end of the advice. */
    private static final String DECLARE = ", or create an EtcdRestore with another name and ";

    private static final String SNAPSHOT = ", snapshot: ";

    /** The way back to the present data; empty if it is not kept, or if the cluster does not serve and has no volumes. */
    static Optional<Undo> of(RestoreTarget target, Restoration restoration, RestoreSpec spec, PodView seed) {
        if (!spec.isUndoable()) {
            return Optional.empty();
        }
        var seen = target.view().seen();
        String byName = "set undo: " + restoration.restore() + " in a new EtcdRestore";
        var volumes = target.inventory().names().stream()
                .filter(target.inventory()::keptOnVolume)
                .toList();
        if (volumes.isEmpty()) {
            return findStored(seed).map(name -> {
                var how = SeedRestore.parse(restoration.how());
                var snapshot = locate(
                        how.source(), how.undoAccess().encryption(), seen.meta().name(), name);
                return new Undo(
                        byName + DECLARE + describePlace(restoration) + ", snapshotOf: " + snapshot.cluster() + SNAPSHOT
                                + name,
                        null,
                        List.of(),
                        snapshot);
            });
        }
        String advice = byName
                + likelyWithData(target, spec)
                        .filter(volumes::contains)
                        .findFirst()
                        .map(member -> DECLARE + "volume: {claimName: " + member + "}, file: " + DATABASE)
                        .orElse("");
        var corrupt =
                volumes.stream().filter(CorruptMembers.of(seen)::isOutvoted).toList();
        String until = seen.now().plus(KEPT).truncatedTo(ChronoUnit.SECONDS).toString();
        return Optional.of(
                restoration.keepsVolumes(seen.spec())
                        ? new Undo(advice, null, corrupt, null)
                        : new Undo("until " + until + ", " + advice, until, corrupt, null));
    }

    /** Old members, the most certain first. For {@link UndoChoice}, the volume of each stands for those of all. */
    private static Stream<String> likelyWithData(RestoreTarget target, RestoreSpec spec) {
        var source = Stream.ofNullable(
                spec.volume() == null ? spec.member() : spec.volume().claimName());
        var others = target.inventory().names().stream()
                .filter(name -> target.pod(name)
                        .filter(pod -> pod.health().withoutData())
                        .isEmpty())
                .sorted(Comparator.comparing(
                        name -> target.pod(name).map(PodView::restarts).orElse(0)));
        return Stream.concat(Stream.concat(target.serving().stream(), source), others);
    }

    /** A merge patch for the claim of a replaced member. */
    static Map<String, ?> retire(Restoration restoration, String member) {
        // a lost label is put back from its copy among the annotations
        var annotations =
                new TreeMap<>(Map.of(REPLACED_BY, restoration.restore(), Labels.RETIRED, restoration.request()));
        if (Optional.ofNullable(restoration.undo())
                .map(Undo::corrupt)
                .orElse(List.of())
                .contains(member)) {
            annotations.put(CORRUPT, "true");
        }
        return Map.of(
                "metadata",
                new TreeMap<>(
                        Map.of("labels", Map.of(Labels.RETIRED, restoration.request()), "annotations", annotations)));
    }

    /** Converts what releases before 0.2.0 have stored: only the advice, which ends with the name of the snapshot. */
    static Optional<RestoreSource> migrateAdvice(String advice, RestoreSource restored, String cluster) {
        int start = advice.lastIndexOf(SNAPSHOT);
        return start < 0 || (restored.store() == null && restored.volume() == null)
                ? Optional.empty()
                : Optional.of(
                        locate(restored, restored.encryption(), cluster, advice.substring(start + SNAPSHOT.length())));
    }

    /** A restore stores its snapshot in the place of its source. */
    private static RestoreSource locate(
            RestoreSource restored, @Nullable SnapshotEncryption keys, String cluster, String name) {
        return new RestoreSource(
                restored.store(),
                restored.volume(),
                cluster + ObjectKeys.BEFORE_RESTORE,
                name,
                null,
                restored.serviceAccountName(),
                null,
                restored.pod(),
                null,
                keys,
                null);
    }

    /** Where a restore stores its snapshot. A volume that the operator has chosen is in no spec, so it is named. */
    private static String describePlace(Restoration restoration) {
        var source = SeedRestore.parse(restoration.how()).undoAccess();
        var volume = source.volume();
        String place = restoration.origin() != null && volume != null && volume.path() == null
                ? "volume: {claimName: " + volume.claimName() + "}"
                : "the same store or volume";
        return source.encryption() == null
                ? place
                : place + ", encryption: {secret: " + source.encryption().secret() + "}";
    }

    /** The name of the snapshot that a pod has stored; empty if it has stored none. */
    private static Optional<String> findStored(PodView pod) {
        return pod.restoreSteps().stream()
                .filter(step -> step.name().equals(InitialData.FINISH))
                .map(step -> ProgramResult.read(step.result()))
                .filter(ProgramResult.Stored.class::isInstance)
                .map(result -> ((ProgramResult.Stored) result).key())
                .map(ObjectKeys::name)
                .findFirst();
    }

    /** Marks the claim of a replaced member with its time. */
    static <S> Plan<S> keep(Plan<S> plan, V1PersistentVolumeClaim claim, String until) {
        return plan.patch(claim, BootstrapRecord.annotate(Annotations.KEEP_UNTIL, until));
    }

    /** Deletes the claims of this cluster whose time is over, and waits for the next one. */
    static Plan<ClusterStatus> expire(RestoreTarget target) {
        var seen = target.view().seen();
        var plan = Plan.<ClusterStatus>withoutStatus();
        var claims = target.retiredClaims();
        if (claims.isEmpty() || MemberVolume.isRetained(seen.spec()) || !target.isComplete()) {
            return plan;
        }
        var later = new TreeSet<Instant>();
        for (var claim : claims) {
            var until = keptUntil(RestoreTarget.meta(claim));
            if (until.filter(seen.now()::isBefore).isPresent()) {
                later.add(until.get());
            } else if (until.isPresent()) {
                plan = plan.delete(claim);
            }
        }
        return later.isEmpty() ? plan : plan.requeueAfter(Duration.between(seen.now(), later.first()));
    }

    private static Optional<Instant> keptUntil(Meta claim) {
        try {
            return Optional.ofNullable(claim.annotations().get(Annotations.KEEP_UNTIL))
                    .map(Instant::parse);
        } catch (DateTimeException _) {
            return Optional.empty(); // a user has edited it, to keep the volume
        }
    }
}
