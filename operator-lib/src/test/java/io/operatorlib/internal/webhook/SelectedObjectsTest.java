package io.operatorlib.internal.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Kind;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SelectedObjectsTest {
    private static final Selection<V1Pod, V1Pod> PODS = Selection.of(V1Pod.class);

    private static AdmissionRules denying(Selection<V1Pod, V1Pod> selection) {
        var webhook =
                AdmissionWebhook.of(selection).validates(_ -> Verdict.allow().deny("spec", "no"));
        return new AdmissionRules("agent", List.of(webhook), List.of("shop", "own"), Map.of()).runningIn("own");
    }

    private static JsonObject configure(Selection<V1Pod, V1Pod> selection, JsonObject live) {
        return AdmissionRules.withAdditions(
                denying(selection).configuration(AdmissionPhase.VALIDATE, new JsonObject()), live);
    }

    @Test
    void aReleaseReplacesItsOwnLabelsAndKeepsWhatAPlatformHasAdded() {
        JsonObject live = configure(PODS.withLabel("old").withLabel("tier", "web"), new JsonObject());
        JsonObject before = Json.objects(live, "webhooks").get(0);
        JsonObject foreign = Json.parse("{key: 'kubernetes.io/metadata.name', operator: NotIn, values: [platform]}");
        for (String selector : List.of("objectSelector", "namespaceSelector")) {
            Json.object(before, selector)
                    .getAsJsonArray("matchExpressions")
                    .asList()
                    .add(0, foreign);
        }
        JsonObject next = configure(PODS.withLabel("new"), live);
        JsonObject after = Json.objects(next, "webhooks").get(0);
        assertThat(after.get("objectSelector"))
                .isEqualTo(Json.parse("{matchExpressions: [" + foreign + ", {key: new, operator: Exists}]}"));
        assertThat(after.get("namespaceSelector")).isEqualTo(before.get("namespaceSelector"));
        assertThat(configure(PODS.withLabel("new"), next)).isEqualTo(next);
    }

    @Test
    void aNamespaceIsCoveredAgainWhenTheOperatorRunsElsewhere() {
        var labelled = PODS.withLabel("a");
        JsonObject live = denying(labelled).runningIn("shop").configuration(AdmissionPhase.VALIDATE, new JsonObject());

        assertThat(configure(labelled, live)).isEqualTo(configure(labelled, new JsonObject()));
    }

    private static boolean allows(String changes) {
        JsonObject review = Json.parse("""
                {apiVersion: 'admission.k8s.io/v1', kind: AdmissionReview, request: {uid: u, operation: UPDATE,
                 kind: {version: v1, kind: Pod}, namespace: shop,
                 object: {metadata: {labels: {a: b}}, spec: {priority: 2}},
                 oldObject: {metadata: {labels: {a: b}}, spec: {priority: 1}}}}""");
        String answer = new AdmissionReviews(denying(PODS.withLabel("a", "b")).webhooks())
                .answer(
                        AdmissionPhase.VALIDATE,
                        Json.merged(review, Json.parse("{request: {" + changes + "}}"))
                                .toString());
        return Json.flag(Json.parse(answer), "response", "allowed");
    }

    @Test
    void theReplicaLeavesOutWhatAWiderConfigurationSends() {
        assertThat(allows("")).isFalse();
        assertThat(allows("oldObject: {metadata: {labels: null}, spec: {priority: 2}}"))
                .isFalse();
        assertThat(allows("namespace: 'kube-system'")).isTrue();
        assertThat(allows("object: {metadata: {labels: {a: c}}}")).isTrue();
        assertThat(allows("object: {metadata: {finalizers: [f]}, spec: {priority: 1}, status: {}}"))
                .isTrue();
    }

    @Test
    void mistakesInTheSetupSayWhatToDo() {
        var labelled = PODS.withLabel("a");
        var custom = Kind.of("example.com", "v1", "Shop", String.class, Void.class);
        assertThatThrownBy(() -> AdmissionWebhook.of(PODS)).hasMessageContaining("add .withLabel");
        assertThatThrownBy(() -> AdmissionWebhook.of(PODS.withLabel("a=b"))).hasMessageContaining("name of a label");
        assertThatThrownBy(() -> AdmissionWebhook.of(PODS.withLabel("a", "it's")))
                .hasMessageContaining("value of the label a");
        assertThatThrownBy(() -> AdmissionWebhook.of(labelled.withField("spec.nodeName", "a")))
                .hasMessageContaining("check the field");
        assertThatThrownBy(() -> AdmissionWebhook.of(Selection.of(custom).withLabel("a")))
                .hasMessageContaining("pass its Kind");
        assertThatThrownBy(() -> AdmissionWebhook.of(labelled).defaults(AdmissionRequest::spec))
                .hasMessageContaining("use edits");
        assertThatThrownBy(() -> AdmissionWebhook.of(custom).edits(AdmissionRequest::spec))
                .hasMessageContaining("use defaults");
        assertThat(denying(labelled).findWatchedButExcluded()).containsExactly("own");
    }
}
