package io.operatorlib.enginetests.engine.caches;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.ModelKind;
import io.operatorlib.Observed;
import io.operatorlib.UntypedKind;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Custom kinds for tests of children and watched objects: a typed one, one with a model class, and an untyped one. */
final class OtherKinds {
    static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    record CardSpec(String text) {}

    record CardStatus(boolean sent) {}

    static final Kind<CardSpec, CardStatus> CARD =
            Kind.of("post.example.com", "v1", "Card", CardSpec.class, CardStatus.class);

    /** With a plural and a scope that no rule gives. */
    static final UntypedKind MONITOR = UntypedKind.of("monitoring.example.com/v1beta1", "Redis");

    static final String MONITORS = "/apis/monitoring.example.com/v1beta1/namespaces/default/redis";
    static final String CARDS = "/apis/post.example.com/v1/namespaces/default/cards";

    /** As client-java's generator makes them. */
    public static final class Letter implements KubernetesObject {
        private @Nullable String apiVersion;
        private @Nullable String kind;
        private @Nullable V1ObjectMeta metadata;

        @SuppressWarnings("UnusedVariable") // written as JSON
        private @Nullable CardSpec spec;

        static Letter of(V1ObjectMeta metadata, String text) {
            var letter = new Letter();
            letter.metadata = metadata;
            letter.spec = new CardSpec(text);
            return letter;
        }

        @Override
        public @Nullable V1ObjectMeta getMetadata() {
            return metadata;
        }

        @Override
        public @Nullable String getApiVersion() {
            return apiVersion;
        }

        @Override
        public @Nullable String getKind() {
            return kind;
        }
    }

    static final ModelKind<Letter> LETTER = ModelKind.of(Letter.class, "post.example.com/v1", "Card");

    private OtherKinds() {}

    static String crd(String group, String version, String kind, String plural, String scope) {
        return """
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                 "metadata": {"name": "%4$s.%1$s"},
                 "spec": {"group": "%1$s", "scope": "%5$s",
                   "names": {"kind": "%3$s", "listKind": "%3$sList", "plural": "%4$s", "singular": "%4$s"},
                   "versions": [{"name": "%2$s", "served": true, "storage": true, "schema": {"openAPIV3Schema":
                     {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
                """.formatted(group, version, kind, plural, scope);
    }

    static void installMonitors(World world) {
        world.post(CRDS, crd("monitoring.example.com", "v1beta1", "Redis", "redis", "Namespaced"));
    }

    static DynamicKubernetesObject monitor(Observed<GreetingSpec, GreetingStatus> seen) {
        return MONITOR.object(
                seen.childMeta("monitor"),
                Map.of(
                        "spec",
                        Map.of(
                                "port",
                                8080,
                                "text",
                                String.valueOf(seen.spec().text()),
                                "paths",
                                List.of("/metrics"))));
    }
}
