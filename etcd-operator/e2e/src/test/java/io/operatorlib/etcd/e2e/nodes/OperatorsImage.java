package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the operator's image: the archive, and the process that runs from it on this machine.
 *
 * @param archive the archive that was loaded on the nodes
 */
record OperatorsImage(Path archive, EtcdAdmin admin, Teller teller) {
    private static final Duration STEP_LIMIT = Duration.ofMinutes(2);
    private static final int STARTS = 3;

    /** The libraries take 63 MB, and the runtime of JDK 25 with its class archive takes 40 MB. */
    private static final long MAX_BYTES = 110_000_000;

    private static final String USER = "65532";

    /** Checks and prints its size, its user, its SBOMs and its start-up time. */
    void isSmallAndRestricted() throws Exception {
        teller.chapter("The operator's image");
        long bytes = Files.size(archive);
        teller.note(String.format(Locale.ROOT, "%,d bytes", bytes));
        assertThat(bytes).isLessThan(MAX_BYTES);
        String address = admin.operatorAddresses().iterator().next();
        Path process = proc(process(address).orElseThrow().pid());
        String user = line(process.resolve("status"), "Uid:").split("\\s+")[1];
        String root = access(line(process.resolve("mounts"), ""));
        teller.note("user " + user + "; root file system: " + root);
        assertThat(user).isEqualTo(USER);
        assertThat(root).isEqualTo("ro");
        for (String list : List.of("libraries", "runtime")) {
            Path sbom = process.resolve("root/sbom/" + list + ".cdx.json");
            int components = JsonParser.parseString(Files.readString(sbom))
                    .getAsJsonObject()
                    .getAsJsonArray("components")
                    .size();
            teller.note("/sbom/" + list + ".cdx.json: " + components + " components");
            assertThat(components).isPositive();
        }
        for (int start = 0; start < STARTS; start++) {
            startsOneMore();
        }
    }

    /** Starts one more replica for a while, and measures its start. */
    private void startsOneMore() throws Exception {
        var before = admin.operatorAddresses();
        int replicas = admin.operatorReplicas();
        admin.scaleOperator(replicas + 1);
        var found = new ArrayList<ProcessHandle>();
        teller.step(
                "another operator's process is there",
                STEP_LIMIT,
                () -> "",
                () -> admin.operatorAddresses().stream()
                        .filter(address -> !before.contains(address))
                        .flatMap(address -> process(address).stream())
                        .anyMatch(found::add));
        var process = found.get(0);
        String address = environment(process, "POD_IP=");
        var asking = HttpClient.newHttpClient();
        var ready = HttpRequest.newBuilder(URI.create("http://" + address + ":8080/readyz"))
                .timeout(Duration.ofSeconds(1))
                .build();
        teller.step("its /readyz is ok", STEP_LIMIT, () -> "", () -> answers(asking, ready));
        teller.done("from its start", since(process));
        teller.step(
                "its pod is ready",
                STEP_LIMIT,
                () -> "",
                () -> admin.operatorNodes().size() == replicas + 1);
        teller.done("from its start", since(process));
        admin.scaleOperator(replicas);
        teller.step("it is gone", STEP_LIMIT, () -> "", () -> admin.operatorPods() == replicas);
    }

    private static Duration since(ProcessHandle process) {
        return Duration.between(process.info().startInstant().orElseThrow(), Instant.now());
    }

    private static boolean answers(HttpClient client, HttpRequest request) throws InterruptedException {
        try {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    private static Path proc(long pid) {
        return Path.of("/proc", String.valueOf(pid));
    }

    private static String line(Path file, String start) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(start)).findFirst().orElseThrow();
        }
    }

    /** The first option of a mount of the root: {@code ro} or {@code rw}. */
    private static String access(String mount) {
        var fields = mount.split(" ");
        assertThat(fields[1]).isEqualTo("/");
        return fields[3].substring(0, fields[3].indexOf(','));
    }

    /** The operator's process in the pod with an address: there may be other operators on this machine. */
    private static Optional<ProcessHandle> process(String address) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("@operator.args"))
                .filter(process -> environment(process, "POD_IP=").equals(address))
                .findFirst();
    }

    /** The value of an environment variable of a process; empty if the process has ended or belongs to another user. */
    private static String environment(ProcessHandle process, String start) {
        try {
            return Stream.of(Files.readString(proc(process.pid()).resolve("environ"))
                            .split("\0"))
                    .filter(variable -> variable.startsWith(start))
                    .map(variable -> variable.substring(start.length()))
                    .findFirst()
                    .orElse("");
        } catch (IOException _) {
            return "";
        }
    }
}
