package io.operatorlib.enginetests.install;

import static io.operatorlib.enginetests.install.RoomOperator.NAME;

import io.operatorlib.testing.contract.KubeApiServerProcess;
import io.operatorlib.testing.network.TcpProxy;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.FreePorts;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Releases;

/**
 * The {@link RoomOperator}, installed on a real kube-apiserver by a real tool. This class plays the node: it runs each replica as a process, and leads the
 * addresses of the Services to the one that is ready.
 */
final class InstalledRooms implements AutoCloseable {
    enum Tool {
        KUBECTL(Programs::kubectl, "apply -f install.yaml"),
        KUBECTL_SERVER_SIDE(Programs::kubectl, "apply --server-side -f install.yaml"),
        HELM_3(Programs::helm, "upgrade --install rooms ./chart -n rooms --create-namespace --skip-crds"),
        HELM_4(Programs::helm4, "upgrade --install rooms ./chart -n rooms --create-namespace --skip-crds");

        @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method
        private final Supplier<Path> program;

        private final String arguments;

        Tool(Supplier<Path> program, String arguments) {
            this.program = program;
            this.arguments = arguments;
        }
    }

    /** A release of the operator. */
    record Build(String classPath, String hub) {
        static Build ofToday(String hub) {
            return new Build(System.getProperty("java.class.path"), hub);
        }

        static Build onLastRelease() {
            Path jars = Releases.last().checkout().resolve("etcd-operator/target/lib/*");
            return new Build(
                    Checkout.file("operator-lib/engine-tests/target/test-classes") + File.pathSeparator + jars, "v1");
        }
    }

    record Replica(ChildProcess process, int webhookPort, int probePort) {
        /** The answer of {@code /readyz}, after its status code. */
        String probe() {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + probePort + "/readyz"));
            try {
                var response = PROBES.send(request.build(), HttpResponse.BodyHandlers.ofString());
                return response.statusCode() + " " + response.body();
            } catch (IOException | InterruptedException e) {
                return e.toString();
            }
        }
    }

    private static final HttpClient PROBES = HttpClient.newHttpClient();

    private final Path folder;
    private final Tool tool;
    private final KubeApiServerProcess server;
    private final TcpProxy services = TcpProxy.start(1);
    private final List<Replica> replicas = new ArrayList<>();
    private int started;

    InstalledRooms(Path folder, Tool tool) throws IOException, InterruptedException {
        this.folder = folder;
        this.tool = tool;
        server = new KubeApiServerProcess(
                Programs.kubernetes(), "--service-cluster-ip-range=" + Loopback.network() + ".0/24");
        Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
    }

    /** Applies the manifest or the chart of a build, and returns the tool's process. */
    ChildProcess apply(Build build) {
        String command = tool.arguments.contains("chart")
                ? "chart chart --image rooms:1"
                : "manifest --image rooms:1 --skip-crds --output install.yaml";
        run(build).with((Object[]) command.split(" ")).run().successful();
        return connect(Command.of(tool.program.get(), tool.arguments.split(" ")))
                .run();
    }

    /** Starts a replica beside those that run. The first one is the only endpoint of the Services. */
    Replica start(Build build) throws IOException {
        int webhook = FreePorts.pick();
        int probe = FreePorts.pick();
        String pod = NAME + "-" + ++started;
        var process = connect(run(build))
                .env("KUBERNETES_SERVICE_HOST", "127.0.0.1")
                .env("POD_IP", "127.0.0.1")
                .env("POD_NAME", pod)
                .env("POD_NAMESPACE", NAME)
                .env("OPERATORLIB_WEBHOOK_PORT", webhook)
                .env("OPERATORLIB_PROBE_PORT", probe)
                .log(folder.resolve(pod + ".log"))
                .start();
        var replica = new Replica(process, webhook, probe);
        replicas.add(replica);
        if (replicas.size() == 1) {
            route(replica);
        }
        return replica;
    }

    /** Starts a replica, and stops the others when it is ready, as a rolling upgrade does. */
    void rollOut(Build build) throws IOException {
        Replica next = start(build);
        Await.until("the new replica is ready", () -> next.probe().startsWith("200"), next::probe);
        route(next);
        List.copyOf(replicas).stream().filter(replica -> !replica.equals(next)).forEach(this::stop);
    }

    void stop(Replica replica) {
        replica.process().terminate().awaitExit();
        replicas.remove(replica);
    }

    private void route(Replica replica) {
        services.forget("replica");
        var target = new InetSocketAddress(InetAddress.getLoopbackAddress(), replica.webhookPort());
        for (String address : kubectl("get services -n rooms -o jsonpath={..clusterIP}")
                .successful()
                .split(" ", -1)) {
            var service = new InetSocketAddress(address.strip(), 443);
            Await.within(Duration.ofSeconds(10))
                    .untilAsserted(
                            UncheckedIOException.class, () -> services.open("server", "replica", service, target));
        }
    }

    ChildProcess kubectl(String arguments) {
        return connect(Command.of(Programs.kubectl(), arguments.split(" "))).run();
    }

    /** Creates or edits a Room, and returns the process of kubectl. */
    ChildProcess declare(String name, String title) {
        return connect(Command.of(Programs.kubectl(), "apply", "--server-side", "-f", "-"))
                .input("---\n{apiVersion: %s/v1, kind: Room, metadata: {name: %s}, spec: {title: '%s'}}"
                        .formatted(RoomOperator.GROUP, name, title))
                .run();
    }

    private Command run(Build build) {
        return Command.of(Command.JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dhub=" + build.hub())
                .with("-cp", build.classPath(), RoomOperator.class.getName())
                .in(folder);
    }

    private Command connect(Command command) {
        return command.in(folder)
                .env("KUBECONFIG", folder.resolve("kubeconfig"))
                .env("HOME", folder);
    }

    @Override
    public void close() throws IOException {
        replicas.forEach(replica -> replica.process().close());
        services.close();
        server.close();
    }
}
