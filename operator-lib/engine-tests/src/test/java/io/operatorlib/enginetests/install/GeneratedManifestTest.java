package io.operatorlib.enginetests.install;

import static io.operatorlib.enginetests.install.Operators.AWKWARD;
import static io.operatorlib.enginetests.install.Operators.FULL;
import static io.operatorlib.enginetests.install.Operators.IMAGE;
import static io.operatorlib.enginetests.install.Operators.PLAIN;
import static io.operatorlib.enginetests.install.Operators.container;
import static io.operatorlib.enginetests.install.Operators.env;
import static io.operatorlib.enginetests.install.Operators.objects;
import static io.operatorlib.enginetests.install.Operators.spec;
import static io.operatorlib.enginetests.install.Operators.template;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CustomResourceDefinition;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.operatorlib.Controller;
import io.operatorlib.Installation;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Shard;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class GeneratedManifestTest {
    private static List<String> names(String manifest) {
        return objects(manifest).stream()
                .map(object -> Json.text(object, "kind") + " " + Json.text(object, "metadata", "name") + place(object))
                .toList();
    }

    private static String place(JsonObject object) {
        String namespace = Json.text(object, "metadata", "namespace");
        return namespace.isEmpty() ? "" : " in " + namespace;
    }

    private static List<String> grants(String manifest) {
        var grants = new ArrayList<String>();
        for (JsonObject role : objects(manifest)) {
            for (JsonObject rule : Json.objects(role, "rules")) {
                for (JsonElement resource : Json.list(rule, "resources")) {
                    for (JsonElement verb : Json.list(rule, "verbs")) {
                        grants.add(verb.getAsString() + " " + resource.getAsString() + place(role));
                    }
                }
            }
        }
        return grants;
    }

    private static boolean listsWebhooks(Operator operator) {
        return objects(operator.installManifest()).stream()
                .anyMatch(object -> !Json.list(object, "webhooks").isEmpty());
    }

    @Test
    void admissionIsClosedUnlessTheInstallationOpensIt() {

        assertThat(listsWebhooks(FULL)).isTrue();
        assertThat(listsWebhooks(FULL.installation(FULL.installation().withOpenAdmission())))
                .isFalse();
    }

    @Test
    void additionsThatWouldBreakTheChartAreRefused(@TempDir Path folder) {
        var plain = Installation.defaults().image("a:1");
        for (String path : List.of("../a", "/a", "templates/../../a", "", "templates/rbac.yaml")) {
            assertThatThrownBy(() -> plain.chartFile(path, "")).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> plain.addOptional("extra", "kind: Role")).hasMessageContaining("an apiVersion");
        assertThatThrownBy(() ->
                        PLAIN.installation(plain.envFromValue("A", "missing")).run("chart", folder.toString()))
                .hasMessageContaining("add it to values.yaml");
        assertThatThrownBy(() -> FULL.installManifest("--env=OPERATORLIB_WEBHOOK_PORT=70000"))
                .hasMessageContaining("from 1 to 65535");
    }

    @Test
    void withoutLeaderElectionOnePodRunsAtATime() {
        String manifest = PLAIN.installManifest();

        assertThat(names(manifest))
                .containsExactly(
                        "Namespace web",
                        "ServiceAccount web in web",
                        "ClusterRole web",
                        "ClusterRoleBinding web",
                        "Deployment web in web",
                        "ValidatingAdmissionPolicy web-namespace",
                        "ValidatingAdmissionPolicyBinding web-namespace",
                        "ValidatingAdmissionPolicyBinding web-namespace-by-label");
        assertThat(manifest).contains("replicas: 1\n", "type: Recreate\n");
        assertThat(grants(manifest)).hasSameElementsAs(grants(PLAIN.rbacManifests()));
    }

    @Test
    void forSomeNamespacesEachPermissionIsGrantedOnlyWhereItIsNeeded() {
        String manifest = FULL.installManifest("--namespace=own", "--watch", "a,own", "--watch=a");

        assertThat(names(manifest))
                .doesNotHaveDuplicates()
                .contains("ClusterRoleBinding web.own", "PodDisruptionBudget web in own", "ConfigMap settings in own")
                .noneMatch(name -> name.startsWith("Namespace") || name.startsWith("ValidatingAdmissionPolicy"));
        assertThat(grants(manifest))
                .filteredOn(grant -> grant.matches("(create|delete) .*|list services.*"))
                .containsExactlyInAnyOrder(
                        "create customresourcedefinitions",
                        "create mutatingwebhookconfigurations",
                        "create validatingwebhookconfigurations",
                        "create leases in own",
                        "create secrets in own",
                        "create websites in own",
                        "create configmaps in a",
                        "create configmaps in own",
                        "create events in a",
                        "create events in own",
                        "create pods/exec in a",
                        "create pods/exec in own",
                        "list services in kube-public");
        assertThat(env(manifest)).containsEntry("OPERATORLIB_NAMESPACES", "a,own");
    }

    @Test
    void narrowingAnInstallationOverwritesEachOfItsRoles() {
        assertThat(names(FULL.installManifest("--watch=a"))).containsAll(names(FULL.installManifest()));
    }

    @Test
    void plansMayPatchTheResourcesOfTheOperatorsOwnCrdsOnly() {
        var foreign =
                Operator.named("web").controller(Controller.of(Websites.V2).reconcile(_ -> Plan.withoutStatus()));

        assertThat(grants(PLAIN.installManifest())).contains("patch websites");
        assertThat(grants(foreign.installManifest("--image=a"))).doesNotContain("patch websites");
    }

    @Test
    void anOperatorThatOnlyChecksItsCrdsMayStillWriteTheCaBundle() {
        assertThat(grants(FULL.crdPolicy(CrdPolicy.CHECK).installManifest()))
                .contains("patch customresourcedefinitions")
                .doesNotContain("create customresourcedefinitions");
        assertThat(grants(PLAIN.crdPolicy(CrdPolicy.CHECK).installManifest()))
                .doesNotContain("patch customresourcedefinitions");
    }

    @Test
    void anOperatorThatConvertsMayOpenItsServiceToReplicasThatAreNotReady() {
        assertThat(FULL.installManifest())
                .contains("operatorlib.io/unready-addresses: on-demand")
                .doesNotContain("publishNotReadyAddresses");
        assertThat(grants(FULL.installManifest())).contains("patch services in web");
        assertThat(grants(FULL.webhookServer(ConversionServer.behindService("web"))
                        .installManifest()))
                .doesNotContain("patch services in web");
    }

    @Test
    void onlyAPodWithAWebhookAndWithoutAHookOfItsOwnSleepsBeforeItStops() {
        assertThat(Json.number(0, container(FULL.installManifest()), "lifecycle", "preStop", "sleep", "seconds"))
                .isEqualTo(5);
        assertThat(FULL.installManifest()).contains("terminationGracePeriodSeconds: 35");
        assertThat(PLAIN.installManifest())
                .contains("terminationGracePeriodSeconds: 30")
                .doesNotContain("preStop");

        assertThat(withPod("spec: {containers: [{name: web, lifecycle: {preStop: {exec: {command: [leave]}}}}]}"))
                .contains("leave", "terminationGracePeriodSeconds: 30")
                .doesNotContain("sleep");
        assertThat(withPod("""
                spec:
                  terminationGracePeriodSeconds: 2
                  containers: [{name: web, lifecycle: {postStart: {exec: {command: [greet]}}}}]
                """)).contains("greet", "sleep", "terminationGracePeriodSeconds: 7");
    }

    private static String withPod(String yaml) {
        return FULL.installation(Operators.IMAGE.podTemplate(Operators.template(yaml)))
                .installManifest();
    }

    @Test
    void optionsOverrideTheInstallationAndLeaveItUnchanged() {
        String before = FULL.installManifest();
        String manifest = FULL.installManifest("--image=b:2", "--env", "EMPTY=a=b", "--replicas=1", "--skip-crds");

        assertThat(env(manifest)).containsEntry("EMPTY", "a=b").containsEntry("TEXT", AWKWARD);
        assertThat(container(manifest).toString()).contains("\"b:2\"", "1Gi", "192Mi");
        assertThat(manifest).doesNotContain("PodDisruptionBudget", "CustomResourceDefinition");
        assertThat(FULL.installManifest()).isEqualTo(before);
    }

    static List<Named<UnaryOperator<Operator>>> ownersOfCrds() {
        var mounted = ConversionServer.behindService("web").managedElsewhere(Path.of("certs"));
        return List.of(
                Named.of("the operator", operator -> operator),
                Named.of("an administrator", operator -> operator.crdPolicy(CrdPolicy.CHECK)),
                Named.of(
                        "another program",
                        operator -> operator.crdPolicy(CrdPolicy.CHECK).webhookServer(mounted)));
    }

    private static Operator withUnprotectedCrd() {
        JsonObject file = Json.parse(Crd.hub(Websites.V2).json());
        Json.object(file, "metadata").remove("annotations");
        return Operator.named("web").installation(Operators.IMAGE).crd(Crd.fromManifest(file.toString(), Websites.V2));
    }

    @ParameterizedTest
    @MethodSource("ownersOfCrds")
    void noToolDeletesResourcesWithTheManifest(UnaryOperator<Operator> owned) {
        String manifest = owned.apply(PLAIN).installManifest();

        assertThat(names(manifest))
                .noneMatch(name -> name.startsWith("CustomResourceDefinition"))
                .contains("Namespace web", "ValidatingAdmissionPolicy web-namespace");
        JsonObject namespace = Json.object(objects(manifest).getFirst(), "metadata");
        assertThat(namespace.toString()).contains("Prune=false,Delete=false", "prune\":\"disabled");
        assertThat(objects(manifest))
                .as("a binding that does not depend on the name of the Namespace")
                .map(object -> Json.at(object, "spec", "matchResources", "namespaceSelector", "matchLabels"))
                .filteredOn(Objects::nonNull)
                .contains(namespace.get("labels"));

        Operator unprotected = owned.apply(withUnprotectedCrd());
        assertThatThrownBy(unprotected::installManifest).hasMessageContaining("kubectl annotate");
        assertThat(unprotected.installManifest("--skip-crds")).doesNotContain("CustomResourceDefinition");
    }

    @Test
    void noToolDeletesTheCrdsOfAChart(@TempDir Path chart) throws IOException {
        withUnprotectedCrd().run("chart", chart.toString());

        assertThat(Files.readString(chart.resolve("crds/" + Websites.CRD.name() + ".yaml")))
                .contains("Prune=false,Delete=false");
    }

    @Test
    void anAddedCrdIsRefusedByTheManifestAndTheChart(@TempDir Path chart) {
        var model = new V1CustomResourceDefinition().metadata(new V1ObjectMeta().name(Websites.CRD.name()));
        for (var added :
                List.of(Operators.IMAGE.add(model), Operators.IMAGE.addOptional("crds", PLAIN.crdManifests()))) {
            Operator operator = PLAIN.installation(added);
            String advice = "kubectl annotate --overwrite crd " + Websites.CRD.name();

            assertThatThrownBy(operator::installManifest).hasMessageContainingAll("Operator.crd", advice);
            assertThatThrownBy(() -> operator.run("chart", chart.toString())).hasMessageContaining(advice);
        }
    }

    @Test
    void probesFollowTheHttpServer() {
        assertThat(PLAIN.httpPort(9000).installManifest()).contains("containerPort: 9000", "/readyz");
        assertThat(PLAIN.withoutHttpServer().installManifest()).doesNotContain("containerPort", "Probe");
    }

    @Test
    void shardsHaveDeploymentsOfTheirOwnBehindOneService() {
        String east = FULL.shard(Shard.named("east").withLabels("a")).installManifest();
        String west = FULL.shard(Shard.named("west").withLabels("!a")).installManifest();

        assertThat(names(east)).contains("Deployment web-east in web", "ClusterRoleBinding web-east");
        assertThat(Json.object(spec(east, "Deployment"), "template", "metadata", "labels")
                        .asMap())
                .containsAllEntriesOf(
                        Json.object(spec(west, "Service"), "selector").asMap());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            manifest --imag x | use --image, --namespace
            manifest --image | --image needs a value
            manifest --image --watch a | --image needs a value
            manifest --image=a"b | is not an image
            manifest --watch= | --watch needs a value
            manifest --watch=, | --watch needs a value
            manifest --watch=Team_A | cannot be the name of a namespace
            manifest --namespace=a.b | cannot be the name of a namespace
            manifest --replicas=2 | add .leaderElection
            manifest --replicas=99999999999 | from 0 to 99
            manifest --env=A | NAME=VALUE
            manifest --env=POD_NAME=a | sets POD_NAME itself
            manifest --skip-crds=false | takes no value
            chart --image=a | name the folder first
            chart target/no-chart --version=1.02.3 | such as 1.2.3
            chart target/no-chart --namespace=a | is not an option
            """)
    void badArgumentsSayWhatToDo(String arguments, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PLAIN.run(arguments.split(" ")))
                .withMessageContaining(message);
    }

    @Test
    void anInstallationThatWouldNotWorkIsRefused() {
        var fixed = ConversionServer.behindService("web").namespace("fixed");
        Map.of(
                        "--image", PLAIN.installation(Installation.defaults()),
                        "lower-case", Operator.named("My Operator").installation(IMAGE),
                        "behindService", PLAIN.webhookServer(ConversionServer.at("https://127.0.0.1", "web")),
                        "install it there", PLAIN.webhookServer(fixed),
                        "need a server", PLAIN.admission(AdmissionWebhook.of(Websites.V2)),
                        "cannot be withheld", PLAIN.installation(IMAGE.withhold("configmaps", "list")),
                        "name it web", withTemplate("spec: {containers: [{name: operator, tty: true}]}"),
                        "keep the label app", withTemplate("metadata: {labels: {app: other}}"))
                .forEach((message, operator) -> assertThatThrownBy(() -> operator.installManifest("--namespace=own"))
                        .hasMessageContaining(message));
        assertThatThrownBy(() -> withTemplate("spec: {nodeSelektor: {a: b}}")).hasMessageContaining("nodeSelektor");
        assertThatThrownBy(() -> IMAGE.grant(new V1PolicyRule())).hasMessageContaining("apiGroups");
        assertThatThrownBy(() -> IMAGE.add(new V1ConfigMap())).hasMessageContaining("a name");
    }

    private static Operator withTemplate(String yaml) {
        return PLAIN.installation(IMAGE.podTemplate(template(yaml)));
    }

    @Test
    void aRandomValueIsRefusedOrArrivesAsTheSameText() {
        var pieces = List.of("a", "on", "0", "1e3", "null", "-", ":", "\"", "\\", "%s", "\n", "{{", "#", "ü", "[", "=");
        var options = List.of("--image=", "--namespace=", "--env=A=");
        int accepted = 0;
        for (int seed = 0; seed < 300; seed++) {
            var random = new SplittableRandom(seed);
            String value = random.ints(random.nextInt(1, 4), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            String manifest;
            try {
                manifest = PLAIN.installManifest("--skip-crds", options.get(seed % 3) + value);
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage())
                        .as("seed %d", seed)
                        .containsPattern("needs a value|not an image|the name of");
                continue;
            }
            accepted++;
            assertThat(objects(manifest).toString())
                    .as("seed %d", seed)
                    .contains(List.of("image", "namespace", "value").get(seed % 3) + "\":" + new JsonPrimitive(value));
        }
        assertThat(accepted).isBetween(110, 290);
    }

    @Test
    void aFailingCommandLeavesTheEarlierManifest(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("install.yaml");
        FULL.run("manifest", "--output=" + file);

        assertThatIllegalArgumentException().isThrownBy(() -> FULL.run("manifest", "--output=" + file, "--watch=A"));
        assertThat(Files.readString(file)).isEqualTo(FULL.installManifest());
    }

    @Test
    void aChartReplacesOnlyWhatWasGenerated(@TempDir Path folder) throws IOException {
        PLAIN.run("chart", folder.toString());
        Path generated = folder.resolve("crds/" + Websites.CRD.name() + ".yaml");
        assertThat(generated).exists();
        assertThat(folder.resolve("Chart.yaml")).content().contains("version: \"1.2.3\"");
        Path added = Files.writeString(folder.resolve("crds/mine.yaml"), "mine");

        FULL.run("chart", folder.toString(), "--version=2.0.0-rc.1");
        assertThat(generated).doesNotExist();
        assertThat(added).hasContent("mine");
        assertThat(folder.resolve("Chart.yaml")).content().contains("2.0.0-rc.1");

        Files.writeString(folder.resolve("Chart.yaml"), "name: mine");
        assertThatThrownBy(() -> PLAIN.run("chart", folder.toString())).hasMessageContaining("name a new folder");
        assertThat(folder.resolve("Chart.yaml")).hasContent("name: mine");
    }
}
