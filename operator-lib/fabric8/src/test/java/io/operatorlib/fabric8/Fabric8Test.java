package io.operatorlib.fabric8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Rollout;
import io.operatorlib.Selection;
import io.operatorlib.UntypedKind;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.UnreadValues;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The build runs this class twice: with fabric8 7, and with fabric8 8. */
@NullUnmarked
class Fabric8Test {
    // region foreign-kind
    static final Kind<Broker.Spec, Broker.Status> BROKER = Fabric8.kind(Broker.class);
    // endregion

    private static final Kind<ClientSpec, Void> CLIENT = Fabric8.kind(Client.class);
    private static final KubernetesSerialization FABRIC8 = new KubernetesSerialization();
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String BROKERS = "/apis/example.com/v1beta2/namespaces/default/brokerages";
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final String SPEC = """
            {"volumes": [{"type": "disk", "size": 3}], "settings": {"log.dirs": "/a", "bytes": 9007199254740993},
             "listener": {"host": "a"}, "args": ["-v"], "timeout": "PT5S",
             "template": {"spec": {"containers": [{"name": "a", "resources": {"limits": {"memory": "1024Mi"}}}]}}}""";

    public record ClientSpec(String brokerNamespace, String broker) {}

    @Group("example.com")
    @Version("v1")
    public static class Client extends CustomResource<ClientSpec, Void> implements Namespaced {}

    @Test
    void aNullLabelOfABuiltInModelIsRefused() {
        var map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("a")
                .endMetadata()
                .build();
        map.getMetadata().setLabels(Collections.singletonMap("team", null));

        assertThatThrownBy(() -> Fabric8.object(map)).hasMessageStartingWith("metadata.labels.team: a null in a map");
    }

    @JsonInclude(JsonInclude.Include.ALWAYS)
    public static class PolicySpec {
        public String unset;

        @JsonProperty("from")
        public List<Map<String, String>> clients;

        public Map<String, Object> values;
        public Broker.Settings settings;
        public RawExtension raw;
        public LabelSelector selector;
        private Map<String, String> teams;

        public Map<String, String> getComputed() {
            return teams == null ? null : new TreeMap<>(teams);
        }
    }

    @Group("example.com")
    @Version("v1")
    public static class Policy extends CustomResource<PolicySpec, Void> implements Namespaced {}

    private static final Kind<PolicySpec, Void> POLICY = Fabric8.kind(Policy.class);

