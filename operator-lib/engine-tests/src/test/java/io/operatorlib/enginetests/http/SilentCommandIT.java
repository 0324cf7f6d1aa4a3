package io.operatorlib.enginetests.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.KubeApis;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.Schedulers;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.PodConnections;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Slow;

@Slow
class SilentCommandIT {
    private static final String PODS = "/api/v1/namespaces/default/pods";

    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"},
             "spec": {"nodeName": "n", "containers": [{"name": "c", "image": "none"}]}}
            """;

    private static final String RUNNING = """
            {"status": {"phase": "Running", "containerStatuses": [
              {"name": "c", "image": "none", "imageID": "", "ready": true, "restartCount": 0, "state": {"running": {}}}]}}
            """;

    @Test
    void aCommandThatPrintsNothingOutlastsTheIdleLimitOfALoadBalancer(@TempDir Path folder) throws IOException {
        var scheduler = Schedulers.system();
        var server = ApiServer.create(scheduler);
        server.connections(new PodConnections() {
            @Override
            public Process exec(JsonObject pod, String container, List<String> command, boolean terminal)
                    throws IOException {
                return new ProcessBuilder(command).start();
            }

            @Override
            public Socket connect(JsonObject pod, int port) throws IOException {
                throw new IOException("the pod has no ports");
            }
        });
        var admin = new KubeClient(server.as(Caller.ADMIN));
        admin.send(ApiRequest.of(Method.POST, PODS).withBody("application/json", POD));
        admin.send(ApiRequest.of(Method.PATCH, PODS + "/db/status").withBody("application/merge-patch+json", RUNNING));

        try (var https = ApiServerHttps.start(server, scheduler, ApiServerHttps.Listen.loopback());
                var balancer = new Balancer(https.port())) {
            balancer.closeIdleConnections(Duration.ofSeconds(9));
            var pods = new KubeClient(KubeApis.fromKubeconfig(balancer.writeKubeconfig(https.kubeconfig(), folder)))
                    .podsForPoll();

            var command = PodCommand.of(new ResourceKey("default", "db"), "c", "sleep", "11");
            assertThat(pods.exec(command.waitAtMost(Duration.ofMinutes(1))).exitCode())
                    .isZero();
        }
    }
}
