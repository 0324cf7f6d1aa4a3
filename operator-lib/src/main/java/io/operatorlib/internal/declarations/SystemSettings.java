package io.operatorlib.internal.declarations;

import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Resource;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.immutables.value.Value;

/** What an {@link io.operatorlib.external.ExternalSystem} declares. */
@Value.Immutable
@Value.Style(jdkOnly = true)
public interface SystemSettings<S, T> {
    /** A kind, and the calls for it. */
    record KindWithClient<D>(ExternalKind<D> kind, ExternalClient<D> client) {}

    @Value.Parameter
    Kind<S, T> resources();

    /** Also the finalizer. */
    @Value.Parameter
    String name();

    /** Gives the owner key for the name of the cluster and a resource. */
    @Value.Parameter
    BiFunction<String, Meta, String> owner();

    /** False if the author has declared that the owner keys are unique without it. */
    @Value.Parameter
    boolean needsClusterName();

    List<KindWithClient<?>> kinds();

    Optional<Function<Resource<S, T>, String>> credentials();

    Optional<Function<Resource<S, T>, String>> server();

    Optional<Host<S, T>> host();

    /** What the author has stated about the deletion of a resource. */
    Optional<Predicate<Resource<S, T>>> keptIf();

    /** Selects the resources whose objects stay. */
    default Predicate<Resource<S, T>> kept() {
        return keptIf().orElse(_ -> false);
    }

    @Value.Default
    default Duration interval() {
        return Duration.ofMinutes(1);
    }

    @Value.Default
    default Duration deadline() {
        return DeclaredHandler.DEADLINE;
    }

    @Value.Default
    default Duration listingDelay() {
        return Duration.ZERO;
    }

    /** The least time from the start of one call to that of the next. */
    @Value.Default
    default Duration gap() {
        return Duration.ZERO;
    }
}
