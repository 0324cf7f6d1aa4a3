package com.example.database;

import static com.example.database.DatabaseOperator.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.database.DatabaseOperator.DatabaseSpec;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Observed;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.PlannedSteps;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseOperatorTest {
    private static final String SHOP = "/apis/example.com/v1/namespaces/default/databases/shop";
    private static final String BACKUP = "/apis/batch/v1/namespaces/default/jobs/shop-last-backup";
    private static final String LOGIN = "/api/v1/namespaces/default/secrets/shop-login";
    private static final DatabaseSpec SPEC = new DatabaseSpec("s3://backups", true);

    private final Sim sim = Sim.seeded(1);
    private final FakeServer server = new FakeServer();
    private final SimCluster cluster = SimCluster.running(sim, ports -> DatabaseOperator.operator(server));

    /** Records its calls. A backup counts only if its Job has succeeded and its Secret still exists. */
    private final class FakeServer implements DatabaseOperator.Server {
        final List<String> passwords = new ArrayList<>();
        final List<String> drops = new ArrayList<>();
        boolean full;

        @Override
        public void provision(String database, String password, Duration timeout) throws IOException {
            if (full) {
                throw new IOException("too many databases");
            }
            passwords.add(password);
        }

        @Override
        public void drop(String database, Duration timeout) {
            boolean succeeded = cluster.get(BACKUP)
                    .filter(job -> SimCluster.holds(job, "Complete"))
                    .isPresent();
            drops.add(succeeded && cluster.get(LOGIN).isPresent() ? "after a backup" : "without a backup");
        }
    }

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    // region cleanup-test
    @Test
    void aDatabaseIsNotDroppedBeforeItsBackup() {
        var seen = Observed.of(DATABASE, "default", "shop", SPEC).remembered("provisioned", "a hash");

        var planned = PlannedSteps.of(DatabaseOperator.drop(seen.deleting().build()));

        assertThat(planned.waitsFor()).containsExactly("shop-last-backup");
        assertThat(planned.actions()).isEmpty();
    }

    @Test
    void aDatabaseThatWasNeverProvisionedLosesItsSecretWithoutABackup() {
        var login =
                new V1Secret().metadata(new V1ObjectMeta().name("shop-login").uid("1"));
        var seen = Observed.of(DATABASE, "default", "shop", SPEC).owned(V1Secret.class, List.of(login));

        var planned = PlannedSteps.of(DatabaseOperator.drop(seen.deleting().build()));

        assertThat(planned.objects(V1Job.class)).isEmpty();
        assertThat(planned.deleted(V1Secret.class)).containsExactly("shop-login");
    }
    // endregion

    @Test
    void theServerGetsEachPasswordOnce() {
        create(SPEC);
        String first = readPassword();
        for (String request : List.of("\"2031-01\"", "null")) {
            cluster.patch(SHOP, "{\"metadata\": {\"annotations\": {\"example.com/rotate\": " + request + "}}}");
            settle();
            sim.crash();
            settle();
        }

        assertThat(server.passwords).containsExactly(first, readPassword()).doesNotHaveDuplicates();
        assertThat(SimCluster.holds(cluster.get(SHOP).orElseThrow(), "Ready")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Background", "Foreground"})
    void aDeletionEndsAfterTheLastBackup(String propagation) {
        create(SPEC);
        delete(propagation);

        assertThat(server.drops).startsWith("after a backup");
        assertAllIsGone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Background", "Foreground"})
    void aDeletionBeforeReadinessEndsWithoutABackup(String propagation) {
        server.full = true;
        create(SPEC);
        assertThat(SimCluster.holds(cluster.get(SHOP).orElseThrow(), "Ready")).isFalse();
        delete(propagation);

        assertThat(server.drops).isEmpty();
        assertAllIsGone();
    }

    @Test
    void aFailedBackupKeepsTheDatabaseUntilTheSpecIsCorrected() throws IOException {
        create(new DatabaseSpec("s3://typo", true));
        delete("Background");
        assertThat(server.drops).isEmpty();
        String message = Json.objects(cluster.get(SHOP).orElseThrow(), "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals("Reconciled"))
                .map(condition -> Json.text(condition, "message"))
                .findFirst()
                .orElseThrow();

        cluster.edit(DATABASE, "shop", spec -> SPEC);
        settle();

        assertThat(server.drops).startsWith("after a backup");
        assertAllIsGone();
        assertThat(Files.readString(Path.of("writing-operators/finalizers.md")).replace('\n', ' '))
                .withFailMessage("the page lacks: %s", message)
                .contains("```text " + message + " ```");
    }

    @Test
    void aDatabaseThatIsToStayLosesItsFinalizer() {
        create(SPEC);
        cluster.edit(DATABASE, "shop", spec -> new DatabaseSpec(spec.backupUrl(), false));
        settle();
        delete("Background");

        assertThat(cluster.get(SHOP)).isEmpty();
        assertThat(server.drops).isEmpty();
        assertThat(server.passwords).containsExactly(readPassword());
    }

    private void create(DatabaseSpec spec) {
        SimulatedWorkloads.addTo(cluster, pod -> pod.toString().contains("typo"));
        cluster.create(DATABASE, "shop", spec);
        settle();
    }

    private void delete(String propagation) {
        var request = ApiRequest.of(ApiRequest.Method.DELETE, SHOP)
                .withBody("application/json", "{\"propagationPolicy\": \"" + propagation + "\"}");
        try (var reply = cluster.server().as(Caller.ADMIN).send(request)) {
            assertThat(reply.ok()).isTrue();
        }
        settle();
    }

    private void settle() {
        sim.pass(Duration.ofMinutes(2));
    }

    private String readPassword() {
        var data =
                cluster.get(V1Secret.class, "shop-login").map(V1Secret::getData).orElseThrow();
        return new String(data.get("password"), StandardCharsets.UTF_8);
    }

    private void assertAllIsGone() {
        assertThat(List.of(SHOP, BACKUP, LOGIN))
                .allSatisfy(path -> assertThat(cluster.get(path)).isEmpty());
    }
}
