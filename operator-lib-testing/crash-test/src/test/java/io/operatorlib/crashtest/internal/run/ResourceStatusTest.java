package io.operatorlib.crashtest.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.Snapshot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Checkout;

class ResourceStatusTest {

    @ParameterizedTest
    @CsvSource({
        "Gadget/a, true",
        "gadgets.example.com/default/*, true",
        "Gadget/b, false",
        "Gadget/other/a, false",
        "Gadget.example.org/a, false",
        "Pod/a, false",
        "Pod/*, false"
    })
    void onlyAWaitForTheFailedResourceItselfExcusesIt(String target, boolean excused) {
        Scenario scenario = new ScenarioReader(
                        Json.parse("{command: [sh], steps: [{apply: gadget-1.yaml}, {wait: '%s status.phase=Failed'}]}"
                                .formatted(target)),
                        Checkout.file("operator-lib-testing/crash-test/examples/tiny"),
                        System.getenv())
                .read();
        Snapshot failed = Snapshot.of(List.of(Json.parse("""
                {apiVersion: 'example.com/v1', kind: Gadget, metadata: {namespace: default, name: a},
                 status: {phase: Failed}}""")));
        var activity = new Activity(List.of(), List.of(), false, List.of(), List.of(), List.of(), "");
        var run = new RunResult(
                List.of(Snapshot.of(List.of()), failed), List.of(), "", true, false, 0, Duration.ZERO, activity);

        assertThat(ResourceStatus.unintendedFailure(scenario, run).isEmpty()).isEqualTo(excused);
    }
}
