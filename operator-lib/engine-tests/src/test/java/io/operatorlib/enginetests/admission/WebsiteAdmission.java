package io.operatorlib.enginetests.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;

/** An operator with admission webhooks, and the checks that its user makes on each kind of cluster. */
final class WebsiteAdmission {
    static final String NAME = "websites";
    static final KindRef WEBSITES = KindRef.of(Websites.V2);
    static final KindRef SECRETS = KindRef.assumed("v1", "Secret");
    static final ResourceKey SECRET = new ResourceKey("default", NAME);
    static final ResourceKey CONFIGURATION = new ResourceKey("", NAME);
    static final ResourceKey KEPT = new ResourceKey("default", "kept");
    static final String FINALIZER = "example.com/cleanup";

    static final AdmissionWebhook<Websites.Site> WEBHOOK = AdmissionWebhook.of(Websites.V2)
            .defaults(request -> new Websites.Site(
                    Objects.requireNonNullElse(request.spec().replicas(), 3),
                    request.spec().pages(),
                    Objects.requireNonNullElse(
                            request.spec().theme(), request.key().name() + "-theme")))
            .validates(request -> Verdict.allow()
                    .denyIf(replicas(request.spec()) % 2 == 0, "spec.replicas", "must be odd")
                    .denyIf(
                            request.oldSpec()
                                    .filter(old -> replicas(old) > replicas(request.spec()))
                                    .isPresent(),
                            "spec.replicas",
                            "cannot shrink")
                    .denyIf(request.key().name().startsWith("conversion-probe"), "metadata.name", "is reserved"));

    private final KubeClient client;

    WebsiteAdmission(KubeApi api) {
        client = new KubeClient(api);
    }

    private static int replicas(Websites.Site site) {
        return Objects.requireNonNullElse(site.replicas(), 0);
    }

    static Operator operator(ConversionServer server) {
        return Operator.named(NAME)
                .crd(server.conversions().isEmpty() ? Crd.hub(Websites.V2) : Websites.CRD)
                .controller(Controller.of(Websites.V2)
                        .reconcile(_ -> Plan.of(new Websites.Status(1)))
                        .cleanup(FINALIZER, _ -> Plan.withoutStatus()))
                .leaderElection(LeaderElection.lease(NAME))
                .webhookServer(server)
                .admission(WEBHOOK);
    }

    public static void main(String[] args) {
        operator(ConversionServer.behindService(NAME)).run(args);
    }

    JsonObject create(KindRef version, String name, String spec) {
        return Json.object(
                client.create(
                        version, "default", Json.parse("{metadata: {name: " + name + "}, spec: " + spec + "}"), "user"),
                "spec");
    }

    JsonObject patch(String patch) {
        return client.mergePatch(WEBSITES, KEPT, Json.parse(patch), "user");
    }

    /** Tells whether the API server reaches the validating webhook. */
    boolean enforced() {
        try {
            client.send(ApiRequest.of(ApiRequest.Method.POST, WEBSITES.collection("default"))
                    .with("dryRun", "All")
                    .withBody(
                            "application/json",
                            Json.parse(
                                            "{apiVersion: 'demo.operatorlib.io/v2', kind: Website, metadata: {name: dry}, spec: {replicas: 2}}")
                                    .toString()));
            return false;
        } catch (ApiException e) {
            return e.code() == 422;
        }
    }

    void createKept() {
        assertThat(create(WEBSITES, KEPT.name(), "{}")).isEqualTo(Json.parse("{replicas: 3, theme: kept-theme}"));
    }

    boolean keptHasFinalizer() {
        return !Json.list(client.get(WEBSITES, KEPT), "metadata", "finalizers").isEmpty();
    }

    void assertRefusesAndDefaults() {
        assertThatThrownBy(() -> create(WEBSITES, "even", "{replicas: 2}"))
                .hasMessageContaining(
                        "\"validate.websites.demo.operatorlib.io\" denied the request: spec.replicas: must be odd");
        assertThatThrownBy(() -> patch("{spec: {replicas: 1}}")).hasMessageContaining("cannot shrink");
        assertThat(Json.text(patch("{spec: {theme: null}}"), "spec", "theme")).isEqualTo("kept-theme");
    }

    void assertOldVersionIsAdmittedToo() {
        KindRef old = KindRef.of(Websites.V1);
        assertThatThrownBy(() -> create(old, "old", "{size: 2}")).hasMessageContaining("must be odd");
        assertThat(create(old, "old", "{motto: wow}")).isEqualTo(Json.parse("{size: 3, motto: wow}"));
        assertThat(Json.text(client.get(WEBSITES, new ResourceKey("default", "old")), "spec", "theme"))
                .isEqualTo("old-theme");
    }

    void assertOnlySpecsAreBlocked() {
        assertThatThrownBy(() -> create(WEBSITES, "late", "{}")).hasMessageContaining("failed calling webhook");
        assertThatThrownBy(() -> patch("{spec: {replicas: 5}}")).hasMessageContaining("failed calling webhook");
        patch("{metadata: {labels: {a: b}, finalizers: ['" + FINALIZER + "']}}");
        client.mergePatch(WEBSITES, KEPT, "status", Json.parse("{status: {pages: 7}}"), "user");
        client.delete(WEBSITES, KEPT, DeleteOptions.DEFAULT);
        patch("{metadata: {finalizers: null}}");
        assertThat(client.find(WEBSITES, KEPT)).isEmpty();
    }

    static String decoded(JsonObject object, String... path) {
        return new String(Base64.getDecoder().decode(Json.text(object, path)), StandardCharsets.UTF_8);
    }
}
