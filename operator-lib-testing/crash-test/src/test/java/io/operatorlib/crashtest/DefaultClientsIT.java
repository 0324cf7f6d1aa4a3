package io.operatorlib.crashtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.util.Config;
import io.operatorlib.KubeApis;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.Command;
import testsupport.DevelopersCluster;

/** A client with the default configuration fails the test, although the operator swallows its error. */
class DefaultClientsIT {
    static final class Program {
        private Program() {}

        static void main(String[] arguments) throws IOException {
            ApiClient builtEarlier = Config.defaultClient();
            List<Callable<?>> requests = List.of(
                    () -> new CoreV1Api(builtEarlier).readNode("built-earlier").execute(),
                    () -> new CoreV1Api(Config.defaultClient())
                            .readNode("client-java")
                            .execute(),
                    () -> get(KubeApis.of(Config.defaultClient()), "/wrapped"),
                    () -> get(KubeApis.fromEnvironment(), "/own"));
            var tests = CrashTests.of(run -> {
                        run.kubeconfigFile();
                        for (Callable<?> request : requests) {
                            try {
                                request.call();
                            } catch (ApiException | RuntimeException e) {
                                System.out.println(e);
                            }
                        }
                        return () -> {};
                    })
                    .step("nothing", _ -> {})
                    .set("timeout", "20s")
                    .set("parallel", "1");

            assertThatThrownBy(tests::trials)
                    .hasMessageContainingAll("a client with the default configuration", "run.kubeconfig()");
            get(KubeApis.fromEnvironment(), "/afterwards");
        }

        private static int get(KubeApi api, String path) {
            try (var reply = api.send(ApiRequest.of(ApiRequest.Method.GET, path))) {
                return reply.status();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theDevelopersClusterGetsNoRequestDuringTheTest(DevelopersCluster.Place place, @TempDir Path home)
            throws IOException {
        try (var cluster = new DevelopersCluster(home, place)) {
            cluster.configure(Command.java(Program.class)).in(home).run().successful();

            assertThat(cluster.requests()).containsExactly("/afterwards");
        }
    }
}
