package catalogue.josdk;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.SecondaryToPrimaryMapper;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The reads, writes and watches that the three reconcilers share. */
final class Kube {
    private Kube() {}

    /** The resource as the API server has it. After a restart, the cache can show one that has been deleted. */
    static <R extends HasMetadata> Optional<R> readLive(R cached, KubernetesClient client) {
        return Optional.ofNullable(client.resource(cached).get())
                .filter(live ->
                        live.getMetadata().getUid().equals(cached.getMetadata().getUid()));
    }

    static Optional<Secret> readSecret(HasMetadata beside, String name, KubernetesClient client) {
        return Optional.ofNullable(client.secrets()
                .inNamespace(beside.getMetadata().getNamespace())
                .withName(name)
                .get());
    }

    static <T> void writeStatus(CustomResource<?, T> live, T status, KubernetesClient client) {
        if (!status.equals(live.getStatus())) {
            live.setStatus(status);
            client.resource(live).updateStatus();
        }
    }

    static ObjectMeta childMeta(HasMetadata owner, String suffix) {
        return new ObjectMetaBuilder()
                .withNamespace(owner.getMetadata().getNamespace())
                .withName(owner.getMetadata().getName() + "-" + suffix)
                .withOwnerReferences(referTo(owner))
                .build();
    }

    static OwnerReference referTo(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .build();
    }

    static Set<ResourceID> findOwners(HasMetadata child) {
        return child.getMetadata().getOwnerReferences().stream()
                .map(owner ->
                        new ResourceID(owner.getName(), child.getMetadata().getNamespace()))
                .collect(Collectors.toSet());
    }

    static <O extends HasMetadata, R extends HasMetadata> EventSource<O, R> watch(
            Class<O> type, SecondaryToPrimaryMapper<O> concerned, EventSourceContext<R> context) {
        var configuration = InformerEventSourceConfiguration.from(type, context.getPrimaryResourceClass())
                .withSecondaryToPrimaryMapper(concerned);
        return new InformerEventSource<>(configuration.build(), context);
    }
}
