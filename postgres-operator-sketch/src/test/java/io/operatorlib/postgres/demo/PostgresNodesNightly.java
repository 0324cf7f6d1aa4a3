package io.operatorlib.postgres.demo;

import static io.operatorlib.testing.internal.local.ShellWords.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;
import testsupport.Command;

/** The two images and the example cluster on three real nodes. {@code tools/real-cluster --postgres} runs it. */
class PostgresNodesNightly {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int NODES = 3;
    private static final int WRITES = 100;

    private final Path scripts = Checkout.file(System.getProperty("operatorlib.cluster.scripts", "tools/cluster"));
    private final Machine machine = Machine.needed();
    private final Teller teller = new Teller(System.out, false);
    private final List<Writer> writers = new ArrayList<>();
    private final Path folder;

    PostgresNodesNightly(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
        this.folder = folder;
    }

    @Test
    void aPrimaryWhoseNodeIsCutOffIsFencedAndNoCommitIsLost() throws Exception {
        var admin = createCluster();
        String former = movePrimary(admin, /* besideOperator= */ false);
        String password = admin.password(Demo.NAME);
        for (String instance : FaultInjector.INSTANCES) {
            // from the instance's own node, so that the writer still reaches it after the cut
            write(
                    instance,
                    findNode(admin, instance),
                    "on",
                    admin.address(instance).orElseThrow(),
                    password);
        }
        String service = kubectl("get", "service", "db-primary", "-o=jsonpath={.spec.clusterIP}");
        var application = write("application", findOperatorNode(admin), "on", service, password);
        var synchronous = List.copyOf(writers);
        // these commits wait for no replica, so nothing but the fence stops them
        String node = findNode(admin, former);
        var local = write("local", node, "local", admin.address(former).orElseThrow(), password);
        await(admin, "clients write", () -> application.count() > WRITES && local.count() > WRITES);

        teller.chapter("The node of the primary " + former + " is cut off");
        cluster("cut", node.replace("node", ""));
        long cut = System.nanoTime();
        await(
                admin,
                "the Service leads to another primary",
                () -> application.firstBy(former, cut).isPresent());
        awaitWrites(admin, application);
        cluster("join", node.replace("node", ""));
        await(admin, "the former primary follows", () -> admin.healthy(Demo.NAME, NODES));
        awaitWrites(admin, application);
        writers.forEach(Writer::close);

        var history = new WriteHistory(writers.stream()
                .flatMap(writer -> writer.acknowledged().stream())
                .toList());
        long last = local.acknowledged().get(local.count() - 1).nanos();
        long first = writers.stream()
                .flatMap(writer -> writer.firstBy(former, cut).stream())
                .min(Long::compare)
                .orElseThrow();
        teller.note(history.writes().size() + " writes acknowledged, " + local.count() + " of them asynchronous");
        teller.note("after the cut: the last write of " + former + " at " + Teller.seconds(Duration.ofNanos(last - cut))
                + ", the first of its successor at " + Teller.seconds(Duration.ofNanos(first - cut)));
        assertThat(last - cut).as("a client has reached the isolated primary").isPositive();
        assertThat(history.shared()).as("timelines with two primaries").isEmpty();
        assertThat(history.late())
                .as("writes of a primary that had a successor")
                .isEmpty();
        var reader = new Client(machine.programs(), () -> admin.addresses(Demo.NAME), password);
        for (Writer writer : synchronous) {
            assertThat(writer.lost(reader)).as("lost commits").isEmpty();
        }
    }

    @Test
    void aFailoverFollowsWhenTheNodeOfThePrimaryAndOfTheLeadingOperatorDies() throws Exception {
        var admin = createCluster();
        kubectl("rollout", "status", "deployment/postgres-operator", "-n", "postgres-operator", "--timeout=5m");
        String former = movePrimary(admin, /* besideOperator= */ true);
        String node = findNode(admin, former);
        String password = admin.password(Demo.NAME);
        String service = kubectl("get", "service", "db-primary", "-o=jsonpath={.spec.clusterIP}");
        var application = write("application", node.equals("node1") ? "node2" : "node1", "on", service, password);
        awaitWrites(admin, application);
        assertThat(findOperatorNode(admin)).isEqualTo(node);

        teller.chapter("The node of the primary " + former + " and of the leading operator dies");
        long died = System.nanoTime();
        cluster("stop-node", node.replace("node", ""));
        await(
                admin,
                "the Service leads to another primary",
                () -> application.firstBy(former, died).isPresent());
        var outage = Duration.ofNanos(application.firstBy(former, died).orElseThrow() - died);
        awaitWrites(admin, application);
        cluster("start-node", node.replace("node", ""));
        await(admin, "the former primary follows", () -> admin.healthy(Demo.NAME, NODES));
        application.close();

        var lost = application.lost(new Client(machine.programs(), () -> admin.addresses(Demo.NAME), password));
        teller.note(application.count() + " writes acknowledged, " + lost.size()
                + " lost; the first write of the next primary after " + Teller.seconds(outage));
        assertThat(lost).as("lost commits").isEmpty();
    }

