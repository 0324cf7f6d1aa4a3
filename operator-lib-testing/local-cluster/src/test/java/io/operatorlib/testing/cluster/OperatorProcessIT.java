package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.spi.ApiRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.ChildProcess;
import testsupport.Command;

/** {@code Operator.run} is the program of a process: from its environment to its last signal. */
class OperatorProcessIT {
    private static final int SIGTERM = 143;
    private static final String GREETINGS = "/apis/demo.operatorlib.io/v1/namespaces/default/greetings";

    private final Path folder;
    private final int port;

    OperatorProcessIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        try (var socket = new ServerSocket(0)) {
            this.port = socket.getLocalPort();
        }
    }

    @Test
    void itWorksServesItsHealthAndEndsInOrderWhenItIsAsked() throws Exception {
        try (var trial = new ClusterTrial(folder.resolve("cluster"));
                var operator = start(trial.cluster.kubeconfig())) {
            trial.await(() -> says("/readyz").filter(code -> code == 200), operator::output);
            greet(trial);
            trial.await(V1ConfigMap.class, "hello-page", page -> page.toString().contains("\"text\":\"hi\""));
            assertThat(says("/healthz")).contains(200);
            assertThat(says("/metrics")).contains(200);
            operator.terminate().awaitExit(Duration.ofSeconds(30));
            assertThat(operator.expect(SIGTERM)).contains("in_order=true").doesNotContain("Exception");
        }
    }

    @Test
    void withoutAClusterItEndsAndSaysWhatIsMissing() throws Exception {
        var operator = start(folder.resolve("none")).awaitExit(Duration.ofSeconds(30));
        assertThat(operator.expect(1)).contains(folder.resolve("none").toString());
    }

    private ChildProcess start(Path kubeconfig) {
        return Command.java(Greeter.class, "-Doperatorlib.log=INFO")
                .with(port)
                .env("KUBECONFIG", kubeconfig)
                .env("POD_IP", "127.0.0.1")
                .start();
    }

    /** What the operator's own server answers; empty where nobody listens. */
    private Optional<Integer> says(String path) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        try {
            return Optional.of(HttpClient.newHttpClient()
                    .send(request, HttpResponse.BodyHandlers.discarding())
                    .statusCode());
        } catch (ConnectException _) {
            return Optional.empty();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void greet(ClusterTrial trial) {
        var greeting = "{\"apiVersion\": \"demo.operatorlib.io/v1\", \"kind\": \"Greeting\","
                + " \"metadata\": {\"name\": \"hello\"}, \"spec\": {\"text\": \"hi\"}}";
        try (var reply = trial.cluster
                .admin()
                .send(ApiRequest.of(ApiRequest.Method.POST, GREETINGS).withBody("application/json", greeting))) {
            assertThat(reply.status()).isEqualTo(201);
        }
    }
}
