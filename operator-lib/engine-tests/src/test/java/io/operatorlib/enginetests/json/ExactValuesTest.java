package io.operatorlib.enginetests.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1NetworkPolicySpec;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** A value that cannot be written or read exactly fails its step, or makes its object undecodable. */
class ExactValuesTest {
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
                sim, _ -> Operator.named("apps").crd(Crd.hub(kind)).controller(controller));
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
                _ -> Operator.named("apps").controller(Controller.of(APP).reconcile(seen -> {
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
    void aWebhookRejectsSuchANumberAndAdmitsTheCorrectionOfAStoredOne() {
        SimCluster cluster = installBesideStoredNumber(admitting());

        cluster.patch(PATH, "{\"spec\": {\"bytes\": 5}}");

        assertThatThrownBy(() -> cluster.patch(PATH, "{\"spec\": {\"bytes\": 4}}"))
                .hasMessageContaining("cannot shrink");
        assertThatThrownBy(() -> cluster.patch(PATH, "{\"spec\": {\"bytes\": 5000000000}}"))
                .hasMessageContaining("does not fit into an int");
    }

    @LargeOnly
    @Test
    void aWebhookForDeletionsAsksForTheCorrectionOfSuchANumber() {
        SimCluster cluster = installBesideStoredNumber(admitting());
        assertThatThrownBy(() -> cluster.delete(APP, "a")).hasMessageContaining("Correct the spec, and then delete");

        cluster.patch(PATH, "{\"spec\": {\"bytes\": 5}}");
        cluster.delete(APP, "a");

        assertThat(cluster.get(PATH)).isEmpty();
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
                        .validatesDeletion(_ -> Verdict.allow()));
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

    private <T> SimCluster run(Kind<Spec, T> kind, Controller<Spec, T> controller) {
        var cluster = SimCluster.running(
                sim, _ -> Operator.named("apps").crd(Crd.hub(kind)).controller(controller));
        cluster.create(kind, "a", new Spec(1));
        sim.pass(MINUTE);
        return cluster;
    }

    private static void assertFailed(SimCluster cluster, String... parts) {
        assertThat(Json.objects(cluster.get(PATH).orElseThrow(), "status", "conditions"))
                .filteredOn(condition -> Json.text(condition, "type").equals("Reconciled"))
                .singleElement()
                .asString()
                .contains("\"status\":\"False\"")
                .contains(parts);
    }

    @Test
    void aClaimInDoubleBracesFailsTheStepOfItsPod() {
        SimCluster cluster = run(APP, Controller.of(APP).owns(V1Pod.class).reconcile(seen -> {
            var claim = new V1PersistentVolumeClaimVolumeSource() {}.claimName("data");
            var spec = new V1PodSpec()
                    .addContainersItem(new V1Container().name("web").image("web:1"))
                    .addVolumesItem(new V1Volume().name("data").persistentVolumeClaim(claim));
            return Plan.of(new Status(1))
                    .apply(new V1Pod().metadata(seen.childMeta("web")).spec(spec));
        }));

        assertThat(cluster.list("/api/v1/namespaces/default/pods")).isEmpty();
        assertFailed(
                cluster, "a-web", "spec.volumes[0].persistentVolumeClaim: the anonymous class", "use chained setters");
    }

    @Test
    void aNullLabelFailsTheStepOfItsPolicy() {
        SimCluster cluster =
                run(APP, Controller.of(APP).owns(V1NetworkPolicy.class).reconcile(seen -> {
                    var spec = new V1NetworkPolicySpec()
                            .podSelector(new V1LabelSelector().putMatchLabelsItem("team", null));
                    return Plan.of(new Status(1))
                            .apply(new V1NetworkPolicy()
                                    .metadata(seen.childMeta("clients"))
                                    .spec(spec));
                }));

        assertThat(cluster.list("/apis/networking.k8s.io/v1/namespaces/default/networkpolicies"))
                .isEmpty();
        assertFailed(cluster, "a-clients", "spec.podSelector.matchLabels.team: a null in a map");
    }

    @Test
    void aStatusThatCannotBeWrittenIsReportedInTheCondition() {
        record Members(Map<String, String> roles) {}
        var kind = Kind.of("example.com", "v1", "App", Spec.class, Members.class);

        SimCluster cluster = run(
                kind,
                Controller.of(kind).reconcile(_ -> Plan.of(new Members(Collections.singletonMap("first", null)))));

        assertFailed(cluster, "roles.first: a null in a map");
    }

    @Test
    void aNumberOfAReferencedResourceThatDoesNotFitNeverReachesTheReconciler() {
        record Wide(long bytes) {}
        var theirs = Kind.of("other.example.com", "v1", "Quota", Wide.class, Status.class);
        var ours = Kind.of("other.example.com", "v1", "Quota", Spec.class, Status.class);
        List<Integer> seenBytes = new ArrayList<>();
        var controller = Controller.of(APP)
                .referencesLocal(ours, _ -> Set.of("q"))
                .reconcile(seen -> {
                    seen.watched(ours)
                            .forEach(quota -> seenBytes.add(quota.spec().bytes()));
                    return Plan.of(new Status(1));
                });
        var cluster = SimCluster.running(
                sim,
                _ -> Operator.named("apps")
                        .crd(Crd.hub(APP))
                        .crd(Crd.hub(theirs))
                        .controller(controller));
        cluster.create(theirs, "q", new Wide(5_000_000_000L));
        cluster.create(APP, "a", new Spec(1));
        sim.pass(MINUTE);

        assertThat(seenBytes).isEmpty();
        assertFailed(cluster, "Undecodable", "spec.bytes: 5000000000 does not fit into an int");
    }
}
