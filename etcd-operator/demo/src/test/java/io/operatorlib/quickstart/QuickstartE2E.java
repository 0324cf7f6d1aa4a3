package io.operatorlib.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.OrdinaryUser;
import testsupport.Prerequisites;
import testsupport.Programs;
import testsupport.Slow;

/** {@code ./quickstart} from its first line to its last process, for a user who is not root, in folders with a space. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900) // the demo takes forty seconds on an idle machine
class QuickstartE2E {
    private static final String SIGINT = "130";

    /** The longest wait for a line: the whole demo on a busy machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** The program itself gives up stopping after 20 seconds. */
    private static final Duration EXIT = Duration.ofSeconds(60);

    private static final Duration POLL = Duration.ofMillis(50);

    @Test
    void theDemoRunsToItsEndOnIpv6AndLeavesNothingBehind(@TempDir Path folder) throws Exception {
        try (var run = withIpv6(folder)) {
            run.await("Delete: ");
            run.seeProcesses();
            run.await("The end: everything was stopped");
            assertThat(run.exitCode()).isEqualTo("0");
            run.assertNoWriteLost();
            run.assertNothingLeft();
        }
    }

    @Test
    @Slow
    void ctrlCLeavesNeitherAProcessNorADirectory(@TempDir Path folder) throws Exception {
        try (var run = new Run(folder)) {
            run.await("three healthy voters");
            run.seeProcesses();
            run.interrupt();
            assertThat(run.exitCode()).isEqualTo(SIGINT);
            assertThat(run.lines()).last().asString().contains("Ended early: everything was stopped");
            assertThat(run.errorOutput().lines())
                    .as("only the script names its two versions of etcd")
                    .hasSize(2)
                    .allMatch(line -> line.startsWith("etcd 3."));
            run.assertNothingLeft();
        }
    }

    @Test
    @Slow
    void withKeepTheClusterStaysUntilCtrlC(@TempDir Path folder) throws Exception {
        try (var run = new Run(folder, "--keep")) {
            run.await("The cluster stays up");
            run.assertNoWriteLost();
            var kubeconfig = run.await("export KUBECONFIG=").replaceFirst(".*KUBECONFIG='(.*)'", "$1");
            var admin = new EtcdAdmin(KubeApis.fromKubeconfig(Path.of(kubeconfig)));
            assertThat(admin.healthyVoters("db")).hasSize(3);
            run.seeProcesses();
            run.interrupt();
            assertThat(run.exitCode()).isEqualTo(SIGINT);
            run.assertNothingLeft();
        }
    }

    /** Runs in a network namespace, where the machine can have any address. */
    private static Run withIpv6(Path folder) throws IOException, InterruptedException {
        var network = List.of(
                "unshare",
                "--net",
                "sh",
                "-c",
                "ip link set lo up && ip -6 route add local fd00:10:244::/47 dev lo"
                        + " && echo 1 > /proc/sys/net/ipv6/ip_nonlocal_bind && exec \"$@\"",
                "sh");
        Prerequisites.require(works(network), "root, IPv6 and the program ip (iproute2)");
        return new Run(folder, network, "--pods", AddressPool.Range.IPV6 + "/112");
    }

    private static boolean works(List<String> prefix) {
        try {
            return Command.of(prefix, "true").run().exitCode() == 0;
        } catch (UncheckedIOException _) {
            return false; // there is no such program
        }
    }

    /** A run of the program, with a folder for temporary files of its own. */
    private static final class Run implements AutoCloseable {
        private final Path folder;
        private final ChildProcess child;
        private final Set<ProcessHandle> seen = new HashSet<>();
        private int linesRead;

        Run(Path place, String... options) throws IOException {
            this(place, List.of(), options);
        }

        /** @param prefix the command that runs the program */
        Run(Path place, List<String> prefix, String... options) throws IOException {
            folder = Files.createDirectory(place.resolve("my tmp"));
            List<Path> pair = Programs.etcdPair();
            Prerequisites.require(
                    pair.stream().anyMatch(etcd -> Files.isExecutable(etcd.resolve("etcdutl"))),
                    "etcdutl beside etcd in " + pair.getFirst());
            var user = new OrdinaryUser(place);
            Path checkout = user.shareCheckout();
            var etcds = user.shareEtcd(pair);
            child = Command.of(prefix, user.handOver(), "./quickstart", options)
                    .in(checkout)
                    .env(etcds)
                    .env("JAVA_HOME", System.getProperty("java.home"))
                    .env("HOME", place)
                    .env("TMPDIR", folder)
                    .separateErrors()
                    .start();
        }

        /** Reads the output up to a line with this text. */
        String await(String text) {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            boolean ended = false;
            while (!ended && System.nanoTime() - deadline < 0) {
                ended = child.endsWithin(POLL);
                List<String> lines = lines();
                while (linesRead < lines.size()) {
                    String line = lines.get(linesRead++);
                    if (line.contains(text)) {
                        return line;
                    }
                }
            }
            throw new AssertionError(
                    "it has not printed: " + text + "\n" + String.join("\n", lines()) + "\n" + errorOutput());
        }

        void assertNoWriteLost() {
            List<String> lines = lines();
            assertThat(lines).anyMatch(line -> line.contains("Upgrade under load: "));
            assertThat(lines)
                    .filteredOn(line -> line.contains("writes acknowledged"))
                    .hasSize(3)
                    .allMatch(line -> line.contains(", 0 lost,"));
        }

        void seeProcesses() {
            assertThat(child.process().info().user()).isNotEqualTo(Optional.of("root"));
            child.process().descendants().forEach(seen::add);
            assertThat(seen).as("the operator and etcd run").hasSizeGreaterThan(2);
        }

        void interrupt() {
            Command.signal("INT", child.process().pid());
        }

        String exitCode() {
            return String.valueOf(child.awaitExit(EXIT).exitCode());
        }

        List<String> lines() {
            return child.lines();
        }

        String errorOutput() {
            return child.errors();
        }

        void assertNothingLeft() throws IOException {
            assertThat(seen).filteredOn(ProcessHandle::isAlive).isEmpty();
            try (var files = Files.list(folder)) {
                assertThat(files.map(file -> file.getFileName().toString()))
                        .filteredOn(name -> !name.startsWith("hsperfdata"))
                        .isEmpty();
            }
        }

        @Override
        public void close() {
            child.close();
        }
    }
}
