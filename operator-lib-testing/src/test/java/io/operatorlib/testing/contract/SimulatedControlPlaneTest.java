package io.operatorlib.testing.contract;

import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The simulation keeps the contracts of a control plane. */
class SimulatedControlPlaneTest implements EscalationContract, NamespaceDeletionContract {
    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @BeforeEach
    void start() {
        cluster.collectGarbage();
    }

    @AfterEach
    void stop() {
        sim.close();
    }

    @Override
    public KubeApi admin() {
        return sim.client(cluster.server().as(Caller.ADMIN));
    }

    @Override
    public KubeApi connect(String token) {
        return sim.client(cluster.server().as(cluster.server().caller(token).orElseThrow()));
    }

    @Override
    public void pause(Duration time) {
        sim.pass(time);
    }
}
