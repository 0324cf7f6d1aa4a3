package io.operatorlib.enginetests.engine.systems;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.LargeOnly;

/** The system numbers its objects, so the IDs that the library records depend on what has happened in a run. No check may mind that. */
@LargeOnly
class IdentifiedChecksTest {
    record Spec(List<String> topics) {}

    record Status() {}

    record Topic(int partitions, int id) {}

    private static final Kind<Spec, Status> APP = Kind.of("broker.example.com", "v1", "App", Spec.class, Status.class);
    private static final ExternalKind<Topic> TOPIC = ExternalKind.of("topic", Topic.class)
            .comparing(Topic::partitions)
            .holdsData()
            .identifiedBy(Topic::id);

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var plan = Plan.of(new Status());
        for (String name : seen.spec().topics()) {
            plan = plan.apply(TOPIC, seen.meta().namespace() + "_" + seen.meta().name() + "_" + name, new Topic(3, 0));
        }
        return plan.prune(TOPIC).condition(Condition.ready(true, "Provisioned", ""));
    }

    private static SimCluster start(Sim sim) {
        var ids = new AtomicInteger();
        var topics = SimulatedKind.of(sim, TOPIC, new InMemoryObjects<>())
                .fillsIn(topic -> topic.id() == 0 ? new Topic(topic.partitions(), ids.incrementAndGet()) : topic);
        return SimCluster.running(
                sim,
                ports -> Operator.named("apps")
                        .crd(Crd.hub(APP))
                        .controller(Controller.of(APP)
                                .manages(ExternalSystem.withUniqueKeys(
                                                APP, "example.com/broker", meta -> "east/" + meta.key())
                                        .kind(TOPIC, topics.client(ports))
                                        .keptIf(_ -> false))
                                .reconcile(IdentifiedChecksTest::reconcile)));
    }

    @TestFactory
    Stream<DynamicTest> aCorrectOperatorNeedsNoDeclaration() {
        return Checks.tests(ChaosScenario.ofFixture("topics", IdentifiedChecksTest::start, cluster -> cluster)
                .given(APP, "a", new Spec(List.of("orders")))
                .edit("another topic", APP, "a", _ -> new Spec(List.of("users")))
                .edit("the first one returns", APP, "a", _ -> new Spec(List.of("orders")))
                .eventually("the App is ready", cluster -> cluster.isReady(APP, "a")));
    }
}
