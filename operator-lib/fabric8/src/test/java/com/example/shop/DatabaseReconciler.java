package com.example.shop;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;

/** The JOSDK sample with a StatefulSet as a dependent resource. Only a shop in dollars has the variable {@code SALES_TAX}. */
@Workflow(dependents = @Dependent(type = DatabaseReconciler.Database.class))
@ControllerConfiguration(name = "shopreconciler")
public final class DatabaseReconciler extends ShopReconciler {
    DatabaseReconciler(Billing billing) {
        super(billing);
    }

    /** JOSDK creates it by reflection. */
    public static final class Database extends CRUDKubernetesDependentResource<StatefulSet, Shop> {
        @Override
        protected StatefulSet desired(Shop shop, Context<Shop> context) {
            return database(shop);
        }
    }

    static StatefulSet database(Shop shop) {
        String env = shop.getSpec().currency().equals("USD") ? "{name: SALES_TAX, value: added}" : "";
        String yaml = """
                metadata: {namespace: default, name: "%s"}
                spec:
                  serviceName: database
                  selector: {matchLabels: {app: database}}
                  template:
                    metadata: {labels: {app: database}}
                    spec:
                      containers:
                        - {name: database, image: "database:1", resources: {limits: {memory: 1.5Gi}}, env: [%s]}
                """.formatted(shop.getMetadata().getName(), env);
        return Serialization.unmarshal(yaml, StatefulSet.class);
    }
}
