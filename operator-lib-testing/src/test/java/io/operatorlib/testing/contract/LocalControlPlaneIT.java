package io.operatorlib.testing.contract;

import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.credentials.AccessTokenAuthentication;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.WithLocalCluster;
import java.time.Duration;

/** The local cluster keeps the contracts of a control plane, for users behind HTTPS. */
@WithLocalCluster
class LocalControlPlaneIT implements EscalationContract, NamespaceDeletionContract {
    private final LocalCluster cluster;

    LocalControlPlaneIT(LocalCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public KubeApi admin() {
        return cluster.admin();
    }

    @Override
    public KubeApi connect(String token) {
        return new ClientJavaKubeApi(new ClientBuilder()
                .setBasePath(cluster.url())
                .setVerifyingSsl(false)
                .setAuthentication(new AccessTokenAuthentication(token))
                .build());
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }
}
