package com.example.shop;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.fabric8.Fabric8;
import io.operatorlib.leader.LeaderElection;
import java.time.Duration;
import java.util.Optional;

/** The port of the JOSDK sample. It keeps {@link Shop}, the CRD's file, and the methods that build the children. */
final class ShopOperator {
    // region kind
    static final Kind<Shop.Spec, Shop.Status> SHOP = Fabric8.kind(Shop.class);

    static final Crd CRD = Crd.fromManifest(Shop.class.getResource("/crd.yaml"), SHOP);
    // endregion

    private ShopOperator() {}

    // region reconcile
    static Plan<Shop.Status> reconcile(Observed<Shop.Spec, Shop.Status> seen) {
        Shop shop = Fabric8.model(seen.resource(), Shop.class);
        String currency = shop.getSpec().currency();
        Deployment server = ShopReconciler.server(shop);
        server.getSpec().getTemplate().getMetadata().getAnnotations().put("currency", currency);

        return Plan.of(new Shop.Status(currency))
                .and(openAccount(seen))
                .apply(Fabric8.child(seen, ShopReconciler.claim(shop)))
                .apply(Fabric8.child(seen, ShopReconciler.configuration(shop)))
                .apply(Fabric8.child(seen, server));
    }
    // endregion

    // region account
    record Account(boolean open) {}

    record SetAccount(boolean open) implements ExternalAction {}

    static Plan<Shop.Status> openAccount(Observed<Shop.Spec, Shop.Status> seen) {
        Optional<Account> account = seen.externalState(Account.class).known();
        var plan = Plan.<Shop.Status>withoutStatus().waitUntil(account.isPresent(), "billing answers");
        return account.filter(Account::open).isPresent() ? plan : plan.run(new SetAccount(true));
    }

    static Plan<Shop.Status> closeAccount(Observed<Shop.Spec, Shop.Status> seen) {
        return Plan.<Shop.Status>withoutStatus().run(new SetAccount(false));
    }

    static Account readAccount(Billing billing, Observed<?, ?> seen) {
        return new Account(billing.find(seen.meta().uid()).isPresent());
    }

    /** An action can run again after a crash, so its handler checks first. */
    static void setAccount(Billing billing, SetAccount wanted, Observed<?, ?> seen) {
        Optional<Integer> account = billing.find(seen.meta().uid());
        if (!wanted.open()) {
            account.ifPresent(billing::close);
        } else if (account.isEmpty()) {
            billing.open(seen.meta().uid());
        }
    }
    // endregion

    // region operator
    static Operator operator(Billing billing) {
        var controller = Controller.of(SHOP)
                .owns(V1PersistentVolumeClaim.class)
                .owns(V1ConfigMap.class)
                .owns(V1Deployment.class)
                .polls(Account.class, Duration.ofMinutes(1), seen -> readAccount(billing, seen))
                .handles(SetAccount.class, (action, seen, _) -> setAccount(billing, action, seen))
                .cleanup("shops.example.com/finalizer", ShopOperator::closeAccount)
                .reconcile(ShopOperator::reconcile);
        var options = ControllerOptions.of(SHOP)
                .plainStatus()
                .adoptFieldsOf("shopreconciler", "fabric8", "fabric8-kubernetes-client");
        return Operator.named("shop-operator")
                .crd(CRD)
                .controller(controller)
                .options(options)
                .leaderElection(LeaderElection.lease("shop-operator"));
    }
    // endregion
}
