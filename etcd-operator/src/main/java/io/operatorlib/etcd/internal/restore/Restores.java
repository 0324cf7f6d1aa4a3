package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Controller;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.crd.Crd;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The kind {@code EtcdRestore}: its definition, and what its controller observes. */
public final class Restores {
    /** The CRD with the stored version only. */
    public static final Crd CRD = Crd.hub(RestoreSpec.KIND)
            .description("Replaces the data of an etcd cluster with that of a snapshot or of one of its members, once.")
            .printerColumn("Cluster", ".spec.cluster")
            .printerColumn("Ready", ".status.conditions[?(@.type==\"Ready\")].status")
            .printerColumn("Status", ".status.conditions[?(@.type==\"Ready\")].reason")
            .printerColumn("Restored", ".status.restored");

    private static final Selection<V1Pod, PodView> PODS =
            Selection.of(V1Pod.class).withLabel(Labels.APP, RestoreRequest.APP).transform(PodView.class, PodView::of);

    private Restores() {}

    /** A controller that observes what {@link RestoreReconciler} reads. It has no reconciler yet. */
    public static Controller<RestoreSpec, RestoreStatus> observe(OperatorImage image) {
        return image.watchedBy(Controller.of(RestoreSpec.KIND)
                .owns(RestoreRequest.SELECTION)
                .referencesLocal(
                        RestoredCluster.SELECTION,
                        restore -> named(restore.spec().cluster()))
                .watches(
                        BackupSpec.KIND,
                        (restore, backup) ->
                                NamedBackup.concerns(restore, backup.spec(), Ownership.meta(backup.getMetadata())))
                .watches(
                        Progress.SELECTION,
                        (restore, progress) -> concerns(restore, progress.namespace(), progress.cluster()))
                .watches(PODS, Restores::restore));
    }

    private static Set<String> named(@Nullable String name) {
        return name == null ? Set.of() : Set.of(name);
    }

    private static boolean concerns(Resource<RestoreSpec, RestoreStatus> restore, String namespace, String cluster) {
        return namespace.equals(restore.meta().namespace())
                && cluster.equals(restore.spec().cluster());
    }

    /** The EtcdRestore for which a pod restores data. */
    private static Set<ResourceKey> restore(PodView pod) {
        String name = pod.annotations().get(Annotations.RESTORE);
        return name == null ? Set.of() : Set.of(new ResourceKey(pod.namespace(), name));
    }
}
