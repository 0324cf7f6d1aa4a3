package io.operatorlib.internal.engine.attempt;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.Tracing;
import org.slf4j.Logger;

/**
 * Calls the tracing hook of a user. Where the hook throws, that is logged, and the reconcile continues without a trace.
 */
public final class SafeTrace implements Tracing.Trace {
    private static final Logger LOG = Loggers.get(SafeTrace.class);

    private Tracing.Trace trace;

    private SafeTrace(Tracing.Trace trace) {
        this.trace = trace;
    }

    public static Tracing.Trace begin(Tracing tracing, String controller, ResourceKey key) {
        if (Tracing.NONE.equals(tracing)) {
            return Tracing.Trace.NONE;
        }
        var safe = new SafeTrace(Tracing.Trace.NONE);
        safe.call(() -> safe.trace = tracing.reconcile(controller, key.namespace(), key.name()));
        return safe;
    }

    @Override
    public void part(String what) {
        call(() -> trace.part(what));
    }

    @Override
    public void end(String outcome, String problem) {
        call(() -> trace.end(outcome, problem));
    }

    private void call(Runnable hook) {
        try {
            hook.run();
        } catch (RuntimeException e) {
            trace = Tracing.Trace.NONE;
            LOG.warn("the tracing hook failed", e);
        }
    }
}
