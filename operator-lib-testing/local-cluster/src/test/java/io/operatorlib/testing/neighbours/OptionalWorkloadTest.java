package io.operatorlib.testing.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosReport;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.UserAction;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

@LargeOnly
class OptionalWorkloadTest {
    private static ChaosReport startNoPods(String optional) {
        var scenario = Apps.withWorkloads(ChaosScenario.ofOperator(
                        "optional",
                        () -> Apps.operator(Controller.of(Apps.KIND)
                                        .owns(V1Deployment.class)
                                        .reconcile(seen -> Apps.reported(seen)
                                                .apply(Apps.deployment(seen, Apps.template(seen)))
                                                .condition(Condition.ready(true, "Serving", ""))))
                                .options(ControllerOptions.of(Apps.KIND)
                                        .readyDespite(failed -> failed.concerns("Deployment", optional)))))
                .given(Apps.MANIFEST);
        for (UserAction other : EnumSet.complementOf(EnumSet.of(UserAction.PODS_NEVER_START))) {
            scenario = scenario.withoutUserAction(other, "not the subject");
        }
        return Chaos.of(1).userActions(scenario);
    }

    @Test
    void aResourceMayBeReadyWithoutThePodsOfTheWorkloadThatReadyDespiteNames() {
        assertThat(startNoPods("web").times()).containsKey("PODS_NEVER_START");
        assertThatThrownBy(() -> startNoPods("dashboard")).hasMessageContaining("has Ready=True, although");
    }
}
