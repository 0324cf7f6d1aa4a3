package io.operatorlib.internal.engine.systems;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.queue.Shares;
import io.operatorlib.internal.queue.Shares.Share;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Limits how many resources of one controller write to a server at a time.
 *
 * <p><b>Flow.</b> A resource has a place or stands in a line at each system apart, so the independent parts of its plan do not cost each
 * other their turns. It keeps a place that it has used until its reconcile ends, or until it writes to another system. So the writes of one
 * plan need only one listing.
 */
public final class WriteTurns {

    private final int workers;
    private final Consumer<ResourceKey> reconcile;
    private final Shares<Turn> shares = new Shares<>();
    private final Set<String> systems = ConcurrentHashMap.newKeySet();
    private final Map<ResourceKey, Turn> inUse = new ConcurrentHashMap<>();

    private record Turn(ResourceKey resource, String system) {}

    /** @param reconcile receives each resource whose turn has come */
    public WriteTurns(int workers, Consumer<ResourceKey> reconcile) {
        this.workers = workers;
        this.reconcile = reconcile;
    }

    int workers() {
        return workers;
    }

    /** Tells whether the resource may write to the server now. Otherwise it stands in the server's line. */
    boolean enterForStep(ResourceKey resource, Share share) {
        systems.add(share.system());
        var turn = new Turn(resource, share.system());
        if (shares.holdsOther(turn, share)) {
            leave(turn); // the resource has moved to another server
        }
        if (!shares.enter(turn, share, Shares.Rank.ROUTINE)) {
            return false;
        }
        Turn before = inUse.put(resource, turn);
        if (before != null && !before.equals(turn)) {
            leave(before);
        }
        return true;
    }

    /** Tells whether the running reconcile of a resource has a place at a server. */
    public boolean hasTurn(ResourceKey resource) {
        return inUse.containsKey(resource);
    }

    /** Ends all turns of a resource. It stays in its lines. */
    public void leave(ResourceKey resource) {
        inUse.remove(resource);
        systems.forEach(system -> leave(new Turn(resource, system)));
    }

    private void leave(Turn turn) {
        shares.leave(turn).map(Turn::resource).ifPresent(reconcile);
    }

    void forget(ResourceKey resource) {
        systems.forEach(system -> shares.leaveLine(new Turn(resource, system)));
    }

    /** One line of text for each write that waits for a place at its server. */
    public Stream<String> describeLines() {
        return shares.waiting().entrySet().stream()
                .map(each -> each.getKey().resource() + ": a write waits for its turn at " + each.getValue());
    }
}
