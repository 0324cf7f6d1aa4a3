package com.example.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an operator reports about itself is as the page on troubleshooting shows it. */
class DiagnosticsTest {
    private static final Path PAGE = Path.of("../operations/troubleshooting.md");
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String SITES = "/apis/example.com/v1/namespaces/default/sites";

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final Map<String, String> records = new TreeMap<>(Map.of("www.example.com", "elsewhere"));
    private final CompletableFuture<RunningOperator> running = new CompletableFuture<>();
    private final CompletableFuture<String> changes = new CompletableFuture<>();

    @BeforeEach
    void createASite() {
        cluster.operator(ports -> running.complete(
                SiteOperator.operator(new SimulatedDns(records, ports)).start(ports.environment())));
        sim.eventually(SOON, "the CRD is served", () -> cluster.get(SITES).isPresent());
        cluster.create("/api/v1/namespaces/default/configmaps", """
                {"metadata": {"name": "pages"}, "data": {"index.html": "Hello"}}""");
        cluster.create(SITES, """
                {"apiVersion": "example.com/v1", "kind": "Site", "metadata": {"name": "hello"},
                 "spec": {"files": "pages", "host": "www.example.com"}}""");
        sim.pass(SOON);
    }

    @AfterEach
    void end() {
        sim.close();
    }

    @Test
    void aResourceIsExplained() throws IOException {
        var text = running.join().explain("sites", new ResourceKey("default", "hello"));
        assertOnThePage(text.orElseThrow());
    }

    @Test
    void aDryRunPrintsWhatWouldChange() throws IOException {
        cluster.program("dry-run", ports -> {
            var operator = SiteOperator.operator(new SimulatedDns(records, ports));
            ports.scheduler().fork("dry-run", () -> {
                try {
                    boolean ended = running.join().stop(SOON);
                    assertThat(ended).isTrue();
                    cluster.patch(SITES + "/hello", "{\"spec\": {\"replicas\": 3}}");
                    changes.complete(operator.dryRun(ports.environment(), SOON));
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            });
        });
        sim.eventually(SOON, "it has ended", changes::isDone);
        assertOnThePage(changes.join());
    }

    /** Times and versions differ from run to run. */
    private static String masked(String text) {
        return text.replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll("\\d+ ms", "0 ms")
                .replaceAll("version \\d+", "version 0")
                .replaceAll(" +", " ");
    }

    private static void assertOnThePage(String text) throws IOException {
        System.out.println(text); // to copy from, when it has changed
        assertThat(masked(Files.readString(PAGE))).contains(masked(text));
    }
}
