package io.operatorlib.internal.engine.places;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.Optional;

/**
 * How the reconciles or the polls of one controller use their places.
 *
 * @param places how many there are
 * @param overflow empty if a waiting call keeps its place
 */
public record PlaceRules(int places, Optional<Overflow> overflow) {
    /**
     * Where a call goes on that gives up its place. All controllers of an operator share the ceiling and the API server.
     *
     * @param kind that of the controller
     */
    public record Overflow(ThreadCeiling ceiling, ApiServerLoad apiServer, KindRef kind) {
        /** Tells whether a waiting call that needs the API server may give up its place. A full ceiling needs no probe. */
        public boolean admitsCallOfApiServer(ResourceKey resource) {
            return ceiling.hasRoom() && apiServer.isResponsive(new ObjectRef(kind, resource));
        }
    }
}
