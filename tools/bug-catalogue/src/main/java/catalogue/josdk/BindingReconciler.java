package catalogue.josdk;

import catalogue.Bug;
import catalogue.Variant;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a copy of a user's Secret for each Binding, under a name that the user chooses. */
public final class BindingReconciler implements Reconciler<BindingReconciler.Binding> {
    private static final Logger LOG = LoggerFactory.getLogger(BindingReconciler.class);

    @Group("example.com")
    @Version("v1")
    public static class Binding extends CustomResource<Spec, Status> implements Namespaced {}

    public record Spec(String suffix, String source) {}

    public record Status(String phase, String suffix) {}

    private final Variant variant;

    BindingReconciler(Variant variant) {
        this.variant = variant;
    }

    @Override
    public List<EventSource<?, Binding>> prepareEventSources(EventSourceContext<Binding> context) {
        return List.of(Kube.watch(Secret.class, secret -> findBindings(secret, context), context));
    }

    private Set<ResourceID> findBindings(Secret secret, EventSourceContext<Binding> context) {
        var concerned = new HashSet<ResourceID>();
        if (!variant.has(Bug.CHILD_NOT_WATCHED)) {
            concerned.addAll(Kube.findOwners(secret));
        }
        if (!variant.has(Bug.SOURCE_NOT_WATCHED)) {
            context.getPrimaryCache()
                    .list(secret.getMetadata().getNamespace())
                    .filter(binding -> binding.getSpec()
                            .source()
                            .equals(secret.getMetadata().getName()))
                    .forEach(binding -> concerned.add(ResourceID.fromResource(binding)));
        }
        return concerned;
    }

    @Override
    public UpdateControl<Binding> reconcile(Binding cached, Context<Binding> context) {
        KubernetesClient client = context.getClient();
        Kube.readLive(cached, client)
                .filter(live -> !live.isMarkedForDeletion())
                .ifPresent(live -> report(live, bind(live, client), client));
        return UpdateControl.noUpdate();
    }

    private Status bind(Binding binding, KubernetesClient client) {
        if (!variant.has(Bug.ERROR_IS_FINAL)) {
            return copy(binding, client);
        }
        var failed = new Status("Failed", binding.getSpec().suffix());
        try {
            return failed.equals(binding.getStatus()) ? failed : copy(binding, client);
        } catch (KubernetesClientException e) {
            return failed;
        }
    }

    private Status copy(Binding binding, KubernetesClient client) {
        String suffix = binding.getSpec().suffix();
        Optional<Secret> source = Kube.readSecret(binding, binding.getSpec().source(), client);
        if (source.isEmpty()) {
            return new Status("Pending", suffix);
        }
        Secret copy = new SecretBuilder()
                .withMetadata(Kube.childMeta(binding, suffix))
                .withData(source.get().getData())
                .build();
        Secret stored = client.resource(copy).get();
        if (stored == null || !stored.getData().equals(copy.getData())) {
            client.resource(copy).forceConflicts().serverSideApply();
        }
        if (!variant.has(Bug.RENAME_ERROR_SWALLOWED)) {
            deleteOthers(binding, copy, client);
        } else if (binding.getStatus() != null && !binding.getStatus().suffix().equals(suffix)) {
            try {
                deleteOthers(binding, copy, client);
            } catch (KubernetesClientException e) {
                LOG.warn("cannot delete the former copy", e);
            }
        }
        return new Status("Ready", suffix);
    }

    private static void deleteOthers(Binding binding, Secret kept, KubernetesClient client) {
        client.secrets().inNamespace(binding.getMetadata().getNamespace()).list().getItems().stream()
                .filter(secret -> secret.hasOwnerReferenceFor(binding))
                .filter(secret -> !secret.getMetadata()
                        .getName()
                        .equals(kept.getMetadata().getName()))
                .forEach(secret -> client.resource(secret).delete());
    }

    private void report(Binding binding, Status status, KubernetesClient client) {
        try {
            Kube.writeStatus(binding, status, client);
        } catch (KubernetesClientException e) {
            if (!variant.has(Bug.STATUS_ERROR_SWALLOWED)) {
                throw e;
            }
            LOG.warn("cannot write the status", e);
        }
    }
}
