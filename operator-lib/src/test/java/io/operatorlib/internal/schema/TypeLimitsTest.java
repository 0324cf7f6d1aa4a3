package io.operatorlib.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.net.InetAddresses;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.custom.Quantity;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.Maximum;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a schema accepts, its Java type can hold. */
class TypeLimitsTest {
    private static final List<String> ADDRESS_PARTS = List.of(
            "https:",
            "file:",
            "s3:",
            "mailto:",
            "jar:",
            "!/",
            "//",
            "//",
            "/",
            "a",
            "b.example",
            "1",
            ":",
            ":80",
            "@",
            "?",
            "#",
            "%",
            "%2F",
            " ",
            "[",
            "]",
            "[::1]",
            "ü",
            "\u00a0",
            "_",
            "{",
            "|",
            "-",
            "=");

    private static final Pattern IPV6_HOST = Pattern.compile("//(?:[^/@]*@)?(\\[[0-9a-f.]*:[0-9a-f:.]+])");

    /** A documented limit: the schema checks the characters of an IPv6 address, but not its groups. */
    private static boolean hasMalformedIpv6Host(CharSequence text) {
        return IPV6_HOST.matcher(text).results().anyMatch(host -> !InetAddresses.isUriInetAddress(host.group(1)));
    }

    private static int accepted(Class<?> type, List<String> parts) {
        var schema = new TypeSchemas().of(type, "spec");
        var random = new Random(Long.getLong("operatorlib.seed", 1));
        int accepted = 0;
        for (int i = 0; i < 10_000; i++) {
            var text = new StringBuilder(random.nextBoolean() ? parts.get(0) + parts.get(6) : "");
            random.ints(random.nextInt(6), 0, parts.size()).forEach(part -> text.append(parts.get(part)));
            var value = new JsonPrimitive(text.toString());
            if (SchemaObjections.to(value, schema).isEmpty() && !hasMalformedIpv6Host(text)) {
                accepted++;
                assertThatCode(() -> Codec.SHARED.encode(Codec.SHARED.decode(type, value)))
                        .as(text.toString())
                        .doesNotThrowAnyException();
            }
        }
        return accepted;
    }

    @Test
    void everyTextThatIsAcceptedCanBeReadAndWritten() {
        assertThat(accepted(URI.class, ADDRESS_PARTS)).isGreaterThan(1000);
        assertThat(accepted(URL.class, ADDRESS_PARTS)).isGreaterThan(1000);
        assertThat(accepted(
                        Quantity.class,
                        List.of("1", "0", "999", ".", "e", "E", "7", "Ei", "Pi", "Ki", "m", "n", "-", "+")))
                .isGreaterThan(1000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://user:pw@example.com:8443/a%20b/ü?q[]=1&r=a/b#top",
                "http://[::1]:80/",
                "http://my_host",
                "file:///etc/a",
                "mailto:a@example.com"
            })
    void usualAddressesAreAccepted(String text) {
        for (Class<?> type : List.of(URI.class, URL.class)) {
            assertThat(SchemaObjections.to(new JsonPrimitive(text), new TypeSchemas().of(type, "spec")))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"1Ei, 1152921504606846976", "100Pi, 112589990684262400", "1000E, 1e21", "0.5, 0.5", "1024Mi, 1073741824"
    })
    void aQuantityKeepsItsValue(String text, BigDecimal number) {
        for (Quantity quantity :
                List.of(new Quantity(text), Codec.SHARED.decode(Quantity.class, new JsonPrimitive(text)))) {
            assertThat(Codec.SHARED
                            .decode(Quantity.class, Codec.SHARED.encode(quantity))
                            .getNumber())
                    .isEqualByComparingTo(number);
        }
    }

    @Test
    void aVeryLongDurationIsReadExactly() {
        assertThat(Codec.SHARED.decode(Duration.class, new JsonPrimitive("3000000h")))
                .isEqualTo(Duration.ofDays(125_000));
    }

    record Wide(long n) {}

    record Narrow(int n) {}

    record Bounded(@Maximum(9) int n) {}

    private static Crd crd(Class<?> spec) {
        return Crd.hub(Kind.of("example.com", "v1", "Thing", spec, Void.class));
    }

    record Linked(URL link) {}

    @Test
    void aFurtherPatternOfATypeDoesNotBlockAnUpgrade() {
        String now = crd(Linked.class).json();
        var earlier = Json.parse(now);
        var version = Json.objects(earlier, "spec", "versions").get(0);
        Json.object(version, "schema", "openAPIV3Schema", "properties", "spec", "properties", "link")
                .getAsJsonArray("allOf")
                .remove(1);

        assertThat(earlier).isNotEqualTo(Json.parse(now));
        assertThat(CrdCompatibility.between(earlier.toString(), now).compatible())
                .isTrue();
    }

    enum One {
        A
    }

    enum Renamed {
        B
    }

    enum Both {
        B,
        A
    }

    record ByOne(Map<One, String> map) {}

    record ByRenamed(Map<Renamed, String> map) {}

    record ByBoth(Map<Both, String> map) {}

    record ByInt(Map<Integer, String> map) {}

    record ByLong(Map<Long, String> map) {}

    private static boolean compatible(Class<?> from, Class<?> to) {
        return CrdCompatibility.between(crd(from).json(), crd(to)).compatible();
    }

    @Test
    void aTypeOfKeysMustHoldAllKeysOfTheFormerOne() {
        assertThat(compatible(ByOne.class, ByBoth.class)).isTrue();
        assertThat(compatible(ByInt.class, ByLong.class)).isTrue();
        assertThat(compatible(ByOne.class, ByRenamed.class)).isFalse();
        assertThat(compatible(ByLong.class, ByInt.class)).isFalse();
        assertThat(compatible(ByOne.class, ByLong.class)).isFalse();
        assertThat(compatible(ByInt.class, ByOne.class)).isFalse();
    }

    @Test
    void theAuthorsOwnNarrowingIsStillBreaking() {
        String former = crd(Narrow.class).json().replace(",\"minimum\":-2147483648,\"maximum\":2147483647", "");

        assertThat(Json.parse(former)).isNotEqualTo(Json.parse(crd(Narrow.class).json()));
        assertThat(CrdCompatibility.between(former, crd(Narrow.class)).compatible())
                .isTrue();
        assertThat(CrdCompatibility.between(former, crd(Bounded.class)).compatible())
                .isFalse();
        assertThat(CrdCompatibility.between(crd(Wide.class).json(), crd(Narrow.class))
                        .compatible())
                .isFalse();
    }
}
