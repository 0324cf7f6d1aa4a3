package io.operatorlib.docs;

import io.kubernetes.client.openapi.ApiClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.operatorlib.KubeApis;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.Schedulers;
import java.time.Duration;

/** An operator in a program that has a {@code main} of its own. */
final class EmbeddedGreeting {
    private EmbeddedGreeting() {}

    // region embedded
    static RunningOperator start(ApiClient client, MeterRegistry registry) {
        var environment = OperatorEnvironment.of(KubeApis.of(client), Schedulers.system(Thread::new))
                .meterRegistry(registry);
        return GreetingOperator.operator().withoutHttpServer().serve(environment);
    }

    static boolean stop(RunningOperator running) throws InterruptedException {
        return running.stop(Duration.ofSeconds(20)); // false if a reconcile ignores the interrupt
    }
    // endregion
}
