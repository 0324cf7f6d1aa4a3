package io.operatorlib.testing.cluster;

import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import java.nio.file.Path;

/**
 * Storage for a simulated cluster whose operator creates PersistentVolumeClaims: the default storage class {@code
 * standard}, the controllers that bind and release claims, and the garbage collector. Volumes have no files. They
 * are expanded at once when their claims grow.
 *
 * <pre>{@code
 * scenario.setup((sim, cluster, choice) -> SimulatedStorage.addTo(cluster))
 * }</pre>
 */
public final class SimulatedStorage {
    private SimulatedStorage() {}

    /** Starts the controllers in a cluster. Call it once in each run. */
    public static void addTo(SimCluster cluster) {
        new FirstObjects(cluster.server().as(Caller.ADMIN)).createStorageClass();
        var surroundings = new ClusterControllers.Surroundings(
                () -> LocalCluster.kinds(cluster.server()), FirstObjects.PROVISIONER, Path.of("/volumes"), _ -> {}, "");
        cluster.program(
                "storage", ports -> ClusterControllers.ofStorage(ports.kubeApi(), ports.scheduler(), surroundings));
    }
}
