package io.operatorlib.etcd.internal.continuous;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets the uploaders of a cluster read its history before that is deleted. They store what they have read by themselves.
 *
 * <p><b>Flow.</b> A feature proposes to drop the history or to replace the cluster → the time is stored in the bootstrap record →
 * a poll reads etcd's revision, and asks the uploaders until they have reached it → the hold ends.
 *
 * <p><b>Guarantees.</b> The hold ends after {@link #LONGEST}, whatever the uploaders, the store and restarts of the operator do.
 *
 * @param since the beginning of the wait that was polled
 * @param revision etcd's at that time; 0 if it is not known yet
 */
public record CatchUp(Instant since, long revision, boolean reached) {
    /** On the bootstrap record: when the last wait began, in seconds since 1970. */
    private static final String SINCE = EtcdCluster.GROUP + "/uploader-awaited";

    /** Writes fail meanwhile if the alarm NOSPACE is raised, and a gap costs only another snapshot. */
    private static final Duration LONGEST = Duration.ofSeconds(20);

    /** A proposal within this time gets no second wait: it may be the same one, after a failure. */
    private static final Duration BETWEEN_WAITS = Duration.ofMinutes(5);

    private static final Duration POLL = Duration.ofSeconds(1);

    /** Adds what {@link #hold} reads. */
    public static Controller<ClusterSpec, ClusterStatus> observedBy(
            Controller<ClusterSpec, ClusterStatus> clusters, Etcd etcd, Uploaders uploaders) {
        return clusters.watches(UploaderPod.SELECTION, UploaderPod::cluster)
                .polls(
                        CatchUp.class,
                        seen -> isAwaited(seen) ? POLL : UploaderState.UNNEEDED,
                        seen -> poll(seen, etcd, uploaders));
    }

    /** For a cluster with a proposal that {@link Hold.Kind#UPLOAD} blocks. */
    public static Contribution hold(ClusterView view) {
        var seen = view.seen();
        if (view.findMembership().isEmpty()
                || seen.watched(UploaderPod.class).stream().noneMatch(UploaderPod::runs)) {
            return Contribution.NONE;
        }
        var hold = Hold.of(
                Hold.Kind.UPLOAD, Report.waiting(Reason.CHANGING, "the continuous backup reads the last changes"));
        var since = findSince(seen);
        if (since.isPresent()) {
            return isAwaited(seen)
                    ? Contribution.NONE.with(hold.until(since.get().plus(LONGEST)))
                    : Contribution.NONE;
        }
        if (seen.lastOutcome() instanceof Outcome.Failed) {
            return Contribution.NONE; // a wait whose beginning cannot be stored would not end
        }
        return Contribution.of(Plan.<ClusterStatus>withoutStatus()
                        .patch(
                                view.map(),
                                BootstrapRecord.annotate(
                                        SINCE, String.valueOf(seen.now().getEpochSecond()))))
                .with(hold.until(seen.now().plus(LONGEST)));
    }

    private static Optional<Instant> findSince(Observed<?, ?> seen) {
        return BootstrapRecord.find(seen)
                .map(V1ConfigMap::getMetadata)
                .map(V1ObjectMeta::getAnnotations)
                .flatMap(annotations -> parseSeconds(annotations.get(SINCE)))
                .filter(since ->
                        !since.isAfter(seen.now()) && since.plus(BETWEEN_WAITS).isAfter(seen.now()));
    }

    static Optional<Instant> parseSeconds(@Nullable String text) {
        return Optional.ofNullable(text)
                .filter(any -> any.matches("[0-9]{1,12}"))
                .map(any -> Instant.ofEpochSecond(Long.parseLong(any)));
    }

    private static Optional<CatchUp> findPolled(Observed<?, ?> seen) {
        return findSince(seen)
                .flatMap(since -> seen.externalState(CatchUp.class)
                        .known()
                        .filter(polled -> polled.since().equals(since)));
    }

    private static boolean isAwaited(Observed<?, ?> seen) {
        return findSince(seen)
                        .filter(since -> since.plus(LONGEST).isAfter(seen.now()))
                        .isPresent()
                && findPolled(seen).filter(CatchUp::reached).isEmpty();
    }

    private static CatchUp poll(Observed<ClusterSpec, ClusterStatus> seen, Etcd etcd, Uploaders uploaders) {
        if (!isAwaited(seen)) {
            return findPolled(seen).orElse(new CatchUp(Instant.EPOCH, 0, false));
        }
        long clusterId =
                BootstrapRecord.read(BootstrapRecord.find(seen).orElseThrow()).clusterId();
        var inventory = MemberInventory.of(seen);
        long revision = findPolled(seen)
                .map(CatchUp::revision)
                .filter(known -> known > 0)
                .orElseGet(() -> inventory.client(etcd).databases(clusterId, inventory.endpoints()).stream()
                        .mapToLong(Etcd.Database::revision)
                        .max()
                        .orElse(0));
        boolean reached = seen.watched(UploaderPod.class).stream()
                .filter(UploaderPod::runs)
                .map(pod -> pod.ask(uploaders))
                .allMatch(report ->
                        watchesAnother(report, clusterId) || (revision > 0 && report.receivedRevision() >= revision));
        return new CatchUp(findSince(seen).orElseThrow(), revision, reached);
    }

    /** It has no chain of this cluster that a wait could complete. */
    private static boolean watchesAnother(UploaderReport report, long clusterId) {
        String watched = report.clusterId();
        return watched != null && Long.parseUnsignedLong(watched, 16) != clusterId;
    }
}
