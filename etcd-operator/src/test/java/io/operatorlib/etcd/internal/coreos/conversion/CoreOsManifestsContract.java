package io.operatorlib.etcd.internal.coreos.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.crd.CrdException;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.engine.crds.migration.StorageMigration;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.webhook.ConversionWebhookManager;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import testsupport.Await;
import testsupport.FreePorts;

/**
 * The migration from the CRDs of the CoreOS operator, with all sample manifests stored, to those of this operator. It runs on any
 * API server that has neither of them.
 */
final class CoreOsManifestsContract {
    private static final KindRef CRDS =
            new KindRef("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", false);
    private static final Duration TIME_LIMIT = Duration.ofMinutes(2);
    private static final ConversionWebhookManager.Pace QUICK =
            new ConversionWebhookManager.Pace(Duration.ofMillis(200), Duration.ofSeconds(3));
    private static final int LIST = Integer.getInteger("operatorlib.conversion.list", 200);

    private final KubeApi api;
    private final KubeClient client;
    private final Scheduler scheduler = new RealScheduler();
    private final ConversionServer webhook;
    private final List<CoreOsManifests.Manifest> corpus = CoreOsManifests.all();
    private final StringBuilder report = new StringBuilder();

    CoreOsManifestsContract(KubeApi api) throws IOException {
        this.api = api;
        this.client = new KubeClient(api);
        var url = ConversionServer.at("https://127.0.0.1:" + FreePorts.pick(), "old-manifests")
                .namespace("default");
        for (var conversion : CustomResources.WEBHOOK.conversions()) {
            url = url.converting(conversion);
        }
        this.webhook = url;
    }

    private static KindRef at(Crd crd, String version) {
        return new KindRef(
                EtcdCluster.GROUP, version, crd.kind().kind(), crd.kind().plural(), true);
    }

    private static KindRef at(CoreOsManifests.Manifest manifest, String version) {
        return CustomResources.ALL.stream()
                .filter(crd -> crd.kind().kind().equals(manifest.kind()))
                .map(crd -> at(crd, version))
                .findFirst()
                .orElseThrow();
    }

    private static ResourceKey key(String name) {
        return new ResourceKey("default", name);
    }

    /** Runs all steps, and returns how long each of them took. */
    String run() throws Exception {
        storeAsTheCoreOsOperatorDid();
        try (var work = ConversionWebhookManager.start(
                webhook, api, scheduler, CustomResources.ALL, InetAddress.getLoopbackAddress(), QUICK)) {
            takeOver(work);
            await("the API server has converted each kind", work::ready);
            eachIsReadAsItWasStored("stored by the CoreOS operator");
            migrateStorage();
            eachIsReadAsItWasStored("after the storage migration");
            newObjectsAreReadAsTheyWereWritten();
            listsOfMixedObjects();
        }
        withoutTheWebhook();
        return report.toString();
    }

    private void storeAsTheCoreOsOperatorDid() {
        for (Crd crd : CustomResources.ALL) {
            String plural = crd.kind().plural();
            client.create(
                    CRDS,
                    "",
                    Json.parse("""
                    {"metadata": {"name": "%1$s.%2$s"}, "spec": {"group": "%2$s", "scope": "Namespaced",
                     "names": {"kind": "%3$s", "listKind": "%3$sList", "plural": "%1$s", "singular": "%4$s"},
                     "versions": [{"name": "v1beta2", "served": true, "storage": true, "schema":
                       {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
                    """.formatted(
                            plural, EtcdCluster.GROUP, crd.kind().kind(), plural.substring(0, plural.length() - 1))),
                    "coreos");
        }
        await(
                "the CRDs of the CoreOS operator are served",
                () -> corpus.stream().allMatch(this::storedAsIs));
    }

    private boolean storedAsIs(CoreOsManifests.Manifest manifest) {
        try {
            client.create(at(manifest, "v1beta2"), "default", manifest.named(manifest.name()), "coreos");
            return true;
        } catch (ApiException e) {
            return e.code() == 409; // from an earlier attempt, when another kind was not served yet
        }
    }

    private void takeOver(ConversionWebhookManager work) throws InterruptedException {
        var registrar = new CrdRegistrar(api, scheduler, "etcd-operator");
        var clusters = work.prepared(CustomResources.CLUSTERS);
        assertThatThrownBy(() -> registrar.register(clusters))
                .isInstanceOf(CrdException.class)
                .hasMessageContaining("default/wrong-types: spec.");
        client.delete(at(CustomResources.CLUSTERS, "v1beta2"), key("wrong-types"), DeleteOptions.DEFAULT);
        for (Crd crd : CustomResources.ALL) {
            registrar.register(work.prepared(crd));
        }
    }

    private void migrateStorage() throws InterruptedException {
        long begin = scheduler.nanoTime();
        var migrated = new StorageMigration(api, scheduler, "etcd-operator").run(CustomResources.CLUSTERS);
        assertThat(migrated.refused()).isEmpty();
        JsonObject definition = client.get(CRDS, new ResourceKey("", CustomResources.CLUSTERS.name()));
        assertThat(Json.list(definition, "status", "storedVersions")).hasToString("[\"v1\"]");
        reportTime(migrated.written() + " clusters migrated", begin);
    }

