package io.operatorlib.crashtest.internal.cluster;

import com.google.gson.JsonPrimitive;
import io.operatorlib.crashtest.internal.isolation.Relay;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Webhooks;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.LocalNode;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A new API server on the loopback interface, with controllers and one node. */
@SuppressWarnings("InlineFormatString") // the template would hide the code that uses it
public final class TestCluster implements Closeable {
    private static final String EGRESS_SOCKET = "egress";

    /** Makes a real API server open its connections to Services through a Unix socket. */
    private static final String EGRESS = """
            apiVersion: apiserver.k8s.io/v1beta1
            kind: EgressSelectorConfiguration
            egressSelections:
              - {name: cluster, connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: %s}}}}
            """;

    private final Path kubeconfig;
    private final @Nullable ApiServer builtIn;
    private final ClusterClient client;
    private final LocalNode node;
    private final Closeable parts;

    private TestCluster(
            Path kubeconfig, @Nullable ApiServer builtIn, ClusterClient client, LocalNode node, Closeable parts) {
        this.builtIn = builtIn;
        this.kubeconfig = kubeconfig;
        this.client = client;
        this.node = node;
        this.parts = parts;
    }

    /** @param folder exists, and takes the cluster's files */
    public static TestCluster start(Scenario scenario, Path folder) throws IOException, InterruptedException {
        return start(List.of(scenario), folder);
    }

    /** A cluster for releases that run one after the other. Their scenarios differ only in the launch and the steps. */
    public static TestCluster start(List<Scenario> releases, Path folder) throws IOException, InterruptedException {
        Scenario scenario = releases.stream()
                .filter(each -> each.launch().installation().leadsWebhooks())
                .findFirst()
                .orElse(releases.get(0));
        TestCluster cluster = empty(scenario, folder);
        scenario.containers()
                .configure(
                        cluster.node.simulatedContainers(),
                        releases.stream().flatMap(each -> each.steps().stream()).toList());
        return cluster;
    }

    private static TestCluster empty(Scenario scenario, Path folder) throws IOException, InterruptedException {
        var options =
                LocalClusterOptions.in(folder).images(scenario.containers().images());
        Path assets = scenario.assets();
        if (assets != null) {
            return real(assets, options, scenario.launch().installation().leadsWebhooks());
        }
        var cluster = LocalCluster.start(options);
        return new TestCluster(
                cluster.kubeconfig(),
                cluster.server(),
                new ClusterClient(cluster.admin()),
                cluster.node(),
                cluster::close);
    }

    private static TestCluster real(Path assets, LocalClusterOptions options, boolean egress)
            throws IOException, InterruptedException {
        var server = egress
                ? new KubeApiServerProcess(assets, egressOption(options.folder()))
                : new KubeApiServerProcess(assets);
        try {
            Path kubeconfig = Files.writeString(options.folder().resolve("kubeconfig"), server.kubeconfig());
            var client = new ClusterClient(server.api());
            var node = LocalNode.join(kubeconfig, options, client.kinds());
            return new TestCluster(kubeconfig, null, client, node, () -> {
                try (server) {
                    node.close();
                }
            });
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private static String egressOption(Path folder) throws IOException {
        var socket = new JsonPrimitive(folder.resolve(EGRESS_SOCKET).toString());
        return "--egress-selector-config-file="
                + Files.writeString(folder.resolve("egress.yaml"), EGRESS.formatted(socket));
    }

    /**
     * Takes over the API server's way to webhooks.
     *
     * @param calls makes the calls of the built-in server
     * @param tunnels answers the HTTP CONNECT requests of a real one
     */
    public Closeable leadWebhooks(Webhooks calls, Relay.Target tunnels) throws IOException {
        ApiServer server = builtIn;
        if (server == null) {
            Path socket = kubeconfig.resolveSibling(EGRESS_SOCKET);
            Files.deleteIfExists(socket); // left by an earlier release
            return new Relay(UnixDomainSocketAddress.of(socket), tunnels);
        }
        server.webhooks(calls);
        return () -> server.webhooks(Webhooks.NONE);
    }

    public Path kubeconfig() {
        return kubeconfig;
    }

    public LocalNode node() {
        return node;
    }

    public ClusterClient client() {
        return client;
    }

    @Override
    public void close() throws IOException {
        parts.close();
    }
}
