package io.operatorlib.testing.cluster;

import com.google.common.base.Suppliers;
import io.operatorlib.KubeApis;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.network.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A Kubernetes cluster of one node in this program: an API server over HTTPS, the controllers that a cluster has, and
 * a kubelet that runs pods as processes of this machine. Closing it ends every process and deletes what it has kept.
 */
public final class LocalCluster implements AutoCloseable {
    /** The name of the only node. */
    public static final String NODE = "local";

    /** What the API server is called as a party of a {@link TcpProxy}. */
    public static final String API_SERVER = "apiserver";

    /** The groups whose kinds are questions: they are answered and never stored. */
    private static final Set<String> QUESTIONS = Set.of("authentication.k8s.io", "authorization.k8s.io");

    private final LocalClusterOptions options;
    private final ApiServer server;
    private final ApiServerHttps https;
    private final LocalNode node;

    private LocalCluster(
            LocalClusterOptions options,
            Optional<AddressPool.Range> pods,
            Optional<ImageCatalog> fallback,
            Scheduler scheduler) {
        this.options = options;
        this.server = ApiServer.create(scheduler);
        this.https = ApiServerHttps.start(
                server,
                scheduler,
                new ApiServerHttps.Listen(
                        InetAddress.getLoopbackAddress(),
                        options.port(),
                        List.of("kubernetes.default.svc", "kubernetes.default.svc.cluster.local")));
        this.node = node(pods, fallback, scheduler);
        node.runtime().serveAt(server);
        // the authorized command of an in-process client goes on over HTTPS, which has the streams
        Supplier<KubeApi> transport = Suppliers.memoize(() -> KubeApis.fromKubeconfig(kubeconfig()));
        server.subresource("pods", "exec", (_, request, _) -> transport.get().send(request));
        try {
            https.writeKubeconfig(kubeconfig()); // last, so that a failed start leaves none
        } catch (RuntimeException e) {
            node.close();
            https.close();
            throw e;
        }
    }

    private LocalNode node(Optional<AddressPool.Range> pods, Optional<ImageCatalog> fallback, Scheduler scheduler) {
        try {
            return LocalNode.start(
                    options,
                    pods,
                    fallback,
                    scheduler,
                    new LocalNode.Clients(
                            server.as(new Caller("system:kube-controller-manager", List.of(Caller.MASTERS))),
                            server.as(new Caller("system:node:" + NODE, List.of("system:nodes", Caller.MASTERS))),
                            Optional.of(new KubeletSettings.ApiAccess(
                                    InetAddress.getLoopbackAddress().getHostAddress(), https.port(), https.caPem())),
                            () -> kinds(server)));
        } catch (RuntimeException e) {
            https.close();
            throw e;
        }
    }

    /**
     * Starts a cluster; returns when its API server can be reached.
     *
     * @throws IllegalStateException if this machine cannot run pods, with what is missing in its message
     */
    public static LocalCluster start(LocalClusterOptions options) {
        return start(options, Optional.empty(), Optional.empty());
    }

    /**
     * Starts a cluster whose pods have addresses of a given range, for example IPv6 addresses. The machine must take them for
     * its own, preferably in a network namespace: {@code ip -6 route add local fd00:10:244::/47 dev lo}, and
     * {@code sysctl net.ipv6.ip_nonlocal_bind=1}.
     *
     * @throws IllegalStateException if this machine cannot run pods, with what is missing in its message
     * @hidden
     */
    public static LocalCluster start(LocalClusterOptions options, AddressPool.Range pods) {
        return start(options, Optional.of(pods), Optional.empty());
    }

    /** Starts a cluster also on a machine without isolation, where it has other images and runs no process. */
    static LocalCluster startWithFallback(LocalClusterOptions options, ImageCatalog fallback) {
        return start(options, Optional.empty(), Optional.of(fallback));
    }

    private static LocalCluster start(
            LocalClusterOptions options, Optional<AddressPool.Range> pods, Optional<ImageCatalog> fallback) {
        try {
            Files.createDirectories(options.folder());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the cluster's folder " + options.folder(), e);
        }
        return new LocalCluster(options, pods, fallback, new RealScheduler());
    }

    /** The kinds whose objects the garbage collector watches. */
    static List<KindRef> kinds(ApiServer server) {
        return server.served().stream()
                .filter(kind -> !QUESTIONS.contains(kind.group()))
                // at other versions a webhook may be needed, which may be gone: in the namespace that is to be deleted
                .filter(kind -> !kind.custom() || kind.version().equals(kind.storageVersion()))
                .map(kind -> new KindRef(kind.group(), kind.version(), kind.kind(), kind.plural(), kind.namespaced()))
                .toList();
    }

    /** The kubeconfig of a user who may do everything. */
    public Path kubeconfig() {
        return options.folder().resolve("kubeconfig");
    }

    /** The same as text, for example for fabric8's {@code Config.fromKubeconfig}. */
    public String kubeconfigText() {
        return https.kubeconfig();
    }

    /** Where the API server is reached. */
    public String url() {
        return https.url();
    }

    /** An in-process client with all permissions. */
    public KubeApi admin() {
        return server.as(Caller.ADMIN);
    }

    /** The API server itself: its request log, and clients for other callers. */
    public ApiServer server() {
        return server;
    }

    /** The only node. The cluster closes it. */
    public LocalNode node() {
        return node;
    }

    /** Evicts a pod, as under node pressure: it stays, as Failed, and never runs again. */
    public void evict(String namespace, String pod, String message) {
        node.evict(namespace, pod, message);
    }

    /** Ends every process, then everything else, and deletes the cluster's files. */
    @Override
    public void close() {
        node.close();
        https.close();
        Folders.delete(kubeconfig());
    }
}
