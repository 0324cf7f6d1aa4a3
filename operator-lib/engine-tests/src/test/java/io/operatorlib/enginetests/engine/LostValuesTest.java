package io.operatorlib.enginetests.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorInternals;
import io.operatorlib.Plan;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.PreserveUnknown;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.internal.SimInstallation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Values that the codec cannot keep are reported on the resource. */
class LostValuesTest {
    record Spec(int bytes) {}

    record Status(int bytes) {}

    /** Asks whether a number fits an int, and keeps the whole number either way. */
    record ProbingSpec(@PreserveUnknown JsonObject settings) {
        ProbingSpec {
            if (settings.get("retentionBytes") instanceof JsonPrimitive number) {
                settings.addProperty("type", number.getAsInt() == number.getAsLong() ? "INT" : "LONG");
            }
        }
    }

    record Kept(String type, long bytes) {}

    private static final Kind<Spec, Status> APP = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final Controller<Spec, Status> IDLE = Controller.of(APP).reconcile(seen -> Plan.withoutStatus());
    private static final String PATH = "/apis/example.com/v1/namespaces/default/apps/a";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Sim sim = Sim.seeded(1);

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    @Test
    void aLargeNumberInAFreeFormTreeIsReconciledAlthoughTheConstructorReadsItAsAnInt() {
        var kind = Kind.of("example.com", "v1", "App", ProbingSpec.class, Kept.class);
        var controller = Controller.of(kind).reconcile(seen -> {
            JsonObject settings = seen.spec().settings();
            return Plan.of(new Kept(
                    settings.get("type").getAsString(),
                    settings.get("retentionBytes").getAsLong()));
        });
        var cluster = SimCluster.running(
                sim, ports -> Operator.named("apps").crd(Crd.hub(kind)).controller(controller));
        sim.pass(MINUTE);

        cluster.create("/apis/example.com/v1/namespaces/default/apps", """
                {"apiVersion": "example.com/v1", "kind": "App", "metadata": {"name": "a"},
                 "spec": {"settings": {"retentionBytes": 5000000000}}}""");
        sim.pass(MINUTE);

        assertThat(cluster.get(PATH).orElseThrow().get("status").toString())
                .contains("\"type\":\"LONG\"", "\"bytes\":5000000000")
                .doesNotContain("Undecodable");
    }

    @Test
    void aNumberThatDoesNotFitKeepsTheResourceFromItsReconcilerUntilItIsCorrected() {
        List<Integer> seenBytes = new ArrayList<>();
        var cluster = SimCluster.running(
                sim,
                ports -> Operator.named("apps").controller(Controller.of(APP).reconcile(seen -> {
                    seenBytes.add(seen.spec().bytes());
                    return Plan.of(new Status(seen.spec().bytes()));
                })));
        createWideCrd(cluster);
        cluster.create(APP, "a", new Spec(1));
        cluster.patch(PATH, "{\"spec\": {\"bytes\": 5000000000}}");
        sim.pass(MINUTE);
        assertThat(cluster.get(PATH).toString())
                .contains("Undecodable", "spec.bytes: 5000000000 does not fit into an int");

        cluster.patch(PATH, "{\"spec\": {\"bytes\": 5}}");
        sim.pass(MINUTE);

        assertThat(seenBytes).contains(5).isSubsetOf(1, 5);
    }

    @Test
    void aWebhookRejectsSuchANumberAndAppliesItsRulesToTheCorrectionOfAStoredOne() {
        SimCluster cluster = installBesideStoredNumber(admitting().controller(IDLE));

        assertThatThrownBy(() -> cluster.patch(PATH, "{\"spec\": {\"bytes\": 5}}"))
                .hasMessageContaining("cannot shrink");
        cluster.patch(PATH, "{\"spec\": {\"bytes\": 2000000000}}");

        assertThat(cluster.get(PATH).toString()).contains("\"bytes\":2000000000}");
        assertThatThrownBy(() -> cluster.patch(PATH, "{\"spec\": {\"bytes\": 5000000000}}"))
                .hasMessageContaining("does not fit into an int");
    }

    @Test
    void aWebhookLetsAResourceWithSuchANumberBeDeleted() {
        SimCluster cluster = installBesideStoredNumber(admitting().controller(IDLE));

        cluster.delete(APP, "a");

        assertThat(cluster.get(PATH)).isEmpty();
    }

    @Test
    void aWebhookOnAKindThatIsNotReconciledAdmitsSuchANumber() {
        SimCluster cluster = installBesideStoredNumber(admitting());

        cluster.patch(PATH, "{\"spec\": {\"bytes\": 5000000001}}");

        assertThatThrownBy(() -> cluster.patch(PATH, "{\"spec\": {\"bytes\": 5000000000}}"))
                .hasMessageContaining("cannot shrink");
    }

    private static Operator admitting() {
        return Operator.named("apps")
                .webhookServer(ConversionServer.behindService("apps"))
                .admission(AdmissionWebhook.of(APP)
                        .validates(request -> {
                            int former = request.oldSpec().map(Spec::bytes).orElse(0);
                            return Verdict.allow()
                                    .denyIf(request.spec().bytes() < former, "spec.bytes", "cannot shrink");
                        })
                        .validatesDeletion(request -> Verdict.allow()));
    }

    private SimCluster installBesideStoredNumber(Operator operator) {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        createWideCrd(cluster);
        cluster.create(APP, "a", new Spec(5));
        cluster.patch(PATH, "{\"spec\": {\"bytes\": 5000000000}}");
        new SimInstallation(new OperatorInternals(operator)).install(cluster.server(), Optional.empty());
        return cluster;
    }

    private static void createWideCrd(SimCluster cluster) {
        cluster.create(Json.parse("""
                {apiVersion: 'apiextensions.k8s.io/v1', kind: CustomResourceDefinition, metadata: {name: apps.example.com},
                 spec: {group: example.com, scope: Namespaced, names: {kind: App, plural: apps},
                        versions: [{name: v1, served: true, storage: true, subresources: {status: {}},
                                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}"""));
    }

    @Test
    void aClaimInDoubleBracesIsNamedInOneEventAndStaysUnwritten() {
        var cluster = SimCluster.running(
                sim,
                ports -> Operator.named("apps")
                        .crd(Crd.hub(APP))
                        .controller(Controller.of(APP).owns(V1Pod.class).reconcile(seen -> {
                            var claim = new V1PersistentVolumeClaimVolumeSource() {}.claimName("data");
                            return Plan.of(new Status(seen.spec().bytes()))
                                    .apply(new V1Pod()
                                            .metadata(seen.childMeta("web"))
                                            .spec(new V1PodSpec()
                                                    .addContainersItem(new V1Container()
                                                            .name("web")
                                                            .image("web:1"))
                                                    .addVolumesItem(new V1Volume()
                                                            .name("data")
                                                            .persistentVolumeClaim(claim))));
                        })));
        cluster.create(APP, "a", new Spec(1));
        sim.pass(MINUTE);
        cluster.patch(PATH, "{\"spec\": {\"bytes\": 5}}");
        sim.pass(MINUTE);

        List<JsonObject> events = cluster.list("/api/v1/namespaces/default/events");
        assertThat(events)
                .singleElement()
                .asString()
                .contains("Warning", "ValueNotWritten", "LostValuesTest$1", "V1Volume.persistentVolumeClaim");
        assertThat(cluster.get("/api/v1/namespaces/default/pods/a-web").toString())
                .contains("emptyDir");
    }
}
