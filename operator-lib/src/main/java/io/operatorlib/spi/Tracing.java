package io.operatorlib.spi;

/**
 * The hook for distributed tracing of reconciles. The reconciling thread calls it, so that calls of that thread can be
 * attributed. Implementations return soon.
 */
@FunctionalInterface
public interface Tracing {
    /** No tracing. */
    Tracing NONE = (_, _, _) -> Trace.NONE;

    /** Starts the trace of one reconcile of a resource. */
    Trace reconcile(String controller, String namespace, String name);

    /** One reconcile, from its beginning to its end. */
    interface Trace {
        /** A trace that records nothing. */
        Trace NONE = new Trace() {
            @Override
            public void part(String what) {}

            @Override
            public void end(String outcome, String problem) {}
        };

        /** Starts the next part, an observation or a step of the plan, and ends the previous one. */
        void part(String what);

        /**
         * Ends the trace.
         *
         * @param outcome the outcome, in one word
         * @param problem why the reconcile failed; empty if it did not
         */
        void end(String outcome, String problem);
    }
}
