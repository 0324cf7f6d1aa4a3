package io.operatorlib.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostFieldsTest {
    private static JsonObject schema(String spec) {
        return Json.parse(
                "{properties: {spec: %s}}".formatted(spec.replace("FREE", "'" + TypeLimits.PRESERVING + "': true")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # old schema | new schema | spec | fields without a place | values that are pruned
            {properties: {a: {}, b: {}}} | {properties: {a: {}}} | {a: 1, b: false} | .spec.b | .spec.b
            {properties: {a: {}, b: {}}} | {properties: {a: {}}} | {a: 1, b: []} | .spec.b | ''
            {properties: {a: {}, b: {}}} | {properties: {a: {}}} | {b: {}} | .spec.b | .spec.b
            {properties: {a: {}}} | {FREE} | {a: 1} | '' | ''
            {items: {properties: {a: {}}}} | {items: {}} | [{}, {a: 1}] | .spec[].a | .spec[].a
            {additionalProperties: {properties: {a: {}}}} | {additionalProperties: {}} | {k: {a: 1}} | .spec{}.a | .spec{}.a
            {additionalProperties: {}} | {properties: {a: {}}} | {a: 1, k: 2} | .spec{} | .spec{}
            {FREE} | {type: object, properties: {a: {}}} | {a: 1, k: 2} | .spec.* | .spec.k
            {FREE} | {FREE, properties: {a: {type: object}}} | {a: {k: 1}, b: 2} | .spec.a.* | .spec.a.k
            """)
    void whatIsLostIsNamedByAPathThatCanBeDropped(String from, String to, String spec, String missing, String pruned) {
        JsonObject object = Json.parse("{metadata: {name: a}, spec: %s}".formatted(spec));
        var lost = new LostFields(schema(from), DroppedFields.in());
        assertThat(String.join(",", lost.findMissingIn(schema(to)))).isEqualTo(missing);
        assertThat(String.join(",", lost.findPruned(object, schema(to)))).isEqualTo(pruned);

        var declared = new LostFields(schema(from), new DroppedFields(lost.findMissingIn(schema(to))));
        assertThat(declared.findMissingIn(schema(to))).isEmpty();
        assertThat(declared.findPruned(object, schema(to))).isEmpty();
    }
}
