package io.operatorlib.postgres.sim;

import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import io.operatorlib.testing.cluster.kubelet.ModelContainers;
import java.nio.file.Path;
import java.util.List;

/** The volumes of a simulated cluster, which outlive pods. */
final class ModelVolumes {
    private static final String CLASSES = "/apis/storage.k8s.io/v1/storageclasses";
    private static final String PROVISIONER = "operatorlib.io/model";

    private ModelVolumes() {}

    /** Adds a default storage class, and the controllers that create and delete volumes. */
    static void provide(SimCluster cluster, ModelContainers<ModelData> containers) {
        addClass(cluster);
        var around = new ClusterControllers.Surroundings(
                List::of, PROVISIONER, Path.of("/volumes"), path -> containers.deleteVolume(path.toString()), "");
        cluster.program(
                "controllers", ports -> ClusterControllers.ofStorage(ports.kubeApi(), ports.scheduler(), around));
    }

    static void addClass(SimCluster cluster) {
        cluster.create(CLASSES, """
                {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "model",
                    "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
                 "provisioner": "%s", "reclaimPolicy": "Delete", "volumeBindingMode": "Immediate"}
                """.formatted(PROVISIONER));
    }

    /** New claims find no volume until the class is added again. */
    static void runOut(SimCluster cluster) {
        cluster.delete(CLASSES + "/model");
    }
}
