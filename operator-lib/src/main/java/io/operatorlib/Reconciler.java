package io.operatorlib;

/**
 * The function that you write for an operator: it gets the observed state of one resource, and returns a plan with the
 * desired state. The library carries the plan out.
 *
 * <pre>{@code
 * static Plan<SiteStatus> reconcile(Observed<SiteSpec, SiteStatus> seen) {
 *     var server = Rollout.of(seen, deployment(seen));
 *     return Plan.of(new SiteStatus(server.complete())).apply(server).condition(server.readyCondition());
 * }
 * }</pre>
 *
 * <p>You do not learn what has changed, so return the whole desired state each time. The library writes only what
 * differs.
 *
 * <p>The function must be pure: read only the argument, call no other system, and keep no state. The library may call
 * it at any time, repeatedly, and in several threads for different resources. To reach another system, declare
 * {@code polls} and {@code handles} on the {@link Controller}.
 */
@FunctionalInterface
public interface Reconciler<S, T> {
    /**
     * Returns the plan for one resource. For a mistake that only the user can correct, return a plan with a false
     * {@code Ready} condition instead of throwing.
     *
     * @return never null; an exception is a failed attempt, which is repeated with back-off
     */
    Plan<T> reconcile(Observed<S, T> seen);
}
