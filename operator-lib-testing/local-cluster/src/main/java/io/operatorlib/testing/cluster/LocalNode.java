package io.operatorlib.testing.cluster;

import io.operatorlib.KubeApis;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.PodConnections;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import io.operatorlib.testing.cluster.internal.process.Disks;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import io.operatorlib.testing.cluster.kubelet.Kubelet;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings.ApiAccess;
import io.operatorlib.testing.cluster.kubelet.Routes;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A cluster of one node without its API server, which can be any: the built-in controllers, and a
 * kubelet that runs pods as processes of this machine. Closing it ends every process and deletes what it has kept; what it
 * has made at the API server stays.
 */
public final class LocalNode implements AutoCloseable {
    /** How long parts of the cluster get to end; what has not ended by then ends with the program. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final LocalClusterOptions options;
    private final Disks disks;
    private final NodeRuntime runtime;
    private final Kubelet kubelet;
    private final Scheduler.Task kubeletTask;
    private final ClusterControllers controllers;

    /**
     * The clients of the API server.
     *
     * @param controllers the controllers'
     * @param kubelet the kubelet's
     * @param pods the pods'; empty for none: they have no service account's files then
     * @param kinds those whose objects are collected when their owners are gone, and go with their namespaces
     */
    record Clients(KubeApi controllers, KubeApi kubelet, Optional<ApiAccess> pods, Supplier<List<KindRef>> kinds) {}

    private LocalNode(
            LocalClusterOptions options,
            Optional<AddressPool.Range> pods,
            Optional<ImageCatalog> fallback,
            Scheduler scheduler,
            Clients clients) {
        this.options = options;
        this.disks = options.sizedVolumes() ? Disks.sized() : Disks.unlimited();
        try {
            this.runtime = new NodeRuntime(options, fallback, disks, scheduler);
        } catch (RuntimeException e) {
            disks.close();
            throw e;
        }
        LoopbackRange addresses = runtime.addresses();
        new FirstObjects(clients.controllers()).create(LocalCluster.NODE, scheduler.now());
        this.controllers = ClusterControllers.start(
                clients.controllers(),
                scheduler,
                new ClusterControllers.Surroundings(
                        clients.kinds(),
                        FirstObjects.PROVISIONER,
                        volumes(),
                        disks::delete,
                        clients.pods().map(ApiAccess::caPem).orElse("")));
        var settings = KubeletSettings.ofNode(LocalCluster.NODE)
                .pool(pods.orElse(addresses.pods()))
                .routes(options.between()
                        .<Routes>map(between -> new ProxiedRoutes(between, addresses.proxies()))
                        .orElse(Routes.DIRECT))
                .backoff(options.backoff(), options.maxBackoff());
        this.kubelet = new Kubelet(
                clients.kubelet(),
                scheduler,
                runtime,
                clients.pods().map(settings::api).orElse(settings));
        this.kubeletTask = scheduler.fork("kubelet", this::runKubelet);
    }

    /**
     * @param pods the addresses of pods; empty for loopback addresses that are free
     * @param fallback the images for a machine without isolation; empty to throw there
     */
    static LocalNode start(
            LocalClusterOptions options,
            Optional<AddressPool.Range> pods,
            Optional<ImageCatalog> fallback,
            Scheduler scheduler,
            Clients clients) {
        return new LocalNode(options, pods, fallback, scheduler, clients);
    }

    /**
     * Becomes the only node of a cluster that has none and no controllers either: no more than an API server. Its pods get
     * no files of a service account. Addresses of pods are loopback addresses, which no kube-apiserver takes for a
     * Service's: names of pods are resolved, and webhooks behind Services are not reached.
     *
     * @param kubeconfig of a user with all permissions
     * @param options the port is of no account
     * @param kinds those whose objects are collected when their owners are gone, and go with their namespaces
     * @throws IllegalStateException if this machine cannot run pods, with what is missing in its message
     */
    public static LocalNode join(Path kubeconfig, LocalClusterOptions options, List<KindRef> kinds) {
        try {
            Files.createDirectories(options.folder());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the node's folder " + options.folder(), e);
        }
        KubeApi kubeApi = KubeApis.fromKubeconfig(kubeconfig);
        return new LocalNode(
                options,
                Optional.empty(),
                Optional.empty(),
                new RealScheduler(),
                new Clients(kubeApi, kubeApi, Optional.empty(), () -> kinds));
    }

    private void runKubelet() {
        try {
            kubelet.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Path volumes() {
        return options.folder().resolve("volumes").toAbsolutePath();
    }

    NodeRuntime runtime() {
        return runtime;
    }

    /** Evicts a pod, as under node pressure: it stays, as Failed, and never runs again. */
    public void evict(String namespace, String pod, String message) {
        kubelet.evict(new ResourceKey(namespace, pod), message);
    }

    /** Makes the containers of a pod unready whatever their probes say, or ends that. A new pod of its name is not affected. */
    public void keepUnready(String namespace, String pod, boolean unready) {
        kubelet.keepUnready(new ResourceKey(namespace, pod), unready);
    }

    /**
     * From now on, lets a command run on after its client has left, as a kubelet does. Without this call, the node kills the command, so a test
     * cannot see that a retry runs beside it.
     */
    public void keepAbandonedCommands() {
        runtime.keepAbandonedCommands();
    }

    /** Controls the containers that run no program. */
    public SimulatedContainers simulatedContainers() {
        return runtime.control();
    }

    /** Runs commands in the node's containers, and connects to their ports. */
    public PodConnections connections() {
        return runtime;
    }

    @Override
    public void close() {
        kubelet.stop();
        try {
            controllers.stop(STOP_TIMEOUT);
            kubeletTask.join(STOP_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        runtime.close();
        disks.close();
        Folders.delete(volumes());
    }
}
