package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ResourceQuota;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.internal.BlindSpot;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Slow;

/** What {@link Checks} leaves out by default, and that it says so. */
@LargeOnly
class DefaultSampleTest {
    private static final ChaosScenario<SimCluster> QUOTAS = ChaosScenario.ofOperator(
                    "quota", DefaultSampleTest::operator)
            .given(Topics.TOPIC, "a", new Topics.Spec(1))
            .edit("two", Topics.TOPIC, "a", _ -> new Topics.Spec(2))
            .edit("three", Topics.TOPIC, "a", _ -> new Topics.Spec(3))
            .edit("four", Topics.TOPIC, "a", _ -> new Topics.Spec(4));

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
        return Operator.named("quotas").crd(Crd.hub(Topics.TOPIC)).controller(controller);
    }

    private static String summarize(CheckName check, Chaos settings) {
        return ((CheckSuite.Applies) new CheckSuite<>(QUOTAS, settings).prepare(check))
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
        assertThat(summarize(CheckName.MISSED_EVENTS, Chaos.of(1)))
                .startsWith("60 faults")
                .endsWith("for all runs: mvn test -Dtest=DefaultSampleTest -Doperatorlib.sim.every=1");
    }

    @Slow
    @Test
    void aTestCanAskForAllMissedEvents() {
        String all = summarize(CheckName.MISSED_EVENTS, Chaos.of(1).every(1));

        int events = Integer.parseInt(all.replaceAll(".* at (\\d+) events", "$1"));
        int faults = events * BlindSpot.Way.values().length;
        assertThat(all).isEqualTo(faults + " faults at " + events + " events");
        assertThat(summarize(CheckName.MISSED_EVENTS, Chaos.of(1))).doesNotStartWith(all);
    }

    @Slow
    @Test
    void aTestCanAskForAllOvertakingEdits() {
        String all = summarize(CheckName.OVERTAKING_EDITS, Chaos.of(1).every(1));

        assertThat(all).startsWith(EditSchedules.overtaking(QUOTAS).size() + " ");
        assertThat(summarize(CheckName.OVERTAKING_EDITS, Chaos.of(1))).doesNotStartWith(all);
    }

    @Test
    void aWrittenKindWithoutValidationIsNamed() {
        assertThat(new CheckSuite<>(QUOTAS, Chaos.of(1)).listUnvalidated()).containsExactly("resourcequotas");
    }
}
