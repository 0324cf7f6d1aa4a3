package io.operatorlib.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.Minimum;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.immutables.gson.Gson;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Values as users of Immutables write them, with the adapters that it generates. */
@Gson.TypeAdapters
class ImmutablesTest {
    /** Not public, as most values of an operator. */
    @Value.Immutable
    interface Shop {
        @Minimum(0)
        int size();

        @SerializedName("class")
        String type();

        Optional<String> note();

        OptionalInt limit();

        List<String> parts();

        @Nullable
        String theme();

        Counter counter();

        @Value.Default
        default String image() {
            return registry() + "/busybox";
        }

        @Value.Default
        default String mirror() {
            return image() + ":80";
        }

        @Value.Derived
        default String address() {
            return "http://" + type();
        }

        @Value.Lazy
        default int weight() {
            return size() * 2;
        }

        default boolean large() {
            return size() > 3;
        }

        private String registry() {
            return "example.com";
        }
    }

    @Value.Immutable
    abstract static class Counter {
        abstract int desks();

        public abstract Optional<String> name();

        @Value.Default
        int chairs() {
            return 2;
        }

        int legs() {
            return 4 * chairs();
        }

        @Value.Check
        void check() {}
    }

    @Value.Immutable
    interface ShopStatus {
        int ready();

        @Value.Derived
        default boolean open() {
            return ready() > 0;
        }

        default boolean shut() {
            return !open();
        }
    }

    private static final Crd CRD =
            Crd.hub(Kind.of("immutables.operatorlib.io", "v1", "Shop", Shop.class, ShopStatus.class));

    @Test
    void theSchemaHasWhatTheUserCanSet() {
        assertThat(new TypeSchemas().of(Shop.class, "spec").toString())
                .isEqualTo(Json.parse("""
                                {"type":"object","properties":{
                                  "class":{"type":"string"},
                                  "counter":{"type":"object","properties":{
                                    "chairs":{"type":"integer","format":"int32","minimum":-2147483648,"maximum":2147483647},
                                    "desks":{"type":"integer","format":"int32","minimum":-2147483648,"maximum":2147483647},
                                    "name":{"type":"string"}},"required":["desks"]},
                                  "image":{"type":"string","default":"example.com/busybox"},
                                  "limit":{"type":"integer","format":"int32","minimum":-2147483648,"maximum":2147483647},
                                  "mirror":{"type":"string"},
                                  "note":{"type":"string"},
                                  "parts":{"type":"array","items":{"type":"string"}},
                                  "size":{"type":"integer","format":"int32","minimum":0,"maximum":2147483647},
                                  "theme":{"type":"string"}},
                                 "required":["class","counter","size"]}
                                """).toString());
    }

    @Test
    void theStatusShowsWhatIsDerivedAsWell() {
        assertThat(Json.object(new TypeSchemas().of(ShopStatus.class, "status"), "properties")
                        .keySet())
                .containsExactly("open", "ready");
        assertThat(new Codec()
                        .encode(ImmutableShopStatus.builder().ready(1).build())
                        .toString())
                .isEqualTo("{\"ready\":1,\"open\":true}");
    }

    @Test
    void aValueIsReadAsItsSchemaSays() {
        var shop = new Codec()
                .decode(Shop.class, "{\"size\":5,\"class\":\"a\",\"counter\":{\"desks\":1},\"address\":\"ignored\"}");

        assertThat(shop.address()).isEqualTo("http://a");
        assertThat(shop.mirror()).isEqualTo("example.com/busybox:80");
        assertThat(shop.counter().chairs()).isEqualTo(2);
        assertThat(shop.large()).isTrue();
    }

    @Test
    void aFieldThatEarlierReleasesOfTheLibraryAddedForAHelperCanBeRemoved() {
        String before = CRD.json().replaceFirst("\"image\":", "\"large\":{\"type\":\"boolean\"},\"image\":");

        assertThat(CrdCompatibility.between(before, CRD).toString())
                .isEqualTo("risky v1 .spec.large: field removed, which the operator computes");
    }

    @Value.Immutable
    interface Account {
        @Value.Default
        default String token() {
            return UUID.randomUUID().toString();
        }

        @Value.Default
        default byte[] salt() {
            return new byte[] {1};
        }
    }

    @Test
    void aRandomDefaultIsReportedAndStaysInTheSchemaSoThatResourcesKeepTheirValues() {
        var log = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(Attributes.class);
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
        try {
            String token = Json.text(new TypeSchemas().of(Account.class, "spec"), "properties", "token", "default");

            assertThat(token).isNotEmpty();
            assertThat(log.list.toString())
                    .contains("not a constant", "Account.token")
                    .doesNotContain("salt", token);
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }
    }

    interface Plain {
        int size();
    }

    record OfPlain(Plain plain) {}

    @Value.Immutable
    interface Renamed {
        @Gson.Named("class")
        String type();
    }

    @Test
    void aValueThatCannotBeReadIsRefused() {
        assertThatThrownBy(() -> new TypeSchemas().of(OfPlain.class, "spec"))
                .hasMessageContaining("spec.plain is of type")
                .hasMessageContaining("@Gson.TypeAdapters");
        assertThatThrownBy(() -> new TypeSchemas().of(Renamed.class, "spec"))
                .hasMessageContaining("the attribute type of Renamed")
                .hasMessageContaining("@SerializedName");
    }

    @Value.Immutable
    interface Chart {
        @SerializedName("settings")
        JsonObject values();
    }

    @Test
    void aNullInAFreeFormAttributeIsWritten() {
        JsonObject json = Json.parse("{settings: {cpu: null}}");

        assertThat(Codec.SHARED.encode(Codec.SHARED.decode(Chart.class, json))).isEqualTo(json);
    }
}
