package io.operatorlib.testing.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Records the operations of clients, for {@link Linearizability}. Several threads can use it.
 *
 * <p><b>Flow.</b> A client calls {@link #now} before it sends a request, and {@link #answered} or {@link #unanswered} after
 * it. It does not record an operation that certainly had no effect.
 */
public final class History {
    private final LongSupplier clock;
    private final List<Operation> operations = new ArrayList<>();

    /**
     * An empty history.
     *
     * @param clock a monotonic clock that all clients share, for example {@code System::nanoTime}
     */
    public History(LongSupplier clock) {
        this.clock = clock;
    }

    /** The time of the clock, to be recorded as the call of an operation. */
    public long now() {
        return clock.getAsLong();
    }

    /** Records an operation that was answered now. */
    public void answered(String client, String key, Action action, long called) {
        add(new Operation(client, key, action, called, now()));
    }

    /** Records an operation without an answer, or with one that does not tell whether it took effect. */
    public void unanswered(String client, String key, Action action, long called) {
        add(new Operation(client, key, action, called, Operation.NEVER));
    }

    private synchronized void add(Operation operation) {
        operations.add(operation);
    }

    /** All operations that were recorded so far. */
    public synchronized List<Operation> operations() {
        return List.copyOf(operations);
    }
}
