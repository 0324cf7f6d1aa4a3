package com.example.pages;

import io.operatorlib.spring.test.OperatorTest;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@OperatorTest
class PagesSliceTest {
    private static final String TEXT = "/api/v1/namespaces/default/configmaps/home-text";

    @Test
    void aPageGetsItsConfigMap(Sim sim, SimCluster cluster) {
        cluster.create("/apis/example.com/v1/namespaces/default/pages", """
                {"apiVersion": "example.com/v1", "kind": "Page", "metadata": {"name": "home"}, "spec": {"text": "hello"}}""");
        sim.eventually(
                Duration.ofMinutes(1),
                "the ConfigMap exists",
                () -> cluster.get(TEXT).isPresent());
    }
}
