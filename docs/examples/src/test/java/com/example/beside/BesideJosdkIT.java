package com.example.beside;

import static com.example.RealServers.PATIENCE;
import static com.example.RealServers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.RealServers;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.Leadership;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;

/** The recipes with the real JOSDK and a real kube-apiserver. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BesideJosdkIT {
    private static final KindRef CRDS = KindRef.assumed("apiextensions.k8s.io/v1", "CustomResourceDefinition");
    private static final KindRef V1 = KindRef.of(ShopVersions.V1);
    private static final KindRef V2 = KindRef.of(ShopVersions.V2);
    private static final ResourceKey BOOKS = new ResourceKey("default", "books");

    private KubeApiServerProcess server;
    private KubeClient client;

    @BeforeAll
    void startServer() throws Exception {
        server = new KubeApiServerProcess(Programs.kubernetes());
        client = new KubeClient(server.api());
    }

    @AfterAll
    void stopServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    private OperatorEnvironment environment() {
        return OperatorEnvironment.of(server.api());
    }

    private Config config() {
        return Config.fromKubeconfig(server.kubeconfig());
    }

    private CrdManifest installed() {
        return new CrdManifest(client.get(CRDS, new ResourceKey("", ShopVersions.CRD.name())));
    }

    private void apply(KindRef kind, String spec) {
        await(() -> client.apply(
                kind, BOOKS, Json.parse("{metadata: {name: books}, spec: " + spec + "}"), "gitops", false));
    }

    private void awaitCurrency(KindRef version, String currency) {
        await(() -> assertThat(Json.text(client.get(version, BOOKS), "status", "currency"))
                .isEqualTo(currency));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void bothVersionsAreServedToJosdkAndTheOldOneIsRetired() throws Exception {
        String released = Files.readString(Path.of("src/test/resources/shops/released.yaml"));
        client.create(CRDS, "", YamlReader.STRICT.objects(released).get(0), "kubectl");
        apply(V1, "{money: EUR}");
        var webhook = ConversionServer.at(RealServers.findWebhookUrl(), "shop-versions");
        var file = new CrdManifest(Json.parse(ShopVersions.CRD.json()));

        RunningOperator versions = ShopVersions.serve(ShopVersions.CRD, webhook, environment());
        Elector josdk = FencedJosdk.elect(config(), environment());
        try {
            awaitCurrency(V2, "EUR");
            apply(V1, "{money: CHF}");
            awaitCurrency(V1, "CHF");
            await(() -> assertThat(installed().stored()).containsExactly("v2"));
            assertThat(installed().entry("v2")).isEqualTo(file.entry("v2"));

            assertThat(versions.stop(PATIENCE)).isTrue();
            file.entry("v1").addProperty("served", false);
            versions = ShopVersions.serve(
                    Crd.fromManifest(file.json().toString(), ShopVersions.V2).revision(4), webhook, environment());
            await(() -> assertThat(client.get(V2, BOOKS).toString()).doesNotContain("example.com/v1"));

            assertThat(versions.stop(PATIENCE)).isTrue();
            Json.object(file.json(), "spec").getAsJsonArray("versions").remove(0);
            Json.object(file.json(), "spec").remove("conversion");
            versions = Operator.named("shop-versions")
                    .crd(Crd.fromManifest(file.json().toString(), ShopVersions.V2)
                            .revision(5))
                    .withoutHttpServer()
                    .serve(environment());
            await(() -> assertThat(installed().versions()).containsExactly("v2"));
            apply(V2, "{currency: JPY}");
            awaitCurrency(V2, "JPY");
        } finally {
            assertThat(List.of(josdk.stop(PATIENCE), versions.stop(PATIENCE))).containsOnly(true);
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aFencedClientOnlyReadsAfterItsLeadership() throws Exception {
        var term = new CompletableFuture<Leadership>();
        Elector elector = Elector.start(
                LeaderElection.lease("fence").namespace("default").leaseDuration(PATIENCE),
                environment(),
                leadership -> {
                    term.complete(leadership);
                    new CountDownLatch(1).await();
                });
        try (KubernetesClient fenced = FencedJosdk.connect(config(), term.get())) {
            var map = fenced.resource(new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName("fenced")
                    .endMetadata()
                    .build());
            map.create();
            assertThat(elector.stop(PATIENCE)).isTrue();

            assertThatThrownBy(map::delete).hasStackTraceContaining("does not lead any more");
            assertThat(map.get()).isNotNull();
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aPodIsResizedOnceItsNamespaceIsWatched() throws Exception {
        KindRef pods = KindRef.assumed("v1", "Pod");
        client.apply(
                KindRef.assumed("v1", "ServiceAccount"),
                new ResourceKey("default", "default"),
                Json.parse("{metadata: {name: default}}"),
                "test",
                true);
        apply(pods, "{containers: [{name: worker, image: worker, resources: {requests: {cpu: 100m}}}]}");
        try (KubernetesClient own =
                new KubernetesClientBuilder().withConfig(config()).build()) {
            Operator operator = Recipes.operator(own).withoutHttpServer();
            RunningOperator running =
                    operator.namespaces(List.of("kube-public")).serve(environment());
            try {
                apply(KindRef.of(Recipes.WORKER), "{cpu: 250m}");
                running = Recipes.rewatch(running, operator, List.of("kube-public", "default"), server.api());
                await(() -> assertThat(
                                Json.object(client.get(pods, BOOKS), "spec").toString())
                        .contains("250m"));
            } finally {
                assertThat(running.stop(PATIENCE)).isTrue();
            }
        }
    }
}
