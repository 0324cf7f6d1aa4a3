package io.operatorlib.enginetests.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Default;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Server-side applies to a kind with a typed conversion and defaults, whose field managers use different versions. */
final class ApplyAcrossVersions {
    record Old(
            String host,
            @Default("1") int size,
            @Default("portal:1") String image,
            @Default("30") int seconds) {}

    record Rollout(@Default("30s") Duration timeout) {}

    record Hub(
            String hostname,
            @Default("1") int instances,
            @Default("portal:1") String image,
            @Default("{}") Rollout rollout,
            @Nullable String theme) {}

    private static final Kind<Hub, Void> V2 = Kind.of("demo.operatorlib.io", "v2", "Portal", Hub.class, Void.class);
    private static final Kind<Old, Void> V1 = Kind.of("demo.operatorlib.io", "v1", "Portal", Old.class, Void.class);

    static final Crd CRD = Crd.hub(V2).spoke(CrdVersion.of(V1));
    static final Conversion<Hub, Void> CONVERSION = Conversion.hub(V2)
            .spoke(
                    V1,
                    old -> new Hub(
                            old.host(), old.size(), old.image(), new Rollout(Duration.ofSeconds(old.seconds())), null),
                    hub -> new Old(hub.hostname(), hub.instances(), hub.image(), (int)
                            hub.rollout().timeout().toSeconds()));

    private final KubeClient client;

    ApplyAcrossVersions(KubeClient client) {
        this.client = client;
    }

    void check() {
        apply(V1, "old", "user", "host: a, size: 2, seconds: 5");
        apply(V1, "old", "user", "host: a, size: 2, seconds: 5");
        expect("old", "hostname: a, instances: 2, image: 'portal:1', rollout: {timeout: 5s}");
        apply(V2, "old", "other", "theme: dark");
        apply(V1, "old", "user", "host: a, size: 2, seconds: 5");
        expect("old", "hostname: a, instances: 2, image: 'portal:1', rollout: {timeout: 5s}, theme: dark");
        apply(V1, "old", "user", "host: a");
        expect("old", "hostname: a, instances: 1, image: 'portal:1', rollout: {timeout: 30s}, theme: dark");

        apply(V2, "new", "user", "hostname: a, instances: 3, theme: dark");
        client.mergePatch(KindRef.of(V1), key("new"), Json.parse("{spec: {image: b}}"), "other");
        apply(V2, "new", "user", "hostname: a, instances: 3, theme: dark");
        expect("new", "hostname: a, instances: 3, image: b, rollout: {timeout: 30s}, theme: dark");
        apply(V1, "new", "third", "seconds: 7");
        apply(V1, "new", "third", "seconds: 8");
        apply(V2, "new", "user", "hostname: a, theme: dark");
        expect("new", "hostname: a, instances: 1, image: b, rollout: {timeout: 8s}, theme: dark");
        apply(V2, "new", "user", "hostname: a");
        expect("new", "hostname: a, instances: 1, image: b, rollout: {timeout: 8s}");
    }

    private void apply(Kind<?, ?> version, String name, String manager, String fields) {
        var object = Json.parse("{metadata: {name: " + name + "}, spec: {" + fields + "}}");
        client.apply(KindRef.of(version), key(name), object, manager, true);
    }

    private void expect(String name, String fields) {
        assertThat(client.get(KindRef.of(V2), key(name)).get("spec")).isEqualTo(Json.parse("{" + fields + "}"));
    }

    private static ResourceKey key(String name) {
        return new ResourceKey("default", name);
    }
}
