package io.operatorlib.internal.declarations;

import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.CacheAccess;
import java.time.Duration;

/**
 * A reconciler that reads and writes by itself, without a plan. It is called with a key, whether the resource exists or
 * not.
 */
public interface ImperativeReconciler<S, T> extends Reconciler<S, T> {
    /** Receives the caches, before the operator starts. */
    void attach(CacheAccess lookup);

    /** Reconciles a key. An exception makes the attempt a failed one. */
    Answer run(ResourceKey key);

    @Override
    default Plan<T> reconcile(Observed<S, T> seen) {
        throw new IllegalStateException("an imperative reconciler makes no plan");
    }

    /** When the key is reconciled again. */
    sealed interface Answer {
        /** On the next event. */
        record Done() implements Answer {}

        /** After the back-off. */
        record Again() implements Answer {}

        /** After this time. */
        record Later(Duration time) implements Answer {}
    }
}
