package io.operatorlib.internal.queue;

import io.operatorlib.spi.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The workers that wait for a key. Each waits at its own gate, so that one key wakes one worker and not all. Not
 * thread-safe.
 */
final class WaitingWorkers {
    private final List<Waiting> waiting = new ArrayList<>();

    /** A worker that continues without being woken at this time of the monotonic clock. */
    private record Waiting(Scheduler.Gate gate, long until) {}

    void add(Scheduler.Gate gate, long until) {
        waiting.add(new Waiting(gate, until));
    }

    @SuppressWarnings("ReferenceEquality") // each worker has its own gate, whatever a Scheduler calls equal
    void remove(Scheduler.Gate gate) {
        waiting.removeIf(each -> each.gate() == gate);
    }

    /**
     * Removes and returns the worker that would wait longest. So the worker whose wait ends first keeps waiting for the
     * next delayed key.
     */
    Optional<Scheduler.Gate> wakeOne() {
        @Nullable Waiting last = null;
        for (Waiting each : waiting) {
            last = last == null || each.until() - last.until() > 0 ? each : last;
        }
        if (last == null) {
            return Optional.empty();
        }
        waiting.remove(last);
        return Optional.of(last.gate());
    }

    /** Tells whether one of them continues by this time without being woken. */
    boolean anyBy(long time) {
        return waiting.stream().anyMatch(each -> each.until() - time <= 0);
    }

    /** Removes and returns all. */
    List<Scheduler.Gate> wakeAll() {
        var all = waiting.stream().map(Waiting::gate).toList();
        waiting.clear();
        return all;
    }
}
