package com.example.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.CommandResult;
import io.operatorlib.PodCommand;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import testsupport.LargeOnly;

/** The contract in the simulation. */
@LargeOnly
class SettingOperatorTest extends SettingContract {
    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.running(sim, _ -> SettingOperator.operator());
    private final KubeApi admin = sim.client(cluster.server().as(Caller.ADMIN));
    private final EtcdModel etcd = new EtcdModel();

    @RegisterExtension // runs after the contract's own cleanup
    final AfterEachCallback end = _ -> sim.close();

    SettingOperatorTest() {
        SimulatedWorkloads.addTo(cluster);
        cluster.onExec(this::misbehave);
        cluster.onLog((_, _) -> "starting\nno space\n");
    }

    private Optional<CommandResult> misbehave(V1Pod pod, PodCommand command) {
        return switch (String.join(" ", command.arguments())) {
            case "etcdctl put fails" -> Optional.of(new CommandResult(3, "", command.input()));
            case "etcdctl put floods" -> Optional.of(new CommandResult(0, "x".repeat(100_000_000), ""));
            case "etcdctl put hangs" -> {
                etcd.keys(pod).put("started", "yes");
                yield Optional.empty();
            }
            default -> etcd.run(pod, command);
        };
    }

    @Override
    KubeApi admin() {
        return admin;
    }

    @Override
    void await(String what, BooleanSupplier condition) {
        for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
            assertThat(seconds).as(what).isLessThan(60);
            sim.pass(Duration.ofSeconds(1));
        }
    }
}
