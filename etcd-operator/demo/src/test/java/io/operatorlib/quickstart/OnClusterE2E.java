package io.operatorlib.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Deployment;
import io.operatorlib.KubeApis;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.testing.internal.story.Teller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Slow;

/** {@code ./quickstart --on} changes nothing of an operator that somebody has installed. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
@Slow
class OnClusterE2E {
    /** With the etcd of the example manifest, whose version the demo uses. */
    private final LocalPrograms programs = new LocalPrograms(Programs.etcd(6), Checkout.file("etcd-operator"));

    @Test
    void theDemoUsesARunningOperatorAndRefusesAStoppedOne(@TempDir Path folder) throws Exception {
        try (var cluster = programs.cluster(folder)) {
            var admin = new EtcdAdmin(KubeApis.fromKubeconfig(cluster.kubeconfig()));
            admin.apply(Files.readString(programs.operator().resolve("deploy/install.yaml")));
            Await.until("the operator is ready", admin::operatorReady);
            long installed = readGeneration(admin);

            runDemo(cluster.kubeconfig());
            assertThat(readGeneration(admin)).isEqualTo(installed);

            admin.scaleOperator(0);
            Await.until("the operator has stopped", () -> !admin.operatorReady());
            assertThatThrownBy(() -> runDemo(cluster.kubeconfig())).hasMessageContaining("no ready etcd operator");
            assertThat(admin.operatorReplicas()).isZero();
        }
    }

    private void runDemo(Path kubeconfig) throws Exception {
        OnCluster.run(
                kubeconfig,
                Programs.kubernetes().resolve("kubectl"),
                programs.operator(),
                List.of("registry.example.com/etcd-operator:other"),
                new Teller(System.out, false));
    }

    private static long readGeneration(EtcdAdmin admin) {
        return admin.client()
                .get(BuiltInKinds.of(V1Deployment.class), new ResourceKey("etcd-operator", "etcd-operator"))
                .getAsJsonObject("metadata")
                .get("generation")
                .getAsLong();
    }
}
