package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.annotations.JsonAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1Probe;
import io.operatorlib.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExactReadingTest {
    static class Bean {
        int size;
    }

    /** Is read as Immutables reads a primitive: without the adapter of its type. */
    @JsonAdapter(CountAdapter.class)
    static final class Count {
        int value;
    }

    static final class CountAdapter extends TypeAdapter<Count> {
        @Override
        public Count read(JsonReader in) throws IOException {
            var count = new Count();
            count.value = in.nextInt();
            return count;
        }

        @Override
        public void write(JsonWriter out, Count count) throws IOException {
            out.value(count.value);
        }
    }

    record Spec(
            @Nullable Integer size,
            @Nullable Long bytes,
            @Nullable Short port,
            @Nullable Byte level,
            @Nullable Float share,
            @Nullable Double ratio,
            @Nullable Boolean enabled,
            @Nullable IntOrString target,
            @Nullable Bean bean,
            @Nullable Count count,
            @Nullable V1Probe probe,
            @Nullable JsonObject tree,
            List<Integer> sizes,
            Map<String, Integer> limits,
            Map<Short, String> ports,
            Map<Duration, Integer> kept,
            Map<String, Object> free) {}

    record Status(int count) {}

    private static final Kind<Spec, Status> KIND = Kind.of("example.com", "v1", "App", Spec.class, Status.class);

    private static Spec read(String spec) {
        return Codec.SHARED.resource(KIND, Json.parse("{spec: " + spec + "}")).spec();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {size: 2147483648}                    | spec.size: 2147483648 does not fit into an int
            {size: -2147483649}                   | spec.size: -2147483649 does not fit into an int
            {size: 5e9}                           | spec.size: 5e9 does not fit into an int
            {size: 1.9}                           | spec.size: 1.9 does not fit into an int
            {size: 1e999999999}                   | spec.size: 1e999999999 does not fit into an int
            {bytes: 9223372036854775808}          | spec.bytes: 9223372036854775808 does not fit into a long
            {port: 40000}                         | spec.port: 40000 does not fit into a short
            {level: 128}                          | spec.level: 128 does not fit into a byte
            {share: 1e300}                        | spec.share: 1.0E300 does not fit into a float
            {enabled: "yes"}                      | spec.enabled: must be true or false, is "yes"
            {target: 5000000000}                  | spec.target: 5000000000 does not fit into an int
            {bean: {size: 5000000000}}            | spec.bean.size: 5000000000 does not fit into an int
            {count: 5000000000}                   | spec.count: 5000000000 does not fit into its Java type, which would hold 705032704
            {count: 1.9}                          | spec.count: 1.9 does not fit into its Java type, which would hold 1
            {probe: {periodSeconds: 5000000000}}  | spec.probe.periodSeconds: 5000000000 does not fit into an int
            {sizes: [1, 5000000000]}              | spec.sizes[1]: 5000000000 does not fit into an int
            {limits: {a: 5000000000}}             | spec.limits.a: 5000000000 does not fit into an int
            {ports: {"40000": a}}                 | spec.ports.40000: 40000 does not fit into a short
            {kept: {60s: 1, 1m: 2}}               | spec.kept.1m: means the same as another key of this map: remove one of them
            """)
    void aValueOutsideOfItsTypeIsNamed(String spec, String problem) {
        assertThatThrownBy(() -> read(spec)).isInstanceOf(CodecException.class).hasMessage(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {size: 1.0, bytes: 1e3, count: 2.0, target: 8e1}           | {size: 1, bytes: 1000, count: 2, target: 80}
            {size: "3", enabled: "True", target: "80"}                 | {size: 3, enabled: true, target: "80"}
            {bytes: 5e9, ratio: 1.5, unknown: 1.9}                     | {bytes: 5000000000, ratio: 1.5}
            {tree: {a: 5000000000.5}, free: {a: 5000000000, b: 1.5}}   | {tree: {a: 5000000000.5}, free: {a: 5000000000, b: 1.5}}
            {kept: {60s: 1, 1m: 1}}                                    | {kept: {1m: 1}}
            """)
    void anotherNotationOfTheSameValueIsRead(String spec, String written) {
        assertThat(Codec.SHARED.encode(read(spec))).isEqualTo(Json.parse(written));
    }

    @Test
    void aStatusWithSuchANumberIsUnreadableAndLeavesTheSpecReadable() {
        JsonObject object = Json.parse("{spec: {size: 1}, status: {count: 5000000000}}");

        assertThat(Codec.SHARED.resource(KIND, object).status()).isNull();
        assertThat(Codec.SHARED.findStatusProblem(KIND, object))
                .contains("status.count: 5000000000 does not fit into an int");
    }
}
