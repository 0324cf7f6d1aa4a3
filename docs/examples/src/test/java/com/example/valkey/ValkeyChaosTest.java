package com.example.valkey;

import static com.example.valkey.ValkeyOperator.CLUSTER;
import static com.example.valkey.ValkeyOperator.USER;

import com.example.valkey.ValkeyOperator.ClusterSpec;
import com.example.valkey.ValkeyOperator.UserSpec;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class ValkeyChaosTest {
    // region valkey-scenario
    record World(SimCluster cluster, SimulatedValkey valkey) {
        static World in(Sim sim) {
            var valkey = new SimulatedValkey(sim);
            var cluster = SimCluster.running(
                    sim, ports -> ValkeyOperator.operator(ports.proxy(Valkey.class, valkey, "ring", "findAccount")));
            SimulatedWorkloads.addTo(cluster);
            SimulatedStorage.addTo(cluster);
            return new World(cluster, valkey);
        }

        boolean hasAllSlots() {
            var disks = valkey.members.disks("shop-valkey").values();
            return !valkey.hasBegun
                    || disks.stream().mapToInt(disk -> disk.slots).sum() == Ring.SLOTS;
        }
    }

    static ChaosScenario<World> scenario() {
        return ChaosScenario.ofFixture("valkey", World::in, World::cluster)
                .given(CLUSTER, "shop", new ClusterSpec(2, "valkey:1", "1Gi"))
                .given(USER, "cart", new UserSpec("shop", "cart:"))
                .edit("grow", CLUSTER, "shop", spec -> new ClusterSpec(3, spec.image(), spec.storage()))
                .edit("shrink", CLUSTER, "shop", spec -> new ClusterSpec(1, spec.image(), spec.storage()))
                .edit("upgrade", CLUSTER, "shop", spec -> new ClusterSpec(spec.size(), "valkey:2", spec.storage()))
                .invariant("no key is lost", World::hasAllSlots)
                .eventually("the cluster is ready", world -> world.cluster().isReady(CLUSTER, "shop"))
                .eventually("the user is ready", world -> world.cluster().isReady(USER, "cart"));
    }
    // endregion

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        return Checks.tests(scenario());
    }
}
