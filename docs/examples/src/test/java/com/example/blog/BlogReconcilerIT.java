package com.example.blog;

import static java.util.concurrent.TimeUnit.MINUTES;

import com.example.blog.FormerBlogOperator.BlogReconciler;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.WithLocalCluster;
import java.util.Objects;
import org.junit.jupiter.api.Test;

// region test
@WithLocalCluster(manifests = "src/test/resources/crds", readyAfter = "PT1S")
class BlogReconcilerIT {

    @Test
    void aBlogRunsUntilItIsDeleted(LocalCluster cluster) {
        var config = Config.fromKubeconfig(cluster.kubeconfigText());
        var client = new KubernetesClientBuilder().withConfig(config).build();
        var operator = new Operator(settings -> settings.withKubernetesClient(client));
        operator.register(new BlogReconciler());
        operator.start();
        try {
            var blog = client.resource("""
                    apiVersion: example.com/v1
                    kind: Blog
                    metadata: {name: news}
                    spec: {title: News, instances: 2}""");
            var deployment = client.apps().deployments().withName("news");

            blog.create();
            deployment.waitUntilReady(1, MINUTES);

            blog.delete();
            deployment.waitUntilCondition(Objects::isNull, 1, MINUTES);
        } finally {
            operator.stop(); // also closes the client
        }
    }
}
// endregion
