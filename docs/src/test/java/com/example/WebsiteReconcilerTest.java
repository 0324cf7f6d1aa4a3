// region website-reconciler-test
package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.WebsiteOperator.WebsiteSpec;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.Observed;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebsiteReconcilerTest {
    @Test
    void aNewWebsiteGetsAPageAWebServerAndAService() {
        var seen = Observed.of(WebsiteOperator.KIND, "default", "hello", new WebsiteSpec("Hello", "It works."))
                .owned(V1Deployment.class, List.of())
                .build();

        var plan = WebsiteOperator.reconcile(seen);

        assertEquals(3, plan.steps().size());
        assertEquals("RollingOut", plan.conditions().get(0).reason());
    }
}
// endregion