    private void await(String what, BooleanSupplier condition) {
        long begin = scheduler.nanoTime();
        Await.within(TIME_LIMIT).every(Duration.ofMillis(50)).until(what, condition);
        reportTime(what, begin);
    }

    private void reportTime(String what, long begin) {
        long millis = Duration.ofNanos(scheduler.nanoTime() - begin).toMillis();
        report.append(what).append(": ").append(millis).append(" ms\n");
    }

    private void eachIsReadAsItWasStored(String what) {
        long begin = scheduler.nanoTime();
        for (var manifest : corpus) {
            if (manifest.typed()) {
                readBack(manifest, manifest.name(), true);
            }
        }
        reportTime(corpus.size() - 1 + " manifests read at both versions, " + what, begin);
    }

    private void newObjectsAreReadAsTheyWereWritten() {
        long begin = scheduler.nanoTime();
        for (var manifest : corpus) {
            String name = "now-" + manifest.name();
            if (manifest.typed()) {
                client.create(at(manifest, "v1beta2"), "default", manifest.named(name), "kubectl");
                readBack(manifest, name, false);
            } else {
                assertThatThrownBy(() ->
                                client.create(at(manifest, "v1beta2"), "default", manifest.named(name), "kubectl"))
                        .hasMessageContaining("spec.");
            }
        }
        reportTime(corpus.size() - 1 + " manifests written and read at both versions", begin);
    }

    private void readBack(CoreOsManifests.Manifest manifest, String name, boolean withStatus) {
        JsonObject old = client.get(at(manifest, "v1beta2"), key(name));
        JsonObject hub = client.get(at(manifest, "v1"), key(name));
        assertThat(Json.at(old, "spec")).as(name).isEqualTo(Json.at(manifest.object(), "spec"));
        assertThat(Json.at(old, "metadata", "annotations")).as(name).isNull();
        if (withStatus) {
            // the hub's observedGeneration shows in each version, so that tools wait for the operator
            var shown = Json.object(old, "status").deepCopy();
            assertThat(shown.remove("observedGeneration"))
                    .as(name)
                    .isIn(null, Json.at(hub, "status", "observedGeneration"));
            assertThat(shown).as(name).isEqualTo(Json.object(manifest.object(), "status"));
        }
        if (!manifest.hubSpec().isJsonNull()) {
            assertThat(Json.at(hub, "spec")).as(name).isEqualTo(manifest.hubSpec());
        }
    }

    private void listsOfMixedObjects() {
        long begin = scheduler.nanoTime();
        for (int i = 0; i < LIST; i++) {
            var spec = i % 4 == 0
                    ? "{version: 3.4.23, pod: {busyboxImage: b, labels: {a: b}, etcdEnv: [{name: ETCD_DEBUG, value: 'true'}]}}"
                    : "{size: 3, version: 3.6.16}";
            client.create(
                    at(CustomResources.CLUSTERS, i % 2 == 0 ? "v1beta2" : "v1"),
                    "default",
                    Json.parse("{metadata: {name: mixed-" + i + "}, spec: " + spec + "}"),
                    "kubectl");
        }
        reportTime(LIST + " mixed clusters written", begin);
        for (String version : List.of("v1beta2", "v1")) {
            long reading = scheduler.nanoTime();
            Map<String, JsonObject> seen = new TreeMap<>();
            var versions = new ArrayList<String>();
            client.list(ListQuery.all(at(CustomResources.CLUSTERS, version)).in("default"), object -> {
                seen.put(Json.text(object, "metadata", "name"), object);
                versions.add(Json.text(object, "apiVersion"));
            });
            assertThat(versions).containsOnly(EtcdCluster.GROUP + "/" + version);
            assertThat(seen.keySet())
                    .filteredOn(name -> name.startsWith("mixed-"))
                    .hasSize(LIST);
            assertThat(seen.keySet()).contains("tls", "now-tls", "pod-policy");
            reportTime("a list of " + seen.size() + " clusters at " + version, reading);
        }
    }

    /** Without the webhook, objects can be read and deleted at the stored version. */
    private void withoutTheWebhook() {
        KindRef hub = at(CustomResources.CLUSTERS, "v1");
        var names = new ArrayList<String>();
        client.list(ListQuery.all(hub).in("default"), object -> names.add(Json.text(object, "metadata", "name")));
        assertThat(names).contains("tls");
        // a write, because Kubernetes 1.38 serves a read from its cache of converted objects
        var late = Json.parse("{metadata: {name: late}, spec: {size: 3, version: 3.6.18}}");
        assertThatThrownBy(() -> client.create(at(CustomResources.CLUSTERS, "v1beta2"), "default", late, "kubectl"))
                .hasMessageContaining("conversion webhook for");
        assertThat(client.find(hub, key("tls"))).isPresent();
        assertThat(client.delete(hub, key("tls"), DeleteOptions.DEFAULT)).isTrue();
        assertThat(client.find(hub, key("tls"))).isEmpty();
        report.append("without a replica the stored version is read and deleted\n");
    }
}
