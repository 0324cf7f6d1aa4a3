package com.example.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Schedulers;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

@SpringBootTest
class PagesApplicationTest {
    @TestConfiguration
    static class SimulatedCluster {
        @Bean
        KubeApi kubeApi() {
            return ApiServer.create(Schedulers.system()).as(Caller.ADMIN);
        }
    }

    @Autowired
    KubeApi api;

    @Autowired
    HealthIndicator operatorReadiness;

    @Test
    @Timeout(120)
    void aPageGetsItsConfigMap() throws Exception {
        while (!operatorReadiness.health().getStatus().equals(Status.UP)) {
            Thread.sleep(10);
        }
        var created = api.send(ApiRequest.of(Method.POST, "/apis/example.com/v1/namespaces/default/pages")
                .withBody("application/json", """
                        {"apiVersion": "example.com/v1", "kind": "Page",
                         "metadata": {"name": "home"}, "spec": {"text": "hello"}}"""));
        assertThat(created.ok()).isTrue();
        var configMap = ApiRequest.of(Method.GET, "/api/v1/namespaces/default/configmaps/home-text")
                .within(Duration.ofSeconds(5));
        while (!api.send(configMap).ok()) {
            Thread.sleep(10);
        }
    }
}
