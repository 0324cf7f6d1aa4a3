package io.operatorlib.internal.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Kind;
import io.operatorlib.admission.AdmissionInternals;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AdmissionReviewsTest {
    record Port(int number, @Nullable String name) {}

    record Spec(@Nullable Duration pause, List<Port> ports) {}

    private static final Kind<Spec, Void> SHOP = Kind.of("example.com", "v1", "Shop", Spec.class, Void.class);
    private static final AdmissionWebhook<Spec> EMPTY = AdmissionWebhook.of(SHOP);
    private static final AdmissionWebhook<Spec> DENYING =
            EMPTY.validates(_ -> Verdict.allow().deny("spec", "no"));
    private static final AdmissionWebhook<Spec> NAMING = EMPTY.defaults(request -> new Spec(
            request.spec().pause(),
            request.spec().ports().stream()
                    .map(port -> new Port(port.number(), "p" + port.number()))
                    .toList()));

    private static JsonObject review(String changes) {
        var review = Json.parse("""
                {apiVersion: 'admission.k8s.io/v1', kind: AdmissionReview, request: {uid: u, operation: CREATE,
                 kind: {group: example.com, version: v1, kind: Shop}, namespace: ns,
                 userInfo: {username: admin, groups: [ops]}, object: {metadata: {name: a}, spec: {}}}}""");
        return Json.merged(review, Json.parse("{request: {" + changes + "}}")).getAsJsonObject();
    }

    private static JsonObject ask(AdmissionWebhook<Spec> webhook, String changes) {
        var phase = AdmissionInternals.settingsOf(webhook).defaulter().isPresent()
                ? AdmissionPhase.DEFAULT
                : AdmissionPhase.VALIDATE;
        return Json.object(
                Json.parse(new AdmissionReviews(List.of(webhook))
                        .answer(phase, review(changes).toString())),
                "response");
    }

    private static JsonObject defaulted(AdmissionWebhook<Spec> webhook, String spec) {
        byte[] patch = Base64.getDecoder().decode(Json.text(ask(webhook, "object: {spec: " + spec + "}"), "patch"));
        return Json.object(
                JsonParser.parseString(new String(patch, StandardCharsets.UTF_8))
                        .getAsJsonArray()
                        .get(0),
                "value");
    }

    @Test
    void defaultsKeepUnknownFieldsAndTheSpellingOfUnchangedValues() {
        assertThat(defaulted(NAMING, "{pause: 120s, newer: 1, ports: [{number: 80, tls: true}]}"))
                .isEqualTo(Json.parse("{pause: 120s, newer: 1, ports: [{number: 80, tls: true, name: p80}]}"));
        var inserting = EMPTY.defaults(request ->
                new Spec(null, List.of(new Port(1, null), request.spec().ports().get(0))));
        assertThat(defaulted(inserting, "{pause: 1s, ports: [{number: 80, tls: true}]}"))
                .isEqualTo(Json.parse("{ports: [{number: 1}, {number: 80, tls: true}]}"));
        assertThat(ask(NAMING, "").has("patch")).isFalse();
    }

    @Test
    void allDenialsAndWarningsReachTheUserAsText() {
        var response = ask(
                EMPTY.validates(request -> Verdict.allow()
                        .deny("spec.a", "\"x\"")
                        .deny("spec.b", "y")
                        .deny("spec.a", "z")
                        .warnIf(true, request.user() + "\n" + request.groups() + request.key())),
                "");
        assertThat(Json.text(response, "status", "message")).isEqualTo("spec.a: \"x\", z; spec.b: y");
        assertThat(response.get("warnings")).isEqualTo(Json.array(List.of("admin [ops]ns/a")));
    }

    @Test
    void aFunctionThatThrowsDeniesWithoutShowingItsMessage() {
        var response = ask(
                EMPTY.validates(_ -> {
                    throw new IllegalArgumentException("s3cret");
                }),
                "");
        assertThat(Json.flag(response, "allowed")).isFalse();
        assertThat(response.toString()).contains("IllegalArgumentException").doesNotContain("s3cret");
    }

    @Test
    void anUndecodableSpecIsDeniedAndAStoredOneCanBeRepaired() {
        var allowing = EMPTY.validates(_ -> Verdict.allow());
        String broken = "{spec: {ports: [{number: many}]}}";
        assertThat(Json.text(ask(allowing, "object: " + broken), "status", "message"))
                .contains("spec.ports[0].number");
        assertThat(Json.flag(ask(NAMING, "object: " + broken), "allowed")).isTrue();
        assertThat(Json.flag(ask(allowing, "operation: UPDATE, oldObject: " + broken), "allowed"))
                .isTrue();
    }

    @Test
    void onlyADryRunCanBeTheConversionProbe() {
        String probe = "object: {metadata: {annotations: {'" + ConversionReviews.PROBE + "': asked}}}";
        assertThat(Json.flag(ask(DENYING, probe + ", dryRun: true"), "allowed")).isTrue();
        assertThat(Json.flag(ask(DENYING, probe), "allowed")).isFalse();
    }

    @Test
    void unchangedSpecsAndKindsOfOtherReleasesPassButOtherVersionsDoNot() {
        assertThat(Json.flag(ask(DENYING, "operation: UPDATE, oldObject: {spec: {}}"), "allowed"))
                .isTrue();
        assertThat(Json.flag(ask(DENYING, "kind: {kind: Cart}"), "allowed")).isTrue();
        assertThat(Json.number(0, ask(DENYING, "kind: {version: v2}"), "status", "code"))
                .isEqualTo(503);
    }

    @Test
    void mistakesInTheSetupSayWhatToDo() {
        assertThatThrownBy(() -> AdmissionWebhook.of(Kind.builtIn(V1Pod.class)))
                .hasMessageContaining("custom resources");
        assertThatThrownBy(() -> NAMING.defaults(AdmissionRequest::spec)).hasMessageContaining("combine");
        assertThatThrownBy(() -> new AdmissionRules("a", List.of(EMPTY), List.of(), Map.of()))
                .hasMessageContaining("does nothing");
        assertThatThrownBy(() -> new AdmissionRules("a", List.of(NAMING, DENYING), List.of(), Map.of()))
                .hasMessageContaining("combine");
    }

    @Test
    void aDamagedReviewIsAnsweredOrRefusedAsBadInput() {
        var reviews = new AdmissionReviews(List.of(NAMING.validates(_ -> Verdict.allow())));
        for (int seed = 0; seed < 2000; seed++) {
            var random = new SplittableRandom(seed);
            JsonObject review =
                    review("operation: UPDATE, oldObject: {spec: {pause: 1s}}, object: {spec: {ports: [{number: 1}]}}");
            damage(review, random);
            String text = review.toString();
            String sent = seed % 10 == 0 ? text.substring(0, random.nextInt(text.length())) : text;
            for (AdmissionPhase phase : AdmissionPhase.values()) {
                try {
                    assertThat(reviews.answer(phase, sent)).as(sent).contains("\"allowed\"");
                } catch (IllegalArgumentException e) {
                    assertThat(e).as(sent).hasMessageStartingWith("expected an AdmissionReview");
                }
            }
        }
    }

    private static void damage(JsonObject object, SplittableRandom random) {
        List<String> values = List.of("null", "[]", "[null, {}]", "{}", "1e400", "true", "''");
        for (var member : object.entrySet()) {
            if (random.nextInt(12) == 0) {
                member.setValue(JsonParser.parseString(values.get(random.nextInt(values.size()))));
            } else if (member.getValue() instanceof JsonObject inner) {
                damage(inner, random);
            }
        }
    }
}
