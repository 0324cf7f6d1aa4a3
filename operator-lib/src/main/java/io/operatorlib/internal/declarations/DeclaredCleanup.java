package io.operatorlib.internal.declarations;

import com.google.common.collect.Lists;
import io.operatorlib.Observed;
import io.operatorlib.Reconciler;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A finalizer, the resources that need it, and the function that plans their cleanup.
 *
 * @param conditional whether the author has chosen the resources that need it
 * @param last whether it destroys data that other cleanups may need
 */
public record DeclaredCleanup<S, T>(
        String finalizer,
        Predicate<Observed<S, T>> needed,
        Reconciler<S, T> function,
        boolean conditional,
        boolean last) {

    /** Ordinary cleanups run in the order of their declaration, and then those of external systems in the opposite order. */
    static <S, T> List<DeclaredCleanup<S, T>> sort(List<DeclaredCleanup<S, T>> declared) {
        return Stream.concat(
                        declared.stream().filter(cleanup -> !cleanup.last),
                        Lists.reverse(declared).stream().filter(cleanup -> cleanup.last))
                .toList();
    }
}
