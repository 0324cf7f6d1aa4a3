package com.example.greeting;

import io.micrometer.core.instrument.MeterRegistry;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.quarkus.arc.profile.UnlessBuildProfile;
import io.quarkus.runtime.Shutdown;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;

// region quarkus
@Startup
@Singleton
@UnlessBuildProfile("test")
class OperatorLifecycle {
    private final RunningOperator running;

    OperatorLifecycle(Operator operator, MeterRegistry registry) {
        running =
                operator.withoutHttpServer().serve(OperatorEnvironment.detect().meterRegistry(registry));
    }

    @Shutdown
    void stop() throws InterruptedException {
        running.stop(Duration.ofSeconds(20));
    }

    @Produces
    @Liveness
    HealthCheck liveness() {
        return () -> response(running.healthy());
    }

    @Produces
    @Readiness
    HealthCheck readiness() {
        return () -> response(running.ready());
    }

    private HealthCheckResponse response(boolean up) {
        return HealthCheckResponse.named("operator")
                .status(up)
                .withData("problems", String.join("; ", running.problems()))
                .build();
    }
}
// endregion
