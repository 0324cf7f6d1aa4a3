package io.operatorlib.crashtest.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.util.KubeConfig;
import io.operatorlib.KubeApis;
import io.operatorlib.crashtest.internal.scenario.ScenarioBuilder;
import io.operatorlib.spi.ApiRequest;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Some clients cannot read the key of a client certificate, but all can send a token. */
class KubeconfigsIT {
    @Test
    void neitherTheOperatorNorAStepNeedsAClientKey(@TempDir Path folder) throws Exception {
        var ofOperator = new CompletableFuture<Path>();
        var scenario = new ScenarioBuilder(run -> {
            ofOperator.complete(run.kubeconfig());
            return () -> {};
        });
        scenario.step("nothing", run -> run);
        try (var testbed = new Testbed(scenario.build(), folder)) {
            testbed.operator().start();

            for (Path file : List.of(ofOperator.get(), testbed.code().kubeconfig())) {
                var config = KubeConfig.loadKubeConfig(new StringReader(Files.readString(file)));
                assertThat(config.getClientKeyData()).isNull();
                try (var reply =
                        KubeApis.fromKubeconfig(file).send(ApiRequest.of(ApiRequest.Method.GET, "/api/v1/secrets"))) {
                    assertThat(reply.status()).isEqualTo(200);
                }
            }
        }
    }
}
