package io.operatorlib.internal.engine.markers;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalAction;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.DeprecatedTypes;
import java.util.Optional;

/** Carries {@link io.operatorlib.Plan#dryRun} as an action, because the kinds of step cannot become more. */
public record DryRunCreation(KubernetesObject object, boolean withinQuota) implements ExternalAction {
    /** The object that a step tries; empty for any other step. */
    public static Optional<KubernetesObject> of(Step step) {
        return step instanceof Step.Perform perform && DeprecatedTypes.actionOf(perform) instanceof DryRunCreation tried
                ? Optional.of(tried.object)
                : Optional.empty();
    }
}
