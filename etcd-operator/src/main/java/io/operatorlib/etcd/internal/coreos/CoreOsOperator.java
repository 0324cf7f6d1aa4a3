package io.operatorlib.etcd.internal.coreos;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.kubernetes.client.openapi.models.V1Endpoints;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.etcd.EtcdCluster;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A running CoreOS operator, detected by its leader lock: an annotation of its Endpoints object that it renews every few
 * seconds. It deletes pods of clusters that it does not know, so this operator must not act beside it.
 *
 * @param namespace where it runs. It manages the clusters of this namespace, and those elsewhere that have the annotation
 *     for a cluster-wide operator
 * @param lock the value of the annotation
 */
public record CoreOsOperator(String namespace, @Nullable String lock) {
    static final String NAME = "etcd-operator";

    static final String LOCK = "control-plane.alpha.kubernetes.io/leader";

    private static final String SCOPE = EtcdCluster.GROUP + "/scope";
    private static final String ALL_NAMESPACES = "clusterwide";

    /** It renews its lock every 2 seconds and loses it after 15. Twice that allows for clock differences and its last write. */
    private static final Duration TAKEN_AS_RUNNING = Duration.ofSeconds(30);

    public static final Selection<V1Endpoints, CoreOsOperator> LOCKS = Selection.of(V1Endpoints.class)
            .withField("metadata.name", NAME)
            .transform(CoreOsOperator.class, CoreOsOperator::of);

    private record Holder(
            @Nullable String holderIdentity, @Nullable String renewTime) {}

    private static CoreOsOperator of(V1Endpoints endpoints) {
        var meta = Objects.requireNonNull(endpoints.getMetadata());
        Map<String, String> annotations = Objects.requireNonNullElse(meta.getAnnotations(), Map.of());
        return new CoreOsOperator(Objects.requireNonNullElse(meta.getNamespace(), ""), annotations.get(LOCK));
    }

    /** Tells whether it manages this cluster. */
    public boolean concerns(Resource<?, ?> cluster) {
        return concerns(cluster.meta());
    }

    public boolean concerns(Meta cluster) {
        return namespace.equals(cluster.namespace())
                || ALL_NAMESPACES.equals(cluster.annotations().get(SCOPE));
    }

    private Optional<Holder> holder() {
        if (lock == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(new Gson().fromJson(lock, Holder.class))
                    .filter(known -> known.holderIdentity() != null
                            && !known.holderIdentity().isEmpty());
        } catch (JsonParseException _) {
            return Optional.empty();
        }
    }

    /** The time until which it counts as running; empty if its lock is not held. */
    public Optional<Instant> until() {
        return holder().map(Holder::renewTime)
                .flatMap(CoreOsOperator::time)
                .map(renewed -> renewed.plus(TAKEN_AS_RUNNING));
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** The message about it, with the way to stop it. */
    public String advice() {
        return "the CoreOS etcd operator still runs: "
                + holder().map(Holder::holderIdentity).orElse("an unknown replica")
                + " holds the lock " + namespace + "/" + NAME
                + ". It deletes members that it does not know, so this operator changes nothing while it runs. Scale its"
                + " Deployment to 0; this operator continues half a minute after it has stopped";
    }

    /** The CoreOS operator that runs and manages the observed cluster. */
    public static Optional<CoreOsOperator> beside(Observed<?, ?> seen) {
        return seen.watched(CoreOsOperator.class).stream()
                .filter(operator -> operator.concerns(seen.meta()))
                .filter(operator ->
                        operator.until().filter(seen.now()::isBefore).isPresent())
                .findFirst();
    }
}
