package io.operatorlib.enginetests.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The operator updates the annotation with preserved values only where that disturbs nothing else. */
class MovedValuesTest {
    record Tiny(String text) {}

    record Narrow(String text, @Nullable Integer size) {}

    record Wide(
            String text, @Nullable Integer size, @Nullable String motto) {}

    record Status(int revision) {}

    private static final KindRef CRDS = KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition");
    private static final Kind<Wide, Status> V1 = kind("v1", Wide.class);
    private static final KindRef V2 = KindRef.of(kind("v2", Wide.class));
    private static final ResourceKey NOTE = new ResourceKey("default", "a");
    private static final String URL = "https://notes.invalid:9443";
    private static final Gson GSON = new Gson();

    private final Sim sim = Sim.seeded(1);
    private final ApiServer server = ApiServer.create(sim.scheduler());
    private final KubeApi api = server.as(Caller.ADMIN);
    private final KubeClient client = new KubeClient(api);
    private @Nullable RunningOperator running;

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void aMoveDoesNotEndTheHoldOfAPrunedSpec() throws InterruptedException {
        install(Narrow.class, 2);
        upgrade(Narrow.class, 2, api::send);
        client.create(
                KindRef.of(V1),
                "default",
                Json.parse("{metadata: {name: a}, spec: {text: t, size: 3, motto: wow}}"),
                "user");
        settle();
        install(Tiny.class, 1);
        patch("{metadata: {labels: {team: web}}}");
        install(Wide.class, 3);

        upgrade(Wide.class, 3, api::send);
        assertThat(listReasons()).containsExactly("PlanUnfinished", "SpecPruned");

        patch("{spec: {size: 3}}");
        assertThat(listReasons()).containsExactly("Reconciled");
        assertThat(Json.text(client.get(V2, NOTE), "spec", "motto")).isEqualTo("wow");
    }

    @Test
    void aResourceOfRelease020IsReconciledWhileAnAdmissionWebhookIsDown() throws InterruptedException {
        storeAsRelease020();

        upgrade(
                Narrow.class,
                2,
                _ -> ApiResponse.of(500, "{\"kind\":\"Status\",\"message\":\"failed calling webhook\"}"));

        assertThat(listReasons()).containsExactly("Reconciled");
    }

    @Test
    void anAdmissionWebhookDoesNotGetToEditAResourceOfRelease020() throws InterruptedException {
        storeAsRelease020();

        upgrade(
                Narrow.class,
                2,
                patch -> api.send(patch.withBody(
                        "application/merge-patch+json",
                        Json.with(Json.parse(patch.body()), "spec", Json.parse("{size: 9}"))
                                .toString())));

        assertThat(listReasons()).containsExactly("Reconciled");
        assertThat(Json.object(client.get(V2, NOTE), "spec")).isEqualTo(Json.parse("{text: t}"));
    }

    private void storeAsRelease020() {
        install(Narrow.class, 2);
        client.create(V2, "default", Json.parse("""
                {metadata: {name: a, annotations: {'example.com/conversion-data': '{"v1":{"spec":{"text":"t","motto":"wow"}}}'}},
                 spec: {text: t}}
                """), "user");
    }

    private static <S> Kind<S, Status> kind(String version, Class<S> spec) {
        return Kind.of("example.com", version, "Note", spec, Status.class);
    }

    private static Crd crd(Class<?> hub, int revision) {
        return Crd.hub(kind("v2", hub)).spoke(CrdVersion.of(V1)).revision(revision);
    }

    private static <S> S copy(Object spec, Class<S> type) {
        return GSON.fromJson(GSON.toJsonTree(spec), type);
    }

    private void install(Class<?> hub, int revision) {
        JsonObject manifest = Json.parse(
                crd(hub, revision).convertedBy(ConversionWebhook.url(URL)).json());
        if (client.find(CRDS, Json.key(manifest)).isPresent()) {
            client.mergePatch(CRDS, Json.key(manifest), manifest, "helm");
        } else {
            client.create(CRDS, "", manifest, "helm");
        }
        settle();
    }

    /** @param admission answers the operator's patches of the resource, except those of its status */
    private <H> void upgrade(Class<H> hub, int revision, Function<ApiRequest, ApiResponse> admission)
            throws InterruptedException {
        if (running != null) {
            assertThat(running.stop(Duration.ofMinutes(1))).isTrue();
        }
        var conversion =
                Conversion.hub(kind("v2", hub)).spoke(V1, spec -> copy(spec, hub), spec -> copy(spec, Wide.class));
        var reviews = ConversionReviews.of(List.of(conversion));
        server.webhooks((_, review) -> reviews.answer(review));
        Operator operator = Operator.named("notes")
                .crd(crd(hub, revision))
                .crdPolicy(CrdPolicy.CHECK)
                .webhookServer(
                        ConversionServer.at(URL, "notes").namespace("default").converting(conversion))
                .controller(Controller.of(kind("v2", hub)).reconcile(_ -> Plan.of(new Status(revision))));
        var admitting = new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return request.method() == ApiRequest.Method.PATCH
                                && request.path().endsWith("/notes/a")
                        ? admission.apply(request)
                        : api.send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
        sim.process("release-" + revision, () -> admitting, ports -> running = operator.start(ports.environment()));
        settle();
    }

    private void patch(String patch) {
        client.mergePatch(V2, NOTE, Json.parse(patch), "user");
        settle();
    }

    private void settle() {
        sim.changed();
        sim.pass(Duration.ofSeconds(40));
    }

    private List<String> listReasons() {
        return Json.objects(client.get(V2, NOTE), "status", "conditions").stream()
                .map(condition -> Json.text(condition, "reason"))
                .toList();
    }
}
