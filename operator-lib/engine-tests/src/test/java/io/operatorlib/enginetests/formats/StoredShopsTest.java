package io.operatorlib.enginetests.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/**
 * Today's library on what the rules of 0.2 have stored. Each test loads one resource with its children. No controller of workloads
 * runs, so a Job stays as it was stored until the test ends it.
 */
class StoredShopsTest {
    private static final String SHOPS = "/apis/example.com/v1/namespaces/shops/shops/";
    private static final String JOBS = "/apis/batch/v1/namespaces/shops/jobs/";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shops/deployments/";
    private static final String CORE = "/api/v1/namespaces/shops/";
    private static final Duration SETTLING = Duration.ofMinutes(2);

    private final List<String> actions = new ArrayList<>();
    private final List<JsonObject> stored = new ArrayList<>();
    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @AfterEach
    void close() {
        sim.close();
    }

    @LargeOnly
    @ParameterizedTest
    @ValueSource(strings = {"ready", "failed", "importing", "imported", "requested", "replaced"})
    void noPodRestartsNoPasswordChangesAndNoJobOrActionIsRepeated(String name) throws IOException {
        start(name);
        // these Secrets have no record of their request, so only a user can tell whether it was carried out
        assertThat(StoredFiles.readReconciledReason(cluster, SHOPS + name).equals("SecretProtected"))
                .isEqualTo(name.matches("ready|requested|replaced"));
        edit(name, "{\"hold\":true,\"rotate\":\"\"}");

        JsonObject web = cluster.get(DEPLOYMENTS + name + "-web").orElseThrow();
        assertThat(web.get("spec")).isEqualTo(findStored(name + "-web").get("spec"));
        assertThat(readPassword(name)).isEqualTo(Json.text(findStored(name + "-login"), "data", "password"));
        assertThat(listCreations()).isEmpty();
        assertThat(actions).isEmpty();
        assertThat(listRecords(name)).contains("announced", "imported");
        assertThat(StoredFiles.readReconciledReason(cluster, SHOPS + name))
                .isIn(name.matches("failed|importing") ? List.of("Reconciled", "Waiting") : List.of("Reconciled"));
    }

    @Test
    void valuesWithoutAUidGetThatOfTheirResource() throws IOException {
        start("ready");

        JsonObject shop = cluster.get(SHOPS + "ready").orElseThrow();
        assertThat(readHeader(findStored("ready"))).doesNotContain(Json.uid(shop));
        assertThat(readHeader(shop)).contains(Json.uid(shop));
    }

    @Test
    void aFinishedJobThatIsGoneDoesNotRunAgain() throws IOException {
        start("ready", "ready-migration");
        edit("ready", "{\"hold\":true,\"rotate\":\"\"}");

        assertThat(listCreations()).isEmpty();
        assertThat(StoredFiles.readReconciledReason(cluster, SHOPS + "ready")).isEqualTo("Reconciled");
    }

    @Test
    void aFailedJobWhoseStartIsRememberedStaysWithItsSecretUntilAUserDeletesIt() throws IOException {
        start("failed");

        assertThat(listDeletions()).isEmpty();
        assertThat(cluster.list(CORE + "events"))
                .filteredOn(event -> Json.text(event, "type").equals("Warning"))
                .extracting(event -> Json.text(event, "message"))
                .anySatisfy(
                        message -> assertThat(message).contains("failed-import", "remembered.operatorlib.io/imported"));

        cluster.delete(JOBS + "failed-import");
        sim.pass(SETTLING);

        assertThat(listDeletions()).containsExactly("failed-source");
        assertThat(listCreations()).isEmpty();
    }

    @Test
    void aRunningJobWhoseStartIsRememberedIsPrunedOnlyAfterItsSuccess() throws IOException {
        start("importing");
        String web = DEPLOYMENTS + "importing-web";
        cluster.patch(
                web + "/status", """
                {"status":{"observedGeneration":%s,"readyReplicas":1,"availableReplicas":1,"unavailableReplicas":0}}""".formatted(Json.at(cluster.get(web).orElseThrow(), "metadata", "generation")));
        complete("importing-migration");
        assertThat(listDeletions()).isEmpty();

        complete("importing-import");

        assertThat(listDeletions()).containsExactlyInAnyOrder("importing-import", "importing-source");
        assertThat(listCreations()).isEmpty();
    }

    @Test
    void aSuccessfulJobWhoseStartIsRememberedIsPruned() throws IOException {
        start("imported");

        assertThat(listDeletions()).containsExactlyInAnyOrder("imported-import", "imported-source");
    }

