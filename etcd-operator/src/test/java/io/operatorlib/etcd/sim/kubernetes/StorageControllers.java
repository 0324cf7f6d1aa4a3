package io.operatorlib.etcd.sim.kubernetes;

import io.operatorlib.etcd.model.ModelContainerRuntime;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The controllers of a simulated cluster for volumes and garbage collection. */
public final class StorageControllers {
    /** The kinds of which an etcd cluster consists. */
    private static final Set<String> GARBAGE_COLLECTED = Set.of(
            "pods",
            "services",
            "configmaps",
            "persistentvolumeclaims",
            "poddisruptionbudgets",
            "etcdclusters",
            "etcdbackups",
            "etcdrestores",
            "deployments",
            "replicasets",
            "jobs");

    private static final String PROVISIONER = "operatorlib.io/model";

    private StorageControllers() {}

    /** Starts them, with the default class {@code model} and the class {@code fixed}, whose volumes cannot grow. */
    public static void start(SimCluster kubernetes, ModelContainerRuntime runtime) {
        kubernetes.create("/apis/storage.k8s.io/v1/storageclasses", """
                {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "model",
                    "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
                 "provisioner": "%s", "reclaimPolicy": "Delete", "volumeBindingMode": "Immediate",
                 "allowVolumeExpansion": true}
                """.formatted(PROVISIONER));
        kubernetes.create("/apis/storage.k8s.io/v1/storageclasses", """
                {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "fixed"},
                 "provisioner": "%s", "reclaimPolicy": "Delete", "volumeBindingMode": "Immediate"}
                """.formatted(PROVISIONER));
        var around = new ClusterControllers.Surroundings(
                () -> garbageCollected(kubernetes),
                PROVISIONER,
                Path.of("/volumes"),
                path -> runtime.containers().deleteVolume(path.toString()),
                "");
        kubernetes.program(
                "controllers", ports -> ClusterControllers.ofStorage(ports.kubeApi(), ports.scheduler(), around));
    }

    private static List<KindRef> garbageCollected(SimCluster kubernetes) {
        if (SimInternals.collectsGarbage(kubernetes)) {
            return List.of(); // beside a collector of all kinds, this one would end an orphaning too early
        }
        return kubernetes.server().served().stream()
                .filter(kind -> GARBAGE_COLLECTED.contains(kind.plural()))
                .map(kind -> new KindRef(kind.group(), kind.version(), kind.kind(), kind.plural(), kind.namespaced()))
                .toList();
    }
}
