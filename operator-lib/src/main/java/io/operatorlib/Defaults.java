package io.operatorlib;

/**
 * The rules by which the library treats an operator, named after the release that introduced them. A new operator selects the latest:
 *
 * <pre>{@code
 * Operator.named("wiki-operator").defaults(Defaults.V0_6)
 * }</pre>
 *
 * <p>An upgrade of the library never changes the rules that you have selected. A release with better rules adds a constant, and you
 * select it when you are ready.
 *
 * <p>An operator that was written for 0.2.0 needs the environment variable {@code OPERATOR_LIB_COMPATIBILITY=0.2.0}, because
 * {@link #V0_2} differs from that release in some cases. The manual's upgrade page has the steps.
 */
public enum Defaults {
    /** The rules of an operator that does not call {@link Operator#defaults}. They infer a cleanup from the form of a plan. */
    V0_2,

    /**
     * The library does what a {@link Plan} states, and infers nothing.
     *
     * <ul>
     *   <li>Only a {@linkplain Controller#cleanup cleanup} is called for a deleted resource.
     *   <li>The step of a {@link Rollout} or a Job is done when the workload is complete.
     *   <li>{@link Plan#prune()} also forgets that a Job has run, and deletes no custom resource.
     *   <li>A resource that was exported and applied again does not use what the original has {@linkplain Plan#remember remembered}.
     *   <li>A generated Secret is {@linkplain GeneratedSecret#synced synced}, and must live as long as the volumes that need it.
     *   <li>A {@linkplain GeneratedSecret#retained retained} Secret with the metadata of a child belongs to one resource at a time.
     *   <li>A generated CRD without a {@linkplain io.operatorlib.crd.Crd#revision revision} has the revision 1.
     * </ul>
     */
    V0_3,

    /**
     * As {@link #V0_3}, with these differences. The variable {@code OPERATOR_LIB_COMPATIBILITY} changes no rule.
     *
     * <ul>
     *   <li>{@link Plan#apply(Rollout)} is done once the workload has been complete with this spec, even if a pod fails later.
     *   <li>A cleanup counts only Jobs and actions that began after the deletion. Its Jobs, actions and deletes wait for all earlier Jobs.
     *   <li>A failed Job is replaced when its spec changes.
     *   <li>A plan with two different rollouts of one workload is refused.
     *   <li>A generated Secret must live as long as each claim that its pods mount, also one that a user has supplied.
     *   <li>A failed {@linkplain Controller#polls poll} is retried with backoff. Without its answer, {@code Reconciled} does not turn true.
     *   <li>A new hub may lack a field of a computed status. Its promotion also waits for unwatched resources that do not convert.
     *   <li>{@link Operator#run} throws after a dry run that is incomplete.
     * </ul>
     */
    V0_4,

    /**
     * As {@link #V0_4}, with these differences. Release 0.5.0 added no rules.
     *
     * <ul>
     *   <li>A slow reconcile or poll lets the next one begin, unless the controller states its {@linkplain Controller#workers(int) workers} or
     *       its {@linkplain Controller#concurrentPolls polls}. A plan runs up to the step of an external system that is busy or down.
     *   <li>Calls that ignore their interrupt make the operator unhealthy only after five minutes.
     *   <li>A rolling upgrade or a drain fails no call of a webhook. The generated pod sleeps before it stops, and the Service of
     *       conversions leads to pods that are not ready only while a replica needs that to start.
     *   <li>Admission webhooks apply from the installation on, unless you call {@link Installation#withOpenAdmission}.
     *   <li>Each external kind must say whether it {@linkplain io.operatorlib.external.ExternalKind#holdsData holds data}, and a system with data
     *       whether a deleted resource {@linkplain io.operatorlib.external.ExternalSystem#keptIf keeps its objects}.
     *   <li>A deleted CRD is created again after 30 seconds also under a leader election, and not at once.
     * </ul>
     */
    V0_6
}
