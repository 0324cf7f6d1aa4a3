package com.example.shop;

import static com.example.shop.ShopOperator.SHOP;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;
import io.operatorlib.testing.cluster.SimulatedStorage;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import testsupport.Slow;

@Slow
class ShopChaosTest {
    // region chaos
    @ChaosTest(seeds = 1)
    void aShopFollowsItsCurrency(Chaos chaos) {
        var billing = new Accounts();

        chaos.play(ChaosScenario.ofOperator("shop", () -> ShopOperator.operator(billing))
                .setup((sim, cluster, choice) -> {
                    SimulatedStorage.addTo(cluster);
                    SimulatedWorkloads.addTo(cluster);
                })
                .given(SHOP, "a", new Shop.Spec("USD"))
                .edit("another currency", SHOP, "a", spec -> new Shop.Spec("EUR"))
                .eventually(
                        "the status shows it",
                        cluster -> cluster.get(SHOP, "a")
                                .filter(shop -> new Shop.Status(shop.spec().currency()).equals(shop.status()))
                                .isPresent()));
    }
    // endregion
}
