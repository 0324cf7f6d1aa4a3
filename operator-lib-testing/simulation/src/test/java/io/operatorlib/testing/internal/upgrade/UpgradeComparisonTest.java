package io.operatorlib.testing.internal.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeComparisonTest {
    private static final JsonObject SET = set("[{name: A}, {name: B}]", 3);

    private static JsonObject set(String env, int replicas) {
        return object(
                "StatefulSet",
                "set",
                "",
                "{replicas: " + replicas + ", template: {spec: {containers: [{name: c, env: " + env + "}]}}}");
    }

    private static JsonObject pod(String uid, String image) {
        return object("Pod", uid, "{kind: StatefulSet, uid: set}", "{containers: [{name: c, image: " + image + "}]}");
    }

    private static JsonObject object(String kind, String uid, String owner, String spec) {
        return YamlReader.STRICT
                .objects("kind: %s\nmetadata: {name: a, uid: %s, ownerReferences: [%s]}\nspec: %s"
                        .formatted(kind, uid, owner, spec))
                .get(0);
    }

    private static List<String> keys(List<JsonObject> before, List<JsonObject> changes, JsonObject... after) {
        return UpgradeComparison.compare(before, changes, List.of(after)).stream()
                .map(Disruption::key)
                .toList();
    }

    private static JsonObject labelled(String uid, String app, String port) {
        return object(
                "Deployment",
                uid,
                "",
                "{selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: c, ports: [{name: %2$s}]}]}}}"
                        .formatted(app, port));
    }

    private static JsonObject service(String selector, String target) {
        return object(
                "Service",
                "service",
                "",
                "{selector: {%s}, ports: [{port: 80, targetPort: %s}]}".formatted(selector, target));
    }

    @Test
    void aServiceMayChangeWhileItKeepsItsPods() {
        JsonObject web = labelled("d", "web", "http");
        var before = List.of(web, service("app: web", "http"));
        assertThat(keys(before, List.of(), web, service("app: www", "http")))
                .containsExactly("disconnected Service a: spec.selector");
        assertThat(keys(before, List.of(), web, service("app: web", "www")))
                .containsExactly("disconnected Service a: spec.ports[80].targetPort");
        assertThat(keys(before, List.of(), web, service("app: web", "8080"))).isEmpty();
        assertThat(keys(before, List.of(), web, service("", "http"))).isEmpty();
        assertThat(keys(List.of(web, service("app: none", "http")), List.of(), web, service("app: other", "http")))
                .isEmpty();
    }

    @Test
    void aReplacementForAnotherSelectorIsOneFindingIfTheServiceFollows() {
        var before = List.of(labelled("d", "web", "http"), service("app: web", "http"));
        JsonObject next = labelled("e", "www", "http");
        assertThat(keys(before, List.of(), next, service("app: www", "http")))
                .containsExactly("deleted Deployment a: metadata.uid");
        assertThat(keys(before, List.of(), next, before.get(1)))
                .containsExactly("disconnected Service a: spec.selector", "deleted Deployment a: metadata.uid");
    }

    @Test
    void aChangeCountsAlthoughItIsTakenBack() {
        assertThat(keys(List.of(SET), List.of(set("[{name: B}, {name: A}]", 0)), SET))
                .containsExactly(
                        "restarted StatefulSet a: spec.replicas",
                        "restarted StatefulSet a: spec.template.spec.containers[c].env");
    }

    @Test
    void aPodIsReportedUnlessItsWorkloadIs() {
        var before = List.of(SET, pod("p", "one"));
        assertThat(keys(before, List.of(), SET, pod("q", "one"))).containsExactly("restarted Pod a: metadata.uid");
        assertThat(keys(before, List.of(), SET, pod("q", "two")))
                .containsExactly("restarted Pod a: spec.containers[c].image");
        assertThat(keys(before, List.of(), SET, pod("p", "two")))
                .containsExactly("restarted Pod a: spec.containers[c].image");
        assertThat(keys(before, List.of(), set("[{name: A}]", 3), pod("q", "one")))
                .containsExactly("restarted StatefulSet a: spec.template.spec.containers[c].env[B]");
    }

    @Test
    void aJobThatIsGoneAgainCountsUnlessItIsScheduled() {
        assertThat(keys(List.of(), List.of(object("Job", "j", "", "{}"))))
                .containsExactly("repeated Job a: metadata.uid");
        assertThat(keys(List.of(), List.of(object("Job", "j", "{kind: CronJob}", "{}"))))
                .isEmpty();
    }

    @Test
    void aCopyOfASecretValueIsNotShown() {
        JsonObject secret =
                Json.with(object("Secret", "s", "", "{}"), "data", Json.parse("{\"key\": \"aHVudGVyMg==\"}"));
        var found = UpgradeComparison.compare(
                List.of(secret, pod("p", "one")), List.of(), List.of(secret, pod("p", "hunter2")));
        assertThat(found.toString()).contains("image (differs)");
    }

    @Test
    void theValueOfAVariableIsNotShown() {
        var found = UpgradeComparison.compare(
                List.of(SET), List.of(), List.of(set("[{name: A, value: hunter2}, {name: B}]", 3)));
        assertThat(found.toString()).contains("env[A].value").doesNotContain("hunter2");
    }
}
