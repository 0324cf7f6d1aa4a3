package io.operatorlib.internal.engine.observe;

import io.operatorlib.Controller;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Remembered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The Secrets that the cleanups of a controller need. It is stored as the function of one reference, because a controller cannot grow. */
public record SecretNeeds<S, T>(List<Need<S, T>> all) implements Function<Resource<S, T>, Set<ResourceKey>> {
    public static final String FINALIZER_PREFIX = "needed-by.operatorlib.io/";

    /**
     * The Secrets of one cleanup.
     *
     * @param cleanup its finalizer
     * @param held false for a resource that only reads the Secrets
     */
    public record Need<S, T>(
            String cleanup, Function<Resource<S, T>, Set<String>> names, Predicate<Resource<S, T>> held) {
        /** The Secrets that have to stay for a resource. */
        public Set<String> findHeld(Resource<S, T> resource) {
            boolean cleanedUp =
                    resource.meta().deleting() && !resource.meta().finalizers().contains(cleanup);
            return cleanedUp || !held.test(resource) ? Set.of() : names.apply(resource);
        }

        /** The finalizer on the Secrets. It is stored, so it must be the same in every release. */
        public String finalizer(KindRef kind) {
            return FINALIZER_PREFIX + Remembered.hashed(kind.plural(), kind.group() + " " + cleanup);
        }
    }

    public static <S, T> SecretNeeds<S, T> of(Controller<S, T> controller) {
        return controller.watched().stream()
                .flatMap(watched -> unpack(watched).stream())
                .findFirst()
                .orElse(new SecretNeeds<>(List.of()));
    }

    private static <S, T, V> Optional<SecretNeeds<S, T>> unpack(Controller.Watched<S, T, ?, V> watched) {
        return watched.relation() instanceof Controller.Relation.Concerns<S, T, V> concerns
                        && concerns.test() instanceof NamedObjects.Names<S, T, V> names
                        && names.keys() instanceof SecretNeeds<S, T> needs
                ? Optional.of(needs)
                : Optional.empty();
    }

    public static <S, T> Controller<S, T> add(Controller<S, T> controller, Need<S, T> need) {
        var needs = new ArrayList<>(of(controller).all());
        if (!controller.kind().namespaced()) {
            throw new IllegalArgumentException(controller.kind().kind()
                    + " has no namespace for Secrets: give the credentials to the operator itself");
        }
        if (needs.stream().anyMatch(other -> other.cleanup().equals(need.cleanup()))) {
            throw new IllegalArgumentException(
                    "the cleanup " + need.cleanup() + " has its Secrets already: name them all in one call");
        }
        needs.add(need);
        var others = new ArrayList<>(controller.watched());
        others.removeIf(watched -> unpack(watched).isPresent());
        return DeprecatedTypes.withWatched(controller, others)
                .references(NeededSecret.SELECTION, new SecretNeeds<>(List.copyOf(needs)));
    }

    /** The finalizers that a controller puts on Secrets. */
    public static List<String> listFinalizers(Controller<?, ?> controller) {
        return of(controller).all().stream()
                .map(need -> need.finalizer(KindRef.of(controller.kind())))
                .toList();
    }

    @Override
    public Set<ResourceKey> apply(Resource<S, T> resource) {
        return all.stream()
                .flatMap(need -> need.names().apply(resource).stream())
                .map(name -> new ResourceKey(resource.meta().namespace(), name))
                .collect(Collectors.toSet());
    }
}
