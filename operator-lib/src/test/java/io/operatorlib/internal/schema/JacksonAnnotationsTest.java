package io.operatorlib.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.JacksonCheck;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Jackson's annotations are honoured or reported, and what was stored while they were ignored is still read. */
class JacksonAnnotationsTest {
    enum Policy {
        @JsonProperty("IfNotPresent")
        IF_NOT_PRESENT,
        @JsonAlias("always")
        ALWAYS
    }

    enum Tier {
        GOLD;

        @JsonValue
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @JsonClassDescription("A site.")
    @JsonPropertyOrder(alphabetic = true)
    @JsonIgnoreProperties(value = "cache", ignoreUnknown = true)
    record Spec(
            @JsonProperty("image-name") @JsonPropertyDescription("What runs.")
            String image,

            @JsonProperty("replicas") @JsonAlias("count") @Default("1")
            int size,

            @JsonProperty("ignored") @SerializedName("pull-policy") @Nullable
            Policy policy,

            @Nullable Tier tier,
            @JsonIgnore int attempts,
            @JsonIgnore @Nullable Thread cache) {
        @JsonIgnore
        boolean isLarge() {
            return size > 1;
        }
    }

    private static Spec read(String json) {
        return Codec.SHARED.decode(Spec.class, Json.parse(json));
    }

    @Test
    void valuesAreWrittenAndReadWithJacksonsNames() {
        var json = Codec.SHARED.encodeObject(
                new Spec("a", 2, Policy.IF_NOT_PRESENT, Tier.GOLD, 3, Thread.currentThread()));

        assertThat(json).isEqualTo(Json.parse("{image-name: a, replicas: 2, pull-policy: IfNotPresent, tier: gold}"));
        assertThat(read(json.toString())).isEqualTo(new Spec("a", 2, Policy.IF_NOT_PRESENT, Tier.GOLD, 0, null));
    }

