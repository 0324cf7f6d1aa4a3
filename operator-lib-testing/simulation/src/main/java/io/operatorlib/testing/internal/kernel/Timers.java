package io.operatorlib.testing.internal.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/** The timeouts of waiting actors, in the order of their deadlines. */
final class Timers {
    private record Timer(long at, long order, Actor actor, long waitNumber) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }

        boolean wanted() {
            return actor.state == Actor.State.WAITING && actor.wait == waitNumber;
        }
    }

    private final PriorityQueue<Timer> queue = new PriorityQueue<>();
    private long made;
    private long time;

    /** Adds a timeout for the current wait of an actor. */
    void add(long at, Actor actor) {
        queue.add(new Timer(at, made++, actor, actor.wait));
    }

    /** The actors with the next deadline, which is then {@link #time()}; empty if there is no timeout. */
    List<Actor> next() {
        var due = new ArrayList<Actor>();
        for (var timer = queue.peek(); timer != null; timer = queue.peek()) {
            if (timer.wanted()) {
                if (!due.isEmpty() && timer.at() > time) {
                    break;
                }
                time = timer.at();
                due.add(timer.actor());
            }
            queue.poll();
        }
        return due;
    }

    /** The virtual time of the last deadline that was reached, in nanoseconds. */
    long time() {
        return time;
    }
}
