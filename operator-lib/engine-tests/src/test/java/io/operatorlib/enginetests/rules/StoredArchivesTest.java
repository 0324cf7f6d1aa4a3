package io.operatorlib.enginetests.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.enginetests.rules.ArchiveOperator.Account;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Today's library on the records that the release 0.4.0 has stored in a real cluster. Never change these files. */
class StoredArchivesTest {
    private static final Path FOLDER = Path.of("src/test/resources/stored/0.4.0");
    private static final String ARCHIVES = "/apis/example.com/v1/namespaces/archives/archives/";
    private static final String CORE = "/api/v1/namespaces/archives/";
    private static final Duration SETTLING = Duration.ofMinutes(1);

    /** The accounts that the external system had. The CRD no longer allows a quota of 20. */
    private static final Map<String, Integer> QUOTAS = Map.of("ready", 5, "invalid", 20, "closing", 5);

    /** The recorded hash of the real password, for which the file has a placeholder. */
    private static final String STAMP = "4c4d02d5807a967b";

    /** The hash of that placeholder, by the formula of the release. */
    private static final String STAMP_OF_PLACEHOLDER = "4c4d02d5807a967b";

    private final List<String> actions = new ArrayList<>();
    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @BeforeEach
    void loadTheObjectsAndStartTheOperator() throws IOException {
        cluster.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"archives\"}}");
        read("archives-crd.yaml").forEach(cluster::create);
        for (JsonObject object : read("archives.yaml")) {
            var kind = cluster.server().served().stream()
                    .filter(served -> served.kind().equals(Json.text(object, "kind")))
                    .findFirst()
                    .orElseThrow();
            ApiServerInternals.put(cluster.server(), kind, object);
        }
        Map<String, Map<String, Account>> accounts = new HashMap<>();
        QUOTAS.forEach((name, quota) ->
                accounts.put("test/archives/archives/" + name, new HashMap<>(Map.of(name, new Account(quota)))));
        cluster.operator(ports -> ArchiveOperator.create(accounts, actions::add).start(ports.environment()));
        sim.pass(SETTLING);
    }

    private static List<JsonObject> read(String file) throws IOException {
        var objects = YamlReader.KUBECTL.objects(
                Files.readString(FOLDER.resolve(file)).replace(STAMP, STAMP_OF_PLACEHOLDER));
        objects.forEach(object -> Json.object(object, "metadata").remove("resourceVersion"));
        return objects;
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void noChildChangesAndNoActionIsRepeatedAlsoForASpecThatTheCrdNowRefuses() {
        // a new generation shows that the conditions are those of today's library
        for (String name : List.of("ready", "invalid", "importing")) {
            endHold(name);
        }
        sim.pass(SETTLING);

        assertThat(readReconciledReason("ready")).isEqualTo("Reconciled");
        assertThat(readReconciledReason("invalid")).isEqualTo("Reconciled");
        assertThat(readReconciledReason("importing")).isEqualTo("Waiting");
        assertThat(listChanges("jobs|secrets|deployments|persistentvolumeclaims|customresourcedefinitions"))
                .isEmpty();
        assertThat(actions).isEmpty();
    }

    @Test
    void aJobThatWasRunningMarksItsClaimAndNoOtherStarts() {
        cluster.patch("/apis/batch/v1/namespaces/archives/jobs/importing-import/status", """
                {"status":{"active":0,"ready":0,"succeeded":1,"conditions":[{"type":"Complete","status":"True"}]}}""");
        sim.pass(SETTLING);

        JsonObject claim =
                cluster.get(CORE + "persistentvolumeclaims/importing-data").orElseThrow();
        assertThat(Json.text(claim, "metadata", "annotations", "done.operatorlib.io/import"))
                .isEqualTo("endless");
        assertThat(listChanges("jobs")).containsOnly("patch importing-import 200");
        assertThat(actions)
                .containsExactly(
                        "importing: index endless",
                        "importing: announce",
                        "importing: write the account",
                        "importing: set the password");
    }

    @Test
    void aCleanupThatWaitedDeletesTheAccountWithoutAnotherAnnouncement() {
        assertThat(cluster.get(ARCHIVES + "closing")).isPresent();
        endHold("closing");
        sim.pass(SETTLING);

        assertThat(cluster.get(ARCHIVES + "closing")).isEmpty();
        assertThat(actions).containsExactly("closing: delete the account");
    }

    @Test
    void theHeldSecretIsReleasedWithTheLastResource() {
        cluster.delete(CORE + "secrets/admin");
        for (String name : List.of("ready", "invalid", "importing")) {
            endHold(name);
            cluster.delete(ARCHIVES + name);
        }
        sim.pass(SETTLING);
        assertThat(cluster.get(CORE + "secrets/admin")).isPresent();

        endHold("closing");
        sim.pass(SETTLING);

        assertThat(cluster.get(CORE + "secrets/admin")).isEmpty();
    }

    /** Every stored resource has {@code hold: true}, for which its cleanup waits. */
    private void endHold(String name) {
        cluster.patch(ARCHIVES + name, "{\"spec\":{\"hold\":false}}");
    }

    private List<String> listChanges(String resources) {
        return cluster.mutationsByOperator().stream()
                .filter(request -> request.changed() && request.resource().matches(resources))
                .map(request -> request.verb() + " " + request.name() + " " + request.status())
                .toList();
    }

    private String readReconciledReason(String name) {
        JsonObject archive = cluster.get(ARCHIVES + name).orElseThrow();
        JsonObject reconciled = Json.objects(archive, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals("Reconciled"))
                .findFirst()
                .orElseThrow();
        assertThat(reconciled.get("observedGeneration")).isEqualTo(Json.at(archive, "metadata", "generation"));
        return Json.text(reconciled, "reason");
    }
}
