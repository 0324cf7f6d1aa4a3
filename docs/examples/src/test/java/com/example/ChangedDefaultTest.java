package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The manual's example of a default that differs between new and running resources. */
class ChangedDefaultTest {
    record StoreSpec(@Nullable Integer replicas) {}

    record StoreStatus() {}

    private static final Kind<StoreSpec, StoreStatus> STORE =
            Kind.of("example.com", "v1", "Store", StoreSpec.class, StoreStatus.class);

    private static final V1StatefulSet ONE_REPLICA = new V1StatefulSet()
            .metadata(new V1ObjectMeta().namespace("default").name("orders"))
            .spec(new V1StatefulSetSpec().replicas(1));

    // region fill-in
    static Observed<StoreSpec, StoreStatus> fillIn(Observed<StoreSpec, StoreStatus> seen) {
        if (seen.spec().replicas() != null) {
            return seen;
        }
        var running = seen.owned(V1StatefulSet.class);
        int replicas = running.isEmpty() ? 3 : running.getFirst().getSpec().getReplicas();
        return seen.withSpec(new StoreSpec(replicas));
    }
    // endregion

    private static Observed<StoreSpec, StoreStatus> observe(@Nullable Integer replicas, List<V1StatefulSet> running) {
        return Observed.of(STORE, "default", "orders", new StoreSpec(replicas))
                .owned(V1StatefulSet.class, running)
                .build();
    }

    @Test
    void aNewStoreGetsTheNewDefault() {
        assertThat(fillIn(observe(null, List.of())).spec().replicas()).isEqualTo(3);
    }

    @Test
    void aRunningStoreKeepsItsReplicasAndTheRestOfTheObservation() {
        var seen = observe(null, List.of(ONE_REPLICA));

        var complete = fillIn(seen);

        assertThat(complete.spec().replicas()).isEqualTo(1);
        assertThat(complete.meta()).isEqualTo(seen.meta());
        assertThat(complete.owned(V1StatefulSet.class)).hasSize(1);
        assertThat(seen.spec().replicas()).isNull();
    }

    @Test
    void aStatedValueCounts() {
        assertThat(fillIn(observe(5, List.of(ONE_REPLICA))).spec().replicas()).isEqualTo(5);
    }
}