    /** As a model, as the spec of a kind, and as a component of a record. */
    private static List<Supplier<JsonElement>> waysToWrite(PolicySpec spec) {
        record Outer(PolicySpec spec) {}
        var policy = new Policy();
        policy.setMetadata(new ObjectMetaBuilder().withName("a").build());
        policy.setSpec(spec);
        return List.of(
                () -> ObjectCodec.encode(Codec.SHARED, Fabric8.object(policy)).get("spec"),
                () -> ObjectCodec.encode(Codec.SHARED, POLICY.object(new V1ObjectMeta(), spec))
                        .get("spec"),
                () -> Codec.SHARED.encodeObject(new Outer(spec)).get("spec"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"from[0].team", "selector.matchLabels.team", "computed.team"})
    void aNullInATypedMapIsRefusedWithItsPath(String path) {
        Map<String, String> labels = Collections.singletonMap("team", null);
        var spec = new PolicySpec();
        spec.clients = path.startsWith("from") ? List.of(labels) : null;
        spec.selector = path.startsWith("selector") ? new LabelSelector(null, labels) : null;
        spec.teams = path.startsWith("computed") ? labels : null;

        assertThat(waysToWrite(spec))
                .allSatisfy(way -> assertThatThrownBy(way::get).hasMessageContaining(path + ": a null in a map"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{values: {a: null, b: [{c: null}]}}", "{settings: {a: null}}", "{raw: {a: {b: null}}}"})
    void aNullInAFreeFormValueIsReadAndWrittenAndANullFieldIsNot(String text) {
        JsonObject spec = Json.parse(text);
        var resource = Codec.SHARED.resource(POLICY, Json.parse("{metadata: {name: a}, spec: " + text + "}"));

        assertThat(waysToWrite(Fabric8.model(resource, Policy.class).getSpec()))
                .map(Supplier::get)
                .containsOnly(spec);
    }

    @Test
    void aFractionForAWholeNumberOfAModelIsRefused() {
        assertThatThrownBy(() -> Codec.SHARED.decode(Probe.class, Json.parse("{periodSeconds: 1.9}")))
                .hasMessageContainingAll("periodSeconds: ", "1.9");
    }

    @Test
    void theBuildHasSelectedTheVersionOfFabric8() {
        assertThat(io.fabric8.kubernetes.client.Version.clientVersion())
                .isEqualTo(System.getProperty("expected.fabric8"));
    }

    @Test
    void aClassGivesItsKind() {
        assertThat(BROKER)
                .isEqualTo(new Kind<>(
                        "example.com",
                        "v1beta2",
                        "Broker",
                        "brokerages",
                        true,
                        Broker.Spec.class,
                        Broker.Status.class));
        assertThat(Fabric8.untypedKind(Zone.class))
                .isEqualTo(UntypedKind.of("example.com/v1", "Zone", "zones").clusterScoped());
        assertThatThrownBy(() -> Fabric8.untypedKind(GenericKubernetesResource.class))
                .hasMessageContaining("@Group and @Version");
        assertThatThrownBy(() -> Fabric8.untypedKind(Secret.class)).hasMessageContaining("V1Secret.class");
    }

    @Test
    void aResourceIsReadAndWrittenAsByFabric8() {
        JsonObject stored =
                Json.parse("{'metadata': {'name': 'a', 'uid': 'u'}, 'status': {'state': 'Up'}, 'spec': " + SPEC + "}");
        var resource = Codec.SHARED.resource(BROKER, stored);

        assertThat(Codec.SHARED.encode(resource.spec()))
                .hasToString(FABRIC8.asJson(FABRIC8.unmarshal(SPEC, Broker.Spec.class)));
        assertThat(Codec.SHARED.encode(resource.spec())).isEqualTo(stored.get("spec"));
        assertThat(Codec.SHARED.encode(resource.status())).isEqualTo(stored.get("status"));
        assertThat(UnreadValues.findInSpec(BROKER.spec(), stored)).isEmpty();
        Broker model = Fabric8.model(resource, Broker.class);
        assertThat(model.getStatus().isUp()).isTrue();
        assertThat(model.getMetadata().getUid()).isEqualTo("u");
        assertThat(model.getMetadata().getAdditionalProperties()).isEmpty();
    }

    @Test
    void unknownFieldsAreSkippedUpToALimit() {
        JsonObject spec = Json.parse("{'newer': 1, 'volumes': [{'size': 3, 'newer': {'a': 1}, 'type': 'disk'}]}");
        assertThat(Codec.SHARED.encode(Codec.SHARED.decode(Broker.Spec.class, spec)))
                .isEqualTo(Json.parse("{'volumes': [{'size': 3, 'type': 'disk'}]}"));
        assertThat(spec.keySet()).as("the input").contains("newer");

        IntStream.range(0, 500).forEach(i -> spec.addProperty("field" + i, i));
        assertThatThrownBy(() -> Codec.SHARED.decode(Broker.Spec.class, spec))
                .hasMessageContaining("more than 500 fields");
    }

    @Test
    void aValueThatDoesNotFitIsNamedByItsPath() {
        JsonObject stored = Json.parse("{'spec': {'volumes': [{'type': 'disk', 'size': 'large'}]}}");
        assertThatThrownBy(() -> Codec.SHARED.resource(BROKER, stored))
                .hasMessageStartingWith("spec.volumes[0].size: ")
                .hasMessageContaining("large");
    }

    static class Limits {
        @JsonProperty("max")
        Quantity memory;
    }

    record Mixed(Duration timeout, Broker.Storage storage, Broker.Settings settings, Limits limits) {}

    @Test
    void withinARecordOnlyTheClassesForJacksonGoToFabric8() {
        JsonObject json = Json.parse(
                "{'timeout': '5s', 'storage': {'type': 'disk', 'size': 1}, 'settings': {'a': 1}, 'limits': {'max': '1Gi'}}");
        assertThat(Codec.SHARED.encode(Codec.SHARED.decode(Mixed.class, json))).isEqualTo(json);
        assertThat(UnreadValues.findInSpec(Mixed.class, Json.with(new JsonObject(), "spec", json)))
                .isEmpty();
    }

    public static class Last<V> {
        public V last;
    }

    @Group("example.com")
    @Version("v1")
    public static class Zone extends CustomResource<Void, Last<Broker.Address>> {}

    @Test
    void aKindMayHaveNoSpecAGenericStatusAndItsOwnSerialization() {
        var kind = Fabric8.kind(Zone.class, new KubernetesSerialization() {
            @Override
            public <T> String asJson(T value) {
                return super.asJson(value).replace("plain", "customized");
            }
        });
        var zone = Codec.SHARED.resource(kind, Json.parse("{'status': {'last': {'host': 'plain'}}}"));

        assertThat(zone.status().last.host).isEqualTo("plain");
        assertThat(Fabric8.model(zone, Zone.class).getStatus().last.host).isEqualTo("customized");
    }

    @Test
    void aDeploymentBecomesARolloutAndLosesNoField() {
        var seen = Observed.of(CLIENT, "default", "a", new ClientSpec("default", "b"))
                .build();
        Deployment model = FABRIC8.unmarshal("""
                {"metadata": {"name": "a"}, "spec": {"strategy": {"rollingUpdate": {"maxSurge": "25%", "maxUnavailable": 1}},
                 "template": {"spec": {"volumes": [{"name": "v", "emptyDir": {}}], "containers": [{"name": "a"}]}}}}""", Deployment.class);

        var desired =
                (V1Deployment) Rollout.of(seen, Fabric8.child(seen, model)).desired();
        assertThat(desired.getMetadata().getOwnerReferences()).containsExactly(seen.ownerReference());
        assertThat(model.getMetadata().getOwnerReferences()).isEmpty();
        assertThat(Fabric8.model(desired, Deployment.class).getSpec()).isEqualTo(model.getSpec());
        assertThatThrownBy(() -> Fabric8.model(desired, ConfigMap.class))
                .hasMessageContaining("not the model of a Deployment");

        model.getSpec().setAdditionalProperty("replikas", 2);
        assertThatThrownBy(() -> Fabric8.child(seen, model)).hasMessageContaining("[.spec.replikas]");
        assertThatThrownBy(() -> Fabric8.child(seen, new Deployment())).hasMessageContaining("needs metadata.name");
    }

    @Test
    void aCustomResourceIsAppliedObservedAndDeletedAsAModel() {
        var controller = Controller.of(CLIENT)
                .owns(Fabric8.untypedKind(Broker.class))
                .reconcile(seen -> {
                    var broker = new Broker();
                    broker.setMetadata(new ObjectMetaBuilder()
                            .withName(seen.spec().broker())
                            .build());
                    broker.setSpec(FABRIC8.unmarshal(SPEC, Broker.Spec.class));
                    Plan<Void> plan = Plan.<Void>withoutStatus().apply(Fabric8.child(seen, broker));
                    for (Broker owned : Fabric8.owned(seen, Broker.class)) {
                        plan = owned.getMetadata().getName().equals(seen.spec().broker())
                                ? plan
                                : plan.delete(Fabric8.object(owned));
                    }
                    return plan;
                });
        try (var sim = Sim.seeded(1)) {
            SimCluster cluster = start(sim, controller);
            sim.eventually(
                    SOON, "the child exists", () -> cluster.get(BROKERS + "/b").isPresent());
            assertThat(cluster.get(BROKERS + "/b").orElseThrow().get("spec")).isEqualTo(Json.parse(SPEC));

            cluster.edit(CLIENT, "a", _ -> new ClientSpec("default", "c"));
            sim.eventually(
                    SOON,
                    "the former child is gone",
                    () -> cluster.get(BROKERS + "/b").isEmpty());
            sim.quiet(SOON);
        }
    }

    @Test
    void base64MayHaveLineBreaksButNoOtherIllegalCharacter() {
        byte[] key = new byte[200];
        new Random(1).nextBytes(key);
        var secret = new SecretBuilder().withNewMetadata().withName("a").endMetadata();

        secret.addToData("keystore", Base64.getMimeEncoder().encodeToString(key) + "\n");
        assertThat(((V1Secret) Fabric8.object(secret.build())).getData()).containsEntry("keystore", key);

        secret.addToData("password", "not encoded");
        assertThatThrownBy(() -> Fabric8.object(secret.build()))
                .hasMessageContaining("password")
                .hasMessageNotContaining("not encoded");
    }

    // region watch
    static Controller<ClientSpec, Void> watching() {
        var secrets = Selection.of(V1Secret.class).withLabel("example.com/broker");
        return Controller.of(CLIENT)
                .owns(V1Secret.class)
                .references(BROKER, client -> Set.of(brokerKey(client.spec())))
                .watches(secrets, (client, secret) -> {
                    String namespace = secret.getMetadata().getNamespace();
                    return client.spec().brokerNamespace().equals(namespace);
                });
    }

    static ResourceKey brokerKey(ClientSpec spec) {
        return new ResourceKey(spec.brokerNamespace(), spec.broker());
    }

    static Optional<Secret> findCredentials(Observed<ClientSpec, Void> seen) {
        List<String> names = Fabric8.watched(seen, Broker.class).stream()
                .map(broker -> broker.getStatus().secret)
                .toList();
        return Fabric8.watched(seen, Secret.class).stream()
                .filter(secret -> names.contains(secret.getMetadata().getName()))
                .findFirst();
    }
    // endregion

    @Test
    void aSecretThatAWatchedResourceNamesIsFollowed() {
        var controller = watching()
                .reconcile(seen -> findCredentials(seen)
                        .map(found -> new SecretBuilder()
                                .withNewMetadata()
                                .withName("copy")
                                .endMetadata()
                                .withData(found.getData())
                                .build())
                        .map(copy -> Plan.<Void>withoutStatus().apply(Fabric8.child(seen, copy)))
                        .orElse(Plan.withoutStatus()));
        try (var sim = Sim.seeded(1)) {
            SimCluster cluster = start(sim, controller);
            cluster.create(BROKER, "b", FABRIC8.unmarshal(SPEC, Broker.Spec.class));
            cluster.create(
                    Json.parse(
                            "{'apiVersion': 'v1', 'kind': 'Secret', 'metadata': {'name': 's', 'labels': {'example.com/broker': 'b'}}}"));
            cluster.patch(BROKERS + "/b/status", "{\"status\": {\"secret\": \"s\"}}");
            for (String value : List.of("YQ==", "/+8=")) {
                cluster.patch(SECRETS + "/s", "{\"data\": {\"key\": \"" + value + "\"}}");
                sim.eventually(
                        SOON,
                        "the value is copied",
                        () -> cluster.get(SECRETS + "/copy")
                                .filter(copy -> Json.text(copy, "data", "key").equals(value))
                                .isPresent());
            }
        }
    }

    private static SimCluster start(Sim sim, Controller<ClientSpec, Void> controller) {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        cluster.serve(BROKER);
        cluster.serve(CLIENT);
        cluster.create(CLIENT, "a", new ClientSpec("default", "b"));
        cluster.operator(
                ports -> Operator.named("clients").controller(controller).start(ports.environment()));
        return cluster;
    }
}