    @Test
    void aRotationThatHadDeletedTheSecretEndsWithANewOne() throws IOException {
        start("removed");

        assertThat(listCreations()).containsExactly("removed-login");
        assertThat(StoredFiles.readReconciledReason(cluster, SHOPS + "removed")).isEqualTo("Reconciled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"requested", "removed", "replaced"})
    void theRecordOfAnInterruptedRotationIsForgottenAndTheNextRequestRotates(String name) throws IOException {
        start(name);
        assertThat(findStored(name).toString()).contains("/rotation." + name);
        assertThat(listRecords(name)).noneMatch(key -> key.startsWith("rotation."));
        String password = readPassword(name);

        edit(name, "{\"rotate\":\"second\"}");

        assertThat(readPassword(name)).isNotEmpty().isNotEqualTo(password);
    }

    @Test
    void aChildOfAControllerWithoutANameIsPrunedWhenNoControllerPlansIt() throws IOException {
        load("ready");
        cluster.patch(SHOPS + "ready", "{\"spec\":{\"dashboard\":false}}");
        startOperator();

        assertThat(listDeletions()).containsExactly("ready-dashboard");
    }

    @Test
    void theStoredFinalizerKeepsTheResourceUntilItsLastBackupHasSucceeded() throws IOException {
        load("ready");
        cluster.delete(SHOPS + "ready");
        startOperator();
        assertThat(listCreations()).containsExactly("ready-last-backup");
        assertThat(actions).isEmpty();

        complete("ready-last-backup");

        assertThat(actions).containsExactly("unregister");
        assertThat(cluster.get(SHOPS + "ready")).isEmpty();
    }

    /** The rules of 0.2 did not record that a Job belongs to the cleanup, so it may have run before the deletion. */
    @Test
    void aCleanupThatWaitedTakesItsLastBackupOnceMoreAndEnds() throws IOException {
        start("closing");
        assertThat(listDeletions()).containsExactly("closing-last-backup");
        cluster.patch(
                JOBS + "closing-last-backup", "{\"metadata\":{\"finalizers\":null}}"); // as the garbage collector does
        edit("closing", "{\"hold\":false}");
        assertThat(actions).isEmpty();

        complete("closing-last-backup");

        assertThat(listCreations()).containsExactly("closing-last-backup");
        assertThat(actions).containsExactly("unregister");
        assertThat(cluster.get(SHOPS + "closing")).isEmpty();
    }

    private void start(String name, String... missing) throws IOException {
        load(name, missing);
        startOperator();
    }

    /** @param missing the children that somebody has deleted before the upgrade */
    private void load(String name, String... missing) throws IOException {
        cluster.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"shops\"}}");
        StoredFiles.put(cluster, StoredFiles.read("rules-of-0.2/shops-crd.yaml"));
        for (JsonObject object : StoredFiles.read("rules-of-0.2/shops.yaml")) {
            String found = Json.key(object).name();
            if (found.matches(name + "(-.*)?") && !List.of(missing).contains(found)) {
                stored.add(object);
            }
        }
        StoredFiles.put(cluster, stored.stream().map(JsonObject::deepCopy).toList());
    }

    private void startOperator() {
        cluster.operator(ports -> ShopOperator.create(actions::add).start(ports.environment()));
        sim.pass(SETTLING);
    }

    private void edit(String name, String spec) {
        cluster.patch(SHOPS + name, "{\"spec\":" + spec + "}");
        sim.pass(SETTLING);
    }

    private void complete(String job) {
        cluster.patch(JOBS + job + "/status", """
                {"status":{"active":0,"ready":0,"succeeded":1,"conditions":[{"type":"Complete","status":"True"}]}}""");
        sim.pass(SETTLING);
    }

    private JsonObject findStored(String name) {
        return stored.stream()
                .filter(object -> Json.key(object).name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String readPassword(String name) {
        return Json.text(cluster.get(CORE + "secrets/" + name + "-login").orElseThrow(), "data", "password");
    }

    private static String readHeader(JsonObject shop) {
        return Json.text(shop, "metadata", "annotations", "operatorlib.io/remembered");
    }

    private List<String> listRecords(String name) {
        return Json.object(cluster.get(SHOPS + name).orElseThrow(), "metadata", "annotations").keySet().stream()
                .map(key -> key.replace("remembered.operatorlib.io/", ""))
                .toList();
    }

    private List<String> listCreations() {
        return cluster.mutationsByOperator().stream()
                .filter(request -> request.made() && !request.resource().equals("events"))
                .map(request -> request.name())
                .toList();
    }

    private List<String> listDeletions() {
        return cluster.mutationsByOperator().stream()
                .filter(request -> request.changed() && request.verb().equals("delete"))
                .map(request -> request.name())
                .toList();
    }
}
