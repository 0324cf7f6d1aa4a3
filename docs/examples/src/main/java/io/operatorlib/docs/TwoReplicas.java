package io.operatorlib.docs;

import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Shard;
import io.operatorlib.leader.Elector;
import io.operatorlib.leader.FencingPolicy;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Map;

/** The code of the page on high availability. */
final class TwoReplicas {
    private TwoReplicas() {}

    // region elected-operator
    static Operator elected() {
        return GreetingOperator.operator().leaderElection(LeaderElection.lease("greeting-operator"));
    }
    // endregion

    // region fencing-policy
    static String fence() {
        return FencingPolicy.of(
                        LeaderElection.lease("greeting-operator").namespace("greetings"), "greetings:greeting-operator")
                .fencing("", "configmaps")
                .fencing("demo.operatorlib.io", "greetings", "greetings/status")
                .yaml();
    }
    // endregion

    // region lock-of-its-own
    static Elector nightlyReport(OperatorEnvironment ports) {
        var election =
                LeaderElection.lease("nightly-report").namespace("reports").leaseDuration(Duration.ofSeconds(30));
        return Elector.start(election, ports, leadership -> {
            KubeApi fenced = leadership.fence(ports.kubeApi());
            try (var reply = fenced.send(ApiRequest.of(ApiRequest.Method.POST, "/api/v1/namespaces/reports/configmaps")
                    .withBody("application/json", "{\"metadata\":{\"name\":\"report\"}}"))) {
                if (!reply.ok()) {
                    throw new IllegalStateException(reply.text());
                }
            }
        });
    }
    // endregion

    // region shard
    static Operator shard(Map<String, String> environment) {
        // SHARD=east  SELECTOR="example.com/shard in (east)"
        // SHARD=rest  SELECTOR="example.com/shard notin (east)"
        return GreetingOperator.operator()
                .shard(Shard.named(environment.getOrDefault("SHARD", ""))
                        .withLabels(environment.getOrDefault("SELECTOR", "")));
    }
    // endregion
}
