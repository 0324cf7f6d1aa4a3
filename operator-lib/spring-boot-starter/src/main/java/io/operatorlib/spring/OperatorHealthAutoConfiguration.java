package io.operatorlib.spring;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Adds the health indicators {@code operatorLiveness} and {@code operatorReadiness}. Spring Boot 4 has the types in
 * another package than Spring Boot 3.
 */
@AutoConfiguration(after = OperatorAutoConfiguration.class)
@ConditionalOnBean(OperatorLifecycle.class)
public class OperatorHealthAutoConfiguration {
    /** Used by Spring. */
    public OperatorHealthAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    static class SpringBoot3 {
        private static org.springframework.boot.actuate.health.Health health(
                boolean well, OperatorLifecycle lifecycle) {
            return (well
                            ? org.springframework.boot.actuate.health.Health.up()
                            : org.springframework.boot.actuate.health.Health.down())
                    .withDetail("problems", lifecycle.problems())
                    .build();
        }

        @Bean
        org.springframework.boot.actuate.health.HealthIndicator operatorLiveness(OperatorLifecycle lifecycle) {
            return () -> health(lifecycle.healthy(), lifecycle);
        }

        @Bean
        org.springframework.boot.actuate.health.HealthIndicator operatorReadiness(OperatorLifecycle lifecycle) {
            return () -> health(lifecycle.ready(), lifecycle);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    static class SpringBoot4 {
        private static org.springframework.boot.health.contributor.Health health(
                boolean well, OperatorLifecycle lifecycle) {
            return (well
                            ? org.springframework.boot.health.contributor.Health.up()
                            : org.springframework.boot.health.contributor.Health.down())
                    .withDetail("problems", lifecycle.problems())
                    .build();
        }

        @Bean
        org.springframework.boot.health.contributor.HealthIndicator operatorLiveness(OperatorLifecycle lifecycle) {
            return () -> health(lifecycle.healthy(), lifecycle);
        }

        @Bean
        org.springframework.boot.health.contributor.HealthIndicator operatorReadiness(OperatorLifecycle lifecycle) {
            return () -> health(lifecycle.ready(), lifecycle);
        }
    }
}
