package com.example.setting;

import static com.example.setting.SettingOperator.SETTING;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.setting.SettingOperator.SettingSpec;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import testsupport.Slow;

@Slow
class ProtocolInvariantTest {
    // region protocol-invariant
    record World(SimCluster cluster, List<String> verbs) {
        static World in(Sim sim, Supplier<Operator> operator) {
            var world = new World(SimCluster.running(sim, _ -> operator.get()), new ArrayList<>());
            var etcd = new EtcdModel();
            etcd.addTo(world.cluster);
            world.cluster.onExec((pod, command) -> {
                world.verbs.add(command.arguments().get(1));
                return etcd.run(pod, command);
            });
            return world;
        }
    }

    static ChaosScenario<World> scenario(Supplier<Operator> operator) {
        return ChaosScenario.ofFixture("setting", sim -> World.in(sim, operator), World::cluster)
                .invariant("a read precedes the first write", world -> world.verbs.indexOf("put") != 0);
    }
    // endregion

    private static void play(Supplier<Operator> operator) {
        Chaos.of(1)
                .faults(0)
                .play(scenario(operator)
                        .given(SettingContract.POD.formatted("store"))
                        .given(SETTING, "color", new SettingSpec("store", "etcd", "red"))
                        .eventually("the value is written", world -> world.verbs.contains("put")));
    }

    @Test
    void theOperatorKeepsTheProtocol() {
        play(SettingOperator::operator);
    }

    @Test
    void anOperatorThatWritesBlindlyFails() {
        var blind = Controller.of(SETTING)
                .handles(SettingOperator.Put.class, SettingOperator::put)
                .reconcile(_ -> Plan.of(new SettingOperator.SettingStatus(true))
                        .runOnce("put", "1", new SettingOperator.Put("color", 1)));

        assertThatThrownBy(() -> play(() -> Operator.named("blind")
                        .crd(Crd.hub(SETTING))
                        .options(ControllerOptions.of(SETTING).podClientMay("exec"))
                        .controller(blind)))
                .hasMessageContaining("invariant violated: a read precedes the first write");
    }
}
