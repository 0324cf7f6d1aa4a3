package io.operatorlib.internal.engine.markers;

import io.operatorlib.ExternalAction;
import java.util.Optional;

/** An action that needs one of the places of its server. */
public interface ServerCall extends ExternalAction {
    /**
     * Takes a place, or puts the resource in the server's line. The resource is reconciled again when its turn has come.
     *
     * @return what the step waits for; empty if the action may begin
     */
    Optional<String> takeTurn();
}
