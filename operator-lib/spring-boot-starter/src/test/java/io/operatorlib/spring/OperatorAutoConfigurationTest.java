package io.operatorlib.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Pod;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Schedulers;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import testsupport.Await;

class OperatorAutoConfigurationTest {
    record PageSpec(String text) {}

    record PageStatus(int length) {}

    private static final Kind<PageSpec, PageStatus> PAGE =
            Kind.of("example.com", "v1", "Page", PageSpec.class, PageStatus.class);

    private static final String PAGES = "/apis/example.com/v1/namespaces/default/pages";

    /** An application with one controller, and an API server in this JVM in place of a cluster. */
    @Configuration(proxyBeanMethods = false)
    static class Application {
        @Bean
        ApiServer apiServer() {
            return ApiServer.create(Schedulers.system());
        }

        @Bean
        KubeApi kubeApi(ApiServer server) {
            return server.as(Caller.ADMIN);
        }

        @Bean
        MeterRegistry registry() {
            return new SimpleMeterRegistry();
        }

        @Bean
        Crd pages() {
            return Crd.hub(PAGE);
        }

        @Bean
        Controller<PageSpec, PageStatus> controller() {
            return Controller.of(PAGE)
                    .owns(V1ConfigMap.class)
                    .reconcile(seen -> Plan.of(new PageStatus(seen.spec().text().length()))
                            .apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("text"))
                                    .data(Map.of("text", seen.spec().text()))));
        }
    }

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(OperatorAutoConfiguration.class, OperatorHealthAutoConfiguration.class));

    @Test
    void theControllersOfTheApplicationWorkUntilItStops() {
        runner.withUserConfiguration(Application.class)
                .withPropertyValues("spring.application.name=pages")
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    var readiness = context.getBean("operatorReadiness", HealthIndicator.class);
                    await(() -> readiness.health().getStatus().equals(Status.UP));
                    var api = context.getBean(KubeApi.class);
                    assertThat(api.send(ApiRequest.of(Method.POST, PAGES).withBody("application/json", """
                                                    {"apiVersion": "example.com/v1", "kind": "Page",
                                                     "metadata": {"name": "home"}, "spec": {"text": "hello"}}"""))
                                    .ok())
                            .isTrue();
                    await(() -> api.send(ApiRequest.of(Method.GET, "/api/v1/namespaces/default/configmaps/home-text"))
                            .ok());
                    assertThat(context.getBean(MeterRegistry.class)
                                    .find("controller.runtime.reconcile")
                                    .counters())
                            .isNotEmpty();
                    var lifecycle = context.getBean(OperatorLifecycle.class);
                    var home = new ResourceKey("default", "home");
                    assertThat(lifecycle.trigger(PAGE, home)).isTrue();
                    lifecycle.stop();
                    assertThat(lifecycle.trigger(PAGE, home)).isFalse();
                    assertThat(lifecycle.isRunning()).isFalse();
                    assertThat(readiness.health().getStatus()).isEqualTo(Status.DOWN);
                    assertThat(context.getBean("operatorLiveness", HealthIndicator.class)
                                    .health()
                                    .getStatus())
                            .isEqualTo(Status.UP);
                });
    }

    @Test
    void theVariableOfTheManifestStartsTheServerForItsProbes() {
        var pod = new SystemEnvironmentPropertySource("systemEnvironment", Map.of("OPERATORLIB_HTTPPORT", "0"));
        var plain = runner.withUserConfiguration(Application.class).withPropertyValues("operatorlib.name=pages");

        plain.run(context ->
                assertThat(servesHttp(context.getBean(OperatorLifecycle.class))).isFalse());
        plain.withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(pod))
                .run(context -> assertThat(servesHttp(context.getBean(OperatorLifecycle.class)))
                        .isTrue());
    }

    private static boolean servesHttp(OperatorLifecycle lifecycle) {
        return lifecycle.operator().orElseThrow().httpAddress().isPresent();
    }

    private static void await(java.util.function.BooleanSupplier condition) {
        Await.until("the operator has acted", condition);
    }

    @Test
    void optionsWebhooksAndNamespaceLabelsReachTheOperator() {
        runner.withUserConfiguration(Application.class)
                .withPropertyValues("operatorlib.name=pages", "operatorlib.namespace-labels[example.com/team]=web")
                .withBean(
                        ControllerOptions.class,
                        () -> ControllerOptions.of(PAGE).actionsMay(V1Pod.class, "get"))
                .withBean(
                        AdmissionWebhook.class, () -> AdmissionWebhook.of(PAGE).validates(_ -> Verdict.allow()))
                .withBean(
                        ConversionServer.class,
                        () -> ConversionServer.at("https://127.0.0.1", "pages").port(0))
                .run(context -> {
                    await(context.getBean(OperatorLifecycle.class)::ready);
                    assertThat(context.getBean(Operator.class).rbacManifests()).contains("[pods]");
                    var configuration = ApiRequest.of(
                            Method.GET, "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/pages");
                    assertThat(context.getBean(KubeApi.class)
                                    .send(configuration)
                                    .text())
                            .contains("validate.pages.example.com", "\"example.com/team\":\"web\"");
                });
    }

    @Test
    void aShardHasALeaseOfItsOwnAndNeedsANameAndASelector() {
        var pages = runner.withUserConfiguration(Application.class)
                .withPropertyValues("operatorlib.name=pages", "operatorlib.shard-labels=region in (tokyo, sydney)");
        pages.withPropertyValues("operatorlib.shard=east", "operatorlib.shard-fields=metadata.name!=home")
                .run(context -> {
                    await(context.getBean(OperatorLifecycle.class)::ready);
                    var leases = ApiRequest.of(Method.GET, "/apis/coordination.k8s.io/v1/leases");
                    assertThat(context.getBean(KubeApi.class).send(leases).text())
                            .contains("\"name\":\"pages-east\"");
                });
        pages.run(context -> assertThat(context).getFailure().hasMessageContaining("set operatorlib.shard together"));
    }

    @Test
    void theClusterGetsItsNameFromAProperty() {
        runner.withUserConfiguration(Application.class)
                .withPropertyValues("operatorlib.name=pages", "operatorlib.cluster=east")
                .run(context -> assertThat(
                                context.getBean(OperatorEnvironment.class).clusterName())
                        .contains("east"));
    }

    @Test
    void withoutANameTheErrorSaysWhatToSet() {
        runner.withUserConfiguration(Application.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessage("the operator needs a name: set spring.application.name, or operatorlib.name"));
    }

    @Test
    void anApplicationWithoutControllersOrWithTheOperatorDisabledHasNone() {
        runner.run(context -> assertThat(context).doesNotHaveBean(OperatorLifecycle.class));
        runner.withUserConfiguration(Application.class)
                .withPropertyValues("operatorlib.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(OperatorLifecycle.class));
    }

    @Test
    void anApplicationNameThatNoLeaseCanHaveStopsTheStart() {
        runner.withUserConfiguration(Application.class)
                .withPropertyValues("spring.application.name=PagesOperator", "operatorlib.leader-election=true")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("PagesOperator", "Lease", "operatorlib.name"));
    }

    @Test
    void aRunningOperatorKeepsTheJvmAliveUnlessThatIsTurnedOff() {
        var named = runner.withUserConfiguration(Application.class).withPropertyValues("operatorlib.name=lasting");
        named.run(context -> {
            assertThat(keepsJvmAlive()).isTrue();
            context.close();
            await(() -> !keepsJvmAlive());
        });
        named.withPropertyValues("spring.main.keep-alive=false")
                .run(_ -> assertThat(keepsJvmAlive()).isFalse());
    }

    private static boolean keepsJvmAlive() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> !thread.isDaemon() && thread.getName().startsWith("lasting"));
    }
}
