package io.operatorlib.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.webhook.ConversionReviews;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What Flux and Helm 4 read of a resource in a spoke. */
class StandardStatusTest {
    record Spec(int size) {}

    record Status(int size) {}

    record OldStatus(int count) {}

    private static final Kind<Spec, Status> HUB = Kind.of("example.com", "v2", "Topic", Spec.class, Status.class);
    private static final Kind<Spec, Status> SAME = Kind.of("example.com", "v1", "Topic", Spec.class, Status.class);
    private static final Kind<Spec, OldStatus> OWN = Kind.of("example.com", "v1", "Topic", Spec.class, OldStatus.class);

    private static final String NEW = "{observedGeneration: 0}";

    private static final String CREATING = """
            {size: 0, observedGeneration: 1, conditions: [{type: Ready, status: 'False', reason: Creating, message: soon,
              observedGeneration: 1, lastTransitionTime: '2030-01-01T00:00:00Z'}]}""";

    private static Map<String, Object> keepSpec(Map<String, Object> body) {
        return Map.of("spec", body.get("spec"));
    }

    static List<Named<Conversion<?, ?>>> conversions() {
        var hub = Conversion.hub(HUB);
        return List.of(
                Named.of("the hub's status type", hub.spoke(SAME, spec -> spec, spec -> spec)),
                Named.of(
                        "a status type of its own",
                        hub.spoke(
                                OWN,
                                spec -> spec,
                                spec -> spec,
                                old -> new Status(old.count()),
                                status -> new OldStatus(status.size()))),
                Named.of(
                        "functions that drop the status",
                        hub.untypedSpoke(OWN, StandardStatusTest::keepSpec, StandardStatusTest::keepSpec)));
    }

    private static JsonObject stored(String status) {
        return Json.parse("{apiVersion: 'example.com/v2', kind: Topic, metadata: {name: a}, spec: {size: 1}, status: "
                + status + "}");
    }

    private static JsonObject convert(Conversion<?, ?> conversion, JsonObject object, String version) {
        String review = ConversionReviewsTest.REVIEW
                .replace("demo.operatorlib.io/v2", "example.com/" + version)
                .replace("OBJECTS", object.toString());
        JsonObject answer = Json.parse(ConversionReviews.of(List.of(conversion)).answer(review));
        assertThat(Json.text(answer, "response", "result", "message")).isEmpty();
        return Json.objects(answer, "response", "convertedObjects").getFirst();
    }

    @ParameterizedTest
    @MethodSource("conversions")
    void aNewResourceHasTheDefaultStatusInASpoke(Conversion<?, ?> conversion) {
        JsonObject spoke = convert(conversion, stored(NEW), "v1");

        assertThat(spoke.get("status")).isEqualTo(Json.parse(NEW));
        assertThat(convert(conversion, spoke, "v2")).isEqualTo(stored(NEW));
    }

    @ParameterizedTest
    @MethodSource("conversions")
    void aSpokeShowsThatAResourceIsNotReadyAndAnEditThereStoresNoCopyOfThat(Conversion<?, ?> conversion) {
        JsonObject spoke = convert(conversion, stored(CREATING), "v1");

        for (String field : List.of("observedGeneration", "conditions")) {
            assertThat(Json.at(spoke, "status", field))
                    .isEqualTo(Json.parse(CREATING).get(field));
        }
        Json.object(spoke, "spec").addProperty("size", 2);
        assertThat(convert(conversion, spoke, "v2"))
                .isEqualTo(Json.with(stored(CREATING), "spec", Json.parse("{size: 2}")));
    }

    @Test
    void aClientThatDropsTheStandardFieldsChangesNothing() {
        Conversion<?, ?> conversion = conversions().get(1).getPayload();
        JsonObject spoke = convert(conversion, stored(CREATING), "v1");

        Json.object(spoke, "status").keySet().retainAll(List.of("count"));

        assertThat(convert(conversion, spoke, "v2")).isEqualTo(stored(CREATING));
    }

    @Test
    void noFunctionTakesTheDefaultStatusForAReport() {
        UnaryOperator<Map<String, Object>> check = body -> {
            assertThat(body).doesNotContainKey("status");
            return body;
        };
        var conversion = Conversion.hub(HUB).untypedSpoke(SAME, check, check);

        String spoke = conversion.convert(stored(NEW).toString(), "v1");

        assertThat(Json.parse(conversion.convert(spoke, "v2"))).isEqualTo(stored(NEW));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            properties: {count: {type: integer}}                                                          | {}
            required: [count], properties: {observedGeneration: {type: integer}}                          | {}
            properties: {observedGeneration: {type: string}}                                              | {}
            properties: {observedGeneration: {type: integer}}, x-kubernetes-validations: [{rule: 'true'}] | {}
            properties: {observedGeneration: {type: integer}}                                             | {observedGeneration: 1}
            properties: {conditions: {type: array, items: {properties: {type: {type: string}}}}}          | {conditions: [{type: Ready}]}
            properties: {conditions: {type: array, items: {required: [severity]}}}                        | {}
            """)
    void aSpokeGetsOnlyWhatItsSchemaDeclaresAndAccepts(String schema, String shown) {
        var manifest = new CrdManifest(
                Json.parse(Crd.hub(HUB).spoke(CrdVersion.of(OWN)).json()));
        Json.object(manifest.schema("v1"), "properties").add("status", Json.parse("{type: object, " + schema + "}"));
        Crd crd = Crd.fromManifest(manifest.json().toString(), HUB);
        var conversion =
                Conversion.hub(HUB, crd).untypedSpoke(OWN, StandardStatusTest::keepSpec, StandardStatusTest::keepSpec);

        assertThat(Json.object(convert(conversion, stored(CREATING), "v1"), "status"))
                .isEqualTo(Json.parse(shown));
    }
}
