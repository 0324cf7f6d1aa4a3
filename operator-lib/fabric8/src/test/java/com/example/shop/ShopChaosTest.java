package com.example.shop;

import static com.example.shop.ShopOperator.SHOP;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

@Slow
class ShopChaosTest {
    // region chaos
    static SimCluster startCluster(Sim sim) {
        var billing = new Accounts();
        var cluster = SimCluster.running(sim, _ -> ShopOperator.operator(billing));
        SimulatedStorage.addTo(cluster);
        SimulatedWorkloads.addTo(cluster);
        return cluster;
    }

    @TestFactory
    Stream<DynamicTest> aShopFollowsItsCurrency() {
        var scenario = ChaosScenario.ofFixture("shop", ShopChaosTest::startCluster, cluster -> cluster)
                .given(SHOP, "a", new Shop.Spec("USD"))
                .edit("another currency", SHOP, "a", _ -> new Shop.Spec("EUR"))
                .withoutCheck("outages", "the billing system does not use SimPorts yet")
                .exempt("acceptedNames", "shops", "the CRD stays as JOSDK has generated it, and accepts any name")
                .eventually(
                        "the status shows it",
                        cluster -> cluster.get(SHOP, "a")
                                .filter(shop -> new Shop.Status(shop.spec().currency()).equals(shop.status()))
                                .isPresent());
        return Checks.tests(scenario);
    }
    // endregion
}
