package com.example.shop;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;

/** Gives each shop an account, a volume and a server. Each part can be repeated after a crash. */
public class ShopReconciler implements Reconciler<Shop>, Cleaner<Shop> {
    private final Billing billing;

    public ShopReconciler(Billing billing) {
        this.billing = billing;
    }

    @Override
    public List<EventSource<?, Shop>> prepareEventSources(EventSourceContext<Shop> context) {
        return List.of(watch(ConfigMap.class, context), watch(Deployment.class, context));
    }

    private static <T extends HasMetadata> EventSource<T, Shop> watch(Class<T> kind, EventSourceContext<Shop> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(kind, Shop.class).build(), context);
    }

    @Override
    public UpdateControl<Shop> reconcile(Shop shop, Context<Shop> context) {
        // after a restart, the cache can show a shop that has been deleted
        Shop live = context.getClient().resource(shop).get();
        if (live == null
                || !live.getMetadata().getUid().equals(shop.getMetadata().getUid())) {
            return UpdateControl.noUpdate();
        }
        if (!hasAccount(shop)) {
            billing.open(shop.getMetadata().getUid());
        }
        claimVolume(shop, context.getClient());
        deploy(shop, context.getClient());
        Shop patch = nameAfter(shop, new Shop());
        patch.setStatus(new Shop.Status(shop.getSpec().currency()));
        return UpdateControl.patchStatus(patch);
    }

    @Override
    public DeleteControl cleanup(Shop shop, Context<Shop> context) {
        billing.find(shop.getMetadata().getUid()).ifPresent(billing::close);
        return DeleteControl.defaultDelete();
    }

    boolean hasAccount(Shop shop) {
        return billing.find(shop.getMetadata().getUid()).isPresent();
    }

    void claimVolume(Shop shop, KubernetesClient client) {
        client.resource(claim(shop)).serverSideApply();
    }

    /** The pod template names the configuration, so Kubernetes restarts the server when that changes. */
    void deploy(Shop shop, KubernetesClient client) {
        client.resource(configuration(shop)).serverSideApply();
        Deployment server = server(shop);
        server.getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .put("currency", shop.getSpec().currency());
        client.resource(server).serverSideApply();
    }

    static ConfigMap configuration(Shop shop) {
        return childOf(
                shop,
                new ConfigMapBuilder()
                        .addToData("CURRENCY", shop.getSpec().currency())
                        .build());
    }

    static PersistentVolumeClaim claim(Shop shop) {
        String yaml = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
        return childOf(shop, Serialization.unmarshal(yaml, PersistentVolumeClaim.class));
    }

    static Deployment server(Shop shop) {
        String yaml = """
                spec:
                  selector: {matchLabels: {shop: "%1$s"}}
                  template:
                    metadata: {labels: {shop: "%1$s"}}
                    spec:
                      containers:
                        - {name: shop, image: "registry.example.com/shop:1", envFrom: [{configMapRef: {name: "%1$s"}}]}
                """.formatted(shop.getMetadata().getName());
        return childOf(shop, Serialization.unmarshal(yaml, Deployment.class));
    }

    private static <T extends HasMetadata> T childOf(Shop shop, T child) {
        nameAfter(shop, child).addOwnerReference(shop);
        return child;
    }

    private static <T extends HasMetadata> T nameAfter(Shop shop, T object) {
        object.setMetadata(new ObjectMetaBuilder()
                .withNamespace(shop.getMetadata().getNamespace())
                .withName(shop.getMetadata().getName())
                .build());
        return object;
    }
}
