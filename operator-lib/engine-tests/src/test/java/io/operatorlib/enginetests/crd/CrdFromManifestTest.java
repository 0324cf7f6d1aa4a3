package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.ListMapKeys;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.contract.ConversionContract;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A CRD whose types have no schema, and whose storage version is not the first one in its file. */
class CrdFromManifestTest implements ConversionContract {
    record Spec(int replicas, @Nullable Spec fallback) {}

    record OldSpec(int size, @Nullable OldSpec fallback) {}

    record Status(@Nullable Integer ready) {}

    private static final Kind<Spec, Status> V2 = Kind.of("example.com", "v2", "Pool", Spec.class, Status.class);
    private static final Kind<OldSpec, Status> V1 = Kind.of("example.com", "v1", "Pool", OldSpec.class, Status.class);
    private static final String PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/pools.example.com";

    private static final String HEAD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: pools.example.com, labels: {team: blue}}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: pools, kind: Pool}
              versions:
            """;

    private static final String FIRST = HEAD + version("v1", true, "size");
    private static final String SECOND = FIRST + version("v2", false, "replicas");
    private static final String THIRD = HEAD + version("v1", false, "size") + version("v2", true, "replicas");

    @TempDir
    Path folder;

    private static String version(String name, boolean stored, String field) {
        return """
                - name: %s
                  served: true
                  storage: %s
                  subresources: {status: {}}
                  schema:
                    openAPIV3Schema:
                      type: object
                      description: Größe
                      properties:
                        spec: {type: object, required: [%3$s], properties: {%3$s: {type: integer, maximum: 9}}}
                        status: {type: object, properties: {ready: {type: integer}}}
                """.formatted(name, stored, field).indent(2);
    }

    @Override
    public Conversion<?, ?> conversion() {
        return Conversion.hub(V2, Crd.fromManifest(THIRD, V2))
                .spoke(V1, old -> new Spec(old.size(), null), spec -> new OldSpec(spec.replicas(), null));
    }

    @Override
    public int objects() {
        return 100;
    }

    private Operator converting(Crd crd) {
        return Operator.named("pools")
                .crd(crd)
                .webhookServer(ConversionServer.behindService("pools").converting(conversion()));
    }

    @Test
    void aMisspeltKeywordIsRefusedWithItsPlace() {
        var kind = Kind.of("example.com", "v1", "Note", Object.class, Void.class);
        String manifest = """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: notes.example.com}
                spec:
                  group: example.com
                  names: {kind: Note, plural: notes}
                  scope: Namespaced
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, properties: {text: {type: string, maxLenght: 9}}}}
                """;

        assertThatThrownBy(() -> Crd.fromManifest(manifest, kind))
                .hasMessageContaining(".text: Kubernetes has no keyword maxLenght");
    }

    @Test
    void aFileThatPowerShellSavedFromKubectlIsTheSameCrd() throws IOException {
        String dump = "kind: Namespace\n---\n"
                + THIRD.replace("labels:", "uid: a, resourceVersion: '7', creationTimestamp: null, labels:")
                + "status: {storedVersions: [v1]}\n";
        Path file = Files.writeString(folder.resolve("a b.yaml"), dump.replace("\n", "\r\n"), StandardCharsets.UTF_16);

        Crd crd = Crd.fromManifest(file.toUri().toURL(), V2);

        assertThat(KubeYaml.read(crd.yaml())).isEqualTo(KubeYaml.read(THIRD));
        assertThat(Crd.fromManifest(crd.json(), V2).yaml()).isEqualTo(crd.yaml());
    }

    @Test
    void anOperatorAddsNoRevisionToTheFile() {
        Crd crd = Crd.fromManifest(THIRD, V2);
        assertThat(Operator.named("pools").crd(crd).crdManifests()).isEqualTo(crd.yaml());
    }

    @Test
    void aControllerDoesNotStartWithoutAPlaceForItsStatus() {
        Operator operator = Operator.named("pools")
                .crd(Crd.fromManifest(FIRST.replace("{status: {}}", "{}"), V1))
                .controller(Controller.of(V1).reconcile(_ -> Plan.of(new Status(1))));
        try (var sim = Sim.seeded(1)) {
            var api = SimCluster.in(sim, SimCluster.OPERATOR).server().as(SimCluster.OPERATOR);
            assertThatThrownBy(() -> operator.start(OperatorEnvironment.of(api, sim.scheduler())))
                    .hasMessageContaining("subresources: {status: {}}");
        }
    }

    @Test
    void mistakesAreNamedWhereTheCrdIsDeclared() {
        assertThatThrownBy(() -> Crd.fromManifest(THIRD, V1)).hasMessageContaining("storage version \"v2\"");
        assertThatThrownBy(() -> Crd.fromManifest(THIRD, V2.clusterScoped()))
                .hasMessageContaining("scope \"Namespaced\"");
        assertThatThrownBy(() -> Crd.fromManifest(THIRD, V2.plural("poolz")))
                .hasMessageContaining("only [pools.example.com]");
        assertThatThrownBy(() -> Crd.fromManifest(getClass().getResource("typo.yaml"), V2))
                .hasMessageContaining("not on the class path");
        assertThatThrownBy(() -> Crd.fromManifest(THIRD, V2).printerColumn("A", ".spec.a"))
                .hasMessageContaining("in that file");
        assertThatThrownBy(() -> Conversion.hub(V2, Crd.fromManifest(FIRST, V1)))
                .hasMessageContaining("which has [v1]");
    }

    @Test
    void oneAttemptToGenerateASchemaNamesAllProblems() {
        record Wrong(
                Path file, Spec pool, @ListMapKeys("id") List<Status> parts) {}

        assertThatThrownBy(() -> Crd.hub(Kind.of("example.com", "v1", "Wrong", Wrong.class, OldSpec.class)))
                .hasMessageContainingAll(
                        "spec.file",
                        "spec.pool.fallback",
                        "spec.parts",
                        "status.fallback",
                        "these 4 problems",
                        "Crd.fromManifest");
    }

    @Test
    void thePrintedCrdAddsOnlyTheRevisionAndTheWebhook() {
        String text = THIRD.replace("labels:", "annotations: {argocd.argoproj.io/sync-options: Replace=true}, labels:");
        String manifest = converting(Crd.fromManifest(text, V2).revision(3)).crdManifests();

        Crd printed = Crd.fromManifest(manifest, V2);
        assertThat(CrdCompatibility.between(text, printed).changes())
                .extracting(CrdChange::where)
                .containsExactly("conversion");
        assertThat(printed.yaml()).contains("schema-revision", "Replace=true,Prune=false,Delete=false", "team: blue");
        assertThat(manifest).contains(printed.yaml());
    }

    @Test
    void revisionsKnowTheStorageVersionAndRefuseABreakingEdit() {
        Path file = folder.resolve("crd-revisions.txt");
        CrdRevisions.verify(
                Operator.named("pools").crd(Crd.fromManifest(FIRST, V1).revision(1)), file);

        assertThatThrownBy(() -> CrdRevisions.verify(
                        converting(Crd.fromManifest(THIRD, V2).revision(2)), file))
                .hasMessageContaining("release v2 as a spoke first");
        assertThatThrownBy(() -> CrdRevisions.verify(
                        converting(
                                Crd.fromManifest(SECOND.replace("9", "5"), V1).revision(2)),
                        file))
                .hasMessageContaining("v1 .spec.size: maximum changed from 9 to 5");
        assertThatThrownBy(() -> CrdRevisions.verify(
                        converting(Crd.fromManifest(SECOND, V1).revision(2)), file))
                .hasMessageContaining("a new revision was added");
    }

    @Test
    void theRegistrarWritesOnlyChangesAndRefusesABreakingOne() throws InterruptedException {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var registrar =
                    new CrdRegistrar(sim.client(cluster.server().as(SimCluster.OPERATOR)), sim.scheduler(), "pools");
            cluster.create(YamlReader.STRICT.objects(FIRST).get(0));

            registrar.register(Crd.fromManifest(FIRST.replace("9", "9, pattern: '', title: null"), V1));
            assertThat(cluster.mutationsByOperator()).isEmpty();
            registrar.register(Crd.fromManifest(FIRST.replace("blue", "green"), V1));
            assertThat(Json.text(cluster.get(PATH).orElseThrow(), "metadata", "labels", "team"))
                    .isEqualTo("green");
            assertThatThrownBy(() -> registrar.register(Crd.fromManifest(FIRST.replace("size", "count"), V1)))
                    .hasMessageContaining("v1 .spec.size: field removed")
                    .hasMessageNotContaining("adoptExisting");
        }
    }

    @Test
    void inASimulationAnOldObjectIsConvertedReconciledAndMigrated() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.create(YamlReader.STRICT.objects(FIRST).get(0));
            sim.pass(Duration.ofSeconds(5));
            String pool = "/apis/example.com/v1/namespaces/default/pools/a";
            cluster.apply(
                    pool,
                    Json.parse("{apiVersion: 'example.com/v1', kind: Pool, metadata: {name: a}, spec: {size: 3}}")
                            .toString());
            var reviews = ConversionReviews.of(List.of(conversion()));
            cluster.server().webhooks((_, review) -> reviews.answer(review));
            Operator operator = converting(Crd.fromManifest(THIRD, V2).revision(3))
                    .controller(Controller.of(V2)
                            .reconcile(seen -> Plan.of(new Status(seen.spec().replicas()))));
            cluster.operator(ports -> operator.start(ports.environment()));
            sim.pass(Duration.ofMinutes(1));

            assertThat(Json.number(0, cluster.get(pool).orElseThrow(), "status", "ready"))
                    .isEqualTo(3);
            assertThat(new CrdManifest(cluster.get(PATH).orElseThrow()).stored())
                    .containsExactly("v2");
        }
    }
}
