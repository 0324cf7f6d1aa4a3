package com.example.stream;

import static com.example.RealServers.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.RealServers;
import com.google.gson.JsonObject;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.Schedulers;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Programs;

/** The test does what OLM does, on a real kube-apiserver: it issues the certificate, and registers the CRD and the webhooks. */
class StreamsUnderOlmIT {
    private final List<String> written = new CopyOnWriteArrayList<>();

    @Test
    void theOperatorConvertsAndAdmitsAndChangesNothingThatWasInstalled(@TempDir Path folder) throws Exception {
        Instant now = Schedulers.system().now();
        Credential authority = Certificates.authority("olm", now, Duration.ofDays(1));
        Credential serving = Certificates.serving(authority, "webhook", Set.of("127.0.0.1"), now, Duration.ofDays(1));
        Files.writeString(folder.resolve("tls.crt"), serving.certificatePem());
        Files.writeString(folder.resolve("tls.key"), serving.keyPem());
        Operator operator = StreamOperator.underOlm(StreamOperator.operator(StreamOperator.PROTECTED));
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            var client = new KubeClient(server.api());
            String url = RealServers.findWebhookUrl();
            RunningOperator running = operator.withoutHttpServer()
                    .webhookServer(ConversionServer.at(url, "unused")
                            .converting(StreamOperator.CONVERSION)
                            .managedElsewhere(folder))
                    .serve(OperatorEnvironment.of(installAndConnect(server, operator, url, authority)));
            try {
                var user = new StreamUser(client);
                await(() ->
                        assertThat(running.ready()).as("%s", running.problems()).isTrue());
                var trial = new StreamUser(client.dryRun());
                await(() -> assertThatThrownBy(trial::createStream).hasMessageContaining("no such ConfigMap"));
                user.createSource();
                await(() -> assertThat(trial.createStream().toString()).contains("example.com/paused"));
                user.createStream();
                user.checkRules(
                        done -> await(() -> assertThat(done.getAsBoolean()).isTrue()));
                assertThat(written)
                        .isNotEmpty()
                        .allMatch(path -> path.matches(".*/(streams/orders(/status)?|events.*|selfsubject\\w+)"));
            } finally {
                assertThat(running.stop(RealServers.PATIENCE)).isTrue();
            }
        }
    }

    /** Installs the CRD, and the webhooks of the manifest, and returns a client that records its writes. */
    private KubeApi installAndConnect(
            KubeApiServerProcess server, Operator operator, String url, Credential authority) {
        String bundle =
                Base64.getEncoder().encodeToString(authority.certificatePem().getBytes(StandardCharsets.UTF_8));
        String files = operator.crdManifests() + "---\n" + operator.installManifest("--image=a");
        for (JsonObject object : YamlReader.STRICT.objects(files)) {
            String kind = Json.text(object, "kind");
            if (kind.matches("CustomResourceDefinition|.*WebhookConfiguration")) {
                var webhooks = new ArrayList<>(Json.objects(object, "webhooks"));
                webhooks.add(Json.object(object, "spec", "conversion", "webhook"));
                for (JsonObject webhook : webhooks) {
                    String path = Json.text(webhook, "clientConfig", "service", "path");
                    webhook.add("clientConfig", Json.parse("{url: '" + url + path + "', caBundle: '" + bundle + "'}"));
                }
                new KubeClient(server.api())
                        .create(KindRef.assumed(Json.text(object, "apiVersion"), kind), "", object, "olm");
            }
        }
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                if (request.method().mutating()) {
                    written.add(request.path());
                }
                return server.api().send(request);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return server.api().watch(request);
            }
        };
    }
}
