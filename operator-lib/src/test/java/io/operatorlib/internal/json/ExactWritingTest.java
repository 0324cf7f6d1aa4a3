package io.operatorlib.internal.json;

import static java.util.Collections.singletonMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ControllerRevision;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Probe;
import io.operatorlib.Kind;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionReviews;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ExactWritingTest {
    private static final Codec CODEC = Codec.SHARED;
    private static final Kind<Chart, Void> CHART = Kind.of("example.com", "v1", "Chart", Chart.class, Void.class);

    record Chart(@Nullable String name, Map<String, Object> values) {}

    static final class NewerProbe extends V1Probe {
        @Nullable
        Integer jitterSeconds;
    }

    private static void assertRefused(ThrowingCallable writing, String start) {
        assertThatThrownBy(writing).isInstanceOf(CodecException.class).hasMessageStartingWith(start);
    }

    @Test
    void anAnonymousSubclassIsRefusedInAnObjectACopyAndAPatch() {
        var pod = new V1PodSpec()
                .addContainersItem(new V1Container())
                .addContainersItem(new V1Container().livenessProbe(new V1Probe() {}));

        assertRefused(() -> CODEC.encode(pod), "containers[1].livenessProbe: the anonymous class");
        assertRefused(() -> CODEC.copyModel(V1PodSpec.class, pod), "containers[1].livenessProbe: the anonymous class");
        assertRefused(
                () -> CODEC.encodePatch(Map.of("pods", List.of(1, pod))),
                "pods[1].containers[1].livenessProbe: the anonymous class");
    }

    @Test
    void aLocalSubclassAndAnAnonymousModelWithListsAreRefused() {
        class Variable extends V1EnvVar {}

        assertRefused(() -> CODEC.encode(new V1Container().addEnvItem(new Variable())), "env[0]: the local class");
        assertRefused(() -> CODEC.encode(new V1Container() {}), "the anonymous class");
    }

    @Test
    void anAnonymousMapAndAnAnonymousComponentOfALocalRecordAreWritten() {
        record Limits(Map<String, Object> values, V1Probe probe) {}
        var values = new HashMap<String, Object>(Map.of("a", 1)) {};

        assertThat(CODEC.encode(new Limits(values, new V1Probe() {}.periodSeconds(1))))
                .hasToString("{\"values\":{\"a\":1},\"probe\":{\"periodSeconds\":1}}");
    }

    @Test
    void aSubclassIsRefusedOnlyIfItWouldLoseAValue() {
        record Checks(V1Probe probe) {}
        var probe = new NewerProbe();
        assertThat(CODEC.encode(new Checks(probe))).hasToString("{\"probe\":{}}");

        probe.jitterSeconds = 3;

        assertRefused(() -> CODEC.encode(new Checks(probe)), "probe: the field jitterSeconds");
        assertRefused(() -> CODEC.encode(probe, V1Probe.class), "the field jitterSeconds");
        assertRefused(
                () -> CODEC.copyModel(V1Container.class, new V1Container().livenessProbe(probe)),
                "livenessProbe: the field jitterSeconds");
    }

    interface Store {}

    @Test
    void aValueOfAnOpenInterfaceIsRefused() {
        record Bucket(String name) implements Store {}
        record Backup(Store store) {}

        assertThatThrownBy(() -> CODEC.encode(new Backup(new Bucket("a"))))
                .hasMessageStartingWith("store: ")
                .hasMessageContaining("sealed interface");
    }

    @Test
    void aNullLabelIsRefusedInAnObjectACopyAndAPatchButNotInAPatchOfMaps() {
        var meta = new V1ObjectMeta().putLabelsItem("team", null);
        Map<String, ?> maps = Map.of("labels", singletonMap("team", null));

        assertRefused(() -> CODEC.encode(meta), "labels.team: a null in a map");
        assertRefused(() -> CODEC.copyModel(V1ObjectMeta.class, meta), "labels.team: a null in a map");
        assertRefused(() -> CODEC.encodePatch(Map.of("metadata", meta)), "metadata.labels.team: a null in a map");
        assertThat(List.of(CODEC.encodePatch(maps), CODEC.encodeUntyped(maps)))
                .map(JsonObject::toString)
                .containsOnly("{\"labels\":{\"team\":null}}");
    }

    record Tree(JsonObject values) {}

    record Sets(Set<Object> values) {}

    record Typed(Map<String, String> values) {}

    record Nested(List<Map<String, Integer>> values) {}

    static final class Labels extends HashMap<String, @Nullable String> {
        private static final long serialVersionUID = 1;
    }

    static final class Bean {
        @Nullable
        Object values;

        @Nullable
        String unset;

        Bean(Object values) {
            this.values = values;
        }
    }

    static List<Object> freeFormValues() {
        JsonObject tree = Json.parse("{cpu: null}");
        Map<String, Object> map = singletonMap("cpu", null);
        return List.of(
                new Chart(null, map),
                new Chart(null, Map.of("limits", map, "other", new Chart(null, Map.of()))),
                new Tree(tree),
                new Sets(Set.of(map, new Chart(null, Map.of()))),
                new Bean(map),
                new Bean(tree),
                new V1ControllerRevision().data(map),
                new V1ControllerRevision().data(tree),
                tree);
    }

    @ParameterizedTest
    @MethodSource("freeFormValues")
    void aNullInAFreeFormValueIsWrittenAndANullFieldIsNot(Object value) {
        assertThat(CODEC.encode(value).toString()).contains("{\"cpu\":null}").containsOnlyOnce("null");
    }

    static List<Object> typedMaps() {
        var labels = new Labels();
        labels.put("team", null);
        return List.of(
                new Typed(singletonMap("team", null)),
                new Nested(List.of(singletonMap("team", null))),
                new Bean(labels),
                new Chart(null, Map.of("selector", new V1LabelSelector().putMatchLabelsItem("team", null), "b", 1)));
    }

    @ParameterizedTest
    @MethodSource("typedMaps")
    void aNullInATypedMapIsRefusedEvenInsideAFreeFormValue(Object value) {
        assertThatThrownBy(() -> CODEC.encode(value)).hasMessageMatching("values.*[.]team: a null in a map.*");
    }

    @Test
    void theNullFieldsOfItsItemsStillCountForTheOrderOfASet() {
        var values = Set.<Object>of(new Chart(null, Map.of("a", 1)), Map.of("o", 1));

        assertThat(CODEC.encode(new Sets(values))).hasToString("{\"values\":[{\"values\":{\"a\":1}},{\"o\":1}]}");
    }

    @Test
    void aWebhookThatReturnsANullLabelRefusesTheRequest() {
        var webhook = AdmissionWebhook.of(CHART).labels(_ -> singletonMap("team", null));

        String answer = new AdmissionReviews(List.of(webhook)).answer(AdmissionPhase.DEFAULT, """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "u",
                 "operation": "CREATE", "kind": {"group": "example.com", "version": "v1", "kind": "Chart"},
                 "object": {"metadata": {"name": "a"}, "spec": {}}}}""");

        assertThat(answer).contains("\"allowed\":false", "CodecException");
    }

    @Test
    void aConversionPassesOnANullOfAFreeFormField() {
        var conversion = Conversion.hub(CHART)
                .spoke(Kind.of("example.com", "v1beta1", "Chart", Chart.class, Void.class), old -> old, hub -> hub);

        String hub = conversion.convert("""
                {"apiVersion": "example.com/v1beta1", "kind": "Chart", "metadata": {}, "spec": {"values": {"probe": null}}}""", "v1");

        assertThat(Json.object(Json.parse(hub), "spec")).hasToString("{\"values\":{\"probe\":null}}");
    }

    @Test
    void aWebhookKeepsTheNullThatAUserHasSent() {
        var webhook = AdmissionWebhook.of(CHART)
                .defaults(request -> new Chart("web", request.spec().values()));

        String answer = new AdmissionReviews(List.of(webhook)).answer(AdmissionPhase.DEFAULT, """
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "u",
                 "operation": "CREATE", "kind": {"group": "example.com", "version": "v1", "kind": "Chart"},
                 "object": {"metadata": {"name": "a"}, "spec": {"values": {"probe": null}}}}}""");

        byte[] patch = Base64.getDecoder().decode(Json.text(Json.parse(answer), "response", "patch"));
        assertThat(new String(patch, StandardCharsets.UTF_8))
                .contains("{\"values\":{\"probe\":null},\"name\":\"web\"}");
    }
}
