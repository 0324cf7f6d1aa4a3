package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.io.Resources;
import com.google.gson.JsonObject;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Rule;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import testsupport.Await;

/**
 * A CRD as release 765abb2c made it of the same types is replaced, and its objects stay. {@link CrdsOnRealServerIT} repeats
 * this on a real server.
 */
class SchemaUpgradeTest {
    enum Mode {
        @JsonProperty("fast")
        FAST,
        SLOW
    }

    record Mount(String name, String path) {}

    @Rule(value = "!has(self.disk) || isQuantity(string(self.disk))", message = "reads a quantity")
    @Rule(
            value = "!has(oldSelf.fixed) || (has(self.fixed) && self.fixed == oldSelf.fixed)",
            message = "compares quantities")
    record Spec(
            @JsonProperty("image-name") String image,
            @JsonProperty("replicas") @Default("1") int size,
            @JsonIgnore @Nullable String note,
            @Nullable Mode mode,
            Set<Mount> mounts,
            Set<Set<String>> groups,
            Set<Object> anything,
            Set<Quantity> steps,
            Map<Mode, String> modes,
            Map<Integer, String> slots,
            @Nullable URI uri,
            @Nullable URL url,
            @Nullable UUID id,
            @Nullable Instant at,
            @Nullable Character drive,
            @Nullable IntOrString port,
            @Nullable Quantity cpu,
            @Nullable Quantity disk,
            @Nullable V1ResourceRequirements fixed,
            @Nullable V1ObjectMeta metadata) {}

    record Status(
            @JsonProperty("ready-replicas") int ready,
            @JsonIgnore int attempts) {}

    static final Kind<Spec, Status> KIND = Kind.of("upgrade.operatorlib.io", "v1", "Thing", Spec.class, Status.class);

    private static final KindRef THINGS = KindRef.of(KIND);
    private static final KindRef CRDS =
            new KindRef("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", false);

    private static final List<String> UNREADABLE = List.of(
            "uri: 'https://example.com/a b'",
            "uri: 'https://example.com/100%'",
            "uri: '10.0.0.1:80'",
            "url: 's3://bucket'",
            "replicas: 3000000000",
            "port: 3000000000",
            "at: '2024-01-01T00:00:00+25:00'",
            "drive: '😀'",
            "modes: {odd: a}",
            "slots: {first: a}",
            "cpu: '1e1.5'",
            "cpu: {}",
            "cpu: [1]",
            "cpu: true");

    private static final List<String> ORDINARY = List.of(
            "mounts: [{name: a, path: '/a'}], groups: [[a]], anything: [{a: 1}], steps: [1, 1Gi]",
            "uri: 's3://bucket/a%20b?c#d', url: 'https://example.com/', id: '123e4567e89b12d3a456426614174000'",
            "modes: {fast: a, SLOW: b}, slots: {'-1': a}, at: '2024-01-01T00:00:00.5+05:30', drive: 'ü', port: http",
            "cpu: 0.5, disk: 1Ei, fixed: {limits: {cpu: 0.25, memory: 1Gi}}, metadata: {creationTimestamp: null}");

    @Test
    void onTheDoubleStoredObjectsStayAndUnreadableValuesAreRefused() throws Exception {
        try (var sim = Sim.seeded(1)) {
            check(ApiServer.create(sim.scheduler()).as(Caller.ADMIN), sim.scheduler());
        }
    }

    static void check(KubeApi api, Scheduler scheduler) throws Exception {
        var client = new KubeClient(api);
        String former =
                Resources.toString(SchemaUpgradeTest.class.getResource("former-crd.json"), StandardCharsets.UTF_8);
        client.apply(CRDS, new ResourceKey("", Crd.hub(KIND).name()), Json.parse(former), "upgrade", true);
        Served.await(api, THINGS, scheduler);
        String stored =
                "image: a, size: 5, note: n, mode: FAST, mounts: [{name: a, path: '/a'}], modes: {FAST: a}, cpu: 1";
        client.create(THINGS, "default", thing("old", stored), "user");
        client.create(THINGS, "default", thing("bad", "image: a, uri: 'a b', slots: {first: a}"), "user");

        new CrdRegistrar(api, scheduler, "upgrade").register(Crd.hub(KIND));
        Await.within(Duration.ofMinutes(1))
                .onClock(scheduler::nanoTime, scheduler::sleep)
                .until(
                        "the new default is served",
                        () -> Json.at(client.get(THINGS, key("old")), "spec", "replicas") != null);

        Spec old = spec(client.apply(THINGS, key("old"), thing("old", stored), "user", true));
        assertThat(List.of(old.image(), old.size(), old.mounts(), old.modes()))
                .containsExactly("a", 5, Set.of(new Mount("a", "/a")), Map.of(Mode.FAST, "a"));
        assertThat(old.note()).isEqualTo("n");
        assertThat(old.mode()).isEqualTo(Mode.FAST);
        client.mergePatch(THINGS, key("bad"), Json.parse("{metadata: {labels: {still: writable}}}"), "user");
        for (String fields : UNREADABLE) {
            assertThatThrownBy(
                            () -> client.create(THINGS, "default", thing("new", "image: a, " + fields), "user"), fields)
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining("spec." + fields.substring(0, fields.indexOf(':')));
        }
        assertThatThrownBy(() -> client.create(THINGS, "default", thing("new", "size: 1"), "user"))
                .hasMessageContaining("image-name");
        for (String fields : ORDINARY) {
            String name = "new-" + ORDINARY.indexOf(fields);
            for (int replicas = 1; replicas <= 2; replicas++) {
                JsonObject thing = thing(name, "image-name: b, replicas: " + replicas + ", " + fields);
                Spec applied = spec(client.apply(THINGS, key(name), thing, "user", true));
                assertThat(Codec.SHARED
                                .decode(Spec.class, Codec.SHARED.encode(applied))
                                .size())
                        .isEqualTo(replicas);
            }
        }
        assertThat(spec(client.get(THINGS, key("new-3"))).cpu()).isEqualTo(new Quantity("500m"));
    }

    private static Spec spec(JsonObject object) {
        return Codec.SHARED.resource(KIND, object).spec();
    }

    private static ResourceKey key(String name) {
        return new ResourceKey("default", name);
    }

    private static JsonObject thing(String name, String fields) {
        return Json.parse("{metadata: {name: " + name + "}, spec: {" + fields + "}}");
    }
}
