package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;

/** An action that may delete what its plan has left out. It then waits for the same things as the pruning of a child. */
public interface PruningAction extends ExternalAction {
    boolean prunes();
}
