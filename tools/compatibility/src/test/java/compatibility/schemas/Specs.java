package compatibility.schemas;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.google.gson.JsonElement;
import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Condition;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Kind;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.crd.Atomic;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.EmbeddedResource;
import io.operatorlib.crd.Format;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.crd.MaxItems;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.MinItems;
import io.operatorlib.crd.MinLength;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.MultipleOf;
import io.operatorlib.crd.Pattern;
import io.operatorlib.crd.PreserveUnknown;
import io.operatorlib.crd.Rule;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A user's types. Each public one is used as a spec and as a status, with a release's jars and with today's. */
public final class Specs {
    private Specs() {}

    /** The CRD as JSON. */
    public static String generate(Class<?> type) {
        return Crd.hub(Kind.of("example.com", "v1", "Sample", type, type)).json();
    }

    public record Primitives(
            boolean flag, byte tiny, short small, int count, long large, float ratio, double share, char letter) {}

    public record Boxes(Boolean flag, Byte tiny, Short small, Integer count, Long large, Float ratio, Double share) {}

    @SuppressWarnings("ArrayRecordComponent") // a supported type
    public record Scalars(
            String text,
            BigDecimal decimal,
            BigInteger integer,
            byte[] bytes,
            URI uri,
            URL url,
            UUID id,
            Phase phase) {}

    public record Times(Duration timeout, Instant at, OffsetDateTime since, LocalDate day) {}

    @Rule("has(self.ruled)")
    public record Quantities(
            IntOrString port,
            Quantity plain,
            @Nullable Quantity ruled,
            @Default("64Mi") Quantity memory,
            Map<String, Quantity> limits) {}

    public record Models(
            V1ResourceRequirements resources,
            V1PodTemplateSpec pod,
            V1PersistentVolumeClaimSpec claim,
            PartialPodTemplate partial) {}

    public record Containers(
            List<String> names,
            Set<String> tags,
            Set<Item> items,
            List<List<Integer>> rows,
            Map<String, Item> byName,
            Map<Phase, Long> byPhase,
            Map<Integer, String> byNumber,
            Map<LocalDate, String> byDay) {}

    public record Open(
            Object any,
            JsonElement json,
            @PreserveUnknown Item item,
            @EmbeddedResource Object resource) {}

    public record Alternatives(Storage storage, @Nullable List<Storage> others) {}

    public record Defaults(
            @Nullable String absent,
            @Default("a") String text,
            @Default("3") int size,
            @Default("true") boolean flag,
            @Default("1m") Duration timeout,
            @Default("PENDING") Phase phase) {}

    @Description("Has every constraint.")
    @Rule(value = "self.size < 8", message = "too large", reason = "FieldValueForbidden", fieldPath = ".size")
    @Rule(value = "self.size > 1", messageExpression = "'too small'")
    public record Constraints(
            @Description("How many.") @Minimum(1) @Maximum(9)
            int size,

            @Minimum(value = 0, exclusive = true) @Maximum(value = 1, exclusive = true)
            double share,

            @MultipleOf(2) long even,

            @MinLength(1) @MaxLength(63) @Pattern("^[a-z]+$")
            String name,

            @Format("hostname") @Rule("self == oldSelf") String host,

            @Rule(value = "oldSelf.hasValue() || self > 0", optionalOldSelf = true)
            int first,

            @MinItems(1) @MaxItems(5) List<@MaxLength(63) String> zones,
            @MaxItems(5) Map<String, @Minimum(0) Integer> weights,
            @ListMapKeys("name") List<Item> items,
            @Atomic List<String> command,
            @Atomic Map<String, String> selector,
            @Atomic Item item) {}

    @JsonClassDescription("Has other names in JSON.")
    public record Renamed(
            @SerializedName("gson_name") String gsonName,

            @JsonProperty("public_url") @JsonPropertyDescription("Where.")
            String publicUrl,

            @JsonAlias("former") String current,
            @JsonIgnore String ignored,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<String> notes) {}

    public record OwnConditions(List<V1Condition> conditions) {}

    public static final class Bean {
        public int size = 3;
        public Set<String> tags;
        public Quantity memory;
        public Phase phase;

        @JsonProperty("public_url")
        public String publicUrl;

        @JsonIgnore
        public String ignored;
    }

    record Item(String name, @Nullable Integer weight) {}

    enum Phase {
        PENDING,
        @JsonProperty("running")
        RUNNING,
        @SerializedName("done")
        DONE
    }

    sealed interface Storage {
        record Disk(String path) implements Storage {}

        record VolumeClaim(String name) implements Storage {}
    }
}
