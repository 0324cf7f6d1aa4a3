// region website-reconciler-test
package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.WebsiteOperator.WebsiteSpec;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Observed;
import io.operatorlib.testing.PlannedSteps;
import org.junit.jupiter.api.Test;

class WebsiteReconcilerTest {
    @Test
    void aNewWebsiteGetsAPageAWebServerAndAService() {
        var spec = new WebsiteSpec("Hello", "It works.");
        var seen = Observed.by(WebsiteOperator.operator(), WebsiteOperator.KIND, "default", "hello", spec)
                .build();

        var plan = WebsiteOperator.reconcile(seen);

        var planned = PlannedSteps.of(plan);
        assertEquals(1, planned.objects(V1ConfigMap.class).size());
        assertEquals(1, planned.objects(V1Deployment.class).size());
        assertEquals(1, planned.objects(V1Service.class).size());
        assertEquals("RollingOut", plan.conditions().getFirst().reason());
    }
}
// endregion
