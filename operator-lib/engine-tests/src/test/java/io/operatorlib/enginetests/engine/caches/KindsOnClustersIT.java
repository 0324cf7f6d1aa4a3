package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.UntypedKind;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Programs;

/** An operator whose children are of two kinds that are not Kubernetes' own, on a local cluster and a real API server. */
@Timeout(300)
class KindsOnClustersIT {
    /** Generous: what takes longer on a loaded machine is not slow but broken. */
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private static final Duration LOOK = Duration.ofMillis(100);

    record ShopSpec(String text, @Nullable String colour) {}

    record ShopStatus(int children) {}

    record CardSpec(String text) {}

    private static final Kind<ShopSpec, ShopStatus> SHOP =
            Kind.of("kinds.example.com", "v1", "Shop", ShopSpec.class, ShopStatus.class);
    private static final Kind<CardSpec, Void> CARD =
            Kind.of("kinds.example.com", "v1", "Card", CardSpec.class, Void.class);

    /** A kind of another operator, whose plural no rule gives. */
    private static final UntypedKind MONITOR = UntypedKind.of("monitoring.example.com/v1", "Redis");

    private static final KindRef CRDS =
            new KindRef("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", false);
    private static final KindRef SHOPS = KindRef.of(SHOP);
    private static final KindRef MONITORS = new KindRef("monitoring.example.com", "v1", "Redis", "redis", true);
    private static final ResourceKey CORNER = new ResourceKey("default", "corner");

    private static final String MONITOR_CRD = """
            {"metadata": {"name": "redis.monitoring.example.com"},
             "spec": {"group": "monitoring.example.com", "scope": "Namespaced",
               "names": {"kind": "Redis", "plural": "redis"},
               "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema":
                 {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
            """;

    private static Plan<ShopStatus> reconcile(Observed<ShopSpec, ShopStatus> seen) {
        DynamicKubernetesObject monitor = MONITOR.object(seen.childMeta("monitor"), Map.of("spec", Map.of("port", 80)));
        return Plan.of(new ShopStatus(
                        seen.owned(CARD).size() + seen.owned(MONITOR).size()))
                .apply(monitor)
                .apply(CARD.object(
                        seen.childMeta("card"), new CardSpec(seen.spec().text())));
    }

    /** One cluster, with the operator. */
    private static final class Trial implements AutoCloseable {
        private final Scheduler scheduler = new RealScheduler();
        private final KubeClient client;
        private final RunningOperator operator;

        Trial(KubeApi api) {
            client = new KubeClient(api);
            operator = Operator.named("shops")
                    .crd(Crd.hub(SHOP))
                    .crd(Crd.hub(CARD))
                    .controller(Controller.of(SHOP).owns(CARD).owns(MONITOR).reconcile(KindsOnClustersIT::reconcile))
                    .start(OperatorEnvironment.of(api, scheduler));
        }

        void await(String what, BooleanSupplier so) {
            Await.within(DEADLINE)
                    .every(LOOK)
                    .showing(() -> client.find(SHOPS, CORNER) + "; " + operator.problems())
                    .until(what, so);
        }

        JsonObject shop() {
            return client.get(SHOPS, CORNER);
        }

        String reason() {
            return Json.objects(shop(), "status", "conditions").stream()
                    .filter(condition -> Json.text(condition, "type").equals("Reconciled"))
                    .map(condition -> Json.text(condition, "reason"))
                    .findFirst()
                    .orElse("");
        }

        boolean has(KindRef kind, String name) {
            return client.find(kind, new ResourceKey("default", name)).isPresent();
        }

        void tell() throws InterruptedException {
            await("the operator is ready", operator::ready);
            client.create(SHOPS, "default", Json.parse("""
                    {"metadata": {"name": "corner"}, "spec": {"text": "open", "colour": "red"}}"""), "user");
            await("what is missing is named", () -> reason().equals("KindNotServed"));
            assertThat(has(KindRef.of(CARD), "corner-card")).isTrue();
            assertThat(operator.ready()).isTrue();

            client.create(CRDS, "", Json.parse(MONITOR_CRD), "user");
            await(
                    "both children are there",
                    () -> reason().equals("Reconciled") && Json.number(0, shop(), "status", "children") == 2);
            JsonObject monitor = client.get(MONITORS, new ResourceKey("default", "corner-monitor"));
            assertThat(Json.objects(monitor, "metadata", "ownerReferences"))
                    .extracting(owner -> Json.text(owner, "uid"))
                    .containsExactly(Json.uid(shop()));

            applyOlderCrd();
            await("the CRD is restored", () -> schema().has("colour"));
            // a server stores a CRD before it uses its schema; until then the user's own patch would remove the field
            await("its schema is used", () -> Json.object(shop(), "spec").has("colour"));
            client.mergePatch(SHOPS, CORNER, Json.parse("{\"spec\": {\"text\": \"closed\"}}"), "user");
            await(
                    "the child follows",
                    () -> Json.text(
                                    client.get(KindRef.of(CARD), new ResourceKey("default", "corner-card")),
                                    "spec",
                                    "text")
                            .equals("closed"));
            assertThat(Json.text(shop(), "spec", "colour")).isEqualTo("red");
        }

        private JsonObject schema() {
            JsonObject crd = client.get(CRDS, new ResourceKey("", "shops.kinds.example.com"));
            return properties(crd);
        }

        private static JsonObject properties(JsonObject crd) {
            return Json.object(
                    Json.objects(crd, "spec", "versions").get(0),
                    "schema",
                    "openAPIV3Schema",
                    "properties",
                    "spec",
                    "properties");
        }

        private void applyOlderCrd() {
            JsonObject older = Json.parse(Crd.hub(SHOP).json());
            properties(older).remove("colour");
            client.apply(CRDS, new ResourceKey("", "shops.kinds.example.com"), older, "gitops", true);
        }

        void deleteShop() {
            client.delete(SHOPS, CORNER, DeleteOptions.DEFAULT);
        }

        @Override
        public void close() {
            try {
                assertThat(operator.stop(Duration.ofSeconds(10))).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void onALocalClusterOneOfTheKindsIsInstalledLaterAndTheChildrenGoWithTheirOwner(@TempDir Path folder)
            throws InterruptedException {
        try (var cluster = LocalCluster.start(LocalClusterOptions.in(folder));
                var trial = new Trial(cluster.admin())) {
            trial.tell();
            trial.deleteShop();
            for (var child :
                    List.of(Map.entry(KindRef.of(CARD), "corner-card"), Map.entry(MONITORS, "corner-monitor"))) {
                trial.await(child.getValue() + " is gone", () -> !trial.has(child.getKey(), child.getValue()));
            }
        }
    }

    @Test
    void onARealApiServerOneOfTheKindsIsInstalledLater() throws Exception {
        try (var server = new KubeApiServerProcess(Programs.kubernetes());
                var trial = new Trial(server.api())) {
            trial.tell();
        }
    }
}
