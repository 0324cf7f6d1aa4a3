package io.operatorlib.spring;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Adds the health indicators {@code operatorLiveness} and {@code operatorReadiness}. */
@AutoConfiguration(after = OperatorAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(OperatorLifecycle.class)
public class OperatorHealthAutoConfiguration {
    /** Used by Spring. */
    public OperatorHealthAutoConfiguration() {}

    @Bean
    HealthIndicator operatorLiveness(OperatorLifecycle lifecycle) {
        return () -> describeHealth(lifecycle.healthy(), lifecycle);
    }

    @Bean
    HealthIndicator operatorReadiness(OperatorLifecycle lifecycle) {
        return () -> describeHealth(lifecycle.ready(), lifecycle);
    }

    private static Health describeHealth(boolean well, OperatorLifecycle lifecycle) {
        return (well ? Health.up() : Health.down())
                .withDetail("problems", lifecycle.problems())
                .build();
    }
}
