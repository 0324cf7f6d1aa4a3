package io.operatorlib.testing.chaos;

import static io.operatorlib.testing.chaos.Shops.child;
import static io.operatorlib.testing.chaos.Shops.failureOf;
import static io.operatorlib.testing.chaos.Shops.themed;
import static io.operatorlib.testing.chaos.Shops.withPage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Shops.Spec;
import io.operatorlib.testing.chaos.Shops.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/** Operators with bugs that need no fault, only edits; and their repaired twins. */
@LargeOnly
class EditBugsTest {
    private static final int SEEDS = 2;
    private static final int MOST_SEEDS = 60;

    interface Body {
        Plan<Status> reconcile(Observed<Spec, Status> seen, boolean repaired);
    }

    /** @param report what the failure must say about the object */
    record Bug(String name, String report, Body body) {
        ChaosScenario<SimCluster> scenario(boolean repaired) {
            return Shops.scenario(name, seen -> body.reconcile(seen, repaired));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Bug> afterAnyEdit() {
        var bugs = List.of(
                new Bug("keeps a disabled object", "unexpected: default/books-cache", (seen, repaired) -> {
                    var plan = withPage(seen, Status.NONE);
                    return seen.spec().cache()
                            ? plan.apply(themed(seen, "cache"))
                            : child(seen, "cache")
                                    .filter(_ -> repaired)
                                    .map(plan::delete)
                                    .orElse(plan);
                }),
                new Bug(
                        "never removes a key",
                        "books-styles: data.plain is \"on\" instead of unset",
                        (seen, repaired) -> {
                            var data = new TreeMap<>(Map.of(seen.spec().theme(), "on"));
                            child(seen, "styles")
                                    .filter(_ -> !repaired)
                                    .map(V1ConfigMap::getData)
                                    .ifPresent(data::putAll);
                            return withPage(seen, Status.NONE)
                                    .apply(themed(seen, "styles").data(data));
                        }),
                new Bug("reads a field at creation only", "books-mail: data.theme is \"plain\"", (seen, repaired) -> {
                    var plan = withPage(seen, Status.NONE);
                    return (repaired || child(seen, "mail").isEmpty()) ? plan.apply(themed(seen, "mail")) : plan;
                }));
        return Samples.everyNth(2, bugs);
    }

    static List<Bug> afterAnOvertakingEdit() {
        var bugs = List.of(
                new Bug("marks the newer spec as rolled out", "books-page: data.theme", EditBugsTest::rollOut),
                new Bug("cleans up by the newer spec", "unexpected: default/books-draft-", EditBugsTest::viaDraft));
        return Samples.everyNth(2, bugs);
    }

    /** Writes the page, and then records the theme as done: that of the spec, which may have changed in between. */
    private static Plan<Status> rollOut(Observed<Spec, Status> seen, boolean repaired) {
        var status = seen.status().orElse(Status.NONE);
        var done = new Status(List.of(seen.spec().theme()), 0);
        boolean begun = status.number() == 1 || status.equals(done);
        return (begun && (!repaired || pageIsCurrent(seen)))
                ? Plan.of(done)
                : withPage(seen, new Status(List.of(), 1)).requeueAfter(Duration.ofMillis(20));
    }

    /** Makes a draft before it writes the page, and deletes only the draft of the current theme. */
    private static Plan<Status> viaDraft(Observed<Spec, Status> seen, boolean repaired) {
        String draft = "draft-" + seen.spec().theme();
        if (!pageIsCurrent(seen) && child(seen, draft).isEmpty()) {
            return Plan.of(Status.NONE).apply(themed(seen, draft)).requeueAfter(Duration.ofMillis(20));
        }
        var plan = withPage(seen, Status.NONE);
        for (var map : seen.owned(V1ConfigMap.class)) {
            plan = map.getMetadata().getName().contains(repaired ? "draft-" : draft) ? plan.delete(map) : plan;
        }
        return plan;
    }

    private static boolean pageIsCurrent(Observed<Spec, Status> seen) {
        return child(seen, "page")
                .map(V1ConfigMap::getData)
                .filter(data -> data.containsValue(seen.spec().theme()))
                .isPresent();
    }

    @ParameterizedTest
    @MethodSource("afterAnyEdit")
    @Slow
    void aFreshStartShowsWhatRunsWithoutFaultsGetWrongToo(Bug bug, @TempDir Path folder) {
        var chaos = Chaos.of(SEEDS).faults(0).into(folder);
        assertThat(chaos.play(bug.scenario(false)).seeds()).isEqualTo(SEEDS);
        assertThat(List.of(
                        failureOf(() -> chaos.freshStarts(bug.scenario(false))),
                        failureOf(() -> chaos.withFreshStarts().play(bug.scenario(false)))))
                .allSatisfy(report ->
                        assertThat(report).contains("differs from a fresh start", bug.report(), "reproduce it: 1 of"));
    }

    @ParameterizedTest
    @MethodSource("afterAnOvertakingEdit")
    @Slow
    void anOvertakingEditShowsWhatEditsFarApartDoNot(Bug bug, @TempDir Path folder) {
        assertThat(Chaos.of(1).freshStarts(bug.scenario(false)).seeds()).isEqualTo(4);
        var chaos = Chaos.of(MOST_SEEDS).faults(0).into(folder);
        assertThat(List.of(
                        failureOf(() -> chaos.overtakingEdits(bug.scenario(false))),
                        failureOf(() -> chaos.withOvertakingEdits().play(bug.scenario(false)))))
                .allSatisfy(report -> assertThat(report).contains(bug.report()));
        assertThat(chaos.overtakingEdits(bug.scenario(true)).times()).containsKeys("watches late", "events skipped");
    }

    @ParameterizedTest
    @MethodSource({"afterAnyEdit", "afterAnOvertakingEdit"})
    @Sampled
    void theRepairedTwinPasses(Bug bug) {
        var twin = bug.scenario(true);
        var chaos = Chaos.of(Integer.getInteger(Chaos.SEEDS, SEEDS));
        assertThat(chaos.freshStarts(twin).seeds()).isEqualTo(4);
        assertThat(chaos.withFreshStarts().withOvertakingEdits().play(twin).seeds())
                .isPositive();
    }

    @Test
    @Slow
    void twoReplicasAndADeletionPassAFreshStart() {
        assertThat(Chaos.of(1).freshStarts(BuggyOperator.SOUND.elected()).seeds())
                .isEqualTo(4);
        var deleted = ChaosScenario.of(
                        "deleted",
                        Shops.program(_ -> Shops.controller().reconcile(seen -> withPage(seen, Status.NONE))))
                .setup(Shops.sound("any").setup().get(0))
                .edit("delete", cluster -> cluster.delete(Shops.BOOKS));
        assertThat(Chaos.of(1).freshStarts(deleted).seeds()).isEqualTo(1);
    }

    @Test
    void aScenarioThatTheseChecksCannotRunIsRefusedWithAdvice(@TempDir Path folder) {
        var chaos = Chaos.of(1).into(folder);
        var empty = ChaosScenario.of("empty", _ -> {});
        assertThatThrownBy(() -> chaos.freshStarts(empty)).hasMessageContaining("with given or setup");
        assertThatThrownBy(() -> chaos.overtakingEdits(empty)).hasMessageContaining("2 or more edits");
        var meddling = Shops.sound("meddling")
                .patch("edit the page", "/api/v1/namespaces/default/configmaps/books-page", "{}");
        assertThat(failureOf(() -> chaos.freshStarts(meddling)))
                .contains("neither wait for the operator nor change its objects", "books-page");
    }
}
