package io.operatorlib.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.OrdinaryUser;
import testsupport.Prerequisites;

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

    private static boolean works(List<String> prefix) throws InterruptedException {
        var command = new ArrayList<>(prefix);
        command.add("true");
        var trial =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            return trial.start().waitFor() == 0;
        } catch (IOException e) {
            return false; // there is no such program
        }
    }

    /** A run of the program, with a folder for temporary files of its own. */
    private static final class Run implements AutoCloseable {
        private final Path folder;
        private final Path errors;
        private final Process process;
        private final Path output;
        private final Set<ProcessHandle> seen = new HashSet<>();
        private int linesRead;

        Run(Path place, String... options) throws IOException {
            this(place, List.of(), options);
        }

        /** @param prefix the command that runs the program */
        Run(Path place, List<String> prefix, String... options) throws IOException {
            folder = Files.createDirectory(place.resolve("my tmp"));
            errors = place.resolve("errors");
            var programs = BuildOutput.programs();
            var user = new OrdinaryUser(place);
            var builder = new ProcessBuilder().directory(user.shareCheckout().toFile());
            builder.environment()
                    .putAll(user.shareEtcd(
                            List.of(programs.etcd(), programs.otherEtcds().get(0))));
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            builder.environment().put("HOME", place.toString());
            builder.environment().put("TMPDIR", folder.toString());
            var command = new ArrayList<>(prefix);
            command.addAll(user.handOver());
            command.add("./quickstart");
            command.addAll(List.of(options));
            // into a file, because no deadline ends a read from a pipe
            output = place.resolve("output");
            process = builder.command(command)
                    .redirectOutput(output.toFile())
                    .redirectError(errors.toFile())
                    .start();
        }

        /** Reads the output up to a line with this text. */
        String await(String text) throws IOException, InterruptedException {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            boolean ended = false;
            while (!ended && System.nanoTime() - deadline < 0) {
                ended = process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS);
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

        void assertNoWriteLost() throws IOException {
            List<String> lines = lines();
            assertThat(lines).anyMatch(line -> line.contains("Upgrade under load: "));
            assertThat(lines)
                    .filteredOn(line -> line.contains("writes acknowledged"))
                    .hasSize(3)
                    .allMatch(line -> line.contains(", 0 lost,"));
        }

        void seeProcesses() {
            assertThat(process.info().user()).isNotEqualTo(Optional.of("root"));
            process.descendants().forEach(seen::add);
            assertThat(seen).as("the operator and etcd run").hasSizeGreaterThan(2);
        }

        void interrupt() {
            Signals.send("INT", process.pid());
        }

        String exitCode() throws IOException, InterruptedException {
            assertThat(process.waitFor(EXIT.toSeconds(), TimeUnit.SECONDS))
                    .as("it has ended, after %s", lines())
                    .isTrue();
            return String.valueOf(process.exitValue());
        }

        /** The lines that are complete. */
        List<String> lines() throws IOException {
            var text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        }

        String errorOutput() throws IOException {
            return Files.readString(errors);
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
            process.destroyForcibly().onExit().join();
        }
    }
}
