package io.operatorlib.internal.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1SecurityContext;
import io.kubernetes.client.openapi.models.V1Toleration;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What {@code AdmissionWebhook.edits} makes of the JSON that the API server has sent. */
class PodEditsTest {
    private static final AdmissionWebhook<V1Pod> PODS =
            AdmissionWebhook.of(Selection.of(V1Pod.class).withLabel("agent"));

    /** Each item has a field {@code newer} that client-java lacks, with the item's name. */
    private static JsonObject createPod() {
        String containers = IntStream.range(0, 3).mapToObj("""
                        {name: c%1$d, newer: c%1$d, image: web, resources: {limits: {memory: '1.5Gi', cpu: '0.5'}},
                         env: [{name: A, value: a, newer: A}, {name: B, value: '$(A)', newer: B}]}"""::formatted).collect(Collectors.joining(","));
        return Json.parse("""
                {apiVersion: v1, kind: Pod, metadata: {labels: {agent: x}}, status: {},
                 spec: {newer: spec, containers: [%s], volumes: [{name: config, secret: {secretName: own}, newer: config}],
                        tolerations: [{key: a, newer: a}, {key: b, newer: b}]}}""".formatted(containers));
    }

    private static JsonObject edit(Consumer<V1Pod> function) {
        JsonObject pod = createPod();
        String answer = new AdmissionReviews(List.of(PODS.edits(request -> {
                    function.accept(request.spec());
                    return request.spec();
                })))
                .answer(AdmissionPhase.DEFAULT, """
                        {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "u", "operation": "CREATE",
                         "kind": {"version": "v1", "kind": "Pod"}, "namespace": "shop", "object": %s}}""".formatted(pod));
        assertThat(Json.flag(Json.parse(answer), "response", "allowed"))
                .as(answer)
                .isTrue();
        String patch = new String(
                Base64.getDecoder().decode(Json.text(Json.parse(answer), "response", "patch")), StandardCharsets.UTF_8);
        for (JsonElement operation : patch.isEmpty()
                ? new JsonArray()
                : JsonParser.parseString(patch).getAsJsonArray()) {
            String field = Json.text(operation, "path").substring(1);
            if (Json.text(operation, "op").equals("remove")) {
                pod.remove(field);
            } else {
                pod.add(field, Json.at(operation, "value"));
            }
        }
        return pod;
    }

    @Test
    void anUnchangedPodGetsNoPatch() {
        assertThat(edit(_ -> {})).isEqualTo(createPod());
    }

    @Test
    void aVariableCanComeFirstAndAFieldCanBeRemoved() {
        JsonObject pod = edit(sent ->
                sent.status(null).getSpec().getContainers().get(0).getEnv().add(0, new V1EnvVar().name("FIRST")));

        assertThat(Json.objects(Json.objects(pod, "spec", "containers").get(0), "env"))
                .extracting(variable -> Json.text(variable, "name") + Json.text(variable, "newer"))
                .containsExactly("FIRST", "AA", "BB");
        assertThat(pod.has("status")).isFalse();
    }

    @Test
    void aSecondVolumeOfOneNameLeavesTheUsersVolumeAsItIs() {
        JsonObject pod = edit(sent -> sent.getSpec().getVolumes().add(0, new V1Volume().name("config")));

        assertThat(Json.objects(pod, "spec", "volumes"))
                .containsExactly(
                        Json.parse("{name: config}"),
                        Json.objects(createPod(), "spec", "volumes").get(0));
    }

    @Test
    void afterRandomEditsThePodIsTheFunctionsAndKeepsWhatTheFunctionCannotSee() {
        for (int seed = 0; seed < 300; seed++) {
            var expected = Codec.SHARED.decode(V1Pod.class, createPod());
            editRandomly(expected.getSpec(), new Random(seed));
            var random = new Random(seed);

            JsonObject pod = edit(sent -> editRandomly(sent.getSpec(), random));

            assertThat(Codec.SHARED.decode(V1Pod.class, pod))
                    .as("seed %s", seed)
                    .isEqualTo(expected);
            assertThat(Json.text(pod, "spec", "newer")).isEqualTo("spec");
            checkOwnFields(Json.objects(pod, "spec", "containers"), "name", seed);
            checkOwnFields(Json.objects(pod, "spec", "volumes"), "name", seed);
            checkOwnFields(Json.objects(pod, "spec", "tolerations"), "key", seed);
            for (JsonObject container : Json.objects(pod, "spec", "containers")) {
                checkOwnFields(Json.objects(container, "env"), "name", seed);
                if (container.has("newer")) {
                    assertThat(Json.text(container, "resources", "limits", "memory"))
                            .as("seed %s", seed)
                            .isEqualTo("1.5Gi");
                }
            }
        }
    }

    private static void checkOwnFields(List<JsonObject> items, String key, int seed) {
        for (JsonObject item : items) {
            String name = Json.text(item, key);
            assertThat(Json.text(item, "newer")).as("seed %s", seed).isEqualTo(name.startsWith("added") ? "" : name);
        }
    }

    private static void editRandomly(V1PodSpec pod, Random random) {
        for (int step = 0; step < 6 && !pod.getContainers().isEmpty(); step++) {
            List<V1Container> containers = pod.getContainers();
            int place = random.nextInt(containers.size());
            V1Container container = containers.get(place);
            String added = "added" + step;
            switch (random.nextInt(10)) {
                case 0 -> containers.add(place, new V1Container().name(added));
                case 1 -> containers.remove(place);
                case 2 -> Collections.shuffle(containers, random);
                case 3 -> container.setImage(added);
                case 4 -> container.getEnv().add(0, new V1EnvVar().name(added));
                case 5 -> container.getEnv().forEach(variable -> variable.setValue(added));
                case 6 -> container.getEnv().removeIf(_ -> random.nextBoolean());
                case 7 -> pod.getVolumes().add(0, new V1Volume().name(added));
                case 8 -> pod.getTolerations().add(1, new V1Toleration().key(added));
                default -> {
                    if (container.getResources() != null) {
                        container.getResources().putLimitsItem("cpu", new Quantity("2"));
                    }
                }
            }
        }
    }

    @Test
    void aValueThatTheCodecWouldDropRejectsThePod() {
        assertThatThrownBy(() -> edit(
                        pod -> pod.getSpec().getContainers().get(0).setSecurityContext(new V1SecurityContext() {})))
                .hasMessageContaining("the webhook failed with CodecException");
    }

    @Test
    void aReleaseWithoutReinvokedResetsThePolicy() {
        AdmissionWebhook<V1Pod> once = PODS.edits(AdmissionRequest::spec);
        JsonObject live = configure(once.reinvoked());

        assertThat(live.toString()).contains("IfNeeded");
        assertThat(AdmissionRules.withAdditions(configure(once), live).toString())
                .contains("Never")
                .doesNotContain("IfNeeded");
    }

    private static JsonObject configure(AdmissionWebhook<V1Pod> webhook) {
        return new AdmissionRules("agent", List.of(webhook), List.of(), Map.of())
                .configuration(AdmissionPhase.DEFAULT, new JsonObject());
    }

    @Test
    void reinvokedNeedsEdits() {
        assertThatThrownBy(PODS::reinvoked).hasMessageContaining("edits(...)");
    }
}
