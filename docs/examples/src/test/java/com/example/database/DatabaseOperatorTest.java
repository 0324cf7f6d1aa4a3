package com.example.database;

import static com.example.database.DatabaseOperator.CATALOG;
import static com.example.database.DatabaseOperator.DATABASE;
import static com.example.database.DatabaseOperator.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.database.DatabaseOperator.Catalog;
import com.example.database.DatabaseOperator.DatabaseSpec;
import com.example.database.DatabaseOperator.DatabaseStatus;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Observed;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.InMemoryObjects;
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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

@LargeOnly
class DatabaseOperatorTest {
    private static final String SHOP = "/apis/example.com/v1/namespaces/default/databases/shop";
    private static final String BACKUP = "/apis/batch/v1/namespaces/default/jobs/shop-last-backup";
    private static final String LOGIN = "/api/v1/namespaces/default/secrets/shop-login";
    private static final DatabaseSpec SPEC = new DatabaseSpec("admin", "ann", 10, "s3://backups", true);

    private final Sim sim = Sim.seeded(1);
    private final World world = World.in(sim);
    private final SimCluster cluster = world.cluster();

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    // region cleanup-test
    private static Observed.Builder<DatabaseSpec, DatabaseStatus> shop() {
        var login =
                new V1Secret().metadata(new V1ObjectMeta().name("shop-login").uid("1"));
        var operator = DatabaseOperator.operator(new InMemoryObjects<>(), new InMemoryObjects<>());
        return Observed.by(operator, DATABASE, "default", "shop", SPEC).owned(V1Secret.class, List.of(login));
    }

    @Test
    void theGroupIsPlannedBeforeItsMember() {
        var planned = PlannedSteps.of(DatabaseOperator.reconcile(shop().build()));

        assertThat(planned.objects(ROLE).keySet()).containsExactly("default_shop", "ann");
    }

    @Test
    void anExistingDatabaseKeepsItsSecretUntilTheBackupHasEnded() {
        var seen = shop().externalObjects(CATALOG, Map.of("default_shop", new Catalog("default_shop", true, 7)));

        var planned = PlannedSteps.of(DatabaseOperator.backUp(seen.deleting().build()));

        assertThat(planned.waitsFor()).containsExactly("shop-last-backup");
        assertThat(planned.deleted(V1Secret.class)).isEmpty();
    }
    // endregion

    @Test
    void aDatabaseThatWasNeverProvisionedLosesItsSecretWithoutABackup() {
        var planned = PlannedSteps.of(DatabaseOperator.backUp(shop().deleting().build()));

        assertThat(planned.objects(V1Job.class)).isEmpty();
        assertThat(planned.deleted(V1Secret.class)).containsExactly("shop-login");
    }

    @Test
    void aUnitTestPlansTheStatusAndTheBackupThatTheSimulationStores() {
        create(SPEC);
        var seen = shop().externalObjects(CATALOG, world.catalogs().objects());
        assertThat(DatabaseOperator.reconcile(seen.build()).status())
                .hasNoNullFieldsOrProperties()
                .isEqualTo(cluster.get(DATABASE, "shop").orElseThrow().status());

        delete("Background");
        sim.eventually(
                Duration.ofMinutes(1),
                "the backup has begun",
                () -> cluster.get(BACKUP).isPresent());

        V1Job stored = cluster.get(V1Job.class, "shop-last-backup").orElseThrow();
        V1Job planned = PlannedSteps.of(DatabaseOperator.backUp(seen.deleting().build()))
                .objects(V1Job.class)
                .get(0);
        assertThat(stored.getSpec().getTemplate().getSpec())
                .usingRecursiveComparison()
                .ignoringExpectedNullFields()
                .isEqualTo(planned.getSpec().getTemplate().getSpec());
        assertThat(cluster.get(LOGIN)).isPresent();
    }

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

        assertThat(world.roles().password("ann").orElseThrow())
                .isEqualTo(readPassword())
                .isNotEqualTo(first);
        assertThat(sim.effects())
                .filteredOn(effect -> effect.contains("set the password"))
                .hasSize(2);
        assertThat(SimCluster.holds(cluster.get(SHOP).orElseThrow(), "Ready")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Background", "Foreground"})
    void aDeletionEndsAfterTheLastBackup(String propagation) {
        create(SPEC);

        delete(propagation);

        awaitBackupOfExistingData();
        assertAllIsGone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Background", "Foreground"})
    void aDeletionBeforeReadinessEndsWithoutABackup(String propagation) {
        world.catalogs().objects().put("default_shop", new Catalog("somebody else", true, 1));
        create(SPEC);
        assertThat(SimCluster.holds(cluster.get(SHOP).orElseThrow(), "Ready")).isFalse();
        delete(propagation);
        settle();

        assertThat(cluster.made()).doesNotContainKey("jobs.batch");
        assertThat(world.catalogs().objects()).containsKey("default_shop");
        assertAllIsGone();
    }

    @Test
    void aFailedBackupKeepsTheDatabaseUntilTheSpecIsCorrected() throws IOException {
        create(new DatabaseSpec("admin", "ann", 10, "s3://typo", true));
        delete("Background");
        settle();
        assertThat(world.catalogs().objects()).containsKey("default_shop");
        String message = Json.objects(cluster.get(SHOP).orElseThrow(), "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals("Reconciled"))
                .map(condition -> Json.text(condition, "message"))
                .findFirst()
                .orElseThrow();

        cluster.edit(DATABASE, "shop", _ -> SPEC);

        awaitBackupOfExistingData();
        assertAllIsGone();
        assertThat(Files.readString(Path.of("../writing-operators/finalizers.md"))
                        .replace('\n', ' '))
                .withFailMessage("the page lacks: %s", message)
                .contains("```text " + message + " ```");
    }

    @Test
    void aDatabaseThatIsToStayLosesItsFinalizer() {
        create(SPEC);
        cluster.edit(DATABASE, "shop", spec -> new DatabaseSpec("admin", "ann", 10, spec.backupUrl(), false));
        settle();
        delete("Background");
        settle();

        assertThat(cluster.get(SHOP)).isEmpty();
        assertThat(world.catalogs().objects()).containsKey("default_shop");
        assertThat(world.roles().password("ann")).contains(readPassword());
    }

    private void create(DatabaseSpec spec) {
        SimulatedWorkloads.addTo(cluster, pod -> pod.toString().contains("typo"));
        cluster.create("/api/v1/namespaces/default/secrets", "{\"metadata\": {\"name\": \"admin\"}}");
        cluster.create(DATABASE, "shop", spec);
        settle();
    }

    private void delete(String propagation) {
        var request = ApiRequest.of(ApiRequest.Method.DELETE, SHOP)
                .withBody("application/json", "{\"propagationPolicy\": \"" + propagation + "\"}");
        try (var reply = cluster.server().as(Caller.ADMIN).send(request)) {
            assertThat(reply.ok()).isTrue();
        }
    }

    private void awaitBackupOfExistingData() {
        sim.eventually(
                Duration.ofMinutes(2),
                "the backup has succeeded",
                () -> cluster.get(BACKUP)
                        .filter(job -> SimCluster.holds(job, "Complete"))
                        .isPresent());
        assertThat(world.catalogs().objects()).containsKey("default_shop");
        assertThat(cluster.get(LOGIN)).isPresent();
        settle();
        assertThat(world.catalogs().objects()).isEmpty();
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
        assertThat(world.roles().objects()).isEmpty();
        assertThat(List.of(SHOP, BACKUP, LOGIN))
                .allSatisfy(path -> assertThat(cluster.get(path)).isEmpty());
    }
}
