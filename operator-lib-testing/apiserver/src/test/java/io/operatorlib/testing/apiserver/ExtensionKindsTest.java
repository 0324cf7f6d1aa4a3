package io.operatorlib.testing.apiserver;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Kinds that extend a cluster: autoscalers, webhook configurations, certificate requests, classes. */
class ExtensionKindsTest {
    private static final String AUTOSCALERS = "/namespaces/default/horizontalpodautoscalers";
    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final ApiServer server = ApiServer.create(new RealScheduler());

    /** The answers of the webhooks by their addresses, and what they were asked. */
    private final Map<String, String> answers = new HashMap<>();

    private final List<String> reviewed = new ArrayList<>();

    private ApiResponse send(Caller caller, Method method, String path, String json) {
        var request = ApiRequest.of(method, path);
        String type = method == Method.PATCH ? "application/merge-patch+json" : "application/json";
        return server.handle(caller, json.isEmpty() ? request : request.withBody(type, json.replace('\'', '"')));
    }

    private JsonObject stored(Method method, String path, String json) {
        ApiResponse response = send(Caller.ADMIN, method, path, json);
        String text = response.text();
        assertThat(response.ok()).as(text).isTrue();
        return JsonParser.parseString(text).getAsJsonObject();
    }

    private String refused(String path, String json) {
        ApiResponse response = send(Caller.ADMIN, Method.POST, path, json);
        String text = response.text();
        assertThat(response.status()).as(text).isEqualTo(422);
        return Json.text(JsonParser.parseString(text).getAsJsonObject(), "message");
    }

    @Test
    void everyKindOfVersion1ThatClientJavaHasIsServed() {
        var served = server.served().stream()
                .map(kind -> kind.plural() + "." + kind.apiVersion() + " " + kind.namespaced())
                .toList();
        assertThat(BuiltInKinds.all())
                .filteredOn(kind -> kind.version().equals("v1"))
                .isNotEmpty()
                .allSatisfy(kind ->
                        assertThat(served).contains(kind.plural() + "." + kind.apiVersion() + " " + kind.namespaced()));
    }

    @Test
    void anAutoscalerIsTheSameObjectInBothVersions() {
        stored(
                Method.POST,
                "/apis/autoscaling/v2" + AUTOSCALERS,
                "{'metadata':{'name':'a'},'spec':{'maxReplicas':5,'scaleTargetRef':{'apiVersion':'apps/v1',"
                        + "'kind':'Deployment','name':'web'},'metrics':[{'type':'Resource','resource':{'name':'cpu',"
                        + "'target':{'type':'Utilization','averageUtilization':70}}},{'type':'Resource','resource':"
                        + "{'name':'memory','target':{'type':'AverageValue','averageValue':'1Gi'}}}]}}");
        JsonObject older = stored(Method.GET, "/apis/autoscaling/v1" + AUTOSCALERS + "/a", "");
        assertThat(Json.text(older, "apiVersion")).isEqualTo("autoscaling/v1");
        assertThat(Json.number(0, older, "spec", "targetCPUUtilizationPercentage"))
                .isEqualTo(70);
        assertThat(Json.number(0, older, "spec", "minReplicas")).isEqualTo(1);

        stored(Method.PATCH, "/apis/autoscaling/v1" + AUTOSCALERS + "/a", "{'spec':{'maxReplicas':9}}");
        JsonObject newer = stored(Method.GET, "/apis/autoscaling/v2" + AUTOSCALERS + "/a", "");
        assertThat(Json.number(0, newer, "spec", "maxReplicas")).isEqualTo(9);
        assertThat(Json.objects(newer, "spec", "metrics"))
                .extracting(metric -> Json.text(metric, "resource", "name"))
                .containsExactlyInAnyOrder("cpu", "memory");
        assertThat(Json.object(newer, "metadata").has("annotations")).isFalse();
        assertThat(stored(Method.GET, "/apis/autoscaling/v1" + AUTOSCALERS, "").toString())
                .contains("\"maxReplicas\":9");
    }

    @Test
    void anAutoscalerWithoutMetricsScalesByTheCpu() {
        String spec =
                "'spec':{'maxReplicas':5,'scaleTargetRef':{'apiVersion':'apps/v1','kind':'Deployment','name':'web'}}}";
        for (String version : List.of("v1", "v2")) {
            String path = "/apis/autoscaling/" + version + AUTOSCALERS;
            stored(Method.POST, path, "{'metadata':{'name':'" + version + "'}," + spec);
            JsonObject newer = stored(Method.GET, "/apis/autoscaling/v2" + AUTOSCALERS + "/" + version, "");
            assertThat(Json.objects(newer, "spec", "metrics").get(0).toString()).contains("\"averageUtilization\":80");
        }
        assertThat(refused("/apis/autoscaling/v2" + AUTOSCALERS, "{'metadata':{'name':'b'},'spec':{'minReplicas':3}}"))
                .contains("spec.maxReplicas: Required value")
                .contains("spec.scaleTargetRef.kind: Required value");
    }

    @Test
    void aWebhookConfigurationGetsItsDefaults() {
        String path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
        JsonObject created = stored(
                Method.POST,
                path,
                "{'metadata':{'name':'a'},'webhooks':[{'name':'a.example.com','sideEffects':'None',"
                        + "'admissionReviewVersions':['v1'],'clientConfig':{'service':{'name':'s','namespace':'n'}}}]}");
        JsonObject webhook = Json.objects(created, "webhooks").get(0);
        assertThat(Json.text(webhook, "failurePolicy")).isEqualTo("Fail");
        assertThat(Json.number(0, webhook, "clientConfig", "service", "port")).isEqualTo(443);
        assertThat(refused(path, "{'metadata':{'name':'b'},'webhooks':[{'name':'b'}]}"))
                .contains("webhooks[0].name: Invalid value: \"b\": should be a domain")
                .contains("webhooks[0].sideEffects: Required value: must specify one of None, NoneOnDryRun")
                .contains("webhooks[0].clientConfig: Required value: exactly one of url or service is required");
    }

