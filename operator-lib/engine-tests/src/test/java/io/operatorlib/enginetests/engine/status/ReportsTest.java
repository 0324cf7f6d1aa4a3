package io.operatorlib.enginetests.engine.status;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.server;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is not done is not reported. The API server refuses a child whose name has an underscore. */
class ReportsTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    private static Plan<Status> claim(Plan<Status> plan, String type) {
        return plan.condition(Condition.of(type, true, "Done", "")).event(type, "it is done");
    }

    private void assertReported(String type, boolean isReported) {
        assertThat(apps.condition("a", type).startsWith("True")).as(type).isEqualTo(isReported);
        assertThat(apps.eventReasons().contains(type)).as("the Event " + type).isEqualTo(isReported);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheReportsBeforeAFailedStepCount(boolean together) {
        apps.start(seen -> {
            var plan = claim(claim(plan(), "Seen").apply(map(seen, seen.spec().text())), "Isolated")
                    .apply(map(seen, "other"))
                    .condition(Condition.of("Monitored", false, "Disabled", ""))
                    .warningEvent("Odd", "it is odd");
            return together ? plan.together() : plan;
        });

        apps.declare("a", "Deny_All");
        assertReported("Seen", true);
        assertReported("Isolated", false);
        assertThat(apps.condition("a", "Monitored")).startsWith("False");
        assertThat(apps.eventReasons()).contains("Odd");

        apps.declare("a", "deny-all");
        assertReported("Isolated", true);
    }

    @Test
    void aWithheldConditionKeepsItsStoredValueAndGeneration() {
        apps.start(seen -> plan().apply(map(seen, seen.spec().text()))
                .condition(Condition.of("Isolated", true, "Done", seen.spec().text())));
        apps.declare("a", "one");

        apps.declare("a", "Not_Valid");

        assertThat(Json.objects(apps.get("a"), "status", "conditions"))
                .filteredOn(condition -> Json.text(condition, "type").equals("Isolated"))
                .singleElement()
                .satisfies(condition -> {
                    assertThat(Json.text(condition, "message")).isEqualTo("one");
                    assertThat(Json.number(0, condition, "observedGeneration")).isEqualTo(1);
                });
    }

    @Test
    void aPlanThatOnlyWaitsReportsItsConditionsButNoEvent() {
        apps.start(seen ->
                claim(plan().applyAndWait(server(seen, seen.spec().text())).prune(), "Progressing"));

        apps.declare("a", "broken");
        assertThat(apps.condition("a", "Progressing")).startsWith("True");
        assertThat(apps.eventReasons()).doesNotContain("Progressing");

        apps.declare("a", "app:1");
        assertThat(apps.eventReasons()).contains("Progressing");
    }

    @Test
    void aFailedPartHoldsBackTheReportsAndValuesAfterItButNotThoseOfAnotherPart() {
        apps.start(seen -> claim(
                        plan().independently(part ->
                                        claim(part.run(new Call(seen.spec().text())), "Called"))
                                .independently(part -> claim(part.remember("other", "yes"), "Other")),
                        "All")
                .remember("all", "yes"));

        apps.declare("a", "fail");
        assertReported("Called", false);
        assertReported("Other", true);
        assertReported("All", false);
        assertThat(listAnnotations()).contains("/other").doesNotContain("/all");

        apps.declare("a", "work");
        assertReported("All", true);
        assertThat(listAnnotations()).contains("/all");
    }

    private String listAnnotations() {
        return Json.object(apps.get("a"), "metadata", "annotations").keySet().toString();
    }

    @Test
    void aConditionAfterAJobThatHasFailedIsNotWritten() {
        apps.start(seen -> {
            var plan = plan().applyAndWait(Apps.job(seen, "broken"));
            return seen.spec().text().isEmpty() ? plan : claim(plan, "BackedUp");
        });
        apps.declare("a", "");

        apps.declare("a", "report");

        assertReported("BackedUp", false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResourceIsNotReadyWhileAJobOfItsPlanHasFailed(boolean ownsJobs) {
        apps.start((ownsJobs ? Apps.controller() : Controller.of(Apps.APP))
                .reconcile(seen -> plan().apply(
                                Apps.plainJob(seen.childMeta("job"), seen.spec().text()))
                        .condition(Condition.ready(true, "Imported", ""))));

        apps.declare("a", "broken");
        assertThat(apps.condition("a", "Ready")).startsWith("Unknown NotReconciled: Apply Job a-job: failed with");

        apps.declare("a", "import");
        assertThat(apps.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void aResourceIsReadyDespiteAFailedJobThatItsAuthorCallsHarmless() {
        apps.start(
                ControllerOptions.of(Apps.APP).readyDespite(failed -> failed.concerns("Job", "a-job")),
                Apps.controller()
                        .reconcile(seen -> plan().apply(Apps.job(seen, "broken"))
                                .condition(Condition.ready(true, "Serving", ""))));

        apps.declare("a", "");

        assertThat(apps.condition("a", "Ready")).startsWith("True");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGenerationOfAResourceFollowsPlansThatReportNothing(boolean hasSteps) {
        apps.start(seen -> hasSteps ? Plan.<Status>withoutStatus().apply(map(seen, "page")) : Plan.withoutStatus());

        apps.declare("a", "one");
        apps.declare("a", "two");

        assertThat(Json.number(0, apps.get("a"), "status", "observedGeneration"))
                .isEqualTo(2);
    }

    @Test
    void reportsAreNoSteps() {
        var plan = claim(plan(), "Seen").independently(part -> claim(part, "Other"));

        assertThat(plan.hasSteps()).isFalse();
        assertThat(plan.withoutReports()).isEqualTo(Plan.withoutStatus());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResourceWithoutReadyIsNotReadyWhileItsReconcilerThrows(boolean hasStatus) {
        apps.start(seen -> {
            if (seen.spec().text().equals("nowhere")) {
                throw new IllegalStateException("no such region");
            }
            return hasStatus ? plan() : Plan.withoutStatus();
        });

        apps.declare("a", "nowhere");
        assertThat(apps.condition("a", "Ready"))
                .startsWith("Unknown PlanUnfinished")
                .contains("no such region");

        apps.declare("a", "east");
        assertThat(apps.condition("a", "Ready")).isEmpty();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void aDeletionThatHangsOnAFinalizerOfAnEarlierReleaseSaysSo() {
        apps.start(Apps.controller().cleanup(FINALIZER, _ -> plan()).reconcile(_ -> plan()));
        apps.declare("a", "");
        apps.start(_ -> plan());

        apps.delete("a");
        assertThat(apps.reconciled("a"))
                .startsWith("False FinalizerNotDeclared")
                .contains(FINALIZER);

        apps.start(Apps.controller().cleanup(FINALIZER, _ -> plan()).reconcile(_ -> plan()));
        assertThat(apps.exists("a")).isFalse();
    }

    @Test
    void theFinalizerOfAnotherClientIsNotReported() {
        apps.start(Apps.controller().cleanup(FINALIZER, _ -> plan()).reconcile(_ -> plan()));
        apps.cluster.create(APP, "a", new Apps.Spec(""));
        apps.patchMetadata("a", "{'finalizers':['other.example.com/keep']}");

        apps.delete("a");
        apps.sim.pass(Duration.ofMinutes(5));

        assertThat(apps.reconciled("a")).startsWith("True");
    }
}
