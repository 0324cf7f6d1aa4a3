package com.example;

import com.example.WebsiteOperator.WebsiteSpec;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.util.Yaml;
import io.operatorlib.Observed;
import io.operatorlib.testing.PlannedSteps;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Slow;

@Slow
class PlannedYamlTest {
    @Test
    void anApiServerAcceptsThePlannedChildren(@TempDir Path folder) throws IOException {
        var seen = Observed.of(WebsiteOperator.KIND, "default", "hello", new WebsiteSpec("Hello", "It works."))
                .build();
        Path file = folder.resolve("children.yaml");

        // region planned-yaml
        var planned = PlannedSteps.of(WebsiteOperator.reconcile(seen));
        var children = new ArrayList<KubernetesObject>();
        for (V1Service service : planned.objects(V1Service.class)) {
            children.add(service.apiVersion("v1").kind("Service"));
        }
        for (V1Deployment deployment : planned.objects(V1Deployment.class)) {
            children.add(deployment.apiVersion("apps/v1").kind("Deployment"));
        }
        Files.writeString(file, Yaml.dumpAll(children.iterator()));
        // endregion

        Chaos.of(1)
                .faults(0)
                .play(ChaosScenario.ofOperator("review", WebsiteOperator::operator)
                        .given(file)
                        .eventually(
                                "the Deployment exists",
                                cluster -> cluster.list("/apis/apps/v1/deployments")
                                                .size()
                                        == 1));
    }
}
