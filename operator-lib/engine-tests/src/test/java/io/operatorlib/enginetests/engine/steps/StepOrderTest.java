package io.operatorlib.enginetests.engine.steps;

import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.login;
import static io.operatorlib.enginetests.engine.Apps.map;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static io.operatorlib.enginetests.engine.Apps.server;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import java.util.ArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;

/** Where a plan stops. */
class StepOrderTest {
    private final Apps apps = new Apps();

    @AfterEach
    void close() {
        apps.close();
    }

    /** Each plan follows one that has applied the ConfigMap and the claim "old", and has stored the value "known". */
    @LargeOnly
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            rolling map                  | waiting done                 | True
            rolling call map             | waiting skipped skipped      | False Waiting
            call rolling                 | done waiting                 | True
            awaited map prune            | waiting skipped skipped      | False Waiting
            succeeded call map           | done done done               | True
            failed-job delete map        | waiting skipped skipped      | False Waiting
            plain-job call               | waiting skipped              | False Waiting
            failed-job prune-claims      | waiting skipped              | False Waiting
            rolling keep prune map       | waiting done done done       | True
            rolling known map new        | waiting done done skipped    | False Waiting
            rolling once-known once-new  | waiting done skipped         | False Waiting
            map wait call                | done waiting skipped         | False Waiting
            invalid (map) call           | failed skipped skipped       | False Invalid
            (invalid,map) call prune     | failed skipped done skipped  | False Invalid
            (invalid) known new call     | failed done skipped skipped  | False Invalid
            (invalid) (new) call         | failed done done             | False Invalid
            (rolling) call               | waiting done                 | True
            (wait,call) map              | waiting skipped done         | False Waiting
            rolling (map,call) generate  | waiting done skipped done    | False Waiting
            fail new                     | failed skipped               | False Refused
            rolling map together call    | done waiting skipped         | False Waiting
            awaited map together         | waiting skipped              | False Waiting
            """)
    void eachStepEndsAsThePageSays(String steps, String states, String reconciled) {
        apps.start(seen -> seen.spec().text().isEmpty()
                ? plan().apply(map(seen, "old")).apply(claim(seen, "old")).remember("known", "yes")
                : addAll(plan(), seen, steps.split(" ")));
        apps.declare("a", "");

        apps.declare("a", "next");

        var found = Pattern.compile("(?m)^(?:planned)? +\\S.*?: (done|waiting|skipped|failed)")
                .matcher(apps.explain("a"));
        assertThat(found.results().map(match -> match.group(1)))
                .as(apps.explain("a"))
                .containsExactly(states.split(" "));
        assertThat(apps.reconciled("a")).startsWith(reconciled);
        assertThat(apps.has(V1ConfigMap.class, "a-old") && apps.has(V1PersistentVolumeClaim.class, "a-old"))
                .isTrue();
        assertThat(apps.has(V1ConfigMap.class, "a-new"))
                .isEqualTo(apps.explain("a").contains("a-new: done"));
        assertThat(apps.calls.contains("call")).isEqualTo(apps.explain("a").contains("what=call]: done"));
    }

    private static Plan<Status> addAll(Plan<Status> plan, Observed<Spec, Status> seen, String... steps) {
        for (String step : steps) {
            plan = switch (step) {
                case "map" -> plan.apply(map(seen, "new"));
                case "invalid" -> plan.apply(map(seen, "INVALID"));
                case "keep" -> plan.keep(map(seen, "old"));
                case "delete" ->
                    plan.delete(seen.owned(V1ConfigMap.class, "a-old").orElseThrow());
                case "rolling" -> plan.apply(server(seen, "broken"));
                case "awaited" -> plan.applyAndWait(server(seen, "broken"));
                case "succeeded" -> plan.applyAndWait(job(seen, "copy"));
                case "failed-job" -> plan.apply(job(seen, "broken"));
                case "plain-job" -> plan.apply(Apps.plainJob(seen.childMeta("job"), "broken"));
                case "generate" -> plan.generate(login(seen));
                case "call", "fail" -> plan.run(new Call(step));
                case "known", "new" -> plan.remember(step, "yes");
                case "once-known", "once-new" -> plan.runOnce(step.substring("once-".length()), "yes", new Call(step));
                case "wait" -> plan.waitUntil(false, "it is time");
                case "prune" -> plan.prune();
                case "prune-claims" -> plan.prune(V1PersistentVolumeClaim.class);
                case "together" -> plan.together();
                default ->
                    plan.independently(part -> addAll(
                            part, seen, step.substring(1, step.length() - 1).split(",")));
            };
        }
        return plan;
    }

    @Test
    void aStoppedPlanIsNotReadyAndGoesOnAfterTheRevert() {
        apps.start(seen -> plan().applyAndWait(server(seen, seen.spec().text()))
                .apply(map(seen, seen.spec().text()))
                .prune()
                .condition(Condition.ready(true, "Fine", "")));
        apps.declare("a", "one");

        apps.declare("a", "broken");
        assertThat(apps.condition("a", "Ready")).startsWith("Unknown").contains("Deployment a-server");
        assertThat(apps.has(V1ConfigMap.class, "a-one")).isTrue();

        apps.declare("a", "two");
        assertThat(apps.condition("a", "Ready")).startsWith("True");
        assertThat(apps.has(V1ConfigMap.class, "a-one")).isFalse();
    }

    @Test
    void aClaimThatIsBeingDeletedIsNoSuccessor() {
        apps.start(seen -> plan().apply(claim(seen, seen.spec().text())).prune(V1PersistentVolumeClaim.class));
        apps.declare("a", "one");
        apps.cluster.patch("/api/v1/namespaces/default/persistentvolumeclaims/a-one", """
                {"metadata": {"finalizers": ["example.com/in-use"]}}""");
        apps.declare("a", "two");

        apps.declare("a", "one");

        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-two")).isTrue();
        assertThat(apps.reconciled("a")).startsWith("False Waiting").contains("still being deleted");
    }

    @Test
    void aPlanThatWaitsIsNotRetried() {
        apps.start(_ -> plan().run(new Call("before")).waitUntil(false, "the queue is empty"));
        apps.declare("a", "");
        apps.calls.clear();

        apps.settle();

        assertThat(apps.calls).isEmpty();
        assertThat(apps.reconciled("a")).isEqualTo("False Waiting: Wait: waiting until the queue is empty");
    }

    @Test
    void aValueWaitsAlthoughItsKeyLooksLikeOneOfTheLibrary() {
        apps.start(seen -> plan().apply(job(seen, "broken")).remember("job.import-20270101", "done"));

        apps.declare("a", "");

        assertThat(apps.get("a").toString()).doesNotContain("job.import-20270101");
        assertThat(apps.reconciled("a")).startsWith("False Waiting");
    }

    @ParameterizedTest
    @CsvSource({"awaited, true", "wait, true", "fail, false", "invalid, false"})
    void theOutcomeTellsWaitingFromFailing(String step, boolean waiting) {
        var outcomes = new ArrayList<Outcome>();
        apps.start(seen -> {
            outcomes.add(seen.lastOutcome());
            return addAll(plan(), seen, step);
        });

        apps.declare("a", "");
        apps.declare("a", "again");

        assertThat(((Outcome.Failed) Iterables.getLast(outcomes)).waiting()).isEqualTo(waiting);
    }
}
