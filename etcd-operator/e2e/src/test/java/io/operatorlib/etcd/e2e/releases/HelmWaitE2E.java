package io.operatorlib.etcd.e2e.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.BuildOutput;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Slow;

/** {@code helm install --wait} of Helm 4, for a chart with an EtcdCluster. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class HelmWaitE2E {
    @Test
    void helmWaitsUntilTheClusterServesAlsoIfTheApiServerCannotReachTheOperator(@TempDir Path folder) throws Exception {
        Path templates = Files.createDirectories(folder.resolve("app/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: app, version: 1.0.0}");
        Files.writeString(templates.resolve("etcd.yaml"), """
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdCluster
                metadata: {name: "{{ .Release.Name }}"}
                spec: {size: 1, version: "{{ .Values.version }}"}
                """);
        String installBroken =
                "helm upgrade --install broken ../app --set version=3.6.999 --wait --timeout 5s || echo failed";
        try (var cluster = new ClusterOfReleases(folder, Programs.helm4())) {
            var today = cluster.add("today", Checkout.ROOT);
            // only the default port has a route from the API server
            cluster.run(today, """
                    helm install etcd-operator etcd-operator/deploy/chart -n etcd-operator --create-namespace \\
                      --set image=$IMAGE,serveV1beta2=false,webhookPort=19443
                    """);
            assertThat(cluster.run(today, installBroken))
                    .as("without an operator")
                    .contains("deadline exceeded", "failed");

            cluster.startNode(today);
            cluster.awaitOperator(today);
            cluster.run(today, "kubectl wait etcd/broken --for=condition=Ready=False --timeout=3m");
            assertThat(cluster.run(today, installBroken))
                    .as("without an image")
                    .contains("deadline exceeded", "failed");

            cluster.run(
                    today,
                    "helm install db ../app --wait --set version="
                            + BuildOutput.programs().etcds().lastKey());
            assertThat(cluster.run(today, "kubectl get etcd/db -o jsonpath={.status.ready}"))
                    .isEqualTo("1");
        }
    }
}
