package io.operatorlib.etcd.internal.restore;

import io.operatorlib.Meta;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.EmptyValues;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an EtcdRestore must name before it may begin.
 *
 * <ol>
 *   <li>The ID of the etcd cluster whose data it replaces, because a manifest that stays in Git would otherwise replace the data of
 *       a later cluster too.
 *   <li>The state that it takes from a backup, because the newest snapshot may be older than other data in the store.
 * </ol>
 *
 * <p>{@code v1beta2} has fields for neither. Its manifests have the ID in an annotation, and the path of their store names the file.
 */
final class Safeguards {

    private Safeguards() {}

    static @Nullable String readAnnotatedId(Meta restore) {
        return EmptyValues.text(restore.annotations().get(Annotations.CLUSTER_ID));
    }

    /** Why a request must not begin in the etcd cluster with this ID, with the values to write; empty if it may. */
    static Optional<ProgramResult.Failed> findRefusal(RestoreRequest request, long clusterId) {
        String id = Long.toHexString(clusterId);
        return findMismatch("spec.clusterId", request.spec().clusterId(), id)
                .or(() -> findMismatch("the annotation " + Annotations.CLUSTER_ID, request.annotatedId(), id))
                .or(() -> findOmission(request, id));
    }

    private static Optional<ProgramResult.Failed> findMismatch(String place, @Nullable String named, String id) {
        return named == null || named.matches("0*" + id)
                ? Optional.empty()
                : Optional.of(new ProgramResult.Failed(
                        "ClusterIdMismatch",
                        place + " is " + named + ", and the cluster has the ID " + id
                                + ". A cluster gets a new ID when it is restored or created again"));
    }

    private static Optional<ProgramResult.Failed> findOmission(RestoreRequest request, String id) {
        var spec = request.spec();
        boolean lacksState = spec.readsStore() && !spec.source().namesState();
        boolean fitsV1beta2 = lacksState && spec.store() != null && spec.clusterId() == null;
        if (fitsV1beta2 && request.annotatedId() != null) {
            return Optional.empty();
        }
        var advice = new ArrayList<String>();
        if (Stream.of(spec.clusterId(), request.annotatedId()).allMatch(Objects::isNull)) {
            advice.add("the restore does not say whose data it may replace: for the present data of "
                    + request.cluster() + ", set spec.clusterId: \"" + id + "\"");
        }
        if (lacksState) {
            advice.add(
                    (advice.isEmpty() ? "the restore names no state" : "It names no state either")
                            + ": set spec.to: {latest: true} for the newest data in the store, or spec.snapshot to the name of a snapshot");
        }
        if (fitsV1beta2) {
            advice.add("In a manifest of v1beta2, add the annotation " + Annotations.CLUSTER_ID + ": \"" + id
                    + "\" instead");
        }
        return advice.isEmpty()
                ? Optional.empty()
                : Optional.of(new ProgramResult.Failed("SpecInvalid", String.join(". ", advice)));
    }
}
