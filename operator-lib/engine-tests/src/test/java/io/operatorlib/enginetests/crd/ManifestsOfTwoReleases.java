package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.webhook.ConversionWebhookManager;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import testsupport.Loopback;

/** An administrator applies the generated manifest of one release over that of another, server-side. */
record ManifestsOfTwoReleases(KubeApi api) {
    private static final KindRef CRDS =
            new KindRef("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", false);
    private static final KindRef DEPLOYMENTS = new KindRef("apps", "v1", "Deployment", "deployments", true);
    private static final Kind<Spec, Status> APP = Kind.of("two.operatorlib.io", "v1", "App", Spec.class, Status.class);
    private static final Kind<Spec, Status> OLD =
            Kind.of("two.operatorlib.io", "v1alpha1", "App", Spec.class, Status.class);

    record Spec(int size) {}

    record Status(int ready) {}

    void dropTheWebhook(Scheduler scheduler) throws Exception {
        String host = Loopback.host();
        Crd converted = Crd.hub(APP).spoke(CrdVersion.of(OLD).unserved());
        var webhook = ConversionServer.at("https://" + host + ":19443", "apps")
                .namespace("default")
                .converting(Conversion.hub(APP).spoke(OLD, spec -> spec, spec -> spec));
        String manifest =
                Operator.named("apps").crd(converted).webhookServer(webhook).crdManifests();
        apply(CRDS, manifest);
        // the API server's own writes to a new CRD are over when it is established
        new CrdRegistrar(api, scheduler, "apps", CrdPolicy.CHECK).register(converted);
        try (var manager = ConversionWebhookManager.start(
                webhook, api, scheduler, List.of(converted), InetAddress.getByName(host))) {
            while (!manager.ready()) {
                scheduler.sleep(Duration.ofMillis(100));
            }
        }
        assertThat(Json.text(apply(CRDS, manifest), "spec", "conversion", "webhook", "clientConfig", "caBundle"))
                .as("the same manifest keeps the CA bundle")
                .isNotEmpty();

        assertThat(Json.text(apply(CRDS, Crd.hub(APP).yaml()), "spec", "conversion", "strategy"))
                .isEqualTo("None");
    }

    void dropLeaderElection() {
        var single = Operator.named("apps").crd(Crd.hub(APP));

        assertThat(List.of(single, single.leaderElection(LeaderElection.lease("apps")), single))
                .map(release -> apply(DEPLOYMENTS, release.installManifest("--image=apps:1", "--namespace=default")))
                .map(deployment -> Json.text(deployment, "spec", "strategy", "type"))
                .containsExactly("Recreate", "RollingUpdate", "Recreate");
    }

    private JsonObject apply(KindRef kind, String manifest) {
        JsonObject object = YamlReader.STRICT.documents(manifest).stream()
                .map(JsonElement::getAsJsonObject)
                .filter(each -> Json.text(each, "kind").equals(kind.kind()))
                .findFirst()
                .orElseThrow();
        return new KubeClient(api).apply(kind, Json.key(object), object, "kubectl", false);
    }
}
