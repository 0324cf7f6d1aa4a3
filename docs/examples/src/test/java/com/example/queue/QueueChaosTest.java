package com.example.queue;

import static com.example.queue.QueueOperator.QUEUE;

import com.example.queue.QueueOperator.QueueSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Operator;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

/** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
@Slow
class QueueChaosTest {

    private static Operator operator(SimPorts ports) {
        return QueueOperator.withAdmission(QueueOperator.operator(() -> ports.effect(
                "issue a token", () -> "token", () -> new UncheckedIOException(new IOException("no reply")))));
    }

    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofFixture(
                        "queue", sim -> SimCluster.running(sim, QueueChaosTest::operator), cluster -> cluster)
                .given(QUEUE, "orders", new QueueSpec(2, null))
                .edit("grow", QUEUE, "orders", spec -> new QueueSpec(3, spec.topic()))
                .exempt("ignoredFields", "spec.*", "only the webhooks of this example read the spec")
                .eventually(
                        "the token is stored",
                        cluster -> cluster.get(V1Secret.class, "orders-token").isPresent());
        return Checks.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
