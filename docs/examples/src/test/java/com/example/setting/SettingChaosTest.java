package com.example.setting;

import static com.example.setting.SettingOperator.SETTING;

import com.example.setting.SettingOperator.SettingSpec;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@Slow
class SettingChaosTest {
    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofOperator("setting", SettingOperator::operator)
                .setup((_, cluster, _) -> new EtcdModel().addTo(cluster))
                .given(SettingContract.POD.formatted("store"))
                .given(SETTING, "color", new SettingSpec("store", "etcd", "red"))
                .edit("another value", SETTING, "color", _ -> new SettingSpec("store", "etcd", "blue"))
                .eventually("the values are stored", cluster -> cluster.isReady(SETTING, "color"));
        return Checks.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(5));
    }
}
