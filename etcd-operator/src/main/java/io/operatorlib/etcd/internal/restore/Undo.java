package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The way back to the data that a restore has replaced: the volumes of the old members, or the snapshot that the new member has
 * stored of members without volumes.
 *
 * @param advice what to declare, for people
 * @param keepUntil when the old volumes are deleted, as an instant; null if there are none, or if the user deletes them
 */
public record Undo(String advice, @Nullable String keepUntil) {
    /** Long enough to notice a wrong restore on the next working day. */
    private static final Duration KEPT = Duration.ofHours(24);

    /** On the volume claim of a replaced member: when it is deleted. */
    private static final String KEEP_UNTIL = EtcdCluster.GROUP + "/keep-until";

    private static final String DECLARE = "create an EtcdRestore with another name and ";

    /**
     * The way back through the volume of an old member.
     *
     * @param forGood whether the volumes are kept until the user deletes them
     */
    static Undo byVolume(String member, Instant now, boolean forGood) {
        String until = now.plus(KEPT).truncatedTo(ChronoUnit.SECONDS).toString();
        return new Undo(
                (forGood ? "" : "until " + until + ", ") + DECLARE + "volume: {claimName: " + member
                        + "}, file: data/member/snap/db",
                forGood ? null : until);
    }

    /** The way back through the snapshot that a pod has stored; empty if it has stored none. */
    static Optional<Undo> bySnapshot(PodView pod, String cluster) {
        return pod.restoreSteps().stream()
                .filter(step -> step.name().equals(InitialData.FINISH))
                .map(step -> ProgramResult.read(step.result()))
                .filter(ProgramResult.Stored.class::isInstance)
                .map(result -> ((ProgramResult.Stored) result).key())
                .map(key -> new Undo(
                        DECLARE + "the same store or volume, snapshotOf: " + cluster + SeedRestore.BEFORE
                                + ", snapshot: " + key.substring(key.lastIndexOf('/') + 1),
                        null))
                .findFirst();
    }

    /** Marks the claim of a replaced member with its time. */
    static <S> Plan<S> kept(Plan<S> plan, V1PersistentVolumeClaim claim, String until) {
        return plan.patch(claim, BootstrapRecord.annotate(KEEP_UNTIL, until));
    }

    /** Deletes the claims of this cluster whose time is over, and waits for the next one. */
    static <S> Plan<S> expired(Plan<S> before, Observed<?, ?> seen) {
        var plan = before;
        var later = new TreeSet<Instant>();
        for (var claim : seen.watched(V1PersistentVolumeClaim.class)) {
            var until = keptUntil(Objects.requireNonNull(claim.getMetadata()), seen.meta());
            if (until.filter(seen.now()::isBefore).isPresent()) {
                later.add(until.get());
            } else if (until.isPresent()) {
                plan = plan.delete(claim);
            }
        }
        return later.isEmpty() ? plan : plan.requeueAfter(Duration.between(seen.now(), later.first()));
    }

    private static Optional<Instant> keptUntil(V1ObjectMeta claim, Meta cluster) {
        Map<String, String> labels = Objects.requireNonNullElse(claim.getLabels(), Map.of());
        boolean retired = labels.containsKey(Labels.RETIRED)
                && cluster.uid().equals(labels.get(Labels.CLUSTER_UID))
                && claim.getDeletionTimestamp() == null;
        try {
            return Optional.ofNullable(claim.getAnnotations())
                    .filter(any -> retired)
                    .map(annotations -> annotations.get(KEEP_UNTIL))
                    .map(Instant::parse);
        } catch (DateTimeException e) {
            return Optional.empty(); // a user has edited it, to keep the volume
        }
    }
}
