package com.example.broker;

import static com.example.broker.BrokerOperator.BROKER;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.broker.BrokerOperator.BrokerSpec;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Topics inside a Broker, which publishes its address in its status, and lists no ID of a topic. */
class HostedTopicsTest {
    record TopicSpec(String broker, int partitions) {}

    record TopicStatus() {}

    record Settings(int partitions) {}

    private static final Kind<TopicSpec, TopicStatus> TOPIC =
            Kind.of("example.com", "v1", "Topic", TopicSpec.class, TopicStatus.class);
    private static final ExternalKind<Settings> SETTINGS =
            ExternalKind.of("topic", Settings.class).holdsData().withoutIds();

    /** The map stands for the brokers, and has each topic under its URL. */
    record Topics(Map<String, Settings> brokers) implements ExternalClient<Settings> {
        private static String locate(ExternalCall call) {
            String address = requireNonNull(call.host(BROKER).status()).address();
            return "amqp://" + address + "/" + call.meta().name();
        }

        @Override
        public Map<String, Settings> list(ExternalCall call) {
            Settings found = brokers.get(locate(call));
            return found == null ? Map.of() : Map.of(call.meta().name(), found);
        }

        @Override
        public void create(ExternalCall call, String name, Settings wanted) {
            update(call, name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Settings wanted) {
            brokers.put(locate(call), wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            brokers.remove(locate(call));
        }
    }

    private static Operator operator(Topics client) {
        var topics = ExternalSystem.withUniqueKeys(TOPIC, "example.com/topics", topic -> topic.name())
                .hostedBy(BROKER, topic -> topic.spec().broker(), "example.com/broker")
                .kind(SETTINGS, client)
                .keptIf(_ -> true);
        var controller = Controller.of(TOPIC)
                .manages(topics)
                .reconcile(seen -> Plan.of(new TopicStatus())
                        .apply(
                                SETTINGS,
                                seen.meta().name(),
                                new Settings(seen.spec().partitions())));
        return BrokerOperator.operator().crd(Crd.hub(TOPIC)).controller(controller);
    }

    @Test
    void aTopicIsCreatedAtTheAddressOfItsBrokerAndDoesNotReturnEmpty() {
        try (var sim = Sim.seeded(1)) {
            var brokers = new TreeMap<String, Settings>();
            var cluster = SimCluster.running(sim, _ -> operator(new Topics(brokers)));
            SimulatedWorkloads.addTo(cluster);
            sim.pass(Duration.ofMinutes(1));
            cluster.create("/api/v1/namespaces/default/secrets", """
                    {"metadata": {"name": "login"}, "stringData": {"password": "secret"}}""");
            cluster.create(BROKER, "orders", new BrokerSpec("login", 1));
            cluster.create(TOPIC, "invoices", new TopicSpec("orders", 3));
            sim.pass(Duration.ofMinutes(5));
            assertThat(brokers).isEqualTo(Map.of("amqp://orders:5672/invoices", new Settings(3)));

            brokers.clear();
            sim.pass(Duration.ofMinutes(5));

            assertThat(brokers).isEmpty();
            assertThat(cluster.get("/apis/example.com/v1/namespaces/default/topics/invoices"))
                    .hasValueSatisfying(topic -> assertThat(topic.toString()).contains("ObjectLost"));
        }
    }
}
