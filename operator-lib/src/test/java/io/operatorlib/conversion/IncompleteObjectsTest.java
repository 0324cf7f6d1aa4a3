package io.operatorlib.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Kind;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.internal.json.Json;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A typed conversion of an object that lacks fields gives what the other fields say, and invents nothing. */
class IncompleteObjectsTest {
    record Port(String name, int number) {}

    record Old(
            String version,
            @Default("1") int size,
            @Default("30") int seconds,
            @Default("false") boolean hidden,
            @Default("[\"all\"]") List<String> allowFrom,
            @ListMapKeys("name") List<Port> ports,
            @Nullable String host,
            @Default("80") int port) {}

    record Ingress(@Default("true") boolean enabled) {}

    record Hub(
            int major,
            int minor,
            @Default("1") int instances,
            @Default("30s") Duration timeout,
            @Default("{}") Ingress ingress,
            @Default("[\"all\"]") List<String> allowFrom,
            @ListMapKeys("name") List<Port> ports,
            @Nullable String address) {}

    record Status(int ready) {}

    private static final Kind<Hub, Status> V2 = Kind.of("example.com", "v2", "Thing", Hub.class, Status.class);
    private static final Kind<Old, Status> V1 = Kind.of("example.com", "v1", "Thing", Old.class, Status.class);

    private static final Conversion<Hub, Status> CONVERSION = Conversion.hub(V2)
            .spoke(
                    V1,
                    IncompleteObjectsTest::toHub,
                    IncompleteObjectsTest::fromHub,
                    status -> status,
                    status -> status);

    private static Hub toHub(Old old) {
        String[] version = old.version().split("\\.", -1);
        return new Hub(
                Integer.parseInt(version[0]),
                Integer.parseInt(version[1]),
                old.size(),
                Duration.ofSeconds(old.seconds()),
                new Ingress(!old.hidden()),
                old.allowFrom(),
                old.ports(),
                old.host() == null ? null : old.host() + ":" + old.port());
    }

    private static Old fromHub(Hub hub) {
        String[] address = hub.address() == null ? null : hub.address().split(":", -1);
        return new Old(
                hub.major() + "." + hub.minor(),
                hub.instances(),
                (int) hub.timeout().toSeconds(),
                !hub.ingress().enabled(),
                hub.allowFrom(),
                hub.ports(),
                address == null ? null : address[0],
                address == null ? 80 : Integer.parseInt(address[1]));
    }

    private static JsonObject object(String version, String body) {
        return Json.parse(
                "{apiVersion: 'example.com/" + version + "', kind: Thing, metadata: {name: t}, " + body + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            v1 | {version: '3.6'}                     | v2 | {major: 3, minor: 6}
            v1 | {version: '3.6', size: 1}            | v2 | {major: 3, minor: 6, instances: 1}
            v1 | {}                                   | v2 | {}
            v1 | {seconds: 90, hidden: false}         | v2 | {timeout: 1m30s, ingress: {enabled: true}}
            v1 | {allowFrom: []}                      | v2 | {allowFrom: []}
            v1 | {ports: [{name: a}, {name: b, number: 1}]} | v2 | {ports: [{name: a}, {name: b, number: 1}]}
            v1 | {host: h}                            | v2 | {address: 'h:80'}
            v2 | {address: 'h:81', ingress: {}}       | v1 | {host: h, port: 81}
            v2 | {address: 'h:80', major: 3, minor: 6, instances: 2} | v1 | {version: '3.6', size: 2, host: h, port: 80}
            """)
    void theResultHasTheFieldsThatTheGivenOnesDetermine(String from, String spec, String to, String expected) {
        JsonObject object = object(from, "spec: " + spec);

        String converted = CONVERSION.convert(object.toString(), to);

        assertThat(Json.parse(converted).get("spec")).isEqualTo(Json.parse(expected));
        assertThat(Json.parse(CONVERSION.convert(converted, from))).isEqualTo(object);
    }

    @Test
    void aStatusWithoutItsFieldsIsConverted() {
        String converted = CONVERSION.convert(object("v1", "status: {}").toString(), "v2");

        assertThat(Json.parse(converted).get("status")).isEqualTo(new JsonObject());
    }

    record Named(String name) {}

    @Test
    void aFunctionThatRefusesEveryPlaceholderFailsWithTheAbsentField() {
        var conversion = Conversion.hub(Kind.of("example.com", "v2", "Thing", Named.class, Void.class))
                .spoke(
                        Kind.of("example.com", "v1", "Thing", Named.class, Void.class),
                        old -> new Named(DayOfWeek.valueOf(old.name()).name()),
                        hub -> hub);

        assertThatThrownBy(() -> conversion.convert(object("v1", "spec: {}").toString(), "v2"))
                .isInstanceOf(ConversionException.class)
                .hasMessageContaining("spec.name: is required, because the converter fails");
    }

    @ParameterizedTest
    @CsvSource({"int32, 2147483647", "int64, 9223372036854775807"})
    void theOtherValueOfTheLargestNumberFitsItsType(String format, long largest) {
        var schema = new SchemaNode(Json.parse("{type: integer, format: " + format + "}"));

        assertThat(Placeholders.other(new JsonPrimitive(largest), schema)).hasToString(Long.toString(largest - 1));
    }
}