    private PostgresAdmin createCluster() throws Exception {
        teller.note("the logs of the nodes go to " + folder);
        cluster("up", "--nodes", NODES);
        for (String image : List.of("operator", "instance")) {
            cluster("load", machine.module().resolve("target/postgres-" + image + "-image.tar"));
        }
        // with one volume on each node, each instance has a node of its own
        kubectl(
                "delete",
                "pv",
                "--wait=false",
                kubectl("get", "pv", "-o=jsonpath={..metadata.name}")
                        .replaceAll("node\\d-1\\b", "")
                        .strip()
                        .split(" +"));
        var admin = new PostgresAdmin(KubeApis.fromKubeconfig(folder.resolve("kubeconfig")));
        var demo = new Demo(machine, admin, teller);
        demo.install(Files.readString(machine.module().resolve("deploy/install.yaml")));
        demo.createExample();
        return admin;
    }

    /** Makes the instance on the node of the leading operator the primary, or one on another node. */
    private String movePrimary(PostgresAdmin admin, boolean besideOperator) throws Exception {
        String primary = FaultInjector.INSTANCES.stream()
                .filter(instance -> findNode(admin, instance).equals(findOperatorNode(admin)) == besideOperator)
                .findFirst()
                .orElseThrow();
        admin.patch(Demo.NAME, "{\"primary\":\"" + primary + "\"}");
        await(
                admin,
                primary + " is the primary",
                () -> admin.primary(Demo.NAME).equals(primary) && admin.healthy(Demo.NAME, NODES));
        admin.patch(Demo.NAME, "{\"primary\":null}");
        return primary;
    }

    /** Starts a writer whose psql runs in the network of a node. */
    private Writer write(String name, String node, String synchronousCommit, String address, String password)
            throws IOException {
        Path programs = Files.createDirectories(folder.resolve("writers/" + name + "/bin"));
        var variables = new StringBuilder("PGOPTIONS=--synchronous_commit=" + synchronousCommit);
        Machine.findLibraries(machine.programs())
                .forEach((key, value) -> variables.append(" " + key + "=" + quote(value)));
        String script = "#!/bin/sh\n%s exec nsenter --net=/var/run/netns/%s %s \"$@\"\n"
                .formatted(variables, node.replace("node", "oln"), quote(machine.programs() + "/psql"));
        assertThat(Files.writeString(programs.resolve("psql"), script).toFile().setExecutable(true))
                .isTrue();
        var writer = new Writer(name, new Client(programs, () -> List.of(address), password), Writer.Pace.STEADY);
        writers.add(writer);
        return writer;
    }

    private void awaitWrites(PostgresAdmin admin, Writer writer) throws Exception {
        int before = writer.count();
        await(admin, "the application writes on", () -> writer.count() > before + WRITES);
    }

    private void await(PostgresAdmin admin, String what, Teller.Goal goal) throws Exception {
        teller.step(what, PATIENCE, () -> admin.summary(Demo.NAME), goal);
    }

    private static String findNode(PostgresAdmin admin, String instance) {
        return Json.text(admin.pod(instance).orElseThrow(), "spec", "nodeName");
    }

    private static String findOperatorNode(PostgresAdmin admin) {
        return Json.text(admin.leadingOperator().orElseThrow(), "spec", "nodeName");
    }

    private String kubectl(Object... arguments) {
        String programs = run(Command.of(scripts.resolve("build"), "--where"));
        return run(Command.of(programs + "/kubectl", "--kubeconfig", folder.resolve("kubeconfig"), arguments));
    }

    private void cluster(String verb, Object... arguments) {
        run(Command.of(scripts.resolve("cluster"), verb, folder, arguments));
    }

    private static String run(Command command) {
        return command.separateErrors().run().successful().strip();
    }

    @AfterEach
    void stopCluster() {
        writers.forEach(Writer::close);
        cluster("down");
    }
}
