package io.operatorlib.spring;

import io.kubernetes.client.openapi.ApiClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Installation;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Shard;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.kube.TestCallers;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Tracing;
import java.nio.file.Path;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Runs one operator with all {@link Controller}, {@link ControllerOptions}, {@link Crd} and {@link AdmissionWebhook} beans
 * of the application. Each bean that is made here can be replaced by one of the application's own.
 */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration"
        })
@ConditionalOnProperty(name = "operatorlib.enabled", matchIfMissing = true)
@ConditionalOnBean(Controller.class)
@EnableConfigurationProperties(OperatorProperties.class)
public class OperatorAutoConfiguration {
    OperatorAutoConfiguration() {}

    /**
     * The API client: that of the application's {@link ApiClient}, if it has one. In a test only a named kubeconfig counts,
     * because such a bean usually has the default configuration.
     */
    @Bean
    @ConditionalOnMissingBean
    KubeApi kubeApi(OperatorProperties properties, ObjectProvider<ApiClient> client) {
        Path kubeconfig = properties.kubeconfig();
        if (kubeconfig != null) {
            return KubeApis.fromKubeconfig(kubeconfig);
        }
        if (TestCallers.isTest()) {
            return new NoCluster();
        }
        ApiClient own = client.getIfUnique();
        return own == null ? KubeApis.fromEnvironment() : KubeApis.of(own);
    }

    /** The engine's environment, with the application's meter registry. */
    @Bean
    @ConditionalOnMissingBean
    OperatorEnvironment operatorEnvironment(
            OperatorProperties properties,
            KubeApi kubeApi,
            ObjectProvider<MeterRegistry> registry,
            ObjectProvider<Tracing> tracing) {
        var environment = OperatorEnvironment.of(kubeApi)
                .clusterName(properties.cluster())
                .tracing(tracing.getIfUnique(() -> Tracing.NONE));
        MeterRegistry own = registry.getIfUnique();
        return own == null ? environment : environment.meterRegistry(own);
    }

    /** The operator with all its controllers. */
    @Bean
    @ConditionalOnMissingBean
    Operator operator(
            OperatorProperties properties,
            Environment environment,
            ObjectProvider<Controller<?, ?>> controllers,
            ObjectProvider<Crd> crds,
            ObjectProvider<ControllerOptions> options,
            ObjectProvider<AdmissionWebhook<?>> admission,
            ObjectProvider<ConversionServer> conversion,
            ObjectProvider<Installation> installation,
            ObjectProvider<LeaderElection> election) {
        String name =
                properties.name() == null ? environment.getProperty("spring.application.name", "") : properties.name();
        if (name.isBlank()) {
            throw new IllegalStateException(
                    "the operator needs a name: set spring.application.name, or operatorlib.name");
        }
        var operator = Operator.named(name).crdPolicy(properties.crdPolicy()).namespaces(properties.namespaces());
        for (Crd crd : crds.orderedStream().toList()) {
            operator = operator.crd(crd);
        }
        for (Controller<?, ?> controller : controllers.orderedStream().toList()) {
            operator = operator.controller(controller);
        }
        for (ControllerOptions each : options.orderedStream().toList()) {
            operator = operator.options(each);
        }
        for (AdmissionWebhook<?> each : admission.orderedStream().toList()) {
            operator = operator.admission(each);
        }
        for (var label : properties.namespaceLabels().entrySet()) {
            operator = operator.namespacesWithLabel(label.getKey(), label.getValue());
        }
        operator = sharded(operator, properties).installation(installation.getIfAvailable(Installation::defaults));
        ConversionServer webhook = conversion.getIfUnique();
        operator = webhook == null ? operator : operator.webhookServer(webhook);
        LeaderElection own = election.getIfUnique();
        if (own != null) {
            return operator.leaderElection(own);
        }
        return properties.leaderElection() ? operator.leaderElection(leaseOf(name)) : operator;
    }

    private static Operator sharded(Operator operator, OperatorProperties properties) {
        String labels = properties.shardLabels();
        String fields = properties.shardFields();
        if (properties.shard().isEmpty() != (labels.isEmpty() && fields.isEmpty())) {
            throw new IllegalStateException(
                    "set operatorlib.shard together with operatorlib.shard-labels or operatorlib.shard-fields");
        }
        if (properties.shard().isEmpty()) {
            return operator;
        }
        Shard shard = Shard.named(properties.shard());
        shard = labels.isEmpty() ? shard : shard.withLabels(labels);
        return operator.shard(fields.isEmpty() ? shard : shard.withFields(fields));
    }

    private static LeaderElection leaseOf(String name) {
        try {
            return LeaderElection.lease(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + ". Set operatorlib.name, or define a LeaderElection bean", e);
        }
    }

    @Bean
    @ConditionalOnMissingBean
    OperatorLifecycle operatorLifecycle(
            Operator operator, OperatorEnvironment environment, OperatorProperties properties, Environment spring) {
        Integer port = properties.httpPort();
        Operator served = port == null ? operator.withoutHttpServer() : operator.httpPort(port);
        boolean keepAlive = spring.getProperty("spring.main.keep-alive", Boolean.class, true);
        return new OperatorLifecycle(served, environment, properties.shutdownTimeout(), keepAlive);
    }
}
