package io.operatorlib.crashtest.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioReader;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.testing.internal.state.Expectation;
import io.operatorlib.testing.internal.state.Snapshot;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Checkout;

/** The rules for the state after a user action, on made-up objects. */
class ActionChecksTest {
    private final Scenario scenario = scenario();
    private final ActionChecks checks = new ActionChecks(scenario);

    private static Scenario scenario() {
        var command = new JsonPrimitive(ProcessHandle.current().info().command().orElseThrow());
        return new ScenarioReader(
                        Json.parse("{command: [" + command + "], steps: [{apply: gadget-1.yaml}]}"),
                        Checkout.file("operator-lib-testing/crash-test/examples/tiny"),
                        Map.of())
                .read();
    }

    private static JsonObject object(String kind, String uid, String rest) {
        return Json.parse("{apiVersion: '%s', kind: %s, metadata: {name: b, uid: %s}, %s}"
                .formatted(kind.equals("Gadget") ? "example.com/v1" : "v1", kind, uid, rest));
    }

    private StepObjects created(List<JsonObject> children) {
        List<Write> writes = children.stream()
                .map(child -> new Write(1, "create", KindRef.pluralOf(Json.text(child, "kind")), "b"))
                .toList();
        return new StepObjects(
                scenario,
                List.of(Snapshot.of(List.of()), Snapshot.of(children)),
                new Activity(writes, writes, false, List.of(), List.of(), List.of(), ""),
                1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "error: x | 1",
                "previousVersion: 1 | 0",
                "conditions: [{type: Cache, status: \"False\"}] | 0",
                "conditions: [{type: Cache, status: \"True\"}] | 1"
            })
    void aStaleStatusDiffersButHistoryDoesNot(String status, int differences) {
        var then = Snapshot.of(List.of(object("Gadget", "u", "status: {}")));
        var now = Snapshot.of(List.of(object("Gadget", "u", "status: {" + status + "}")));

        assertThat(checks.compare(new Expectation(List.of(then), List.of()), then, now))
                .hasSize(differences);
    }

    @Test
    void aNewResourceMayGetTheNextId() {
        var then = Snapshot.of(List.of(
                object("Gadget", "u", "status: {id: 1}"), object("ConfigMap", "v", "data: {user: u1, size: 3}")));
        var now = Snapshot.of(List.of(
                object("Gadget", "u", "status: {id: 2}"), object("ConfigMap", "v", "data: {user: u2, size: 4}")));

        assertThat(ActionChecks.withoutNewIds(checks.compare(new Expectation(List.of(then), List.of()), then, now)))
                .map(one -> one.field().path())
                .containsExactly("data.size");
    }

    @Test
    void aPasswordMayChangeOnlyIfTheEditChangesIt() {
        var old = List.of(object("Secret", "u", "data: {password: a}"));
        var changed = List.of(object("Secret", "u", "data: {password: b}"));

        assertThat(Symptom.keys(checks.findLostData(old, old, changed))).containsExactly("Secret b: data.password");
        assertThat(checks.findLostData(old, changed, changed)).isEmpty();
    }

    @Test
    void aSecretMayOutliveItsResourceOnlyBesideAClaim() {
        var alone = List.of(object("Secret", "u", "data: {}"));
        var both = List.of(alone.get(0), object("PersistentVolumeClaim", "v", "spec: {}"));

        assertThat(Symptom.keys(checks.findLeftovers(created(alone), alone))).containsExactly("extra Secret");
        assertThat(checks.findLeftovers(created(both), both)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"old, old, 0", "new, new, 0", "new, old, 1"})
    void aNewWorkloadNeedsItsJobAgain(String workload, String job, int findings) {
        var then = List.of(object("Deployment", "old", "spec: {}"), object("Job", "old", "spec: {}"));
        var now = List.of(object("Deployment", workload, "spec: {}"), object("Job", job, "spec: {}"));

        assertThat(ActionChecks.findSkippedJobs(created(then), List.of(), now)).hasSize(findings);
    }
}
