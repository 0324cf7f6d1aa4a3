package io.operatorlib.internal.engine.plan;

import io.operatorlib.Observed;
import io.operatorlib.Reconciler;
import java.util.function.Predicate;

/**
 * A finalizer, the resources that need it, and the function that plans their cleanup.
 *
 * @param last whether it destroys data that other cleanups may need
 */
public record DeclaredCleanup<S, T>(
        String finalizer, Predicate<Observed<S, T>> needed, Reconciler<S, T> function, boolean last) {}
