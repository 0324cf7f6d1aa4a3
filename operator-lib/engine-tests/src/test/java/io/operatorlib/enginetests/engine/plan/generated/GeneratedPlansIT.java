package io.operatorlib.enginetests.engine.plan.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.RunningOperator;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import testsupport.Await;
import testsupport.Programs;
import testsupport.Slow;

/** Generated plans against direct server-side applies, on a real API server and on the one for tests. */
@Slow
class GeneratedPlansIT {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Duration LOOK = Duration.ofMillis(20);

    /** Seeds beyond the sample that have found a fault: an ExternalName Service whose watch event differs from the reply. */
    private static final long[] FOUND_SOMETHING = {1142};

    private final Scheduler scheduler = new RealScheduler();

    @Test
    void aPlanLeadsToWhatADirectApplyGivesAndBothServersAgree() throws Exception {
        List<Long> seeds = PlanTrial.seeds(Integer.getInteger("operatorlib.plans.sequences", 150), FOUND_SOMETHING);
        PlanTrial real;
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            real = new PlanTrial(server.api(), this::await);
            RunningOperator operator = real.start(server.api(), scheduler);
            try {
                assertThat(await(operator::ready)).isTrue();
                real.run(seeds);
            } finally {
                var _ = operator.stop(Duration.ofSeconds(10));
            }
        }
        real.assertNoDifference();

        PlanTrial simulated = PlanTrial.simulated(seeds);
        real.states.forEach((position, child) -> {
            JsonObject ours = simulated.states.getOrDefault(position, child);
            if (!child.equals(ours)
                    && simulated.differences.stream()
                            .noneMatch(other -> other.startsWith("seed " + position.seed() + " "))) {
                simulated.differences.add(
                        Sequence.of(position.seed()) + ", step " + position.step() + ": the server for tests has "
                                + Json.diff(child, ours) + " instead of " + Json.diff(ours, child));
            }
        });
        simulated.assertNoDifference();
        assertThat(simulated.states).hasSameSizeAs(real.states).hasSize(seeds.size() * Sequence.STEPS);
    }

    private boolean await(BooleanSupplier holds) {
        return Await.within(DEADLINE).every(LOOK).reached(holds);
    }
}
