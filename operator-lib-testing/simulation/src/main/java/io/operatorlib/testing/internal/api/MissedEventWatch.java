package io.operatorlib.testing.internal.api;

import io.operatorlib.spi.ApiWatch;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.kernel.Kernel;
import io.operatorlib.testing.internal.kernel.ProcessRun;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** A watch of the operator that counts its events, and delays or drops the one that the operator is to miss. */
final class MissedEventWatch extends ForwardingWatch {
    /** The last line of a watch whose position is not in the server's history any more. */
    static final Line EXPIRED = new Line("{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"apiVersion\":\"v1\","
            + "\"metadata\":{},\"status\":\"Failure\",\"message\":\"too old resource version: injected by the"
            + " simulation\",\"reason\":\"Expired\",\"code\":410}}");

    /** Begins the log line of an event that the operator does not get yet. */
    static final String HELD_BACK = "event delayed: ";

    /** Begins the log line of a delayed event that the operator gets now. */
    static final String DELIVERED = "event delivered late: ";

    /** Begins the log line of a delayed event that the operator never gets. */
    static final String DROPPED = "event dropped: ";

    private final Kernel kernel;
    private final ProcessRun process;
    private final WatchEventLog events;
    private final Deque<Next> ready = new ArrayDeque<>();
    private boolean expired;

    MissedEventWatch(Kernel kernel, ProcessRun process, WatchEventLog events, ApiWatch watch) {
        super(watch);
        this.kernel = kernel;
        this.process = process;
        this.events = events;
    }

    @Override
    public Next next(Duration atMost) throws InterruptedException {
        if (!ready.isEmpty()) {
            return ready.remove();
        }
        if (expired) {
            return new Ended();
        }
        var next = watch.next(atMost);
        if (!(next instanceof Line line)) {
            return next;
        }
        Optional<WatchEvent> event = WatchEvent.of(line);
        if (event.isPresent()) {
            var way = events.count(process, event.get());
            if (way.isPresent()) {
                kernel.noteFault(HELD_BACK + event.get());
                return way.get() == BlindSpot.Way.HELD ? delayed(line, event.get()) : dropped(line, event.get());
            }
        }
        return line;
    }

    private Next delayed(Line line, WatchEvent event) throws InterruptedException {
        process.scheduler().sleep(WatchEventLog.DELAY);
        kernel.log(DELIVERED + event, 0);
        return line;
    }

    private Next dropped(Line line, WatchEvent event) throws InterruptedException {
        long until = process.scheduler().nanoTime() + WatchEventLog.DELAY.toNanos();
        ready.add(line);
        while (process.scheduler().nanoTime() < until) {
            switch (watch.next(Duration.ofNanos(until - process.scheduler().nanoTime()))) {
                case Line later -> {
                    ready.add(later);
                    if (WatchEvent.of(later)
                            .filter(other -> other.object().equals(event.object()))
                            .isPresent()) {
                        kernel.noteFault(DROPPED + event);
                        ready.clear();
                        expired = true;
                        watch.close();
                        return EXPIRED;
                    }
                }
                case Ended ended -> {
                    ready.add(ended);
                    return ready.remove();
                }
                case Idle _ -> {}
            }
        }
        return ready.remove();
    }
}
