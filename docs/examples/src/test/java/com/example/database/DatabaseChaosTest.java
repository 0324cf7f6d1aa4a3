package com.example.database;

import static com.example.database.DatabaseOperator.DATABASE;

import com.example.database.DatabaseOperator.DatabaseSpec;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.LargeOnly;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@LargeOnly
class DatabaseChaosTest {

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        // region external-scenario
        var scenario = ChaosScenario.ofFixture("database", World::in, World::cluster)
                .setup((_, world, _) -> SimulatedWorkloads.addTo(world.cluster()))
                .given("{apiVersion: v1, kind: Secret, metadata: {name: admin}, stringData: {user: postgres}}")
                .given(DATABASE, "shop", new DatabaseSpec("admin", null, 10, "s3://backups", true))
                .edit(
                        "more connections",
                        DATABASE,
                        "shop",
                        _ -> new DatabaseSpec("admin", null, 20, "s3://archive", true))
                .eventually(
                        "the database exists while its resource does",
                        world -> world.cluster().get(DATABASE, "shop").isPresent()
                                == world.catalogs().objects().containsKey("default_shop"));
        // endregion
        return Checks.tests(
                scenario.exempt("ignoredFields", "spec.backupUrl", "only the cleanup reads it"),
                Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
