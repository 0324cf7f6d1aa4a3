package io.operatorlib.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Prerequisites;

/** The program behind {@code ./quickstart}, from its first line to its last process. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900) // the demo takes forty seconds on an idle machine
class QuickstartE2E {
    private static final String SIGINT = "130";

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
            assertThat(run.errorOutput()).isEmpty();
            run.assertNothingLeft();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withKeepTheClusterStaysUntilCtrlC(boolean installOnly, @TempDir Path folder) throws Exception {
        try (var run = installOnly ? new Run(folder, "--keep", "--install-only") : new Run(folder, "--keep")) {
            run.await("The cluster stays up");
            if (!installOnly) {
                run.assertNoWriteLost();
            }
            var kubeconfig = run.await("export KUBECONFIG=").replaceFirst(".*KUBECONFIG=", "");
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
        private final BufferedReader out;
        private final List<String> lines = new ArrayList<>();
        private final Set<ProcessHandle> seen = new HashSet<>();

        Run(Path place, String... options) throws IOException {
            this(place, List.of(), options);
        }

        /** @param prefix the command that runs the program */
        Run(Path place, List<String> prefix, String... options) throws IOException {
            folder = Files.createDirectory(place.resolve("tmp"));
            errors = place.resolve("errors");
            var programs = BuildOutput.programs();
            var command = new ArrayList<>(prefix);
            command.addAll(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    // as ./quickstart has them
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Djava.io.tmpdir=" + folder,
                    "-cp",
                    BuildOutput.classPath(),
                    Quickstart.class.getName(),
                    "--etcd",
                    programs.etcd().toString(),
                    "--operator",
                    programs.operator().toString()));
            programs.otherEtcds().forEach(folder -> command.addAll(List.of("--other-etcd", folder.toString())));
            command.addAll(List.of(options));
            process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
            out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        }

        /** Reads the output up to a line with this text. */
        String await(String text) throws IOException {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                lines.add(line);
                if (line.contains(text)) {
                    return line;
                }
            }
            throw new AssertionError(
                    "ended before it printed: " + text + "\n" + String.join("\n", lines) + errorOutput());
        }

        void assertNoWriteLost() {
            assertThat(lines).anyMatch(line -> line.contains("Upgrade under load: "));
            assertThat(lines)
                    .filteredOn(line -> line.contains("writes acknowledged"))
                    .hasSize(3)
                    .allMatch(line -> line.contains(", 0 lost,"));
        }

        void seeProcesses() {
            process.descendants().forEach(seen::add);
            assertThat(seen).as("the operator and etcd run").hasSizeGreaterThan(2);
        }

        void interrupt() {
            Signals.send("INT", process.pid());
        }

        String exitCode() throws IOException, InterruptedException {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                lines.add(line);
            }
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            return String.valueOf(process.exitValue());
        }

        List<String> lines() {
            return lines;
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
        public void close() throws IOException {
            process.destroyForcibly();
            out.close();
        }
    }
}
