package com.example.beside;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The model class of an operator on JOSDK, in its second version. */
@Group("example.com")
@Version("v2")
public class Shop extends CustomResource<Shop.Spec, Shop.Status> implements Namespaced {
    private static final long serialVersionUID = 1;

    public record Spec(String currency) {}

    public record OldSpec(String money) {}

    public record Status(@Nullable String currency) {}

    /** Reports the currency of the spec. */
    public static final class ShopReconciler implements Reconciler<Shop> {
        @Override
        public UpdateControl<Shop> reconcile(Shop shop, Context<Shop> context) {
            shop.getMetadata().setManagedFields(List.of());
            shop.setStatus(new Status(shop.getSpec().currency()));
            return UpdateControl.patchStatus(shop);
        }
    }
}
