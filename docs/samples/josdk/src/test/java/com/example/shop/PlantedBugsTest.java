package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.operatorlib.crashtest.CrashTests;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Four reconcilers that work until they meet a fault. */
@Tag("planted-bugs")
class PlantedBugsTest {
    /** Watches no children. Their events cause further reconciles, which would make the bugs depend on timing. */
    static class Unwatched extends ShopReconciler {
        Unwatched(Billing billing) {
            super(billing);
        }

        @Override
        public List<EventSource<?, Shop>> prepareEventSources(EventSourceContext<Shop> context) {
            return List.of();
        }
    }

    /** After a crash the ConfigMap is up to date, so nothing says that the pods are not. */
    static class LosesRestart extends Unwatched {
        LosesRestart(Billing billing) {
            super(billing);
        }

        @Override
        void deploy(Shop shop, KubernetesClient client) {
            var before = client.resource(configuration(shop)).get();
            var after = client.resource(configuration(shop)).serverSideApply();
            client.resource(server(shop)).serverSideApply();
            if (before != null && !before.getData().equals(after.getData())) {
                client.pods()
                        .inNamespace(shop.getMetadata().getNamespace())
                        .withLabel("shop", shop.getMetadata().getName())
                        .delete();
            }
        }
    }

    /** The status is written after the account is opened. */
    static class LeaksAccount extends Unwatched {
        LeaksAccount(Billing billing) {
            super(billing);
        }

        @Override
        boolean hasAccount(Shop shop) {
            return shop.getStatus() != null;
        }
    }

    /** A generated name does not collide with that of the first attempt. */
    static class DuplicatesClaim extends Unwatched {
        DuplicatesClaim(Billing billing) {
            super(billing);
        }

        @Override
        void claimVolume(Shop shop, KubernetesClient client) {
            if (shop.getStatus() == null) {
                var claim = claim(shop);
                claim.getMetadata().setName(null);
                claim.getMetadata().setGenerateName("data-");
                client.resource(claim).create();
            }
        }
    }

    /** JOSDK retries only a reconcile that throws. */
    static class SwallowsError extends Unwatched {
        SwallowsError(Billing billing) {
            super(billing);
        }

        @Override
        void claimVolume(Shop shop, KubernetesClient client) {
            try {
                super.claimVolume(shop, client);
            } catch (KubernetesClientException e) {
                LoggerFactory.getLogger(SwallowsError.class).warn("cannot claim the volume", e);
            }
        }
    }

    @Test
    void aSwallowedErrorIsFound() {
        assertFound(
                SwallowsError::new,
                "server-error patch persistentvolumeclaims a in step 1: PersistentVolumeClaim default/a");
    }

    @Test
    void aLostRestartIsFound() {
        assertFound(
                LosesRestart::new,
                "killed-after patch configmaps a in step 2: Deployment default/a: pods were not restarted");
    }

    @Test
    void aLeakedAccountIsFound() {
        assertFound(LeaksAccount::new, "killed-after patch configmaps a in step 1: the check \"no account\" fails");
    }

    @Test
    void aDuplicateChildIsFound() {
        assertFound(
                DuplicatesClaim::new, "killed-after patch configmaps a in step 1: PersistentVolumeClaim default/data-");
    }

    private static void assertFound(Function<Billing, ShopReconciler> reconciler, String finding) {
        CrashTests tests = CrashTests.of(run -> {
                    var operator = new Operator(settings -> settings.withKubernetesClient(client(run)));
                    operator.register(reconciler.apply(run.fixture(Billing.class)));
                    operator.start();
                    return operator::stop;
                })
                .fixture(FakeBilling::new)
                .setup(Path.of("k8s/crd.yaml"))
                .apply(Path.of("k8s/shop.yaml"))
                .waitFor("Shop/a status.currency=USD");
        // region java-step
        tests.step("switch to euros", run -> {
            try (var client = client(run)) {
                client.resources(Shop.class).withName("a").accept(shop -> shop.setSpec(new Shop.Spec("EUR")));
            }
        });
        // endregion
        tests.waitFor("Shop/a status.currency=EUR")
                .delete(Path.of("k8s/shop.yaml"))
                .check("no account", run -> run.fixture(FakeBilling.class).assertAccounts(0))
                .set("faults", finding.substring(0, finding.indexOf(' ')))
                .set("patience", "5s");

        String failures = assertThrows(AssertionError.class, tests::trials).getMessage();

        assertTrue(failures.contains(finding), failures);
    }

    private static KubernetesClient client(CrashTests.Run run) {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(run.kubeconfig()))
                .build();
    }
}
