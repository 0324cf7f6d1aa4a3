package io.operatorlib.internal.engine.systems;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.queue.Shares;
import io.operatorlib.internal.queue.Shares.Share;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits how many resources of one controller write to a server at a time. A resource keeps its place until its reconcile ends, or until it
 * writes to another server, so that the writes of one plan need only one listing.
 */
public final class WriteTurns {
    private final int workers;
    private final Consumer<ResourceKey> reconcile;
    private final Shares<ResourceKey> shares = new Shares<>();

    /** @param reconcile receives each resource whose turn has come */
    public WriteTurns(int workers, Consumer<ResourceKey> reconcile) {
        this.workers = workers;
        this.reconcile = reconcile;
    }

    int workers() {
        return workers;
    }

    /** Tells whether the resource may write to the server now. Otherwise it stands in the server's line. */
    boolean enter(ResourceKey resource, Share share) {
        return shares.enter(resource, share, Shares.Rank.ROUTINE);
    }

    /** As {@link #enter}, after the resource has left its place at another server. */
    boolean moveTo(ResourceKey resource, Share share) {
        if (shares.holdsOther(resource, share)) {
            leave(resource);
        }
        return enter(resource, share);
    }

    /** Ends a resource's turn, if it has one. */
    public void leave(ResourceKey resource) {
        shares.leave(resource).ifPresent(reconcile);
    }

    void forget(ResourceKey resource) {
        shares.leaveLine(resource);
    }

    /** The resources that stand in a line, each with the name of the system. */
    public Map<ResourceKey, String> waiting() {
        return shares.waiting();
    }
}
