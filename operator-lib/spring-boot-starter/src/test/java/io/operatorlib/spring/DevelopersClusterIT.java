package io.operatorlib.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.Config;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import testsupport.Await;
import testsupport.Command;
import testsupport.DevelopersCluster;

/** Tests leave the cluster of the environment alone. The same class path connects to it when the application is started. */
class DevelopersClusterIT {
    record PageSpec(String text) {}

    @EnableAutoConfiguration
    static class Application {
        @Bean
        Controller<PageSpec, Void> controller() {
            return Controller.of(Kind.of("example.com", "v1", "Page", PageSpec.class, Void.class))
                    .reconcile(_ -> Plan.withoutStatus());
        }

        static void main(String[] arguments) throws IOException {
            var test = new ApplicationContextRunner()
                    .withUserConfiguration(Application.class)
                    .withPropertyValues("operatorlib.name=pages");
            ApiClient byDefault = Config.defaultClient();
            for (var each : List.of(test, test.withBean(ApiClient.class, () -> byDefault))) {
                each.run(context -> {
                    assertThat(context).hasBean("operatorLiveness");
                    assertThat(context.getBean(OperatorLifecycle.class).problems())
                            .containsExactly(NoCluster.ADVICE);
                    assertThatThrownBy(context.getBean(Operator.class)::run).hasMessageContaining("fromKubeconfig");
                });
            }
            for (var each : List.of(
                    test.withBean(KubeApi.class, KubeApis::fromEnvironment),
                    test.withBean(OperatorEnvironment.class, OperatorEnvironment::detect))) {
                each.run(context -> assertThat(context).getFailure().hasStackTraceContaining("fromKubeconfig"));
            }

            URI.create(byDefault.getBasePath() + "/tests-have-ended").toURL().getContent();
            SpringApplication.run(Application.class, "--operatorlib.name=pages");
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheStartedApplicationConnects(DevelopersCluster.Place place, @TempDir Path home) throws IOException {
        try (var cluster = new DevelopersCluster(home, place);
                var jvm = cluster.configure(Command.java(Application.class)).start()) {
            jvm.await(() -> cluster.requests().size() > 1);

            assertThat(cluster.requests()).first().isEqualTo("/tests-have-ended");
        }
    }

    @Test
    void aTestConnectsToTheClusterThatItNames(@TempDir Path home) throws IOException {
        try (var cluster = new DevelopersCluster(home, DevelopersCluster.Place.VARIABLE)) {
            new ApplicationContextRunner()
                    .withUserConfiguration(Application.class)
                    .withPropertyValues("operatorlib.name=pages", "operatorlib.kubeconfig=" + cluster.kubeconfig())
                    .run(_ -> Await.until(
                            "a request has arrived", () -> !cluster.requests().isEmpty()));
        }
    }
}
