package io.operatorlib.enginetests.engine.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link ControllerOptions#readyDespite}, for a plan with two independent ConfigMaps. */
class ReadyDespiteFailureTest {
    @ParameterizedTest
    @CsvSource({"dashboard, True Serving", "page, Unknown NotReconciled", "dashboard|page, Unknown NotReconciled"})
    void aResourceIsReadyOnlyIfNothingButTheHarmlessStepFails(String refused, String ready) {
        assertThat(readyWithout(refused, failed -> failed.concerns("ConfigMap", "dashboard")))
                .isEqualTo(ready);
    }

    @Test
    void aTestThatThrowsHidesNoFailure() {
        assertThat(readyWithout("dashboard", _ -> {
                    throw new IllegalStateException("a bug");
                }))
                .isEqualTo("Unknown NotReconciled");
    }

    private static String readyWithout(String refused, Predicate<Outcome.Failed> harmless) {
        var controller = Controller.of(World.GREETING).owns(V1ConfigMap.class).reconcile(seen -> {
            var plan = Plan.of(new GreetingStatus(1)).condition(Condition.ready(true, "Serving", "it serves"));
            for (String name : List.of("dashboard", "page")) {
                plan = plan.independently(
                        Plan.<GreetingStatus>withoutStatus().apply(new V1ConfigMap().metadata(seen.ownedMeta(name))));
            }
            return plan;
        });
        try (var world = new World()) {
            world.start(Operator.named("greeter")
                    .controller(controller)
                    .options(ControllerOptions.of(World.GREETING).readyDespite(harmless))
                    .options(ControllerOptions.of(World.GREETING).expectsFailedPolls()));
            world.sim.begin(new ApiFault.Refuse(
                    request -> request.path().matches(".*/configmaps/(" + refused + ")"),
                    403,
                    "Forbidden",
                    Duration.ZERO));
            world.greet("hello", "a");
            world.sim.pass(World.SOON);

            assertThat(world.condition("hello", "Reconciled")).isEqualTo("False Forbidden");
            return world.condition("hello", "Ready");
        }
    }
}
