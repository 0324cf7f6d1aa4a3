package com.example.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.queue.QueueOperator.QueueSpec;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.Schedulers;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QueueOperatorTest {
    private static final String ORDERS = "/apis/example.com/v1/namespaces/default/queues/orders";
    private static final String TOKEN = "/api/v1/namespaces/default/secrets/orders-token";

    // region unit
    @Test
    void partitionsCannotShrink() {
        var request = AdmissionRequest.of(new ResourceKey("shop", "orders"), new QueueSpec(2, "a"))
                .replacing(new QueueSpec(3, "a"));
        assertThat(QueueOperator.validate(request).denials()).containsKey("spec.partitions");
    }
    // endregion

    @Test
    void aQueueGetsItsDefaultsAndInASelectedNamespaceItsToken() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.server().admission(QueueOperator.ADMISSION);
            var operator = QueueOperator.forOneTeam(
                    QueueOperator.withSlowRetries(QueueOperator.withAdmission(QueueOperator.operator(() -> "t"))));
            cluster.operator(ports -> operator.start(ports.environment()));
            sim.pass(Duration.ofMinutes(1));
            var stored = cluster.apply(ORDERS, """
                    {"apiVersion": "example.com/v1", "kind": "Queue",
                     "metadata": {"name": "orders"}, "spec": {"partitions": 3}}""");
            assertThat(stored.get("spec").toString()).contains("default.events");
            sim.pass(Duration.ofMinutes(1));
            assertThat(cluster.get(TOKEN)).isEmpty();
            cluster.patch(
                    "/api/v1/namespaces/default", "{\"metadata\": {\"labels\": {\"example.com/team\": \"web\"}}}");
            sim.eventually(
                    Duration.ofMinutes(1),
                    "the token is stored",
                    () -> cluster.get(TOKEN).isPresent());
        }
    }

    @Test
    @Timeout(120)
    void eventsAreTakenUntilTheOperatorStops() throws InterruptedException {
        var notifications = new SynchronousQueue<ResourceKey>();
        var running = QueueOperator.withEvents(QueueOperator.operator(() -> "t"), notifications)
                .withoutHttpServer()
                .serve(OperatorEnvironment.of(
                        ApiServer.create(Schedulers.system()).as(Caller.ADMIN)));
        try {
            notifications.put(new ResourceKey("default", "orders"));
            assertThat(QueueOperator.onCallback(running, "default", "orders")).isEqualTo(202);
        } finally {
            assertThat(running.stop(Duration.ofMinutes(1))).isTrue();
        }
        assertThat(QueueOperator.onCallback(running, "default", "orders")).isEqualTo(503);
    }
}
