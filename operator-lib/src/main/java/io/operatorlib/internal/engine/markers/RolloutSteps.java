package io.operatorlib.internal.engine.markers;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalAction;
import io.operatorlib.Step;
import java.util.List;

/**
 * The steps of a {@link io.operatorlib.Rollout}, and how far it has come.
 *
 * @param workload has the kind, the namespace, the name and the spec
 * @param steps none for a Job that has succeeded and is gone
 * @param complete whether the step is done
 * @param progress a message for people
 * @param awaited whether all later steps wait until the rollout is complete
 */
public record RolloutSteps(
        KubernetesObject workload, List<Step> steps, boolean complete, String progress, boolean awaited, Facts facts)
        implements ExternalAction {}
