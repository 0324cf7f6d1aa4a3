package io.operatorlib.etcd.e2e.episodes;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.histories.ArchivedOperator;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.LocalNode;
import io.operatorlib.testing.cluster.internal.process.Disks;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import io.operatorlib.testing.network.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import testsupport.Await;
import testsupport.MemoryTempDir;

/**
 * A local cluster with one operator for fault injection: processes can be killed and stopped, disks can be full, and the
 * connections between members, clients, the operator and the API server go through proxies. The API server is our own, over
 * HTTPS, or a real kube-apiserver.
 */
final class ChaosCluster implements AutoCloseable {
    private static final int PEERS = 2380;

    /** etcd allocates 128 MB for its log; an episode does not need the rest. */
    static final long DISK_BYTES = 192L << 20;

    /** The kinds of objects that an etcd cluster consists of. */
    private static final List<KindRef> KINDS = Stream.of(
                    V1Pod.class,
                    V1Service.class,
                    V1ConfigMap.class,
                    V1PersistentVolumeClaim.class,
                    V1PodDisruptionBudget.class)
            .map(BuiltInKinds::of)
            .toList();

    private final String apiServer;
    private final List<String> etcdVersions;
    private final boolean disksAreSized;
    private final TcpProxy network;
    private final ApiProxy proxy;
    private final KubeApi api;
    private final KubeApi observer;
    private final Supplier<Optional<ProcessHandle>> operator;
    private final List<AutoCloseable> parts;

    /**
     * Describes a running cluster.
     *
     * @param observer the fastest access for reads
     * @param parts in the order in which they are closed
     */
    private ChaosCluster(
            String apiServer,
            Base base,
            ApiProxy proxy,
            KubeApi api,
            KubeApi observer,
            Supplier<Optional<ProcessHandle>> operator,
            List<AutoCloseable> parts)
            throws IOException {
        this.apiServer = apiServer;
        this.etcdVersions = List.copyOf(base.programs().etcds().keySet());
        this.disksAreSized = base.disksAreSized();
        this.network = base.network();
        this.proxy = proxy;
        this.api = api;
        this.observer = observer;
        this.operator = operator;
        this.parts = Stream.concat(parts.stream(), Stream.of(proxy, network, () -> Folders.delete(base.folder())))
                .toList();
    }

    /** The parts that all kinds of clusters need. */
    private record Base(LocalPrograms programs, Path folder, TcpProxy network, boolean disksAreSized) {
        static Base create(long seed) throws IOException {
            return new Base(
                    BuildOutput.programs(), MemoryTempDir.folder("chaos-"), TcpProxy.start(seed), Disks.canBeSized());
        }

        LocalClusterOptions options() throws IOException {
            var options = LocalPrograms.withShortBackoff(ArchivedOperator.options(programs, folder))
                    .through(network, PEERS);
            return disksAreSized ? options.withSizedVolumes() : options;
        }
    }

    /** A cluster with our own API server, and the operator in a pod with its own roles. */
    static ChaosCluster local(long seed) throws IOException {
        var base = Base.create(seed);
        var cluster = LocalCluster.start(base.options());
        var proxy = ApiProxy.before(cluster.kubeconfig());
        var api = KubeApis.fromKubeconfig(cluster.kubeconfig());
        var admin = new EtcdAdmin(api);
        admin.apply(ProxiedOperator.secret("etcd-operator", proxy));
        admin.apply(ProxiedOperator.mounted(BuildOutput.manifest(1)));
        Await.until("the operator is ready", admin::operatorReady);
        // frequent reads stay in this process, so that they take less CPU time from the cluster
        return new ChaosCluster(
                "our own API server", base, proxy, api, cluster.admin(), ChaosCluster::operatorInPod, List.of(cluster));
    }

    /**
     * A cluster with kube-apiserver, and the operator as a local process with administrator rights.
     *
     * @param assets the directory of kube-apiserver and its etcd
     */
    static ChaosCluster beforeKubeApiServer(Path assets, long seed) throws IOException, InterruptedException {
        var base = Base.create(seed);
        var server = new KubeApiServerProcess(assets);
        Path kubeconfig = Files.writeString(base.folder().resolve("kubeconfig"), server.kubeconfig());
        var node = LocalNode.join(kubeconfig, base.options(), KINDS);
        var proxy = ApiProxy.before(kubeconfig);
        Path proxied = base.folder().resolve("proxied");
        proxy.writeKubeconfig(proxied);
        var api = KubeApis.fromKubeconfig(kubeconfig);
        var admin = new EtcdAdmin(api);
        // nothing here waits for the operator, which would create the CRDs
        for (String plural : List.of("etcdclusters", "etcdbackups", "etcdrestores")) {
            admin.apply(Files.readString(BuildOutput.file("etcd-operator/deploy/chart/crds/" + plural + ".yaml")));
        }
        admin.apply(BuildOutput.manifest(0));
        var operator = OperatorProcess.start(
                base.programs().operatorCommand(), proxied, base.folder().resolve("operator.log"));
        return new ChaosCluster(
                "kube-apiserver", base, proxy, api, api, operator::process, List.of(operator, node, server));
    }

    /** Creates a namespace and an etcd cluster in it, both with this name. */
    EtcdAdmin begin(String name, int size, String version, boolean persistent, MemberAccess reach) {
        var admin = new EtcdAdmin(api, name);
        admin.open();
        admin.apply(EtcdAdmin.plainCluster(name, size, version)
                + (persistent
                        ? "  storage: {persistent: {size: " + (DISK_BYTES >> 20) + "Mi, retention: Delete}}\n"
                        : ""));
        return new EtcdAdmin(observer, name, reach);
    }

    /** The kind of API server, for messages. */
    String apiServer() {
        return apiServer;
    }

    /** The versions of etcd that clusters can have, the oldest first. */
    List<String> etcdVersions() {
        return etcdVersions;
    }

    /** The proxy between members, and between clients and members. */
    TcpProxy network() {
        return network;
    }

    /** The proxy between the operator and the API server. */
    ApiProxy proxy() {
        return proxy;
    }

    /** Whether each member has a disk of its own that can be filled. */
    boolean disksAreSized() {
        return disksAreSized;
    }

    /**
     * Kills the operator and waits until its process has ended.
     *
     * @return false if it was not running
     */
    boolean killOperator() {
        var process = operator.get();
        process.ifPresent(running -> {
            running.destroyForcibly();
            running.onExit().join();
        });
        return process.isPresent();
    }

    /** The process of the operator in a pod: the one on this machine that uses the proxy. */
    private static Optional<ProcessHandle> operatorInPod() {
        return ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().commandLine().orElse("").contains(LocalPrograms.OPERATOR))
                .filter(process -> environment(process).contains("KUBECONFIG=" + ProxiedOperator.KUBECONFIG))
                .filter(process -> process.children().findAny().isEmpty())
                .findFirst();
    }

    private static String environment(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", String.valueOf(process.pid()), "environ"));
        } catch (IOException _) {
            return ""; // it has ended
        }
    }

    @Override
    public void close() {
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
