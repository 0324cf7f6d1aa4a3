package com.example.wiki;

import static com.example.wiki.WikiOperator.WIKI;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.wiki.WikiOperator.WikiSpec;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The manual shows what the wiki's operator really reports. */
class WikiPagesTest {
    private static final String DOCS = "/apis/example.com/v1/namespaces/default/wikis/docs";
    private static final Duration SOON = Duration.ofMinutes(1);

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final CompletableFuture<RunningOperator> running = new CompletableFuture<>();

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    private void createWiki(String imageThatNeverStarts) {
        SimulatedWorkloads.addTo(cluster, pod -> pod.toString().contains(imageThatNeverStarts));
        cluster.operator(ports -> running.complete(WikiOperator.operator().start(ports.environment())));
        sim.pass(SOON);
        cluster.create(WIKI, "docs", new WikiSpec("wiki:1", "1Gi", true));
        sim.pass(SOON);
    }

    @Test
    void aPlanThatWaitsForTheDatabaseIsExplained() throws IOException {
        createWiki("wiki-db:1");
        String text = running.join()
                .explain("wikis", new ResourceKey("default", "docs"))
                .orElseThrow();

        assertShown("writing-operators/plans.md", text.substring(text.indexOf("planned "), text.indexOf("\nwritten ")));
    }

    @Test
    void readyNamesTheRolloutThatIsUnderWay() throws IOException {
        createWiki("wiki-db:1");

        assertShown("writing-operators/children.md", readCondition("Ready"));
    }

    @Test
    void aLostPasswordIsReported() throws IOException {
        createWiki("no such image");
        cluster.delete("/api/v1/namespaces/default/secrets/docs-login");
        sim.pass(SOON);

        assertShown("writing-operators/children.md", readCondition("Reconciled"));
    }

    @Test
    void anExportThatIsAppliedAgainWaitsForTheUsersAnswer() throws IOException {
        createWiki("no such image");
        var annotations = Json.object(cluster.get(DOCS).orElseThrow(), "metadata", "annotations");
        cluster.delete(DOCS);
        sim.pass(SOON);
        String uid = Json.uid(cluster.create(DOCS.replace("/docs", ""), """
                {"apiVersion": "example.com/v1", "kind": "Wiki", "metadata": {"name": "docs", "annotations": %s}, "spec": {}}
                """.formatted(annotations)));
        sim.pass(SOON);
        String question = readCondition("Reconciled");

        cluster.patch(DOCS, "{\"metadata\": {\"annotations\": {\"operatorlib.io/keep-remembered\": \"" + uid + "\"}}}");
        sim.eventually(
                SOON,
                "the wiki is ready",
                () -> SimCluster.holds(cluster.get(DOCS).orElseThrow(), "Ready"));
        assertThat(cluster.made()).containsEntry("jobs.batch", 1);
        assertShown("operations/troubleshooting.md", question.replace(uid, "UID"));
    }

    private String readCondition(String type) {
        return Json.objects(cluster.get(DOCS).orElseThrow(), "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type))
                .map(condition ->
                        "reason: " + Json.text(condition, "reason") + "\nmessage: " + Json.text(condition, "message"))
                .findFirst()
                .orElseThrow();
    }

    /** A page may wrap long lines. */
    private static void assertShown(String page, String output) throws IOException {
        assertThat(Files.readString(Path.of("..", page)).replaceAll("\\s+", " "))
                .withFailMessage("%s lacks:%n%s", page, output)
                .contains(output.replaceAll("\\s+", " "));
    }
}
