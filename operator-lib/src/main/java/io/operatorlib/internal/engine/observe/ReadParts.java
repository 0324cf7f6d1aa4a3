package io.operatorlib.internal.engine.observe;

import io.operatorlib.ObjectKind;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.HashSet;
import java.util.Set;

/**
 * Records which parts of one observation a reconciler reads, of those that its own writes can change. Thread-safe, because a
 * reconciler may use parallel streams.
 */
public final class ReadParts {
    private final Set<KindRef> kinds = new HashSet<>();
    private boolean anyKind;
    private boolean changing;

    /** Forgets the reads of the engine, before the reconciler begins. */
    public synchronized void clear() {
        kinds.clear();
        anyKind = false;
        changing = false;
    }

    /** Records a read of what differs after each plan: the status, the last outcome, the time or the random number. */
    public synchronized void readChanging() {
        changing = true;
    }

    /** Records a read of objects by their class. Any kind can be seen as a class that is no built-in model. */
    public synchronized void read(Class<?> type) {
        BuiltInKinds.find(type).ifPresentOrElse(kinds::add, () -> anyKind = true);
    }

    public synchronized void read(ObjectKind<?> kind) {
        kinds.add(KindRef.of(kind));
    }

    public synchronized boolean changing() {
        return changing;
    }

    /** Tells whether objects of a kind may have been read. */
    public synchronized boolean include(KindRef kind) {
        return anyKind || kinds.contains(kind);
    }
}
