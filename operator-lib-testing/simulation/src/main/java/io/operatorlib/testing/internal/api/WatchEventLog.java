package io.operatorlib.testing.internal.api;

import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.Crashed;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The watch events that an operator gets over all its restarts, in order, and the one that it misses. */
public final class WatchEventLog {
    /** How long an event is delayed: longer than an operator's back-offs, shorter than the silence that ends a watch. */
    static final Duration DELAY = Duration.ofSeconds(45);

    /** The time in which an operator gets over a missed event: the delay, a restart, and its first observations. */
    public static final Duration RECOVERY = DELAY.multipliedBy(2);

    private final Kernel kernel;
    private final Network network;
    private final Optional<BlindSpot> missed;
    private final RepeatedEffects repeated;
    private final List<String> seen = new ArrayList<>();
    private OptionalLong oldRevision = OptionalLong.empty();
    private int before;
    private int last = Integer.MAX_VALUE;
    private boolean injected;

    /**
     * No events yet.
     *
     * @param missed the event that the operator misses, if any
     * @param repeated learns each event
     */
    public WatchEventLog(Kernel kernel, Network network, Optional<BlindSpot> missed, RepeatedEffects repeated) {
        this.repeated = repeated;
        this.kernel = kernel;
        this.network = network;
        this.missed = missed;
    }

    /** The events so far, in order. */
    public List<String> seen() {
        return List.copyOf(seen);
    }

    /** Excludes the events so far from the events that can be missed. */
    public void beginHere() {
        before = seen.size();
    }

    /** Whether the operator has missed its event by now. */
    public boolean injected() {
        return injected;
    }

    /** Excludes the events from now on from the events that can be missed. */
    public void endHere() {
        last = seen.size();
    }

    /** The events up to the last one that can be missed. */
    public List<String> untilEnd() {
        return seen.stream().limit(last).toList();
    }

    /** The number of excluded events at the beginning. */
    public int before() {
        return before;
    }

    /**
     * Counts an event that a process is about to get, and crashes the process if it is to restart here.
     *
     * @return how the operator misses the event, if it does
     */
    Optional<BlindSpot.Way> count(ProcessRun receiver, WatchEvent event) {
        seen.add(event.toString());
        repeated.heard(event);
        Optional<BlindSpot> shared = kernel.stages().reachEvent(event.type() + " " + event.object(), event.revision());
        if (missed.isEmpty()) {
            shared.filter(WatchEventLog::restarts)
                    .ifPresent(point -> restart(
                            receiver, new ApiFault.OldView(kernel.stages().staleRevision(point))));
            return shared.map(BlindSpot::way);
        }
        var point = missed.get();
        boolean here = point.number() == seen.size();
        if (here && restarts(point)) {
            oldRevision = event.revision().isPresent()
                    ? OptionalLong.of(event.revision().getAsLong() - 1)
                    : OptionalLong.empty();
        }
        if (restarts(point) && point.restart() == seen.size() && oldRevision.isPresent()) {
            restart(receiver, new ApiFault.OldView(oldRevision.getAsLong()));
        }
        if (!here || restarts(point)) {
            return Optional.empty();
        }
        injected = true;
        kernel.changed();
        return Optional.of(point.way());
    }

    private static boolean restarts(BlindSpot point) {
        return point.way() == BlindSpot.Way.STALE_SOON || point.way() == BlindSpot.Way.STALE_LATER;
    }

    private void restart(ProcessRun receiver, ApiFault old) {
        injected = true;
        kernel.changed();
        network.add(old);
        kernel.fork(kernel.driver().process, "the API server catches up", () -> {
            try {
                kernel.driver().process.scheduler().sleep(DELAY);
            } catch (InterruptedException e) {
                throw new IllegalStateException("this thread is never interrupted", e);
            }
            network.remove(old);
        });
        receiver.crash();
        throw new Crashed(receiver.name());
    }
}
