package com.example.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.Observed;
import io.operatorlib.testing.PlannedSteps;
import java.util.List;
import org.junit.jupiter.api.Test;

class CacheOperatorTest {
    @Test
    void theDeploymentFollowsTheSpec() {
        CacheSpec spec = ImmutableCacheSpec.builder()
                .servers(3)
                .memory(new Quantity("128Mi"))
                .storage(new CacheSpec.Storage.VolumeClaim("data"))
                .build();
        var seen = Observed.of(CacheOperator.KIND, "default", "sessions", spec)
                .owned(V1Deployment.class, List.of())
                .build();

        var plan = CacheOperator.reconcile(seen);

        assertThat(plan.status())
                .isEqualTo(ImmutableCacheStatus.builder().ready(0).build());
        var deployment = PlannedSteps.of(plan).objects(V1Deployment.class).getFirst();
        assertThat(deployment.getSpec().getReplicas()).isEqualTo(3);
        assertThat(deployment.getSpec().getTemplate().getSpec().getVolumes())
                .extracting(volume -> volume.getPersistentVolumeClaim().getClaimName())
                .containsExactly("data");
    }
}