    @Test
    void aCertificateRequestNamesItsAuthorAndIsApprovedByItsSubresource() {
        String pem = "-----BEGIN CERTIFICATE REQUEST-----\nAA==\n-----END CERTIFICATE REQUEST-----\n";
        String request = Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
        ApiResponse reply = send(
                Caller.user("ann", Caller.MASTERS),
                Method.POST,
                REQUESTS,
                "{'metadata':{'name':'a'},'spec':{'username':'root','signerName':'example.com/own','usages':"
                        + "['client auth'],'request':'" + request + "'}}");
        assertThat(reply.status()).isEqualTo(201);
        assertThat(reply.text()).contains("\"username\":\"ann\"").doesNotContain("root");

        JsonObject approved = stored(
                Method.PATCH,
                REQUESTS + "/a/approval",
                "{'status':{'certificate':'AA==','conditions':[{'type':'Approved','status':'True','reason':'Yes'}]}}");
        assertThat(Json.objects(approved, "status", "conditions").get(0).keySet())
                .contains("lastUpdateTime", "lastTransitionTime");
        assertThat(Json.object(approved, "status").has("certificate")).isFalse();
    }

    @Test
    void classesAndTemplatesAreStored() {
        stored(
                Method.POST,
                "/apis/networking.k8s.io/v1/ingressclasses",
                "{'metadata':{'name':'a'},'spec':{'controller':'example.com/ingress'}}");
        stored(Method.POST, "/apis/node.k8s.io/v1/runtimeclasses", "{'metadata':{'name':'a'},'handler':'runsc'}");
        JsonObject template = stored(
                Method.POST,
                "/api/v1/namespaces/default/podtemplates",
                "{'metadata':{'name':'a'},'template':{'spec':{'containers':[{'name':'a','image':'b'}]}}}");
        assertThat(Json.text(template, "template", "spec", "restartPolicy")).isEqualTo("Always");
        assertThat(refused("/apis/networking.k8s.io/v1/ingressclasses", "{'metadata':{'name':'b'},'spec':{}}"))
                .contains("spec.controller: Required value");
    }

    /** A webhook for ConfigMaps, which answers with the given fields. */
    private void webhook(String resource, String name, String answer) {
        stored(
                Method.POST,
                "/apis/admissionregistration.k8s.io/v1/" + resource,
                "{'metadata':{'name':'" + name + "'},'webhooks':[{'name':'" + name + ".example.com','sideEffects':"
                        + "'None','admissionReviewVersions':['v1'],'clientConfig':{'url':'https://" + name
                        + ".example.com'},'rules':[{'operations':['*'],'apiGroups':[''],'apiVersions':['v1'],"
                        + "'resources':['configmaps']}]}]}");
        answers.put("https://" + name + ".example.com", answer);
        server.webhooks((client, review) -> {
            JsonObject request = Json.object(JsonParser.parseString(review).getAsJsonObject(), "request");
            reviewed.add(Json.text(request, "operation") + " " + Json.text(request, "userInfo", "username") + " "
                    + Json.text(request, "name"));
            return "{\"response\":{\"uid\":\"" + Json.text(request, "uid") + "\","
                    + requireNonNull(answers.get(Json.text(client, "url"))).replace('\'', '"') + "}}";
        });
    }

    @Test
    void aMutatingWebhookChangesAnObjectBeforeItIsStored() {
        String patch = "[{\"op\":\"add\",\"path\":\"/data\",\"value\":{\"from\":\"webhook\"}}]";
        webhook(
                "mutatingwebhookconfigurations",
                "change",
                "'allowed':true,'patchType':'JSONPatch','patch':'"
                        + Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.US_ASCII)) + "'");
        JsonObject created = stored(Method.POST, MAPS, "{'metadata':{'name':'a'}}");
        assertThat(Json.text(created, "data", "from")).isEqualTo("webhook");
        assertThat(reviewed).containsExactly("CREATE kubernetes-admin a");
        stored(Method.POST, "/api/v1/namespaces/default/secrets", "{'metadata':{'name':'a'}}");
        assertThat(reviewed).as("no rule names Secrets").hasSize(1);
    }

    @Test
    void aValidatingWebhookRefusesWritesAndDeletions() {
        stored(Method.POST, MAPS, "{'metadata':{'name':'a'}}");
        webhook(
                "validatingwebhookconfigurations",
                "refuse",
                "'allowed':false,'status':{'code':403,'reason':'Forbidden','message':'not on Fridays'}");
        for (Method method : List.of(Method.PATCH, Method.DELETE)) {
            ApiResponse refusal = send(Caller.ADMIN, method, MAPS + "/a", method == Method.PATCH ? "{'data':{}}" : "");
            assertThat(refusal.status()).isEqualTo(403);
            assertThat(refusal.text())
                    .contains("admission webhook \\\"refuse.example.com\\\" denied the request: not on Fridays");
        }
        assertThat(reviewed).containsExactly("UPDATE kubernetes-admin a", "DELETE kubernetes-admin a");
    }

    @Test
    void aWebhookThatDoesNotAnswerFailsTheRequest() {
        webhook("validatingwebhookconfigurations", "silent", "");
        server.webhooks(Webhooks.NONE);
        ApiResponse refusal = send(Caller.ADMIN, Method.POST, MAPS, "{'metadata':{'name':'a'}}");
        assertThat(refusal.status()).isEqualTo(500);
        assertThat(refusal.text()).contains("failed calling webhook \\\"silent.example.com\\\"");
    }
}
