package com.example.queue;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Rule;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A Queue for {@code kubectl scale}: the schema guards the scaled field, and the webhook the rest. */
class ScaledQueueTest {
    record Spec(
            @Rule(value = "self >= oldSelf", message = "cannot shrink")
            int partitions,

            String topic) {}

    record Status(int partitions) {}

    private static final Kind<Spec, Status> SCALED = Kind.of("example.com", "v1", "Queue", Spec.class, Status.class);
    private static final String SCALE = "/apis/example.com/v1/namespaces/default/queues/orders/scale";

    private static Operator operator() {
        var webhook = AdmissionWebhook.of(SCALED)
                .validates(
                        request -> Verdict.allow().denyIf(request.spec().topic().isBlank(), "spec.topic", "is blank"))
                .exceptScale();
        return Operator.named("queue-operator")
                .crd(Crd.hub(SCALED).scale(".spec.partitions", ".status.partitions"))
                .webhookServer(ConversionServer.behindService("queue-operator"))
                .admission(webhook);
    }

    @Test
    void theSchemaRefusesAScaleDownThatNoWebhookSees() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> operator());
            sim.pass(Duration.ofMinutes(1));
            cluster.create(SCALED, "orders", new Spec(3, "events"));

            cluster.patch(SCALE, "{\"spec\": {\"replicas\": 4}}");

            assertThatThrownBy(() -> cluster.patch(SCALE, "{\"spec\": {\"replicas\": 3}}"))
                    .hasMessageContaining("cannot shrink");
            assertThatThrownBy(() -> cluster.create(SCALED, "other", new Spec(3, " ")))
                    .hasMessageContaining("is blank");
        }
    }
}
