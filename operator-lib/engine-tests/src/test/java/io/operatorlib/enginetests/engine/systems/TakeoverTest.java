package io.operatorlib.enginetests.engine.systems;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The manual's recipe for a system without tags: the key is the resource's name, and the listing has the one object of that name. */
class TakeoverTest {
    record Spec(int partitions) {}

    record Status() {}

    /** The broker chooses the ID. */
    record Topic(int partitions, int id) {}

    private static final Kind<Spec, Status> RESOURCE =
            Kind.of("broker.example.com", "v1", "Topic", Spec.class, Status.class);
    private static final ExternalKind<Topic> TOPIC = ExternalKind.of("topic", Topic.class)
            .comparing(Topic::partitions)
            .holdsData()
            .withoutIds();

    private record Topics(Map<String, Topic> all) implements ExternalClient<Topic> {
        @Override
        public Map<String, Topic> list(ExternalCall call) {
            return Map.copyOf(Maps.filterKeys(all, call.owner()::equals));
        }

        @Override
        public void create(ExternalCall call, String name, Topic wanted) {
            all.put(name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Topic wanted) {
            all.computeIfPresent(name, (_, found) -> new Topic(wanted.partitions(), found.id()));
        }

        @Override
        public void delete(ExternalCall call, String name) {
            all.remove(name);
        }
    }

    private static SimCluster start(Sim sim, Map<String, Topic> topics) {
        var simulated = SimulatedKind.of(sim, TOPIC, new Topics(topics));
        return SimCluster.running(sim, ports -> {
            var broker = ExternalSystem.withUniqueKeys(RESOURCE, "example.com/broker", Meta::name)
                    .keptIf(_ -> false)
                    .kind(TOPIC, simulated.client(ports));
            return Operator.named("topics")
                    .crd(Crd.hub(RESOURCE))
                    .controller(Controller.of(RESOURCE)
                            .manages(broker)
                            .reconcile(seen -> Plan.of(new Status())
                                    .apply(
                                            TOPIC,
                                            seen.meta().name(),
                                            new Topic(seen.spec().partitions(), 0))
                                    .condition(Condition.ready(true, "Exists", ""))));
        });
    }

    @Test
    void anExistingObjectKeepsItsIdAndIsProtectedLikeACreatedOne() {
        try (var sim = Sim.seeded(1)) {
            var topics = new TreeMap<>(Map.of("orders", new Topic(1, 7), "other", new Topic(1, 8)));
            SimCluster cluster = start(sim, topics);

            cluster.create(RESOURCE, "orders", new Spec(2));
            sim.eventually(Duration.ofMinutes(1), "ready", () -> cluster.isReady(RESOURCE, "orders"));
            assertThat(topics).isEqualTo(Map.of("orders", new Topic(2, 7), "other", new Topic(1, 8)));

            topics.remove("orders");
            sim.pass(Duration.ofMinutes(3));
            assertThat(topics).containsOnlyKeys("other");
            assertThat(cluster.isReady(RESOURCE, "orders")).isFalse();
        }
    }
}