    @Test
    void whatWasStoredUnderTheJavaNamesIsRead() {
        assertThat(read("{image: a, size: 2, pull-policy: IF_NOT_PRESENT, tier: GOLD, attempts: 3}"))
                .isEqualTo(new Spec("a", 2, Policy.IF_NOT_PRESENT, Tier.GOLD, 3, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas: 1, size: 5 | 5
            size: 1, replicas: 7 | 7
            replicas: 7, size: 5 | 7
            count: 4             | 4
            """)
    void theNewNameCountsUnlessItHasOnlyItsDefault(String fields, int size) {
        assertThat(read("{image: a, " + fields + "}").size()).isEqualTo(size);
    }

    @Test
    void theSchemaHasTheNamesThatAreRead() {
        var schema = new TypeSchemas().of(Spec.class, "spec");
        var properties = Json.object(schema, "properties");

        assertThat(properties.keySet())
                .containsExactly("image-name", "image", "replicas", "size", "count", "pull-policy", "tier", "attempts");
        assertThat(Json.text(schema, "description")).isEqualTo("A site.");
        assertThat(Json.text(properties, "image-name", "description")).isEqualTo("What runs.");
        assertThat(Json.text(properties, "image", "description")).isEqualTo("Deprecated: use image-name.");
        assertThat(Json.at(properties, "pull-policy", "enum"))
                .isEqualTo(Json.array(List.of("IfNotPresent", "ALWAYS", "IF_NOT_PRESENT", "always")));
        assertThat(SchemaObjections.to(Json.parse("{image: a}"), schema)).isEmpty();
        assertThat(SchemaObjections.to(Json.parse("{}"), schema)).containsExactly("image-name is required");
        assertThat(Json.object(new TypeSchemas().of(Spec.class, "status"), "properties")
                        .has("attempts"))
                .isFalse();
    }

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Sparse(
            @Nullable List<String> list,
            @Nullable String text,
            String required,
            @Default("[\"all\"]") List<String> allowed,
            @JsonInclude(JsonInclude.Include.ALWAYS) List<String> always) {}

    @Test
    void jsonIncludeLeavesOutNothingThatCannotBeAbsent() {
        assertThat(Codec.SHARED.encode(new Sparse(List.of(), "", "", List.of(), List.of())))
                .isEqualTo(Json.parse("{required: '', allowed: [], always: []}"));
    }

    record Inner(@Default("1") int n) {}

    record Flat(@JsonUnwrapped Inner inner) {}

    record Nested(Map<String, List<Flat>> flats) {}

    record Formatted(@JsonFormat(pattern = "yyyy") Instant at) {}

    record Open(@JsonAnyGetter Map<String, Object> rest) {}

    record Hidden(
            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
            String password) {}

    record Computed(int n) {
        @JsonProperty
        int twice() {
            return 2 * n;
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Typed {
        record Only() implements Typed {}
    }

    interface Value {
        @JsonProperty("other")
        Optional<String> name();
    }

    record Swapped(
            @JsonProperty("b") String a, @JsonProperty("a") String b) {}

    record DefaultedObject(
            @JsonProperty("other") @Default("{}") Inner inner) {}

    static class FormattedBean {
        @JsonFormat(pattern = "yyyy")
        String year = "";
    }

    record WithBean(List<FormattedBean> beans) {}

    @Test
    void whatIsNotHonouredCausesOneWarningWithAdvice() {
        var logger = (Logger) LoggerFactory.getLogger(JacksonCheck.class);
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
        Map.of(
                        Nested.class,
                        "@JsonUnwrapped on Flat.inner is not supported in this form: declare the components",
                        Formatted.class,
                        "@JsonFormat on Formatted.at",
                        WithBean.class,
                        "@JsonFormat on FormattedBean.year",
                        Open.class,
                        "@JsonAnyGetter on Open.rest",
                        Hidden.class,
                        "@JsonProperty on Hidden.password",
                        Computed.class,
                        "@JsonProperty on Computed.twice",
                        Typed.class,
                        "@JsonTypeInfo on Typed",
                        Value.class,
                        "@JsonProperty on Value.name")
                .forEach((type, message) -> {
                    kind(type);
                    kind(type);
                    assertThat(log.list)
                            .as(message)
                            .filteredOn(line -> line.getFormattedMessage().contains(message))
                            .hasSize(1);
                });
        logger.detachAppender(log);
    }

    @Test
    void aCodecThatWritesJavaNamesReadsLikeAllOthers() {
        var codec = Codec.SHARED.copy();
        codec.use(JavaNames.ALL);

        Spec both = codec.decode(Spec.class, Json.parse("{image: old, image-name: new, size: 1}"));

        assertThat(Json.text(codec.encode(both), "image")).isEqualTo("new");
    }

    enum Before {
        @JsonProperty("up")
        UP,
        DOWN
    }

    enum After {
        @JsonProperty("up")
        UP,
        @JsonProperty("down")
        DOWN
    }

    record First(@JsonProperty("db_id") String id, Before phase) {}

    record Second(@JsonProperty("database_id") String id, After phase) {}

    @Test
    void aChangedAnnotationBringsBackNoJavaNameThatWasNotWritten() {
        var installed = Json.parse(Crd.hub(kind(First.class)).json());

        assertThat(InstalledSchema.inCrd(kind(Second.class), installed).findJavaNames())
                .containsOnlyKeys(JavaNames.fieldOf(After.DOWN));
    }

    record Item(@JsonAlias("id") String name) {}

    record Keyed(@ListMapKeys("name") List<Item> items) {}

    @Test
    void theKeyOfAListHasOneName() {
        var item = Json.object(new TypeSchemas().of(Keyed.class, "spec"), "properties", "items", "items");

        assertThat(Json.object(item, "properties").keySet()).containsExactly("name");
    }

    enum Grade {
        LOW;

        @JsonValue
        int number() {
            return 1;
        }
    }

    @Test
    void namesThatCannotBeHonouredLeaveTheJavaNames() {
        assertThat(Codec.SHARED.encode(new Swapped("x", "y"))).isEqualTo(Json.parse("{a: x, b: y}"));
        assertThat(Codec.SHARED.decode(Swapped.class, Json.parse("{a: x, b: y}")))
                .isEqualTo(new Swapped("x", "y"));
        assertThat(Codec.SHARED.encode(Grade.LOW).getAsString()).isEqualTo("LOW");
    }

    @Test
    void theDefaultOfARenamedObjectHidesNoValueUnderEitherName() {
        var properties = Json.object(new TypeSchemas().of(DefaultedObject.class, "spec"), "properties");

        assertThat(Json.at(properties, "other", "default")).isNull();
        assertThat(Json.at(properties, "inner", "default")).isEqualTo(Json.parse("{}"));
        assertThat(Codec.SHARED.decode(DefaultedObject.class, Json.parse("{other: {n: 2}, inner: {n: 1}}")))
                .isEqualTo(new DefaultedObject(new Inner(2)));
    }

    private static Kind<?, ?> kind(Class<?> spec) {
        return Kind.of("example.com", "v1", "Thing", spec, Void.class);
    }

    static final class AccountBean {
        @JsonProperty("account_id")
        String accountId = "17";

        @JsonIgnore
        String etag = "v3";
    }

    @Test
    void aBeanIsWrittenWithItsAnnotatedNamesAndReadUnderBoth() {
        assertThat(Codec.SHARED.encode(new AccountBean())).hasToString("{\"account_id\":\"17\"}");
        assertThat(Codec.SHARED.decode(AccountBean.class, "{\"accountId\":\"1\"}").accountId)
                .isEqualTo("1");
        assertThat(Codec.SHARED.decode(AccountBean.class, "{\"account_id\":\"2\"}").accountId)
                .isEqualTo("2");
    }

    record NamedPeer(@JsonProperty("host_name") String hostName) {}

    @Test
    void theAnnotatedNameWinsIfAnObjectHasBoth() {
        assertThat(Codec.SHARED
                        .decode(NamedPeer.class, Json.parse("{hostName: old, host_name: new}"))
                        .hostName())
                .isEqualTo("new");
    }
}
