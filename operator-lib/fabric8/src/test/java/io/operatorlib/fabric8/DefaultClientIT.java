package io.operatorlib.fabric8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.WithLocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.DevelopersCluster;

class DefaultClientIT {
    @Test
    @WithLocalCluster
    void inATestOnlyAClientWithTheTestsKubeconfigWorks(LocalCluster cluster, @TempDir Path home) throws IOException {
        try (var developers = new DevelopersCluster(home, DevelopersCluster.Place.VARIABLE)) {
            // fabric8 reads this property in the place of the variable KUBECONFIG
            System.setProperty("kubeconfig", developers.kubeconfig().toString());
            try (var byDefault = new KubernetesClientBuilder().build();
                    var named = new KubernetesClientBuilder()
                            .withConfig(Config.fromKubeconfig(cluster.kubeconfigText()))
                            .build()) {
                assertThatThrownBy(byDefault.namespaces()::list)
                        .hasMessageContainingAll("default configuration", "cluster.kubeconfigText()");
                assertThat(named.namespaces().list().getItems()).isNotEmpty();
            } finally {
                System.clearProperty("kubeconfig");
            }
            assertThat(developers.requests()).isEmpty();
        }
    }
}
