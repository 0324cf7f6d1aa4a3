package com.example.sidecar;

import static com.example.sidecar.PodUser.LABELLED;
import static com.example.sidecar.PodUser.OWN;
import static com.example.sidecar.PodUser.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Operator;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionReviews;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SidecarOperatorTest {
    private final Sim sim = Sim.seeded(1);

    @AfterEach
    void end() {
        sim.close();
    }

    private static PodUser connect(SimCluster cluster) {
        var user = new PodUser(new KubeClient(cluster.server().as(Caller.ADMIN)));
        user.create(parse(PodUser.SETTINGS));
        return user;
    }

    @Test
    void aPodNeedsItsConfigMap() {
        var request = AdmissionRequest.of(new ResourceKey("shop", "web"), new V1Pod())
                .withMeta(new V1ObjectMeta().putLabelsItem("example.com/logs", "web-logs"))
                .withLookedUp(Selection.of(V1ConfigMap.class), List.of());
        assertThat(SidecarOperator.validate(request).denials()).containsValue("no ConfigMap web-logs");
    }

    @Test
    void theRulesHoldWithTheGeneratedRolesAndAnOutageBlocksOnlySelectedObjects() {
        var cluster = SimCluster.running(sim, _ -> SidecarOperator.operator().admission(GuardedConfigMaps.WEBHOOK));
        PodUser user = connect(cluster);
        user.create(parse("{apiVersion: v1, kind: Namespace, metadata: {name: sidecar-operator}}"));
        user.checkRegistered();
        JsonObject pod = user.checkRules();
        var guarded = new GuardedConfigMaps(user);
        guarded.create();
        guarded.checkRules();

        for (AdmissionPhase phase : AdmissionPhase.values()) {
            cluster.server().webhook("https://in-process.invalid/" + OWN + phase.path(), _ -> "no answer");
        }
        assertThat(user.checkOutage(pod)).noneMatch(PodUser::hasSidecar);
        guarded.checkOutage();
    }

    @Test
    void theServerReinvokesTheWebhookAfterAnotherOne() {
        var cluster = SimCluster.running(sim, _ -> SidecarOperator.operator());
        var mesh = new AdmissionRules("z-mesh", List.of(Injectors.MESH), List.of(), Map.of());
        String url = "https://in-process.invalid/mesh";
        cluster.server()
                .webhook(url, review -> new AdmissionReviews(mesh.webhooks()).answer(AdmissionPhase.DEFAULT, review));
        PodUser user = connect(cluster);
        user.client()
                .create(
                        AdmissionPhase.DEFAULT.kind(),
                        "",
                        mesh.configuration(AdmissionPhase.DEFAULT, parse("url: " + url)),
                        "user");

        new Injectors(user).checkRules();
    }

    @Test
    void theChecksFindAFunctionThatAddsSomethingTwice() throws Throwable {
        var careless = AdmissionWebhook.of(Selection.of(V1Pod.class).withLabel(SidecarOperator.LABEL))
                .edits(request -> {
                    Objects.requireNonNull(request.spec().getSpec())
                            .getContainers()
                            .get(0)
                            .addArgsItem("--agent");
                    return request.spec();
                });

        assertThatThrownBy(() -> checkRepeatedEdits(careless))
                .hasMessageContainingAll("changes spec.containers[0].args", "exempt(\"repeatedEdits\", \"pods\"");
        checkRepeatedEdits(SidecarOperator.WEBHOOK);
    }

    @Test
    void theChecksFindAFunctionThatOverlooksDefaultsOrRejectsItsOwnResult() {
        var labelled = AdmissionWebhook.of(Selection.of(V1Pod.class).withLabel(SidecarOperator.LABEL));
        var agent = new V1Container().name("agent").image("agent:1");

        assertThatThrownBy(() -> checkRepeatedEdits(labelled.edits(request -> {
                    List<V1Container> containers = request.spec().getSpec().getContainers();
                    if (!containers.contains(agent)) {
                        containers.add(agent);
                    }
                    return request.spec();
                })))
                .hasMessageContaining("changes spec.containers of its own result");
        assertThatThrownBy(() -> checkRepeatedEdits(labelled.edits(request -> {
                    assertThat(request.spec().getSpec().getContainers()).hasSize(1);
                    request.spec().getSpec().addContainersItem(agent);
                    return request.spec();
                })))
                .hasMessageContaining("rejects its own result");
    }

    private static void checkRepeatedEdits(AdmissionWebhook<V1Pod> webhook) throws Throwable {
        var scenario = ChaosScenario.ofOperator(
                        "injector",
                        () -> Operator.named("injector")
                                .webhookServer(ConversionServer.behindService("injector"))
                                .admission(webhook))
                .given(PodUser.SETTINGS)
                .given(PodUser.pod("name: web, " + LABELLED))
                .eventually(
                        "the pod exists",
                        cluster -> cluster.get("/api/v1/namespaces/default/pods/web")
                                .isPresent());
        Checks.tests(scenario)
                .filter(test -> test.getDisplayName().equals("repeatedEdits"))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
    }

    @Test
    void onlyPodsOfTheWatchedNamespacesGetTheSidecar() {
        PodUser user =
                connect(SimCluster.running(sim, _ -> SidecarOperator.operator().namespaces(List.of("shop"))));
        user.create(parse(PodUser.SETTINGS.replace("default", "shop")));
        assertThat(user.createPod("namespace: shop, name: a, " + LABELLED)).matches(PodUser::hasSidecar);
        assertThat(PodUser.hasSidecar(user.createPod("namespace: default, name: a, " + LABELLED)))
                .isFalse();
    }

    /** This API server drops a user's unknown fields, so an earlier webhook adds the field. */
    @Test
    void aFieldThatClientJavaLacksSurvives() {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        cluster.server().admission(SidecarOperator.WEBHOOK);
        PodUser user = connect(cluster);
        String patch = Json.parse("{op: add, path: '/spec/containers/0/volumeMounts/0/newer', value: kept}")
                .toString();
        cluster.server()
                .webhook(
                        "https://in-process.invalid/newer",
                        review -> Json.parse("{response: {uid: '%s', allowed: true, patch: '%s'}}"
                                        .formatted(
                                                Json.text(Json.parse(review), "request", "uid"),
                                                Base64.getEncoder()
                                                        .encodeToString(
                                                                ("[" + patch + "]").getBytes(StandardCharsets.UTF_8))))
                                .toString());
        user.create(parse("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingWebhookConfiguration
                metadata: {name: a-first}
                webhooks:
                  - name: newer.example.com
                    clientConfig: {url: "https://in-process.invalid/newer"}
                    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
                    sideEffects: None
                    admissionReviewVersions: [v1]
                """));
        assertThat(PodUser.mountsOf(user.createPod("namespace: default, name: a, " + LABELLED)))
                .extracting(mount -> Json.text(mount, "newer"))
                .containsExactly("kept", "", "");
    }

    @Test
    void theManifestGrantsNothingOnPodsAndDeclaresTheSelectorsForAnotherManager() {
        assertThat(SidecarOperator.operator().installManifest("--image=a"))
                .contains("MutatingWebhookConfiguration", "configmaps")
                .doesNotContain("customresourcedefinitions");
        assertThat(YamlReader.STRICT.objects(SidecarOperator.operator().installManifest("--image=a")))
                .filteredOn(object -> Json.text(object, "kind").endsWith("Role"))
                .isNotEmpty()
                .noneMatch(role -> role.toString().contains("pods"));
        String manifest = SidecarOperator.operator()
                .webhookServer(ConversionServer.behindService(OWN).managedElsewhere(Path.of("certs")))
                .installManifest("--image=a", "--namespace=tools", "--watch=shop");
        assertThat(YamlReader.STRICT.objects(manifest).stream()
                        .flatMap(object -> Json.objects(object, "webhooks").stream()))
                .hasSize(2)
                .allSatisfy(entry -> assertThat(Json.objects(entry, "namespaceSelector", "matchExpressions"))
                        .extracting(each -> Json.text(each, "operator") + " "
                                + each.get("values").getAsString())
                        .containsExactly("In shop", "NotIn kube-system", "NotIn tools"));
    }
}
