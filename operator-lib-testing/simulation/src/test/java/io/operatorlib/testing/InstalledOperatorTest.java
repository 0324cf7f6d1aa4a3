package io.operatorlib.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;

/** Scenarios that are made from an operator, with YAML and typed resources. */
class InstalledOperatorTest {
    record NoteSpec(String text, @Nullable String author) {}

    record OldSpec(String message) {}

    record NoteStatus(int length) {}

    private static final Kind<NoteSpec, NoteStatus> NOTE =
            Kind.of("example.com", "v1", "Note", NoteSpec.class, NoteStatus.class);
    private static final Kind<OldSpec, NoteStatus> OLD =
            Kind.of("example.com", "v1beta1", "Note", OldSpec.class, NoteStatus.class);

    private static Operator operator(ConversionServer server) {
        return Operator.named("notes")
                .crd(Crd.hub(NOTE).spoke(CrdVersion.of(OLD)))
                .leaderElection(LeaderElection.lease("notes"))
                .webhookServer(server.converting(Conversion.hub(NOTE)
                        .spoke(OLD, old -> new NoteSpec(old.message(), null), note -> new OldSpec(note.text()))))
                .admission(AdmissionWebhook.of(NOTE)
                        .validates(request ->
                                Verdict.allow().denyIf(request.spec().text().isEmpty(), "spec.text", "say something")))
                .controller(Controller.of(NOTE).reconcile(seen -> {
                    var plan = Plan.of(new NoteStatus(seen.spec().text().length()));
                    return seen.spec().text().equals("undeclared")
                            ? plan.apply(new V1ConfigMap().metadata(seen.childMeta("copy")))
                            : plan;
                }));
    }

    private static boolean isReconciled(SimCluster cluster, String name) {
        return cluster.get(NOTE, name)
                .filter(note -> new NoteStatus(note.spec().text().length()).equals(note.status()))
                .isPresent();
    }

    static List<ConversionServer> servers() {
        var service = ConversionServer.behindService("notes");
        return List.of(
                service,
                service.namespace("operators"),
                ConversionServer.at("https://notes.invalid:9443/convert", "notes"));
    }

    @LargeOnly
    @ParameterizedTest
    @MethodSource("servers")
    void theOperatorHasItsConversionsAdmissionAndRoles(ConversionServer server) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> operator(server));
            cluster.create(OLD, "a", new OldSpec("hello"));
            sim.eventually(Duration.ofMinutes(1), "reconciled", () -> isReconciled(cluster, "a"));
            assertThatThrownBy(() -> cluster.edit(OLD, "a", _ -> new OldSpec("")))
                    .hasMessageContaining("say something");
            cluster.edit(NOTE, "a", note -> new NoteSpec(note.text(), "me"));
            assertThat(cluster.roleUse().forbidden()).isEmpty();
            cluster.edit(NOTE, "default/a", _ -> new NoteSpec("undeclared", null));
            assertThat(cluster.get(NOTE, "a").orElseThrow().spec().author()).isNull();
            sim.eventually(
                    Duration.ofMinutes(1),
                    "forbidden",
                    () -> !cluster.roleUse().forbidden().isEmpty());
            cluster.delete(NOTE, "a");
            assertThatThrownBy(() -> cluster.edit(NOTE, "a", note -> note)).hasMessageContaining("does not exist");
            assertThatThrownBy(() -> cluster.get(NOTE, "a/b/c")).hasMessageContaining("namespace/name");
        }
    }

    @Test
    void aScenarioTakesFilesAndLenientJson(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("notes.yaml"), "\uFEFF" + """
                apiVersion: v1
                kind: Namespace
                metadata: {name: team}
                ---
                apiVersion: example.com/v1beta1
                kind: Note
                metadata: {name: a, namespace: team}
                spec: {message: hello}
                """.replace("\n", "\r\n"));
        var scenario = ChaosScenario.ofOperator(
                        "notes", () -> operator(servers().get(0)).namespaces(List.of("team")))
                .given(file)
                .given("{apiVersion:'example.com/v1',kind:Note,metadata:{name:b,namespace:team},spec:{text:no}}")
                .edit("longer", NOTE, "team/a", _ -> new NoteSpec("good morning", null))
                .quietFor(Duration.ofSeconds(10))
                .eventually(
                        "reconciled", cluster -> isReconciled(cluster, "team/a") && isReconciled(cluster, "team/b"));
        Chaos.of(1).over(Duration.ofMinutes(2)).play(scenario);
        assertThatThrownBy(() -> scenario.given("# nothing")).hasMessageContaining("no object");
        assertThatThrownBy(() -> scenario.given("kind: Note")).hasMessageContaining("needs apiVersion");
        assertThatThrownBy(() -> scenario.given(folder.resolve("absent.yaml"))).hasMessageContaining("absent.yaml");
    }

    @Test
    void aForeignKindIsServedWithoutItsCrd() {
        var kind = Kind.of("gateway.networking.k8s.io", "v1", "GatewayClass", OldSpec.class, Void.class)
                .clusterScoped();
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.serve(kind);
            cluster.serve(kind);
            cluster.create(kind, "a", new OldSpec("hello"));
            assertThat(cluster.get(kind, "a").orElseThrow().spec()).isEqualTo(new OldSpec("hello"));
        }
    }

    @Test
    void aMisspelledFieldIsRefusedInYamlInJsonAndInAFile(@TempDir Path folder) throws IOException {
        String yaml = "apiVersion: example.com/v1\nkind: Note\nmetadata: {name: a}\nspec: {text: hello, autor: me}";
        var scenario = ChaosScenario.ofOperator(
                        "notes", () -> operator(servers().get(0)))
                .quietFor(Duration.ofSeconds(10))
                .eventually("reconciled", cluster -> isReconciled(cluster, "a"));
        var chaos = Chaos.of(1).faults(0).over(Duration.ofMinutes(1)).into(folder);
        String json = "{apiVersion:'example.com/v1',kind:Note,metadata:{name:a},spec:{text:hello,autor:me}}";

        for (var strict : List.of(
                scenario.given(yaml),
                scenario.given(json),
                scenario.given(Files.writeString(folder.resolve("a.yaml"), yaml)))) {
            assertThatThrownBy(() -> chaos.play(strict)).hasMessageContainingAll("unknown field", "spec.autor");
        }
        chaos.play(scenario.given(json.replace(",autor:me", "")));
    }
}
