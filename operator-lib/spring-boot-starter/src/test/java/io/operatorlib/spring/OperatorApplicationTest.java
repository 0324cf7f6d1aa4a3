package io.operatorlib.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Controller;
import io.operatorlib.Installation;
import io.operatorlib.Kind;
import io.operatorlib.Plan;
import io.operatorlib.spi.KubeApi;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;

class OperatorApplicationTest {
    record PageSpec(String text) {}

    @EnableAutoConfiguration
    static class Application {
        @Bean
        Controller<PageSpec, Void> controller() {
            return Controller.of(Kind.of("example.com", "v1", "Page", PageSpec.class, Void.class))
                    .reconcile(_ -> Plan.withoutStatus());
        }

        @Bean
        Installation installation(@Value("${pages.image}") String image) {
            return Installation.defaults().image(image);
        }

        @Bean
        KubeApi kubeApi() {
            throw new AssertionError("a command needs no cluster");
        }

        @Bean
        SmartLifecycle listener() {
            throw new AssertionError("a command starts nothing");
        }

        @Bean
        ApplicationRunner runner() {
            throw new AssertionError("a command calls no runner");
        }
    }

    @Test
    void aCommandCreatesOnlyTheBeansOfTheOperator(@TempDir Path folder) {
        Path file = folder.resolve("install.yaml");

        OperatorApplication.run(
                Application.class,
                "manifest",
                "--output=" + file,
                "--pages.image=pages:1.0",
                "--operatorlib.name=pages",
                "--operatorlib.leader-election=true");

        assertThat(file)
                .content()
                .contains("pages:1.0", "replicas: 2", "OPERATORLIB_HTTPPORT", "containerPort: 9440", "emptyDir: {}");
    }

    @Test
    void aCommandNeedsAnOperator() {
        assertThatThrownBy(() -> OperatorApplication.run(Application.class, "crds", "--operatorlib.enabled=false"))
                .hasMessageContaining("has no operator");
    }
}
