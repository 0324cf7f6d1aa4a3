package io.operatorlib.crashtest.internal.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crashtest.internal.cluster.TestCluster;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.ScenarioBuilder;
import io.operatorlib.internal.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallerIT {
    @Test
    void aCustomResourceOfTheSetupKeepsAStatusThatIsValid(@TempDir Path folder) throws Exception {
        var builder = new ScenarioBuilder(_ -> () -> {});
        builder.step("deleteChild", "Pod/a");
        builder.addPath("setup", Files.writeString(folder.resolve("setup.yaml"), """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: brokers.example.com}
                spec:
                  group: example.com
                  scope: Cluster
                  names: {plural: brokers, kind: Broker}
                  versions:
                    - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema:
                        {type: object, properties: {status: {type: object, properties: {host: {type: string, maxLength: 4}}}}}}}
                ---
                {apiVersion: example.com/v1, kind: Broker, metadata: {name: a}, status: {host: here}}
                ---
                {apiVersion: example.com/v1, kind: Broker, metadata: {name: b}, status: {host: too-long}}
                """));
        Scenario scenario = builder.build();

        try (var cluster = TestCluster.start(scenario, Files.createDirectory(folder.resolve("cluster")))) {
            new Installer(cluster.client(), scenario.launch().installation()).install();

            assertThat(Json.objects(cluster.client().get("/apis/example.com/v1/brokers"), "items"))
                    .map(broker -> Json.text(broker, "status", "host"))
                    .containsExactly("here", "");
        }
    }
}
