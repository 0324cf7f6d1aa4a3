package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One custom resource with every Java type that has a schema. {@link CrdsOnRealServerIT} repeats it on a real server. */
class JavaTypesOnServerTest {
    enum Mode {
        @SerializedName("Fast")
        FAST,
        SLOW
    }

    sealed interface Store {}

    record Disk(String path) implements Store {}

    record None() implements Store {}

    record Mount(String name, String path) {}

    record Pair<A, B>(A first, B second) {}

    record Spec(
            Store store,
            List<Store> mirrors,
            Map<String, Store> named,
            Set<Mount> mounts,
            @ListMapKeys("name") Set<Mount> keyed,
            Set<Map<String, String>> selectors,
            Set<List<Integer>> ranges,
            Map<Mode, Duration> timeouts,
            Map<Integer, Instant> slots,
            Pair<String, List<Mount>> pair,
            BigDecimal price,
            short port,
            char drive,
            URI home,
            UUID id,
            LocalDate since,
            @Nullable Boolean paused,
            @Default("0.5") Quantity cpu,
            @Default("25%") IntOrString surge,
            @Default("1m30s") Duration timeout,
            @Default("SLOW") Mode mode,
            @Default("2024-01-02T03:04:05Z") Instant birth,
            @Default("[\"a\"]") List<String> zones) {}

    private static final Kind<Spec, Void> KIND = Kind.of("all.operatorlib.io", "v1", "Any", Spec.class, Void.class);

    @Test
    void onTheDoubleEveryTypeIsStoredAsItWasWritten() throws Exception {
        try (var sim = Sim.seeded(1)) {
            check(ApiServer.create(sim.scheduler()).as(Caller.ADMIN), sim.scheduler());
        }
    }

    static void check(KubeApi api, Scheduler scheduler) throws Exception {
        new CrdRegistrar(api, scheduler, "types").register(Crd.hub(KIND));
        Served.await(api, KindRef.of(KIND), scheduler);
        var spec = new Spec(
                new Disk("/a"),
                List.of(new None(), new Disk("/b")),
                Map.of("x", new Disk("/x")),
                Set.of(new Mount("m", "/m")),
                Set.of(new Mount("k", "/k")),
                Set.of(Map.of("a", "b")),
                Set.of(List.of(1, 2)),
                Map.of(Mode.FAST, Duration.ofSeconds(90)),
                Map.of(7, Instant.parse("2024-01-02T03:04:05Z")),
                new Pair<>("p", List.of(new Mount("n", "/n"))),
                new BigDecimal("12.5"),
                (short) 80,
                'c',
                URI.create("https://example.com/a"),
                UUID.fromString("123e4567-e89b-12d3-a456-426614174000"),
                LocalDate.of(2024, 2, 29),
                null,
                new Quantity("0.5"),
                new IntOrString("25%"),
                Duration.ofSeconds(90),
                Mode.SLOW,
                Instant.parse("2024-01-02T03:04:05Z"),
                List.of("a"));
        var codec = new Codec();
        var sent = codec.encodeObject(spec);
        // the server adds these again
        List.of("cpu", "surge", "timeout", "mode", "birth", "zones").forEach(sent::remove);
        var object = Json.parse("{\"metadata\":{\"name\":\"all\"}}");
        object.add("spec", sent);

        var stored = new KubeClient(api).create(KindRef.of(KIND), "default", object, "types");

        assertThat(codec.resource(KIND, stored).spec()).isEqualTo(spec);

        object.add("metadata", Json.parse("{\"name\":\"applied\"}"));
        var applied = new KubeClient(api)
                .apply(KindRef.of(KIND), new ResourceKey("default", "applied"), object, "types", true);

        assertThat(codec.resource(KIND, applied).spec()).isEqualTo(spec);
    }
}
