package io.operatorlib.internal.engine.polls;

import io.operatorlib.EventSource;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the event sources of an engine, each in its own thread, and restarts those that end.
 *
 * <p><b>Limits.</b> {@link #stop} interrupts the threads but does not wait for them. A source cannot write, so one that
 * ignores the interrupt must not delay the release of the Lease.
 */
public final class EventSources {
    private static final Logger LOG = Loggers.get(EventSources.class);

    /** A broken connection is opened again soon; a broker that is down gets one attempt a minute. */
    private static final Backoff RESTART = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Scheduler scheduler;
    private final List<Scheduler.Task> tasks = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;

    public EventSources(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    public void start(String plural, EventSource source, Consumer<ResourceKey> trigger) {
        Scheduler.Task task = scheduler.fork("events-" + plural, () -> run(plural, source, trigger));
        tasks.add(task);
        if (stopped) {
            task.interrupt();
        }
    }

    public void stop() {
        stopped = true;
        tasks.forEach(Scheduler.Task::interrupt);
    }

    private void run(String plural, EventSource source, Consumer<ResourceKey> trigger) {
        long failures = 0;
        while (!stopped) {
            long began = scheduler.nanoTime();
            Exception failure = null;
            try {
                source.run(trigger);
            } catch (Exception e) {
                failure = e;
            }
            // clients report an interrupt in many ways, so only the flag counts
            if (!stopped) {
                failures = scheduler.nanoTime() - began > RESTART.cap().toNanos() ? 1 : failures + 1;
                awaitRestart(plural, failure, RESTART.delay(failures));
            }
        }
    }

    private void awaitRestart(String plural, @Nullable Exception failure, Duration delay) {
        if (failure != null) {
            scheduler.caught("an event source of " + plural, failure);
        }
        LOG.warn("an event source has ended and will be restarted kind={} in={}", plural, delay, failure);
        long end = scheduler.nanoTime() + delay.toNanos();
        for (long left = delay.toNanos(); left > 0 && !stopped; left = end - scheduler.nanoTime()) {
            try {
                scheduler.sleep(Duration.ofNanos(left));
            } catch (InterruptedException _) {
                LOG.debug("the thread of an event source was interrupted kind={} stopped={}", plural, stopped);
            }
        }
    }
}
