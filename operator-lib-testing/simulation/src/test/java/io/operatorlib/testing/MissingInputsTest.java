package io.operatorlib.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Code that lacks the result of {@code reads} can only throw, which is no bug. */
class MissingInputsTest {
    record Spec(int size) {}

    record Status(int size) {}

    record Token(String name) {}

    record Put() implements ExternalAction {}

    private static final Kind<Spec, Status> TOPIC = Kind.of("example.com", "v1", "Topic", Spec.class, Status.class);

    /** Its poll and its action always throw. */
    private static Operator operator(SimPorts ports) {
        return Operator.named("topics")
                .crd(Crd.hub(TOPIC))
                .controller(Controller.of(TOPIC)
                        .reads(
                                V1Secret.class,
                                Token.class,
                                (_, secrets) -> secrets.apply("account")
                                        .map(_ -> new Token("account"))
                                        .orElseThrow())
                        .polls(Status.class, Duration.ofMinutes(1), _ -> {
                            throw new IllegalStateException("in the poll");
                        })
                        .handles(Put.class, (_, _, _) -> {
                            throw new IllegalStateException("in the action");
                        })
                        .reconcile(_ -> Plan.of(new Status(0)).run(new Put())));
    }

    @Test
    void anExceptionCountsAsEscapedOnlyWhileTheReadObjectIsKnown() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, MissingInputsTest::operator);
            cluster.create(TOPIC, "a", new Spec(1));
            sim.pass(Duration.ofMinutes(1));
            assertThat(sim.escaped()).as("without the Secret").isEmpty();

            var refusal = ApiFault.Refuse.tooManyRequests(Duration.ofSeconds(1));
            sim.begin(refusal);
            cluster.create("/api/v1/namespaces/default/secrets", "{\"metadata\": {\"name\": \"account\"}}");
            sim.pass(Duration.ofMinutes(2));
            assertThat(sim.escaped())
                    .as("while the API server refuses to show it")
                    .isEmpty();

            sim.end(refusal);
            sim.pass(Duration.ofMinutes(10));
            assertThat(sim.escaped().toString()).contains("in the poll", "in the action");
        }
    }
}
