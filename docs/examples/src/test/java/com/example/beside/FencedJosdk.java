package com.example.beside;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.Leadership;
import io.operatorlib.leader.LeadershipLostException;
import java.util.concurrent.CountDownLatch;

/** Runs JOSDK while this process holds a Lease, with a client that sends no write afterwards. */
final class FencedJosdk {
    private FencedJosdk() {}

    // region election
    static Elector elect(Config config, OperatorEnvironment environment) {
        var election = LeaderElection.lease("shop-operator").namespace("default");
        return Elector.start(election, environment, leadership -> {
            var josdk = new Operator(settings -> settings.withKubernetesClient(connect(config, leadership)));
            try {
                josdk.register(new Shop.ShopReconciler());
                josdk.start();
                new CountDownLatch(1).await(); // interrupted when the leadership ends
            } finally {
                josdk.stop();
            }
        });
    }

    static KubernetesClient connect(Config config, Leadership leadership) {
        var fence = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if (!request.method().equals("GET") && !leadership.leads()) {
                    throw new LeadershipLostException(leadership.holder() + " does not lead any more");
                }
            }
        };
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("fence", fence))
                .build();
    }
    // endregion
}
