package catalogue.josdk;

import catalogue.Bug;
import catalogue.Variant;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each Tenant an external account, and an entry in a shared namespace. Both need a cleanup. */
public abstract class TenantReconciler implements Reconciler<TenantReconciler.Tenant> {
    private static final Logger LOG = LoggerFactory.getLogger(TenantReconciler.class);
    private static final String SHARED = "kube-public";
    private static final String DEFAULT_CONTACT = "billing@example.com";

    @Group("example.com")
    @Version("v1")
    public static class Tenant extends CustomResource<Spec, Status> implements Namespaced {}

    public record Spec(String plan, String contactSecret) {}

    public record Status(int account, String plan) {}

    private final Variant variant;
    private final Billing billing;

    private TenantReconciler(Variant variant, Billing billing) {
        this.variant = variant;
        this.billing = billing;
    }

    static TenantReconciler of(Variant variant, Billing billing) {
        return variant.has(Bug.CLEANUP_WITHOUT_FINALIZER)
                ? new OnDeleteEvent(variant, billing)
                : new WithFinalizer(variant, billing);
    }

    @Override
    public List<EventSource<?, Tenant>> prepareEventSources(EventSourceContext<Tenant> context) {
        return List.of(Kube.watch(ConfigMap.class, TenantReconciler::findTenant, context));
    }

    @Override
    public UpdateControl<Tenant> reconcile(Tenant cached, Context<Tenant> context) {
        KubernetesClient client = context.getClient();
        Kube.readLive(cached, client)
                .filter(live -> !live.isMarkedForDeletion())
                .ifPresent(live -> provide(live, client));
        return UpdateControl.noUpdate();
    }

    private void provide(Tenant tenant, KubernetesClient client) {
        String uid = tenant.getMetadata().getUid();
        Optional<Integer> known = variant.has(Bug.ID_ONLY_IN_STATUS)
                ? Optional.ofNullable(tenant.getStatus()).map(Status::account)
                : billing.find(uid);
        int account = known.orElseGet(
                () -> billing.open(uid, readContact(tenant, client).orElse(DEFAULT_CONTACT)));
        ConfigMap entry = entry(tenant);
        if (variant.has(Bug.OWNER_IN_OTHER_NAMESPACE)) {
            entry.getMetadata().setOwnerReferences(List.of(Kube.referTo(tenant)));
        }
        ConfigMap stored = client.resource(entry).get();
        if (stored == null || !stored.getData().equals(entry.getData())) {
            client.resource(entry).forceConflicts().serverSideApply();
        }
        Kube.writeStatus(tenant, new Status(account, tenant.getSpec().plan()), client);
    }

    void remove(Tenant tenant, KubernetesClient client) {
        Optional<String> contact = readContact(tenant, client);
        if (contact.isEmpty() && variant.has(Bug.CLEANUP_NEEDS_SECRET)) {
            throw new IllegalStateException("no contact");
        }
        billing.find(tenant.getMetadata().getUid())
                .ifPresent(account -> billing.close(account, contact.orElse(DEFAULT_CONTACT)));
        try {
            client.resource(entry(tenant)).delete();
        } catch (KubernetesClientException e) {
            if (!variant.has(Bug.CLEANUP_ERROR_SWALLOWED)) {
                throw e;
            }
            LOG.warn("cannot delete the entry", e);
        }
    }

    private static Optional<String> readContact(Tenant tenant, KubernetesClient client) {
        return Kube.readSecret(tenant, tenant.getSpec().contactSecret(), client)
                .map(secret -> secret.getData().get("address"));
    }

    private static ConfigMap entry(Tenant tenant) {
        String name =
                tenant.getMetadata().getNamespace() + "." + tenant.getMetadata().getName();
        return new ConfigMapBuilder()
                .withMetadata(new ObjectMetaBuilder()
                        .withNamespace(SHARED)
                        .withName(name)
                        .build())
                .addToData("plan", tenant.getSpec().plan())
                .build();
    }

    private static Set<ResourceID> findTenant(ConfigMap entry) {
        String[] parts = entry.getMetadata().getName().split("\\.", 2);
        return SHARED.equals(entry.getMetadata().getNamespace()) && parts.length == 2
                ? Set.of(new ResourceID(parts[1], parts[0]))
                : Set.of();
    }

    /** JOSDK keeps a finalizer for a reconciler that is a {@link Cleaner}. */
    private static final class WithFinalizer extends TenantReconciler implements Reconciler<Tenant>, Cleaner<Tenant> {
        WithFinalizer(Variant variant, Billing billing) {
            super(variant, billing);
        }

        @Override
        public DeleteControl cleanup(Tenant cached, Context<Tenant> context) {
            Optional<Tenant> live = Kube.readLive(cached, context.getClient());
            live.ifPresent(tenant -> remove(tenant, context.getClient()));
            return live.isPresent() ? DeleteControl.defaultDelete() : DeleteControl.noFinalizerRemoval();
        }
    }

    /** Cleans up when an informer reports the deletion. */
    private static final class OnDeleteEvent extends TenantReconciler implements Reconciler<Tenant> {
        OnDeleteEvent(Variant variant, Billing billing) {
            super(variant, billing);
        }

        @Override
        public List<EventSource<?, Tenant>> prepareEventSources(EventSourceContext<Tenant> context) {
            context.getClient().resources(Tenant.class).inAnyNamespace().inform(new ResourceEventHandler<Tenant>() {
                @Override
                public void onAdd(Tenant tenant) {}

                @Override
                public void onUpdate(Tenant before, Tenant after) {}

                @Override
                public void onDelete(Tenant tenant, boolean finalStateUnknown) {
                    remove(tenant, context.getClient());
                }
            });
            return super.prepareEventSources(context);
        }
    }
}
