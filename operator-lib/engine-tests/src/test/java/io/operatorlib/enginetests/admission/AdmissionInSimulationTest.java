package io.operatorlib.enginetests.admission;

import static io.operatorlib.enginetests.admission.WebsiteAdmission.CONFIGURATION;
import static io.operatorlib.enginetests.admission.WebsiteAdmission.KEPT;
import static io.operatorlib.enginetests.admission.WebsiteAdmission.NAME;
import static io.operatorlib.enginetests.admission.WebsiteAdmission.WEBHOOK;
import static io.operatorlib.enginetests.admission.WebsiteAdmission.WEBSITES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.Installation;
import io.operatorlib.Operator;
import io.operatorlib.ResourceKey;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.http.ReviewHandler;
import io.operatorlib.internal.http.WebhookListener;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Pem;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.internal.webhook.ConversionWebhookManager;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** The production webhook manager in virtual time. Only the socket is replaced: each call checks the certificates. */
class AdmissionInSimulationTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final ConversionServer SERVER =
            ConversionServer.behindService(NAME).namespace("default");
    private static final ConversionServer CONVERTING = SERVER.converting(Websites.CONVERSION);

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final KubeClient client = new KubeClient(cluster.server().as(Caller.ADMIN));
    private final WebsiteAdmission user = new WebsiteAdmission(cluster.server().as(Caller.ADMIN));
    private final List<Replica> replicas = new ArrayList<>();
    private final Set<X509Certificate> authorities = new HashSet<>();

    private final class Replica implements WebhookListener {
        private final Map<String, ReviewHandler> answers;
        private List<X509Certificate> chain = List.of();

        Replica(Map<String, ReviewHandler> answers) {
            this.answers = answers;
            replicas.add(this);
        }

        @Override
        public InetSocketAddress address() {
            return InetSocketAddress.createUnresolved(NAME, ConversionServer.PORT);
        }

        @Override
        public void serve(PrivateKey key, List<X509Certificate> served) {
            chain = served;
        }

        @Override
        public void close() {
            replicas.remove(this);
        }
    }

    @BeforeEach
    void connect() {
        cluster.server().webhooks(this::call);
        cluster.create(Json.parse(Crd.hub(Websites.V2).json()));
    }

    @AfterEach
    void end() {
        sim.close();
    }

    private String call(JsonObject config, String review) throws IOException {
        if (replicas.isEmpty()) {
            throw new IOException("no endpoints available");
        }
        Collections.rotate(replicas, 1);
        X509Certificate served = replicas.get(0).chain.get(0);
        assertThat(served.getNotAfter().toInstant()).isAfter(sim.scheduler().now());
        authorities.add(Pem.certificates(WebsiteAdmission.decoded(config, "caBundle")).stream()
                .filter(authority -> signs(authority, served))
                .findFirst()
                .orElseThrow(() -> new IOException("unknown authority")));
        return Objects.requireNonNull(replicas.get(0).answers.get(Json.text(config, "service", "path")))
                .answer(review);
    }

    private static boolean signs(X509Certificate authority, X509Certificate served) {
        try {
            served.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private ConversionWebhookManager start(ConversionServer server, AdmissionWebhook<?> webhook) {
        return start(server, new AdmissionRules(NAME, List.of(webhook), List.of(), Map.of()));
    }

    private ConversionWebhookManager start(ConversionServer server, AdmissionRules rules) {
        var api = sim.client(cluster.server().as(SimCluster.OPERATOR));
        var manager = new ConversionWebhookManager(
                server, rules, api, sim.scheduler(), List.of(), Replica::new, ConversionWebhookManager.USUAL);
        sim.pass(Duration.ofSeconds(2));
        return manager;
    }

    private JsonObject entry(AdmissionPhase phase) {
        return Json.objects(client.get(phase.kind(), WebsiteAdmission.CONFIGURATION), "webhooks")
                .get(0);
    }

    private List<String> versions() {
        return Stream.of(AdmissionPhase.values())
                .map(phase -> Json.resourceVersion(client.get(phase.kind(), WebsiteAdmission.CONFIGURATION)))
                .toList();
    }

    @Test
    void whatOthersAddToTheSelectorsStaysAlsoWhenTheWebhooksChange() {
        var webhooks = List.<AdmissionWebhook<?>>of(WebsiteAdmission.WEBHOOK);
        var first = start(SERVER, new AdmissionRules(NAME, webhooks, List.of("default"), Map.of()));
        var foreign = Json.parse("{key: 'control-plane', operator: NotIn, values: ['true']}");
        var system = Json.parse("{key: 'kubernetes.io/metadata.name', operator: NotIn, values: ['kube-system']}");
        var condition = Json.parse("{name: 'not-nodes', expression: 'true'}");
        var objects = Json.parse("{matchExpressions: [" + foreign + "]}");
        for (AdmissionPhase phase : AdmissionPhase.values()) {
            JsonObject entry = entry(phase);
            var expressions = entry.getAsJsonObject("namespaceSelector").getAsJsonArray("matchExpressions");
            expressions.asList().add(0, foreign);
            expressions.add(system);
            entry.getAsJsonArray("matchConditions").add(condition);
            entry.add("objectSelector", objects);
            client.mergePatch(
                    phase.kind(),
                    WebsiteAdmission.CONFIGURATION,
                    Json.parse("{webhooks: [" + entry + "]}"),
                    "enforcer");
        }
        List<String> enforced = versions();

        sim.pass(SOON);
        assertThat(versions()).isEqualTo(enforced);

        first.close();
        start(SERVER, new AdmissionRules(NAME, webhooks, List.of(), Map.of()));
        for (AdmissionPhase phase : AdmissionPhase.values()) {
            assertThat(Json.objects(entry(phase), "namespaceSelector", "matchExpressions"))
                    .containsExactly(foreign, system);
            assertThat(Json.objects(entry(phase), "matchConditions")).hasSize(2).contains(condition);
            assertThat(entry(phase).get("objectSelector")).isEqualTo(objects);
        }
    }

    @LargeOnly
    @Test
    void twoReplicasRefuseAndDefaultThroughSeveralRenewalsOfTheirAuthority() {
        var server = SERVER.validity(Duration.ofMinutes(3), Duration.ofMinutes(2));
        var both = List.of(start(server, WEBHOOK), start(server, WEBHOOK));
        user.createKept();
        while (sim.elapsed().toMinutes() < 5) {
            user.assertRefusesAndDefaults();
            assertThat(both).allMatch(ConversionWebhookManager::ready);
            sim.pass(Duration.ofSeconds(3));
        }
        assertThat(authorities).hasSize(3);
    }

    @Test
    void certificatesAreRenewedWhileAnotherControllerKeepsEditingAConfiguration() {
        start(SERVER.validity(Duration.ofMinutes(3), Duration.ofMinutes(2)), WEBHOOK);
        var edit = Json.parse("{patch: [{op: add, path: '/webhooks/0/timeoutSeconds', value: 5}]}")
                .getAsJsonArray("patch");
        while (sim.elapsed().toMinutes() < 3) {
            client.jsonPatch(AdmissionPhase.VALIDATE.kind(), CONFIGURATION, "", edit, "other");
            assertThat(user.enforced()).isTrue();
            sim.pass(Duration.ofSeconds(3));
        }
        assertThat(authorities).hasSize(2);
    }

    @Test
    void withoutAReplicaOnlyChangesOfSpecsAreBlocked() {
        var only = start(SERVER, WEBHOOK);
        user.createKept();
        only.close();
        user.assertOnlySpecsAreBlocked();
    }

    @Test
    void aWebhookThatFailsOpenBlocksNothingWithoutAReplica() {
        var only = start(SERVER, WEBHOOK.failOpen());
        assertThat(user.enforced()).isTrue();
        only.close();
        assertThat(user.create(WEBSITES, "even", "{replicas: 2}")).isEqualTo(Json.parse("{replicas: 2}"));
    }

    @Test
    void configurationsAreRepairedAndOtherwiseNotWritten() {
        start(SERVER, WEBHOOK);
        int writes = cluster.mutationsByOperator().size();
        client.delete(AdmissionPhase.VALIDATE.kind(), CONFIGURATION, DeleteOptions.DEFAULT);
        client.mergePatch(AdmissionPhase.DEFAULT.kind(), CONFIGURATION, Json.parse("{webhooks: []}"), "user");
        sim.pass(SOON);
        user.createKept();
        user.assertRefusesAndDefaults();
        assertThat(cluster.mutationsByOperator()).hasSize(writes + 2);
    }

    private void applyConfigurationsOfTheManifest() {
        applyConfigurationsOfTheManifest(Installation.defaults());
    }

    private void applyConfigurationsOfTheManifest(Installation installation) {
        String manifest = WebsiteAdmission.operator(CONVERTING)
                .installation(installation)
                .installManifest("--image=a", "--skip-crds");
        for (JsonObject object : YamlReader.STRICT.objects(manifest)) {
            if (Json.text(object, "kind").matches(".*WebhookConfiguration|Service")) {
                var kind = KindRef.assumed(Json.text(object, "apiVersion"), Json.text(object, "kind"));
                client.apply(kind, Json.key(object), object, "kubectl", false);
            }
        }
    }

    private String service() {
        return Json.text(entry(AdmissionPhase.VALIDATE), "clientConfig", "service", "name");
    }

    @Test
    void besideConversionsOnlyReadyReplicasAreAskedAndTheProbeNeedsNone() {
        applyConfigurationsOfTheManifest();
        var only = start(CONVERTING, WEBHOOK);
        applyConfigurationsOfTheManifest();

        JsonObject service = client.get(KindRef.assumed("v1", "Service"), new ResourceKey("default", service()));
        assertThat(Json.flag(service, "spec", "publishNotReadyAddresses")).isFalse();
        assertThat(Certificates.names(replicas.get(0).chain.get(0))).contains(service() + ".default.svc");
        assertThat(user.enforced()).isTrue();

        only.close();
        var probe = Json.parse(
                "{spec: {}, metadata: {name: probe, annotations: {'" + ConversionReviews.PROBE + "': asked}}}");
        client.dryRun().create(WEBSITES, "default", probe, "user");
        assertThatThrownBy(() -> client.create(WEBSITES, "default", probe, "user"))
                .hasMessageContaining("no endpoints");
    }

    @LargeOnly
    @Test
    void anUpgradeWithOpenAdmissionChangesTheServiceOnceItExistsAndAllReplicasHaveItsCertificate() {
        var former = start(CONVERTING, WEBHOOK);
        sim.pass(SOON);
        assertThat(service()).isEqualTo(NAME);
        former.close();
        sim.pass(SOON);

        applyConfigurationsOfTheManifest(Installation.defaults().withOpenAdmission());
        start(CONVERTING, WEBHOOK);
        assertThat(service()).isEqualTo(NAME);
        sim.pass(SOON);
        start(CONVERTING, WEBHOOK);
        assertThat(service()).isEqualTo(NAME + "-admission");
    }

    @Test
    void aConfigurationThatAnUninstallationDeletesFirstIsNotCreatedAgainAtOnce() {
        applyConfigurationsOfTheManifest();
        start(SERVER, WEBHOOK);
        client.delete(AdmissionPhase.VALIDATE.kind(), CONFIGURATION, DeleteOptions.DEFAULT);

        sim.pass(Duration.ofSeconds(5));
        assertThat(client.find(AdmissionPhase.VALIDATE.kind(), CONFIGURATION)).isEmpty();
        sim.pass(Duration.ofSeconds(5));
        assertThat(user.enforced()).isTrue();
    }

    @Test
    void aReleaseWithoutDefaultsRemovesThatWebhook() {
        start(SERVER, WEBHOOK).close();
        start(SERVER, AdmissionWebhook.of(Websites.V2).validates(_ -> Verdict.allow()));
        assertThat(Json.list(client.get(AdmissionPhase.DEFAULT.kind(), CONFIGURATION), "webhooks"))
                .isEmpty();
    }

    @Test
    void aSecondInstallationWithTheSameNameTakesNothingOver() {
        start(SERVER, AdmissionWebhook.of(Websites.V2).validates(_ -> Verdict.allow()));
        int writes = cluster.mutationsByOperator().size();
        var second = start(SERVER.namespace("kube-public"), WEBHOOK);
        assertThat(second.ready()).isFalse();
        assertThat(second.problems())
                .singleElement()
                .asString()
                .contains("belongs to an operator in the namespace default");
        assertThat(cluster.mutationsByOperator().stream().skip(writes))
                .extracting(LoggedRequest::resource)
                .containsExactly("secrets");
    }

    @Test
    void onlyTheNamespacesOfTheOperatorAreChecked() {
        var elsewhere = start(SERVER, new AdmissionRules(NAME, List.of(WEBHOOK), List.of("other"), Map.of()));
        assertThat(user.enforced()).isFalse();
        elsewhere.close();
        start(SERVER, new AdmissionRules(NAME, List.of(WEBHOOK), List.of("default"), Map.of("team", "web")));
        assertThat(user.enforced()).isFalse();
        cluster.patch("/api/v1/namespaces/default", "{\"metadata\": {\"labels\": {\"team\": \"web\"}}}");
        assertThat(user.enforced()).isTrue();
    }

    @Test
    void anObjectThatIsOlderThanTheRulesGetsAndLosesItsFinalizer() {
        user.create(WEBSITES, KEPT.name(), "{replicas: 2}");
        cluster.server().admission(WEBHOOK);
        assertThat(user.enforced()).isTrue();
        cluster.replicas(ports -> WebsiteAdmission.operator(SERVER).start(ports.environment()));
        sim.eventually(SOON, "the finalizer is stored", user::keptHasFinalizer);
        assertThat(Json.object(client.get(WEBSITES, KEPT), "spec")).isEqualTo(Json.parse("{replicas: 2}"));
        cluster.delete(WEBSITES.path(KEPT));
        sim.eventually(SOON, "it is gone", () -> client.find(WEBSITES, KEPT).isEmpty());
    }

    @Test
    void objectsOfAnotherVersionAreConvertedForTheWebhook() {
        var conversions = ConversionReviews.of(List.of(Websites.CONVERSION));
        cluster.server().admission(WEBHOOK);
        cluster.server().webhooks((_, review) -> conversions.answer(review));
        cluster.apply(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + Websites.CRD.name(),
                ConversionWebhookManager.declared(SERVER.converting(Websites.CONVERSION), Websites.CRD)
                        .json());
        user.assertOldVersionIsAdmittedToo();
    }

    @Test
    void anOperatorWithoutAWebhookServerSaysWhatToAdd() {
        assertThatThrownBy(() -> Operator.named(NAME)
                        .admission(WEBHOOK)
                        .serve(sim.ports().environment()))
                .hasMessageContaining("add .webhookServer(");
    }
}
