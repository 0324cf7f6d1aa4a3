package io.operatorlib.testing;

/**
 * The earlier name of {@link MissedEvents}.
 *
 * @deprecated use {@link MissedEvents}
 */
@Deprecated(since = "0.1.0")
public final class BlindSpots {
    /**
     * In how many ways each event is missed.
     *
     * @hidden
     */
    public enum Ways {
        /** In each way. */
        EACH,
        /** In one way; the next event in the next way. */
        BY_TURNS
    }

    private BlindSpots() {}

    /** The same as {@link MissedEvents#of}. */
    public static HarmTable of(String name, long seed, Scenario scenario) {
        return of(name, seed, Ways.EACH, 1, scenario);
    }

    /** The same as {@link MissedEvents#of} or {@link MissedEvents#sample}, for every n-th event. */
    public static HarmTable of(String name, long seed, Ways ways, int every, Scenario scenario) {
        return (HarmTable)
                (ways == Ways.EACH
                        ? MissedEvents.of(name, seed, every, scenario)
                        : MissedEvents.sample(name, seed, every, scenario));
    }
}
