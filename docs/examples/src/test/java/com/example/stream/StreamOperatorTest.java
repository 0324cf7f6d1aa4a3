package com.example.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.stream.StreamOperator.StreamSpec;
import com.example.stream.StreamOperator.StreamStatus;
import com.google.gson.JsonElement;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Operator;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamOperatorTest {
    private final Sim sim = Sim.seeded(1);

    @AfterEach
    void end() {
        sim.close();
    }

    private StreamUser install(AdmissionWebhook<StreamSpec> webhook) {
        var cluster = SimCluster.running(sim, _ -> StreamOperator.operator(webhook));
        sim.pass(Duration.ofSeconds(30));
        var user = new StreamUser(new KubeClient(cluster.server().as(Caller.ADMIN)));
        user.createSource();
        user.createStream();
        return user;
    }

    @Test
    void theRulesHoldWithTheGeneratedRoles() {
        install(StreamOperator.PROTECTED)
                .checkRules(done -> sim.eventually(Duration.ofMinutes(1), "the status is stored", done));
    }

    @Test
    void aLookupThatFailsRejectsAnEditButNoDeletionThatTheWebhookDidNotAskFor() {
        StreamUser user = install(StreamOperator.CHECKED);
        user.client()
                .delete(
                        KindRef.assumed("rbac.authorization.k8s.io/v1", "ClusterRole"),
                        new ResourceKey("", "stream-operator.default"),
                        DeleteOptions.DEFAULT);

        assertThatThrownBy(() -> user.patch("{spec: {shards: 3}}"))
                .hasMessageContaining("could not read the ConfigMap default/orders");
        user.delete();
        assertThat(StreamOperator.underOlm(StreamOperator.operator(StreamOperator.CHECKED))
                        .installManifest("--image=a"))
                .doesNotContain("DELETE");
    }

    @Test
    void customResourcesAreLookedUpToALimit() {
        StreamUser user = install(AdmissionWebhook.of(StreamOperator.STREAM)
                .looksUp(
                        StreamOperator.STREAM,
                        request -> Set.of(request.spec().source().split(",", -1)))
                .validates(request -> Verdict.allow()
                        .denyIf(
                                request.lookedUp(StreamOperator.STREAM).stream()
                                        .anyMatch(other -> other.spec().shards() == 2),
                                "spec.source",
                                "is busy")));

        assertThatThrownBy(() -> user.patch("{spec: {source: 'a,orders'}}")).hasMessageContaining("is busy");
        assertThatThrownBy(() -> user.patch("{spec: {source: 'a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u'}}"))
                .hasMessageContaining("at most 20");
    }

    @Test
    void aLookupThatNoFunctionReadsBlocksNothingAndLabelsFollowTheDefaults() {
        StreamUser user = install(AdmissionWebhook.of(StreamOperator.STREAM)
                .looksUp(V1ConfigMap.class, _ -> {
                    throw new IllegalStateException("the source is not set yet");
                })
                .defaults(request -> new StreamSpec(request.spec().source(), 5))
                .labels(request -> Map.of("shards", "is-" + request.spec().shards()))
                .validatesDeletion(_ -> Verdict.allow()));

        var stored = user.client().get(KindRef.of(StreamOperator.STREAM), new ResourceKey("default", "orders"));
        assertThat(Json.text(stored, "metadata", "labels", "shards")).isEqualTo("is-5");
        assertThatCode(user::delete).doesNotThrowAnyException();
    }

    // region unit
    @Test
    void aRunningStreamKeepsItsTeamAndIsNotDeleted() {
        var request = AdmissionRequest.of(new ResourceKey("shop", "orders"), new StreamSpec("orders", 2))
                .withOldMeta(new V1ObjectMeta().putLabelsItem("example.com/team", "web"))
                .withMeta(new V1ObjectMeta().putLabelsItem("example.com/team", "billing"))
                .withStatus(new StreamStatus(2))
                .withLookedUp(Selection.of(V1ConfigMap.class), List.of(new V1ConfigMap()));
        assertThat(StreamOperator.validate(request).denials()).containsOnlyKeys("metadata.labels");
        assertThat(StreamOperator.validateDeletion(request).allowed()).isFalse();
    }
    // endregion

    @Test
    void theManifestForOlmDeclaresTheWebhooksAndGrantsNoWriteToWhatOlmOwns() {
        Operator operator = StreamOperator.underOlm(StreamOperator.operator(StreamOperator.PROTECTED));
        String manifest = operator.installManifest("--image=a");

        assertThat(manifest)
                .contains("delete.streams.example.com", "/default", "/validate", "olm.targetNamespaces", "tcpSocket")
                .doesNotContain("secrets", "webhookconfigurations", "/readyz", "stream-operator-admission");
        assertThat(operator.crdManifests()).contains("/convert");
        assertThat(YamlReader.STRICT.objects(manifest).stream()
                        .flatMap(role -> Json.objects(role, "rules").stream())
                        .filter(rule -> rule.toString().contains("customresourcedefinitions"))
                        .flatMap(rule -> Json.list(rule, "verbs").stream().map(JsonElement::getAsString)))
                .containsOnly("get", "watch");
        assertThatThrownBy(() -> operator.crdPolicy(CrdPolicy.APPLY).installManifest("--image=a"))
                .hasMessageContaining("add .crdPolicy(CrdPolicy.CHECK)");
    }
}
