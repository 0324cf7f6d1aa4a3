package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.external.ExternalKind;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ObservedExternalObjectsTest {
    record Spec(int size) {}

    record Queue(int size) {}

    private static final Kind<Spec, Void> TENANT = Kind.of("example.com", "v1", "Tenant", Spec.class, Void.class);
    private static final ExternalKind<Queue> QUEUE = ExternalKind.of("queue", Queue.class);

    private final Observed.Builder<Spec, Void> tenant = Observed.of(TENANT, "default", "a", new Spec(1));

    @Test
    void aKindFindsOnlyTheSuppliedObjects() {
        var seen = tenant.externalObjects(QUEUE, Map.of("orders", new Queue(3))).build();

        assertThat(QUEUE.find(seen, "orders")).contains(new Queue(3));
        assertThat(QUEUE.find(seen, "returns")).isEmpty();
    }

    @Test
    void aKindFindsNothingWhileItsListingFails() {
        var seen = tenant.externalState(Queue.class, ExternalState.unknown("refused"))
                .build();

        assertThat(QUEUE.find(seen, "orders")).isEmpty();
    }

    @Test
    void aKindThatIsNotSuppliedWithAResourceIsRefusedWithTheRightCalls() {
        var seen = Observed.of(TENANT, tenant.build().resource()).build();

        assertThatThrownBy(() -> QUEUE.find(seen, "orders"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("Queue", ".externalObjects(", ".manages(")
                .hasMessageNotContaining(".polls(");
    }

    @Test
    void anObjectThatIsSuppliedAsPolledStateIsRefusedWithTheRightCall() {
        var seen = tenant.externalState(Queue.class, ExternalState.known(new Queue(3)))
                .build();

        assertThatThrownBy(() -> QUEUE.find(seen, "orders"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(".externalObjects(");
    }
}
