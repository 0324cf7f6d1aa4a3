package io.operatorlib.etcd.model;

import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.PriorityQueue;

/** The events of the model, which run in the order of their virtual times. */
final class EventQueue {
    private record Event(long at, long order, Runnable body) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final Scheduler scheduler;
    private final Scheduler.Gate wake;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long scheduled;

    EventQueue(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.wake = scheduler.gate();
    }

    void after(Duration time, Runnable body) {
        events.add(new Event(scheduler.nanoTime() + time.toNanos(), scheduled++, body));
        wake.open();
    }

    /** Runs each event at its time, followed by an action, until the thread is interrupted. */
    void run(Runnable then) {
        try {
            while (true) {
                long ticket = wake.ticket();
                for (var due = events.peek(); due != null && due.at() <= scheduler.nanoTime(); due = events.peek()) {
                    events.poll();
                    due.body().run();
                    then.run();
                }
                var next = events.peek();
                wake.await(
                        ticket, next == null ? Duration.ofDays(1) : Duration.ofNanos(next.at() - scheduler.nanoTime()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
