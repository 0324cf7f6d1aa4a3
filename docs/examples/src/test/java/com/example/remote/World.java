package com.example.remote;

import static com.example.remote.RemoteSiteOperator.PAGE;
import static com.example.remote.RemoteSiteOperator.WEB;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.ClusterClient;
import io.operatorlib.KubeApis;
import io.operatorlib.ResourceKey;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The operator in a simulated cluster, beside the API server of a second one. */
record World(SimCluster hub, KubeApi other) {
    static final String KUBECONFIG =
            "{apiVersion: v1, kind: Secret, metadata: {name: east}, stringData: {kubeconfig: of-the-east}}";
    static final String BROKEN_IMAGE = "web:broken";

    private static final ResourceKey SHOP = new ResourceKey("default", "shop");

    static World in(Sim sim) {
        // region remote-world
        KubeApi other = startPodsAtOnce(ApiServer.create(sim.scheduler()).as(Caller.ADMIN));
        Function<String, KubeApi> connect = _ -> other;
        var pages = SimulatedKind.of(sim, PAGE, RemoteSiteOperator.pages(connect));
        var webs = SimulatedKind.of(sim, WEB, RemoteSiteOperator.webs(connect));
        var hub =
                SimCluster.running(sim, ports -> RemoteSiteOperator.operator(pages.client(ports), webs.client(ports)));
        // endregion
        return new World(hub, other);
    }

    /** The second API server has no controllers. Here each applied Deployment is ready, unless its image is broken. */
    private static KubeApi startPodsAtOnce(KubeApi server) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                ApiResponse response = server.send(request);
                if (response.ok()
                        && request.path().endsWith("/deployments/shop")
                        && request.method() == ApiRequest.Method.PATCH
                        && !request.body().contains(BROKEN_IMAGE)) {
                    reportReady(server, SHOP);
                }
                return response;
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return server.watch(request);
            }
        };
    }

    /** Writes the status that the controller of Deployments writes after a rollout. */
    static void reportReady(KubeApi server, ResourceKey key) {
        V1Deployment deployment = client(server).get(V1Deployment.class, key).orElseThrow();
        patch(
                server,
                "/apis/apps/v1/namespaces/" + key.namespace() + "/deployments/" + key.name() + "/status",
                "{'status':{'observedGeneration':%d,'replicas':%d,'updatedReplicas':%2$d,'readyReplicas':%2$d}}"
                        .formatted(
                                deployment.getMetadata().getGeneration(),
                                Objects.requireNonNull(deployment.getSpec()).getReplicas()));
    }

    static void patch(KubeApi server, String path, String json) {
        try (ApiResponse response = server.send(ApiRequest.of(ApiRequest.Method.PATCH, path)
                .withBody("application/merge-patch+json", json.replace('\'', '"')))) {
            if (!response.ok()) {
                throw new AssertionError(response.text());
            }
        }
    }

    static ClusterClient client(KubeApi server) {
        return KubeApis.client(server, Duration.ofSeconds(30));
    }

    Optional<String> text() {
        return client(other)
                .get(V1ConfigMap.class, SHOP)
                .map(V1ConfigMap::getData)
                .map(data -> data.get("index.html"));
    }

    int replicas() {
        return client(other)
                .get(V1Deployment.class, SHOP)
                .map(V1Deployment::getSpec)
                .map(spec -> spec.getReplicas())
                .orElse(0);
    }
}
