package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Cloud.APP;
import static io.operatorlib.enginetests.engine.systems.Cloud.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.engine.systems.Cloud.Database;
import io.operatorlib.enginetests.engine.systems.Cloud.Spec;
import io.operatorlib.external.Comparison;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The author's comparison decides whether a listed object is as wanted, needs time, or needs an update. */
class ComparedObjectsTest {
    private static final ExternalKind<Database> COMPARED = DATABASE.comparedBy(Cloud::compare);
    private static final String NAME = "default_a_orders";

    private final Sim sim = Sim.seeded(1);

    @AfterEach
    void close() {
        sim.close();
    }

    private Cloud create(ExternalKind<Database> kind, boolean withPassword) {
        var cloud = Cloud.in(sim, kind, withPassword);
        cloud.cluster().create(APP, "a", new Spec(List.of("orders"), 1, null));
        awaitStatus(cloud, "waiting until");
        return cloud;
    }

    private void awaitStatus(Cloud cloud, String text) {
        sim.eventually(Duration.ofMinutes(2), text, () -> cloud.status().contains(text));
    }

    private void awaitReady(Cloud cloud) {
        sim.eventually(Duration.ofMinutes(5), "ready", () -> cloud.cluster().isReady(APP, "a"));
    }

    private static void resize(Cloud cloud) {
        cloud.cluster().edit(APP, "a", spec -> new Spec(spec.names(), 2, spec.window()));
    }

    @Test
    void anObjectThatIsBeingCreatedIsNotReadyAndGetsNeitherAnUpdateNorAPassword() {
        Cloud cloud = create(COMPARED, /* withPassword= */ true);
        awaitStatus(cloud, "waiting until the database " + NAME + " is usable: busy");

        resize(cloud);
        sim.pass(Duration.ofSeconds(10));
        assertThat(cloud.cluster().isReady(APP, "a")).isFalse();
        assertThat(cloud.writes()).containsExactly("create");

        awaitReady(cloud);
        assertThat(cloud.writes()).containsExactly("create", "set the password of", "update");
        assertThat(cloud.databases().objects().get(NAME).size()).isEqualTo(2);
    }

    @Test
    void aDefaultOfTheSystemCausesNoUpdateAndAChosenValueDoes() {
        Cloud cloud = create(COMPARED, /* withPassword= */ false);
        awaitReady(cloud);
        sim.quiet(Duration.ofMinutes(10));
        assertThat(cloud.writes()).containsExactly("create");

        cloud.cluster().edit(APP, "a", spec -> new Spec(spec.names(), 1, "monday"));
        awaitStatus(cloud, "shows its update: window");
        awaitReady(cloud);

        assertThat(cloud.databases().objects().get(NAME).window()).isEqualTo("monday");
    }

    @Test
    void anUnusableObjectStillGetsTheUpdateThatAnEarlierRuleAsksFor() {
        Cloud cloud = create(COMPARED, /* withPassword= */ false);
        awaitReady(cloud);
        cloud.databases().objects().put(NAME, new Database(1, "sunday", "storage-full", ""));
        awaitStatus(cloud, "is usable: storage-full");

        resize(cloud);

        awaitReady(cloud);
    }

    @Test
    void anUnusableObjectGetsItsUpdateBeforeANewPassword() {
        Cloud cloud = create(COMPARED, /* withPassword= */ true);
        awaitReady(cloud);
        cloud.databases().objects().put(NAME, new Database(1, "sunday", "storage-full", ""));
        awaitStatus(cloud, "is usable: storage-full");
        cloud.cluster()
                .patch("/api/v1/namespaces/default/secrets/a-login", "{\"stringData\":{\"password\":\"second\"}}");

        resize(cloud);

        awaitReady(cloud);
        assertThat(cloud.writes()).containsExactly("create", "set the password of", "update", "set the password of");
    }

    @Test
    void aLostObjectThatIsRestoredGetsThePasswordAgain() {
        Cloud cloud = create(COMPARED.holdsData().withoutIds(), /* withPassword= */ true);
        awaitReady(cloud);
        Database backup = cloud.databases().objects().remove(NAME);
        awaitStatus(cloud, "ObjectLost");

        cloud.databases().objects().put(NAME, backup);

        awaitReady(cloud);
        assertThat(cloud.writes()).containsExactly("create", "set the password of", "set the password of");
    }

    @Test
    void eachOfSeveralRestoredObjectsGetsThePasswordAgain() {
        Cloud cloud = create(COMPARED.holdsData().withoutIds(), /* withPassword= */ true);
        cloud.cluster().edit(Cloud.APP, "a", _ -> new Cloud.Spec(List.of("orders", "stock"), 1, null));
        awaitReady(cloud);
        var backup = Map.copyOf(cloud.databases().objects());
        cloud.databases().objects().clear();
        awaitStatus(cloud, "ObjectLost");
        int earlier = cloud.writes().size();

        cloud.databases().objects().putAll(backup);
        awaitReady(cloud);

        assertThat(cloud.writes().stream().skip(earlier)).containsExactly("set the password of", "set the password of");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aComparedKindPrintsNoValues(boolean byFunction) {
        Cloud cloud = create(byFunction ? COMPARED : DATABASE.comparing(Database::size), /* withPassword= */ false);
        sim.pass(Duration.ofMinutes(2));

        resize(cloud);
        awaitStatus(cloud, "shows its update");

        assertThat(cloud.status()).doesNotContain(Cloud.TOKEN, "sunday");
    }

    @Test
    void theDefaultComparisonNamesTheComponentsThatDifferAndNotTheirValues() {
        Cloud cloud = create(DATABASE, /* withPassword= */ false);

        awaitStatus(cloud, "shows its update: window, state, token");

        assertThat(cloud.status()).doesNotContain(Cloud.TOKEN, "sunday");
    }

    @Test
    void anObjectThatVanishesBeforeItWasUsableIsCreatedAgain() {
        Cloud cloud = create(COMPARED.holdsData().withoutIds(), /* withPassword= */ false);
        awaitStatus(cloud, "is usable: busy");

        cloud.databases().objects().clear();

        awaitReady(cloud);
    }

    @Test
    void anObjectThatVanishesDuringAnUpdateIsLost() {
        Cloud cloud = create(COMPARED.holdsData().withoutIds(), /* withPassword= */ false);
        awaitReady(cloud);
        resize(cloud);
        awaitStatus(cloud, "is usable: busy");

        cloud.databases().objects().clear();

        awaitStatus(cloud, "ObjectLost");
    }

    @Test
    void theFirstRuleThatAppliesDecides() {
        assertThat(Comparison.asWanted().waitIf(false, "a").updateIf(true, "b").waitIf(true, "c"))
                .isEqualTo(Comparison.asWanted().updateIf(true, "b"))
                .isNotEqualTo(Comparison.asWanted().waitIf(true, "b"))
                .hasToString("update: b");
    }
}
