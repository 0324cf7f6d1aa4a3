package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Rule;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status by which Flux and Helm tell that no operator has seen a resource. */
class DefaultStatusTest {
    record Spec() {}

    record Status(int n) {}

    @Rule("self.n > 0")
    record Ruled(int n) {}

    record Defaulted(@Default("1") int n) {}

    private static final Kind<Spec, Status> APP = kind(Status.class);
    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/apps.example.com";
    private static final Operator IDLE = Operator.named("apps").crd(Crd.hub(APP));
    private static final Operator APPS = IDLE.controller(Controller.of(APP).reconcile(_ -> Plan.of(new Status(1))));

    private static <T> Kind<Spec, T> kind(Class<T> status) {
        return Kind.of("example.com", "v1", "App", Spec.class, status);
    }

    private static long readGeneration(SimCluster cluster) {
        JsonObject app =
                cluster.get("/apis/example.com/v1/namespaces/default/apps/a").orElseThrow();
        return Json.number(-1, app, "status", "observedGeneration");
    }

    @Test
    void anInstalledCrdOfTheSameRevisionGetsItAndANewResourceLagsUntilItIsReconciled() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var former = new CrdManifest(Json.parse(Crd.hub(APP).json()));
            DefaultStatus.removeFrom(former.schema("v1"));
            cluster.apply(CRD, former.json().toString());
            cluster.operator(ports -> APPS.start(ports.environment()));
            sim.pass(Duration.ofMinutes(1));

            cluster.create(APP, "a", new Spec());
            assertThat(readGeneration(cluster)).isZero();

            sim.pass(Duration.ofMinutes(1));
            assertThat(readGeneration(cluster)).isOne();
        }
    }

    @Test
    void anOperatorThatWouldNeverReportAGenerationLeavesItOut() {
        assertThat(APPS.crdManifests()).contains("observedGeneration: 0");
        assertThat(List.of(IDLE, APPS.options(ControllerOptions.of(APP).plainStatus())))
                .noneMatch(operator -> operator.crdManifests().contains("observedGeneration: 0"));
    }

    @Test
    void aCrdFromAManifestGetsItIfItsStatusAllowsThat() {
        assertThat(fromManifest("properties: {observedGeneration: {type: integer, format: int64}}"))
                .contains("observedGeneration: 0");
        assertThat(fromManifest("x-kubernetes-preserve-unknown-fields: true")).contains("observedGeneration: 0");
        assertThat(List.of(
                        "properties: {phase: {type: string}}",
                        "properties: {observedGeneration: {type: integer, minimum: 1}}",
                        "properties: {observedGeneration: {type: integer}}, default: {}",
                        "properties: {observedGeneration: {type: integer}, phase: {type: string}}, required: [phase]"))
                .noneMatch(status -> fromManifest(status).contains("observedGeneration: 0"));
    }

    private static String fromManifest(String status) {
        return Crd.fromManifest("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: apps.example.com}
                spec:
                  group: example.com
                  names: {kind: App, plural: apps}
                  scope: Namespaced
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    subresources: {status: {}}
                    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}, status: {type: object, %s}}}}
                """.formatted(status), APP).yaml();
    }

    @Test
    void aKindWithoutAStatusLeavesItOut() {
        record Text(String text) {}

        assertThat(Crd.hub(Kind.of("example.com", "v1", "Note", Text.class, Void.class))
                        .yaml())
                .doesNotContain("observedGeneration: 0");
    }

    @Test
    void aStatusWithARuleOrADefaultOfItsOwnLeavesItOut() {
        assertThat(List.of(
                        Crd.hub(kind(Ruled.class)),
                        Crd.hub(kind(Defaulted.class)),
                        Crd.hub(APP).rule("!has(self.status) || self.status.n > 0", "too small")))
                .noneMatch(crd -> crd.yaml().contains("observedGeneration: 0"));
    }

    @Test
    void aRevisionThatWasRecordedWithOrWithoutItStaysValid(@TempDir Path folder) throws IOException {
        for (var order : List.of(List.of(IDLE, APPS), List.of(APPS, IDLE))) {
            Path file = Files.createTempDirectory(folder, "").resolve("crd-revisions.txt");
            CrdRevisions.verify(order.get(0), file);
            String recorded = Files.readString(file);

            CrdRevisions.verify(order.get(1), file);

            assertThat(file).hasContent(recorded);
        }
    }
}
