package io.operatorlib.internal.declarations;

import io.operatorlib.Resource;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.kube.KindRef;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The Secrets that one cleanup needs.
 *
 * @param cleanup its finalizer
 * @param held false for a resource that only reads the Secrets
 */
public record SecretNeed<S, T>(
        String cleanup, Function<Resource<S, T>, Set<String>> names, Predicate<Resource<S, T>> held) {
    public static final String FINALIZER_PREFIX = "needed-by.operatorlib.io/";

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
