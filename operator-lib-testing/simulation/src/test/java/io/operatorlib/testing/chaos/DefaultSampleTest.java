package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ResourceQuota;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** What {@link Checks#V0_5} leaves out by default, and that it says so. */
@LargeOnly
class DefaultSampleTest {
    private static final ChaosScenario<SimCluster> QUOTAS = ChaosScenario.ofOperator(
                    "quota", DefaultSampleTest::operator)
            .given(Topics.TOPIC, "a", new Topics.Spec(1))
            .edit("two", Topics.TOPIC, "a", spec -> new Topics.Spec(2))
            .edit("three", Topics.TOPIC, "a", spec -> new Topics.Spec(3))
            .edit("four", Topics.TOPIC, "a", spec -> new Topics.Spec(4));

    private static Operator operator() {
        var controller = Controller.of(Topics.TOPIC)
                .owns(V1ResourceQuota.class)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> {
                    var labels = Map.of("size", String.valueOf(seen.spec().size()));
                    return Plan.of(new Topics.Status(true))
                            .apply(new V1ResourceQuota()
                                    .metadata(seen.childMeta("quota").labels(labels)))
                            .apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("client").labels(labels)));
                });
        return Operator.named("quotas")
                .crd(Crd.hub(Topics.TOPIC))
                .controller(controller);
    }

    private static String summarize(CheckName check, Chaos settings, CheckSet set) {
        return ((CheckSuite.Applies) new CheckSuite<>(QUOTAS, settings, set).prepare(check))
                .test()
                .get();
    }

    @Test
    void theSmallestSampleHasEachOrderedPairOfEdits() {
        assertThat(EditSchedules.sample(QUOTAS, EditSchedules.overtaking(QUOTAS), 1))
                .map(schedule -> schedule.only(QUOTAS.editNames()).steps().stream()
                        .map(Schedule.Step::name)
                        .collect(Collectors.joining(" ")))
                .containsExactlyInAnyOrder(
                        "two three", "two four", "three two", "three four", "four two", "four three");
    }

    @Slow
    @Test
    void aSampleNamesTheCommandForAllRuns() {
        assertThat(summarize(CheckName.MISSED_EVENTS, Chaos.of(1), CheckSet.V0_5))
                .startsWith("60 faults")
                .endsWith("for all runs: mvn test -Dtest=DefaultSampleTest -Doperatorlib.sim.every=1");
    }

    @Slow
    @ParameterizedTest
    @EnumSource(names = {"MISSED_EVENTS", "OVERTAKING_EDITS"})
    void aTestCanAskForAllRuns(CheckName check) {
        String all = summarize(check, Chaos.of(1).every(1), CheckSet.V0_5);

        assertThat(all).isEqualTo(summarize(check, Chaos.of(1), CheckSet.V0_4));
        assertThat(summarize(check, Chaos.of(1), CheckSet.V0_5)).doesNotStartWith(all);
    }

    @Test
    void aWrittenKindWithoutValidationIsNamed() {
        assertThat(new CheckSuite<>(QUOTAS, Chaos.of(1), CheckSet.V0_5).listUnvalidated())
                .containsExactly("resourcequotas");
    }
}
