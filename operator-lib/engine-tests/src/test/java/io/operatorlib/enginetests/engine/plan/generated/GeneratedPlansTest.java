package io.operatorlib.enginetests.engine.plan.generated;

import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** Generated plans against direct server-side applies, on the API server for tests. */
@LargeOnly
@Sampled
class GeneratedPlansTest {
    @Test
    void aPlanLeadsToWhatADirectApplyGives() {
        PlanTrial.simulated(PlanTrial.seeds(Samples.size("operatorlib.plans.sequences", 45, 200)))
                .assertNoDifference();
    }
}
