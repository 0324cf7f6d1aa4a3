package com.example.database;

import static com.example.database.DatabaseOperator.DATABASE;

import com.example.database.DatabaseOperator.DatabaseSpec;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.LargeOnly;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@LargeOnly
class DatabaseChaosTest {

    record World(SimCluster cluster, Set<String> databases) {
        static World in(Sim sim) {
            var databases = new TreeSet<String>();
            var cluster =
                    SimCluster.running(sim, ports -> DatabaseOperator.operator(new SimulatedServer(databases, ports)));
            SimulatedWorkloads.addTo(cluster);
            return new World(cluster, databases);
        }
    }

    record SimulatedServer(Set<String> databases, SimPorts ports) implements DatabaseOperator.Server {
        @Override
        public void provision(String database, String password, Duration timeout) {
            var unused = ports.effect("provision " + database, () -> databases.add(database), SimulatedServer::noReply);
        }

        @Override
        public void drop(String database, Duration timeout) {
            var unused = ports.effect("drop " + database, () -> databases.remove(database), SimulatedServer::noReply);
        }

        private static RuntimeException noReply() {
            return new UncheckedIOException(new IOException("no reply"));
        }
    }

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofFixture("database", World::in, World::cluster)
                .given(DATABASE, "shop", new DatabaseSpec("s3://backups", true))
                .edit("move the backups", DATABASE, "shop", spec -> new DatabaseSpec("s3://archive", true))
                .eventually(
                        "the database exists while its resource does",
                        world -> world.cluster().get(DATABASE, "shop").isPresent()
                                == world.databases().contains("default_shop"));
        return Checks.V0_4.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
