package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolume;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeSpec;
import io.kubernetes.client.openapi.models.V1PersistentVolumeStatus;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Sets the phase of each PersistentVolume, and reclaims it when its claim is gone: {@code Delete}
 * deletes the volume with its folder, {@code Retain} keeps both. A volume whose claim is there stays.
 */
final class PersistentVolumes {
    private static final String PROTECTION = "kubernetes.io/pv-protection";

    private final String provisioner;
    private final Consumer<Path> deleter;

    /**
     * Makes one.
     *
     * @param deleter deletes a folder of this machine with all that is in it
     */
    PersistentVolumes(String provisioner, Consumer<Path> deleter) {
        this.provisioner = provisioner;
        this.deleter = deleter;
    }

    /** Deletes the folder of a volume whose claim is gone. */
    record DeleteFolder(String path) implements ExternalAction {}

    Controller<V1PersistentVolumeSpec, V1PersistentVolumeStatus> controller() {
        Kind<V1PersistentVolumeSpec, V1PersistentVolumeStatus> kind = Kind.builtIn(V1PersistentVolume.class);
        return Controller.of(kind)
                .watches(
                        V1PersistentVolumeClaim.class,
                        (volume, claim) -> volume.spec().getClaimRef() != null
                                && claim.getMetadata()
                                        .getName()
                                        .equals(volume.spec().getClaimRef().getName())
                                && claim.getMetadata()
                                        .getNamespace()
                                        .equals(volume.spec().getClaimRef().getNamespace()))
                .cleanup(PROTECTION, this::cleanUp)
                .handles(DeleteFolder.class, (action, _, _) -> deleter.accept(Path.of(action.path())))
                .reconcile(this::reconcile);
    }

    Plan<V1PersistentVolumeStatus> reconcile(Observed<V1PersistentVolumeSpec, V1PersistentVolumeStatus> seen) {
        var plan = Plan.of(new V1PersistentVolumeStatus().phase(findPhase(seen)));
        return reclaims(seen) ? plan.delete(self(seen)) : plan;
    }

    private Plan<V1PersistentVolumeStatus> cleanUp(Observed<V1PersistentVolumeSpec, V1PersistentVolumeStatus> seen) {
        var plan = Plan.<V1PersistentVolumeStatus>withoutStatus()
                .waitUntil(!findPhase(seen).equals("Bound"), "the claim of the volume is gone");
        return reclaims(seen)
                ? plan.run(new DeleteFolder(seen.spec().getHostPath().getPath()))
                : plan;
    }

    private static String findPhase(Observed<V1PersistentVolumeSpec, V1PersistentVolumeStatus> seen) {
        var claim = seen.spec().getClaimRef();
        if (claim == null || claim.getUid() == null) {
            return "Available";
        }
        boolean bound = seen.watched(V1PersistentVolumeClaim.class).stream()
                .anyMatch(candidate ->
                        claim.getUid().equals(candidate.getMetadata().getUid()));
        return bound ? "Bound" : "Released";
    }

    /** Whether the volume and its folder are to be deleted: its claim is gone, and it was provisioned here, with that policy. */
    private boolean reclaims(Observed<V1PersistentVolumeSpec, V1PersistentVolumeStatus> seen) {
        return findPhase(seen).equals("Released")
                && "Delete".equals(seen.spec().getPersistentVolumeReclaimPolicy())
                && provisioner.equals(seen.meta().annotations().get(Claims.PROVISIONED));
    }

    private static V1PersistentVolume self(Observed<V1PersistentVolumeSpec, V1PersistentVolumeStatus> seen) {
        return new V1PersistentVolume()
                .metadata(new V1ObjectMeta()
                        .name(seen.meta().name())
                        .uid(seen.meta().uid()));
    }
}
