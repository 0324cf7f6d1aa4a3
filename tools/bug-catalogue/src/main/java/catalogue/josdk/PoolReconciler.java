package catalogue.josdk;

import catalogue.Bug;
import catalogue.Variant;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps a generated password and a number of pods for each Pool. */
@ControllerConfiguration(generationAwareEventProcessing = false)
public final class PoolReconciler implements Reconciler<PoolReconciler.Pool> {
    @Group("example.com")
    @Version("v1")
    public static class Pool extends CustomResource<Spec, Status> implements Namespaced {}

    public record Spec(int size) {}

    public record Status(List<Condition> conditions, int size) {}

    public record Condition(String type, String status, String lastTransitionTime) {}

    private final Variant variant;

    /** The pools for which this process has seen or written a password. Only bugs read it. */
    private final Set<ResourceID> provided = ConcurrentHashMap.newKeySet();

    PoolReconciler(Variant variant) {
        this.variant = variant;
    }

    @Override
    public List<EventSource<?, Pool>> prepareEventSources(EventSourceContext<Pool> context) {
        return List.of(
                Kube.watch(Secret.class, Kube::findOwners, context), Kube.watch(Pod.class, Kube::findOwners, context));
    }

    @Override
    public UpdateControl<Pool> reconcile(Pool cached, Context<Pool> context) {
        KubernetesClient client = context.getClient();
        Kube.readLive(cached, client)
                .filter(live -> !live.isMarkedForDeletion())
                .ifPresent(pool -> {
                    providePassword(pool, client);
                    if (variant.has(Bug.COUNTS_IN_STALE_CACHE)) {
                        scaleByCount(pool, context);
                    } else {
                        scaleByName(pool, client);
                    }
                    List<Condition> conditions = pool.getStatus() == null || variant.has(Bug.TIMESTAMP_LOOP)
                            ? List.of(new Condition(
                                    "Provisioned", "True", Instant.now().toString()))
                            : pool.getStatus().conditions();
                    Kube.writeStatus(pool, new Status(conditions, pool.getSpec().size()), client);
                });
        return UpdateControl.noUpdate();
    }

    private void providePassword(Pool pool, KubernetesClient client) {
        boolean known = provided.contains(ResourceID.fromResource(pool));
        if (known && variant.has(Bug.MEMORY_BY_NAME)) {
            return;
        }
        Secret secret = new SecretBuilder()
                .withMetadata(Kube.childMeta(pool, "login"))
                .addToStringData("password", UUID.randomUUID().toString())
                .build();
        if (client.resource(secret).get() == null) {
            client.resource(secret).create();
        } else if (!known && variant.has(Bug.PASSWORD_AT_RESTART)) {
            client.resource(secret).update();
        }
        provided.add(ResourceID.fromResource(pool));
    }

    private static void scaleByName(Pool pool, KubernetesClient client) {
        var surplus = new HashMap<String, Pod>();
        client.pods().inNamespace(pool.getMetadata().getNamespace()).list().getItems().stream()
                .filter(pod -> pod.hasOwnerReferenceFor(pool))
                .forEach(pod -> surplus.put(pod.getMetadata().getName(), pod));
        for (int i = 0; i < pool.getSpec().size(); i++) {
            ObjectMeta meta = Kube.childMeta(pool, String.valueOf(i));
            if (surplus.remove(meta.getName()) == null) {
                client.resource(worker(meta)).create();
            }
        }
        surplus.values().stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .forEach(pod -> client.resource(pod).delete());
    }

    private static void scaleByCount(Pool pool, Context<Pool> context) {
        List<Pod> pods = context.getSecondaryResources(Pod.class).stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .toList();
        for (int i = pods.size(); i < pool.getSpec().size(); i++) {
            ObjectMeta meta = Kube.childMeta(pool, "");
            meta.setGenerateName(meta.getName());
            meta.setName(null);
            context.getClient().resource(worker(meta)).create();
        }
        pods.stream()
                .skip(pool.getSpec().size())
                .forEach(pod -> context.getClient().resource(pod).delete());
    }

    private static Pod worker(ObjectMeta meta) {
        return new PodBuilder()
                .withMetadata(meta)
                .withNewSpec()
                .addNewContainer()
                .withName("worker")
                .withImage("registry.example.com/worker:1")
                .endContainer()
                .endSpec()
                .build();
    }
}
