package io.operatorlib.testing.internal;

import io.operatorlib.testing.InjectionPoint;

/**
 * A watch event that the operator misses, or gets late.
 *
 * @param number the number of the event among all watch events of the operator, from 1
 * @param way how the operator misses it
 * @param restart the number of the event at which the operator restarts; 0 if it does not
 */
public record BlindSpot(int number, Way way, int restart) implements InjectionPoint {
    /** How the operator misses an event. */
    public enum Way {
        /** The event, and all later ones of its watch, arrive late; other watches are not delayed. */
        HELD,
        /** The event never arrives: the watch is silent until the object changes again, and then ends as expired. */
        SKIPPED,
        /** The operator crashes soon after the event, and restarts at an API server that does not know the event yet. */
        STALE_SOON,
        /** The operator crashes later, and restarts at an API server that does not know the event yet. */
        STALE_LATER;

        public boolean stale() {
            return this == STALE_SOON || this == STALE_LATER;
        }
    }

    @Override
    public String description() {
        return switch (way) {
            case HELD -> "watch event " + number + " arrived late";
            case SKIPPED -> "watch event " + number + " never arrived";
            case STALE_SOON, STALE_LATER ->
                "the operator restarted at watch event " + restart + " with a stale state from before event " + number;
        };
    }

    @Override
    public String toString() {
        return number + ":" + way;
    }
}
