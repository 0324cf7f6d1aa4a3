package com.example.shop;

import static com.example.shop.ShopOperator.SHOP;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.fabric8.Fabric8;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the page on migration tells a reader to add to the port's plan. No pod of this cluster ever becomes ready. */
class ShopPlanTest {
    private static final String SECRET = "/api/v1/namespaces/default/secrets/a-tax";
    private static final Duration SOON = Duration.ofMinutes(1);

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void aChildIsPrunedWhileTheServerCannotRollOut() {
        start(seen -> {
            var plan = ShopOperator.reconcile(seen);
            var tax = new V1Secret().metadata(seen.childMeta("tax"));
            return (seen.spec().currency().equals("USD") ? plan.apply(tax) : plan).prune();
        });
        sim.eventually(SOON, "the child exists", () -> cluster.get(SECRET).isPresent());

        cluster.edit(SHOP, "a", _ -> new Shop.Spec("EUR"));
        sim.eventually(SOON, "the child is gone", () -> cluster.get(SECRET).isEmpty());
    }

    @Test
    void aPlanPatchesItsOwnResource() {
        start(seen -> {
            Shop shop = Fabric8.model(seen.resource(), Shop.class);
            return ShopOperator.reconcile(seen).patch(Fabric8.object(shop), Map.of("spec", Map.of("currency", "EUR")));
        });

        sim.eventually(
                SOON,
                "the patched spec is reconciled",
                () -> new Shop.Status("EUR")
                        .equals(cluster.get(SHOP, "a").orElseThrow().status()));
    }

    private void start(Reconciler<Shop.Spec, Shop.Status> reconciler) {
        cluster.serve(SHOP);
        cluster.create(SHOP, "a", new Shop.Spec("USD"));
        cluster.operator(ports -> portWith(reconciler).start(ports.environment()));
    }

    /** The port with a longer plan, and without a billing system. */
    static Operator portWith(Reconciler<Shop.Spec, Shop.Status> reconciler) {
        var controller = Controller.of(SHOP)
                .owns(V1PersistentVolumeClaim.class)
                .owns(V1ConfigMap.class)
                .owns(V1Deployment.class)
                .owns(V1Secret.class)
                .owns(V1StatefulSet.class)
                .polls(ShopOperator.Account.class, SOON, _ -> new ShopOperator.Account(true))
                .cleanup("shops.example.com/finalizer", _ -> Plan.withoutStatus())
                .reconcile(reconciler);
        var options = ControllerOptions.of(SHOP)
                .plainStatus()
                .plansMay(SHOP, "patch")
                .adoptFieldsOf("shopreconciler", "fabric8");
        return Operator.named("shop-operator").controller(controller).options(options);
    }
}
