package io.operatorlib.enginetests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.enginetests.formats.ArchiveOperator.Account;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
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
    private static final String ARCHIVES = "/apis/example.com/v1/namespaces/archives/archives/";
    private static final String CORE = "/api/v1/namespaces/archives/";
    private static final Duration SETTLING = Duration.ofMinutes(1);

    /** The accounts that the external system had. The CRD no longer allows a quota of 20. */
    private static final Map<String, Integer> QUOTAS = Map.of("ready", 5, "invalid", 20, "closing", 5);

    private final List<String> actions = new ArrayList<>();
    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @BeforeEach
    void loadTheObjectsAndStartTheOperator() throws IOException {
        cluster.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"archives\"}}");
        StoredFiles.read("0.4.0/archives-crd.yaml").forEach(cluster::create);
        StoredFiles.put(cluster, StoredFiles.read("0.4.0/archives.yaml"));
        Map<String, Map<String, Account>> accounts = new HashMap<>();
        QUOTAS.forEach((name, quota) ->
                accounts.put("test/archives/archives/" + name, new HashMap<>(Map.of(name, new Account(quota)))));
        cluster.operator(ports -> ArchiveOperator.create(accounts, actions::add).start(ports.environment()));
        sim.pass(SETTLING);
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void claimsAreOnlyHeldAndNoActionIsRepeatedAlsoForASpecThatTheCrdNowRefuses() {
        // a new generation shows that the conditions are those of today's library
        for (String name : List.of("ready", "invalid", "importing")) {
            endHold(name);
        }
        sim.pass(SETTLING);

        assertThat(readReconciledReason("ready")).isEqualTo("Reconciled");
        assertThat(readReconciledReason("invalid")).isEqualTo("Reconciled");
        assertThat(readReconciledReason("importing")).isEqualTo("Waiting");
        assertThat(listChanges("jobs|secrets|deployments|persistentvolumeclaims|customresourcedefinitions"))
                .containsExactlyInAnyOrder(
                        "patch archives.example.com 200", // the CRD gets the default status
                        "patch importing-data 200",
                        "patch invalid-data 200",
                        "patch ready-data 200");
        for (String name : List.of("ready", "invalid", "importing")) {
            assertThat(cluster.get(CORE + "persistentvolumeclaims/" + name + "-data")
                            .flatMap(CleanupHold::of))
                    .as("the only write of a claim holds it for the cleanup")
                    .isPresent();
        }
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
        return StoredFiles.readReconciledReason(cluster, ARCHIVES + name);
    }
}
