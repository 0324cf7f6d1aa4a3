package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.DeprecatedTypes;
import java.util.Optional;

/** Carries {@link io.operatorlib.Plan#release} as an action, because the kinds of step cannot become more. */
public record FinalizerRelease(String finalizer) implements ExternalAction {
    /** The finalizer that a step releases; empty for any other step. */
    public static Optional<String> of(Step step) {
        return step instanceof Step.Perform perform
                        && DeprecatedTypes.actionOf(perform) instanceof FinalizerRelease release
                ? Optional.of(release.finalizer)
                : Optional.empty();
    }
}
