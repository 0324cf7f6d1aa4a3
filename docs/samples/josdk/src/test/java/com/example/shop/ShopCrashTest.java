package com.example.shop;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.operatorlib.crashtest.CrashTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class ShopCrashTest {
    // region crash-tests
    @TestFactory
    Stream<DynamicTest> survivesFaults() {
        return CrashTests.of(run -> {
                    var client = new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(run.kubeconfig()));
                    var operator = new Operator(ConfigurationService.newOverriddenConfigurationService(
                            o -> o.withKubernetesClient(client.build()).withUseSSAToPatchPrimaryResource(false)));
                    operator.register(new ShopReconciler(run.fixture(Billing.class)));
                    operator.start();
                    return operator::stop;
                })
                .fixture(FakeBilling::new)
                .setup(Path.of("k8s/crd.yaml"))
                .install(Path.of("k8s/operator.yaml"))
                .apply(Path.of("k8s/shop.yaml"))
                .waitFor("Shop/a status.currency=USD")
                .check("one account", run -> run.fixture(FakeBilling.class).assertAccounts(1))
                .apply(Path.of("k8s/shop-in-euros.yaml"))
                .waitFor("Shop/a status.currency=EUR")
                .delete(Path.of("k8s/shop.yaml"))
                .check("no account", run -> run.fixture(FakeBilling.class).assertAccounts(0))
                .userActions()
                .trials();
    }
    // endregion
}
