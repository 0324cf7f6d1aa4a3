package io.operatorlib.etcd.internal.continuous;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.BackupCheck;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.BackupStatus;
import io.operatorlib.etcd.internal.backup.SnapshotSource;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Adds the uploader to the plan of an EtcdBackup.
 *
 * <p><b>Flow.</b> The ConfigMap of the {@link UploaderDeployment} is applied → then the Deployment → its pod is polled for an
 * {@link UploaderState} → {@link ContinuousReport} puts that into the status.
 *
 * <p><b>Guarantees.</b> No failure of these steps stops the snapshots. An invalid spec leaves a running uploader as it is, unless
 * it stores plain text and the spec asks for encryption.
 */
public final class ContinuousBackup {
    /** No event tells that a Deployment without a pod, or a volume claim, has changed. */
    private static final Duration AGAIN = Duration.ofSeconds(30);

    private final Observed<BackupSpec, BackupStatus> seen;
    private final Optional<V1ConfigMap> owner;

    private ContinuousBackup(Observed<BackupSpec, BackupStatus> seen) {
        this.seen = seen;
        this.owner = seen.owned(V1ConfigMap.class, BackupNames.uploader(seen.meta()));
    }

    /** Adds what {@link #addUploader} reads to the controller's observation. */
    public static Controller<BackupSpec, BackupStatus> observedBy(
            Controller<BackupSpec, BackupStatus> backups, Uploaders uploaders) {
        return backups.watches(UploaderPod.SELECTION, UploaderPod::backup)
                .looksUp(
                        V1PersistentVolumeClaim.class,
                        seen -> findClaim(seen.spec()).map(Set::of).orElse(Set.of()))
                .serverPerResource()
                .polls(UploaderState.class, UploaderState::interval, seen -> UploaderState.poll(seen, uploaders));
    }

    /** @param snapshots the plan for the snapshots of this EtcdBackup */
    public static Plan<BackupStatus> addUploader(
            Observed<BackupSpec, BackupStatus> seen, Plan<BackupStatus> snapshots, OperatorImage image) {
        return new ContinuousBackup(seen).plan(snapshots, image.in(seen));
    }

    private static Optional<String> findClaim(BackupSpec spec) {
        return Optional.ofNullable(spec.volume())
                .filter(_ -> spec.isContinuous())
                .map(SnapshotVolume::claimName)
                .filter(name -> !name.isEmpty());
    }

    private Plan<BackupStatus> plan(Plan<BackupStatus> snapshots, Optional<String> image) {
        if (!seen.spec().isContinuous()) {
            return remove().and(snapshots);
        }
        var source = SnapshotSource.of(seen);
        var report = new ContinuousReport(seen, snapshots);
        if (Boolean.TRUE.equals(Objects.requireNonNull(seen.spec().schedule()).suspend())) {
            return remove().and(report.reportSuspension("spec.schedule.suspend is true"));
        }
        // until the last member has stopped, clients can write
        if (source.hibernated() && source.members().isEmpty()) {
            return remove().and(report.reportSuspension("the cluster " + source.name() + " is hibernated"));
        }
        if (seen.spec().encryption() != null && !owner.stream().allMatch(UploaderDeployment::isEncrypted)) {
            return remove().and(report.reportWait("the uploader without encryption is being removed"));
        }
        var problem = BackupCheck.problem(seen.spec(), source);
        if (problem.isPresent()) {
            var invalid = report.reportFailure("SpecInvalid", problem.get());
            return source.isManaged() ? invalid : remove().and(invalid);
        }
        if (image.isEmpty()) {
            return report.reportFailure("OperatorImageUnknown", OperatorImage.UNKNOWN);
        }
        var unshared = findClaim(seen.spec()).filter(_ -> !isClaimShared());
        if (unshared.isPresent()) {
            return remove().requeueAfter(AGAIN)
                    .and(
                            report.reportFailure(
                                    "VolumeNotShared",
                                    "the PersistentVolumeClaim " + unshared.get()
                                            + " is missing or not ReadWriteMany, so an uploader would keep snapshots and restores on other"
                                            + " nodes from mounting it: use such a claim or spec.store, or remove spec.schedule.continuous"));
        }
        if (owner.isEmpty() && source.members().isEmpty()) {
            // it must not take the place of a member in a quota
            return report.reportWait("the uploader starts when the cluster " + source.name() + " has voting members");
        }
        return run(new UploaderDeployment(seen, source, image.get()), report);
    }

    private Plan<BackupStatus> run(UploaderDeployment uploader, ContinuousReport report) {
        var since = uploader.declaredAt(owner);
        var steps = Plan.<BackupStatus>withoutStatus().apply(uploader.owner(since));
        if (owner.filter(ContinuousBackup::stays).isPresent()) {
            steps = steps.apply(uploader.deployment(owner.get()));
        }
        var pod = UploaderPod.findNewest(seen).filter(uploader::describes);
        boolean answers = pod.flatMap(any -> UploaderState.find(seen, any)).isPresent();
        // in a part of its own, what is known of the snapshots is reported even if the uploader is refused
        return Plan.<BackupStatus>withoutStatus()
                .independently(answers ? steps : steps.requeueAfter(AGAIN))
                .independently(report.reportUploader(pod, since));
    }

    private boolean isClaimShared() {
        return seen.lookedUp(V1PersistentVolumeClaim.class).stream()
                .findFirst()
                .map(V1PersistentVolumeClaim::getSpec)
                .map(V1PersistentVolumeClaimSpec::getAccessModes)
                .filter(modes -> modes.contains("ReadWriteMany"))
                .isPresent();
    }

    private Plan<BackupStatus> remove() {
        var none = Plan.<BackupStatus>withoutStatus();
        return owner.filter(ContinuousBackup::stays)
                .map(map -> none.independently(none.delete(map)))
                .orElse(none);
    }

    private static boolean stays(V1ConfigMap map) {
        return Objects.requireNonNull(map.getMetadata()).getDeletionTimestamp() == null;
    }
}
