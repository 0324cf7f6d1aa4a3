package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1Probe;
import io.operatorlib.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WrappedNumbersTest {
    static class Bean {
        int size;
    }

    /** Its constructor narrows every number of its trees, as one does that asks how wide a number is. */
    record Probing(@Nullable Integer size, List<JsonObject> trees, Map<String, JsonElement> values) {
        Probing {
            var numbers = new ArrayList<>(values.values());
            trees.forEach(tree -> numbers.addAll(tree.getAsJsonArray("numbers").asList()));
            assertThat(numbers).allMatch(number -> number.getAsInt() != number.getAsLong());
        }
    }

    record Spec(
            @Nullable Probing probing,
            @Nullable Integer size,
            @Nullable Long bytes,
            @Nullable Short port,
            @Nullable Byte level,
            @Nullable Double ratio,
            @Nullable IntOrString target,
            @Nullable Bean bean,
            @Nullable V1Probe probe,
            List<Integer> sizes,
            Map<String, Integer> limits,
            Map<String, Object> free) {}

    record Status(int count) {}

    private static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "App", Spec.class, Status.class);

    private static void check(String spec) {
        JsonObject object = Json.parse("{spec: " + spec + ", status: {count: 5000000000}}");
        var codec = new Codec();
        assertThat(codec.resource(KIND, object).status()).isEqualTo(new Status(705032704));
        codec.checkNumbersInSpec(KIND, object);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {size: 2147483648}                    | spec.size: 2147483648 does not fit into an int
            {size: -2147483649}                   | spec.size: -2147483649 does not fit into an int
            {size: 5e9}                           | spec.size: 5e9 does not fit into an int
            {bytes: 9223372036854775808}          | spec.bytes: 9223372036854775808 does not fit into a long
            {port: 40000}                         | spec.port: 40000 does not fit into a short
            {level: 128}                          | spec.level: 128 does not fit into a byte
            {target: 5000000000}                  | spec.target: 5000000000 does not fit into an int
            {bean: {size: 5000000000}}            | spec.bean.size: 5000000000 does not fit into an int
            {probe: {periodSeconds: 5000000000}}  | spec.probe.periodSeconds: 5000000000 does not fit into an int
            {sizes: [1, 5000000000]}              | spec.sizes[1]: 5000000000 does not fit into an int
            {limits: {a: 5000000000}}             | spec.limits.a: 5000000000 does not fit into an int
            {probing: {values: {a: 6000000000}, size: 5000000000}} | spec.probing.size: 5000000000 does not fit into an int
            """)
    void aWholeNumberOutsideOfItsTypeIsNamed(String spec, String problem) {
        assertThatThrownBy(() -> check(spec)).isInstanceOf(CodecException.class).hasMessage(problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{size: 2147483647, sizes: [-2147483648], port: -32768, level: -128}",
                "{bytes: 9223372036854775807, ratio: 1e300, free: {a: 5000000000}, unknown: 5000000000}",
                "{probing: {trees: [{numbers: [5000000000]}], values: {a: 5000000000}}}",
                "{size: 1.9, sizes: [5000000000.5]}"
            })
    void otherNumbersAndTheStatusPass(String spec) {
        check(spec);
    }
}
