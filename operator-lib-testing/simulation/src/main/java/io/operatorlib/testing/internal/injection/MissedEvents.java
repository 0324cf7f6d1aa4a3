package io.operatorlib.testing.internal.injection;

import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InjectionPoint;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.BlindSpot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Runs a scenario once for each watch event that its operator can miss or see late.
 *
 * <p>An event is missed in one of four ways: it is delayed; it is dropped until its object changes again; or the
 * operator restarts, soon after the event or later, at an API server that does not know the event yet.
 *
 * <p><b>Guarantees.</b> Nothing happens that Kubernetes rules out. A delayed watch delivers later. A watch that drops an
 * event ends with code 410. Old state is returned only to requests that accept any state: lists and reads with resource
 * version {@code 0}, watches without one, and watches that continue from there.
 */
public final class MissedEvents {
    /** Events between a missed one and a restart soon after it: the operator has just begun to react. */
    private static final int SOON = 2;

    /** Events between a missed one and a later restart: the operator is busy with the next thing. */
    private static final int LATER = 20;

    private static final List<BlindSpot.Way> WAYS = List.of(BlindSpot.Way.values());

    private MissedEvents() {}

    /**
     * Misses each event in each of the four ways. Uses as many threads as there are processors.
     *
     * @param name the scenario's name in the report and in replay commands
     */
    public static FaultReport of(String name, long seed, Scenario scenario) {
        return of(name, seed, 1, scenario);
    }

    /**
     * Misses every n-th event, and each of these in one way: for scenarios that take long.
     *
     * @param name the scenario's name in the report and in replay commands
     */
    public static FaultReport sample(String name, long seed, int every, Scenario scenario) {
        return SimInternals.createRuns(name, seed, every, scenario)
                .enumerate(
                        "events", 1, faultFree -> points(faultFree, event -> List.of(WAYS.get(event % WAYS.size()))));
    }

    /**
     * Misses every n-th event, and each of these in each of the four ways.
     *
     * @param name the scenario's name in the report and in replay commands
     */
    public static FaultReport of(String name, long seed, int every, Scenario scenario) {
        return SimInternals.createRuns(name, seed, every, scenario)
                .enumerate("events", WAYS.size(), faultFree -> points(faultFree, _ -> WAYS));
    }

    /** Misses events all over the run, with at most that many faults. */
    public static FaultReport spread(String name, int most, Scenario scenario) {
        return SimInternals.createRuns(name, 1, 1, scenario)
                .enumerate("events", WAYS.size(), most, faultFree -> points(faultFree, _ -> WAYS));
    }

    private static InjectionRuns.Moments points(Sim faultFree, IntFunction<List<BlindSpot.Way>> ways) {
        var points = new ArrayList<InjectionPoint>();
        List<String> events = SimInternals.watchEvents(faultFree).untilEnd();
        int before = SimInternals.watchEvents(faultFree).before();
        int beforeDeletion = Math.min(SimInternals.stages(faultFree).eventsBeforeLastStage(), events.size());
        for (int event = before + 1; event <= events.size(); event++) {
            // the final deletion would hide what a stale restart has damaged
            int last = event <= beforeDeletion ? beforeDeletion : events.size();
            for (var way : ways.apply(event)) {
                int restart = event + (way == BlindSpot.Way.STALE_SOON ? SOON : LATER);
                points.add(new BlindSpot(event, way, way.stale() ? Math.min(restart, last) : 0));
            }
        }
        return new InjectionRuns.Moments(events, before, points);
    }
}
