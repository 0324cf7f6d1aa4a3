package io.operatorlib.docs;

import static com.example.RealServers.await;
import static io.operatorlib.docs.GreetingOperator.GREETING;
import static io.operatorlib.docs.OldVersion.CONVERSION;
import static io.operatorlib.docs.OldVersion.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.WithLocalCluster;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GreetingOnLocalClusterIT {
    // region one-version
    @Test
    @WithLocalCluster
    void aGreetingGetsItsPage(LocalCluster cluster) throws Exception {
        var running = GreetingOperator.operator().start(OperatorEnvironment.of(cluster.admin()));
        try {
            createGreeting(cluster, "v1", "{\"text\": \"Hello\"}");
            awaitPage(cluster, "Hello");
        } finally {
            running.stop(Duration.ofSeconds(10));
        }
    }

    static void createGreeting(LocalCluster cluster, String version, String spec) {
        String api = "demo.operatorlib.io/" + version;
        String json = """
                {"apiVersion": "%s", "kind": "Greeting", "metadata": {"name": "hello"}, "spec": %s}""".formatted(api, spec);
        var apply = ApiRequest.of(Method.PATCH, "/apis/" + api + "/namespaces/default/greetings/hello")
                .with("fieldManager", "test")
                .withBody("application/apply-patch+yaml", json);
        // refused until the operator has installed its CRD
        await(() -> assertThat(cluster.admin().send(apply).text()).contains("creationTimestamp"));
    }

    static void awaitPage(LocalCluster cluster, String text) {
        var get = ApiRequest.of(Method.GET, "/api/v1/namespaces/default/configmaps/hello-page");
        await(() -> assertThat(cluster.admin().send(get).text()).contains(text));
    }
    // endregion

    // region two-versions
    @Test
    @WithLocalCluster
    void aGreetingOfTheOldVersionIsConverted(LocalCluster cluster) throws Exception {
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        var webhook = ConversionServer.at("https://127.0.0.1:" + port, "greeting-tls")
                .namespace("default")
                .converting(CONVERSION);
        var running = Operator.named("greeting-operator")
                .crd(Crd.hub(GREETING).spoke(CrdVersion.of(OLD)))
                .controller(Controller.of(GREETING).owns(V1ConfigMap.class).reconcile(GreetingOperator::reconcile))
                .webhookServer(webhook)
                .withoutHttpServer()
                .serve(OperatorEnvironment.of(cluster.admin()));
        try {
            createGreeting(cluster, "v1alpha1", "{\"message\": \"Hello\"}");
            awaitPage(cluster, "Hello");
        } finally {
            running.stop(Duration.ofSeconds(10));
        }
    }
    // endregion
}
