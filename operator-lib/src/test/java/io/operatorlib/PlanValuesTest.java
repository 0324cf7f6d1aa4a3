package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Plans as values, and hashes of content. */
class PlanValuesTest {
    record Call(String name) implements ExternalAction {}

    @Test
    void aJoinedPlanHasTheStepsOfBothAndTheLaterReports() {
        var one = Plan.of("one")
                .run(new Call("a"))
                .event("Seen", "a")
                .requeueAfter(Duration.ofMinutes(1))
                .condition(Condition.ready(true, "One", ""))
                .condition(Condition.of("Kept", true, "One", ""));
        var other = Plan.<String>withoutStatus()
                .run(new Call("b"))
                .event("Seen", "a")
                .requeueAfter(Duration.ofSeconds(1))
                .condition(Condition.ready(false, "Other", ""));

        var joined = one.and(other);

        assertThat(joined.<String>withoutReports())
                .isEqualTo(Plan.withoutStatus()
                        .run(new Call("a"))
                        .run(new Call("b"))
                        .requeueAfter(Duration.ofSeconds(1)));
        assertThat(joined.status()).isEqualTo("one");
        assertThat(joined.events()).containsExactly(new Plan.Note(false, "Seen", "a"));
        assertThat(joined.conditions())
                .containsExactly(Condition.of("Kept", true, "One", ""), Condition.ready(false, "Other", ""));
        assertThat(one.and(Plan.of("two")).status()).isEqualTo("two");
        assertThat(other.and(one).requeueAfter()).contains(Duration.ofSeconds(1));
    }

    private static V1ConfigMap map(String name) {
        return new V1ConfigMap().metadata(new V1ObjectMeta().name(name));
    }

    private static V1Pod observedPod() {
        return new V1Pod().metadata(new V1ObjectMeta().name("a").uid("1"));
    }

    @Test
    void plansAreEqualOnlyIfTheirStepsAndReportsAre() {
        Supplier<Plan<String>> build = () -> Plan.of("one")
                .apply(map("a"))
                .independently(part -> part.run(new Call("a")).delete(observedPod()));
        Plan<String> plan = build.get();

        assertThat(plan).isEqualTo(build.get()).hasSameHashCodeAs(build.get());
        assertThat(List.of(
                        plan.and(Plan.of("two")),
                        plan.prune(),
                        plan.condition(Condition.ready(true, "One", "")),
                        plan.event("Seen", "a"),
                        plan.requeueAfter(Duration.ofSeconds(1))))
                .doesNotContain(plan);
        assertThat(plan.apply(map("b")).apply(map("c")))
                .isNotEqualTo(plan.apply(map("c")).apply(map("b")));
    }

    @Test
    void reportsAndTimersAreNoSteps() {
        var reports = Plan.of("one")
                .condition(Condition.ready(true, "One", ""))
                .event("Seen", "a")
                .requeueAfter(Duration.ofSeconds(1));

        assertThat(reports.hasSteps()).isFalse();
        assertThat(reports.independently(part -> part).hasSteps()).isFalse();
        assertThat(reports.prune().hasSteps()).isTrue();
    }

    @Test
    void appliedListsTheObjectsOfAClassAtAnyDepth() {
        var plan = Plan.of("one")
                .apply(map("a"))
                .apply(map("b"))
                .together()
                .independently(part -> part.apply(map("c")))
                .create(map("created"))
                .keep(map("kept"));

        assertThat(plan.applied(V1ConfigMap.class)).containsExactly(map("a"), map("b"), map("c"));
        assertThat(plan.applied(V1Service.class)).isEmpty();
    }

    @Test
    void deletesFindsEachKindOfDeletionButNoPruning() {
        Plan<String> empty = Plan.withoutStatus();

        assertThat(List.of(
                        empty.delete(observedPod()),
                        empty.delete(observedPod(), DeletionPropagation.FOREGROUND),
                        empty.independently(part -> part.deleteUnchanged(observedPod()))))
                .allMatch(plan -> plan.deletes(V1Pod.class))
                .noneMatch(plan -> plan.deletes(V1Service.class));
        assertThat(empty.prune(V1Pod.class).deletes(V1Pod.class)).isFalse();
    }

    @Test
    void aPlanWithoutReportsKeepsItsStepsAndItsTimer() {
        var work = Plan.<String>withoutStatus().apply(map("a")).requeueAfter(Duration.ofSeconds(1));
        var plan = work.and(Plan.of("one"))
                .condition(Condition.ready(true, "One", ""))
                .warningEvent("Seen", "a");

        assertThat(plan.<String>withoutReports()).isEqualTo(work);
    }

    /** Another value would roll out the pods of every operator that uses it. */
    @Test
    void theHashOfContentNeverChanges() {
        var map = new V1ConfigMap().putDataItem("b", "2").putDataItem("a", "1");
        assertThat(Resources.contentHash(map)).isEqualTo("f5439c09a6567f5fcebf073d96272762");
        assertThat(Resources.contentHash(
                        new V1Secret().putDataItem("a", new byte[] {'1'}).putStringDataItem("b", "2")))
                .isEqualTo("f5439c09a6567f5fcebf073d96272762");
        assertThat(Resources.contentHash(new V1ConfigMap().putDataItem("a", "1b2")))
                .isNotEqualTo("f5439c09a6567f5fcebf073d96272762");
        assertThatThrownBy(() -> Resources.contentHash(new V1Pod())).hasMessageContaining("V1Pod");
    }
}
