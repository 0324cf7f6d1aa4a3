package io.operatorlib.internal.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Meta;
import java.time.Month;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a reconciler gets and what the library writes has the same order in every JVM. */
class StableOrderTest {
    private static final List<String> SORTED =
            List.of("app", "env", "name", "owner", "part", "release", "shard", "team", "tier", "zone");
    private static final Map<String, String> SHUFFLED =
            SORTED.stream().collect(Collectors.toUnmodifiableMap(key -> key, _ -> "x"));

    record Spec(Set<?> zones, Map<String, ?> labels) {}

    private static List<String> written(Set<?> set) {
        return Json.list(Codec.SHARED.encode(new Spec(set, Map.of())), "zones").stream()
                .map(Json::text)
                .toList();
    }

    @Test
    void labelsAndAnnotationsAreSorted() {
        Meta meta = Codec.SHARED.meta(
                Codec.SHARED.encodeObject(Map.of("metadata", Map.of("labels", SHUFFLED, "annotations", SHUFFLED))));

        assertThat(meta.labels().keySet()).containsExactlyElementsOf(SORTED);
        assertThat(meta.annotations().keySet()).containsExactlyElementsOf(SORTED);
    }

    @Test
    void setsAndMapsThatDifferBetweenJvmsAreWrittenSorted() {
        assertThat(written(Set.copyOf(SORTED))).isEqualTo(SORTED);
        assertThat(written(SHUFFLED.keySet())).isEqualTo(SORTED);
        assertThat(written(Collections.unmodifiableSet(Set.copyOf(SORTED)))).isEqualTo(SORTED);
        assertThat(written(new HashSet<>(List.of(Month.values())))).hasSize(12).isSorted();
        assertThat(Json.object(Codec.SHARED.encode(new Spec(Set.of(), Map.of("in", SHUFFLED))), "labels", "in")
                        .keySet())
                .containsExactlyElementsOf(SORTED);
        assertThat(Json.at(Codec.SHARED.encodePatch(Map.of("zones", Set.copyOf(SORTED))), "zones"))
                .isEqualTo(Json.array(SORTED));
    }

    @Test
    void anOrderThatIsStableAlreadyIsKept() {
        var byHashCode = new HashSet<>(SORTED);

        assertThat(written(new LinkedHashSet<>(List.of("b", "a")))).containsExactly("b", "a");
        assertThat(written(byHashCode)).isEqualTo(List.copyOf(byHashCode)).isNotEqualTo(SORTED);
    }
}
