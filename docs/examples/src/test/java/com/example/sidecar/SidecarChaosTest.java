package com.example.sidecar;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

@Slow
class SidecarChaosTest {
    @TestFactory
    Stream<DynamicTest> itPassesAllChecks() {
        var scenario = ChaosScenario.ofOperator("sidecar", SidecarOperator::operator)
                .given(PodUser.SETTINGS)
                .given(PodUser.pod("name: web, " + PodUser.LABELLED))
                .withoutCheck("userActions", "the operator has no controller")
                .eventually(
                        "the pod has the sidecar",
                        cluster -> cluster.get("/api/v1/namespaces/default/pods/web")
                                .filter(PodUser::hasSidecar)
                                .isPresent());
        return Checks.tests(
                scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, 1)).every(25));
    }
}
