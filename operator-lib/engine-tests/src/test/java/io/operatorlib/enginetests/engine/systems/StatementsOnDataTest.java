package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.operatorlib.Controller;
import io.operatorlib.Meta;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.InMemoryObjects;
import org.junit.jupiter.api.Test;

/** An author cannot forget to say whether external objects hold data, and what the deletion of a resource does to that data. */
class StatementsOnDataTest {
    private static final ExternalKind<Queue> QUEUE = ExternalKind.of("queue", Queue.class);

    private static ExternalSystem<Spec, Status> createSystem(ExternalKind<Queue> kind) {
        return ExternalSystem.withUniqueKeys(TENANT, "example.com/broker", Meta::name)
                .kind(Broker.USER, new InMemoryObjects<>())
                .kind(kind, new InMemoryObjects<>());
    }

    private static Operator build(ExternalSystem<Spec, Status> system) {
        return Operator.named("tenants")
                .controller(Controller.of(TENANT).manages(system).reconcile(_ -> Plan.withoutStatus()));
    }

    @Test
    void aKindWithoutAStatementIsRefusedWithBothChoices() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> build(createSystem(QUEUE).keptIf(_ -> true)))
                .withMessageContainingAll(
                        "the kind queue of example.com/broker",
                        "ExternalKind.of(\"queue\", Queue.class).holdsData()",
                        "ExternalKind.of(\"queue\", Queue.class).holdsNoData()");
    }

    @Test
    void aSystemWithDataAndWithoutAStatementIsRefusedWithBothChoices() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> build(createSystem(QUEUE.holdsData().withoutIds())))
                .withMessageContainingAll(
                        "the deletion of a Tenant", "keptIf(resource -> true)", "keptIf(resource -> false)");
    }

    @Test
    void aKindWithDataAndWithoutAStatementOnIdsIsRefusedWithBothChoices() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> build(createSystem(QUEUE.holdsData()).keptIf(_ -> true)))
                .withMessageContainingAll(
                        "the kind queue of example.com/broker",
                        ".holdsData().identifiedBy(Queue::id)",
                        ".holdsData().withoutIds()");
    }

    @Test
    void eitherChoiceIsAccepted() {
        assertThatNoException().isThrownBy(() -> {
            build(createSystem(QUEUE.holdsNoData()));
            build(createSystem(QUEUE.holdsData().identifiedBy(Queue::size)).keptIf(_ -> true));
            build(createSystem(QUEUE.holdsData().withoutIds()).keptIf(_ -> true));
            build(createSystem(QUEUE.holdsData().withoutIds()).keptIf(_ -> false));
        });
    }

    @Test
    void onlyAKindWithDataCanNameItsId() {
        assertThatIllegalStateException()
                .isThrownBy(() -> QUEUE.holdsNoData().identifiedBy(Queue::size))
                .withMessageContaining("call holdsData() first");
        assertThatIllegalStateException().isThrownBy(QUEUE::withoutIds).withMessageContaining("call holdsData() first");
    }
}
