package io.operatorlib.testing.internal.injection;

import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InjectionPoint;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.CrashPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a scenario once for each point at which its operator can crash or lose a reply: before each of its effects, after
 * it, and without a reply to it. An effect is a write to the API server or a call that changes an external system. Every
 * second crash is followed by a delay before the restart.
 *
 * <p>Tests of an operator call {@code Chaos.crashPoints}, which also compares the final states. This class runs a scripted
 * {@link Scenario}:
 *
 * <pre>{@code
 * FaultReport report = CrashPoints.of("greeting", 1, scenario).orThrow();
 * }</pre>
 */
public final class CrashPoints {
    /** The delay of a restart: longer than the back-offs and timeouts that are expected to end in it. */
    private static final Duration DELAY = Duration.ofSeconds(45);

    /**
     * The system property that injects two faults in a run: one at an effect, and one at each of that many effects after it.
     * Before later effects the operator has repaired the first one.
     */
    static final String PAIRS = "operatorlib.sim.pairs";

    private CrashPoints() {}

    /**
     * Injects a fault at each effect, in each of the three ways. Uses as many threads as there are processors.
     *
     * @param name the scenario's name in the report and in replay commands
     */
    public static FaultReport of(String name, long seed, Scenario scenario) {
        return of(name, seed, 1, scenario);
    }

    /**
     * Injects faults at every n-th effect only, for scenarios that take long. {@code -Doperatorlib.sim.every=1} overrides it.
     *
     * @param name the scenario's name in the report and in replay commands
     */
    public static FaultReport of(String name, long seed, int every, Scenario scenario) {
        int pairs = Integer.getInteger(PAIRS, 0);
        return pairs > 0
                ? pairsOf(name, seed, every, pairs, scenario)
                : SimInternals.createRuns(name, seed, every, scenario)
                        .enumerate("effects", CrashPoint.Moment.values().length, CrashPoints::points);
    }

    /**
     * Injects one fault at every n-th effect, and takes the three ways in turn: a third of the runs of {@link #of(String, long,
     * int, Scenario)}, at the same effects. With {@code -Doperatorlib.sim.every} it uses all three ways.
     *
     * @param name the scenario's name in the report and in replay commands
     */
    public static FaultReport sample(String name, long seed, int every, Scenario scenario) {
        if (InjectionRuns.isSelectedByProperty() || Integer.getInteger(PAIRS, 0) > 0) {
            return of(name, seed, every, scenario);
        }
        return SimInternals.createRuns(name, seed, every, scenario)
                .enumerate("effects", CrashPoint.Moment.values().length, faultFree -> oneWayEach(faultFree, every));
    }

    /** Begins with the second way, because a crash before the first effect leaves nothing half done. */
    private static InjectionRuns.Moments oneWayEach(Sim faultFree, int every) {
        var all = points(faultFree);
        int ways = CrashPoint.Moment.values().length;
        var chosen = new ArrayList<InjectionPoint>();
        for (int effect = 0, turn = 1; effect * ways < all.points().size(); effect += every, turn++) {
            chosen.add(all.points().get(effect * ways + turn % ways));
        }
        return new InjectionRuns.Moments(all.all(), all.before(), chosen);
    }

    /** Injects faults at every n-th effect, each together with a second one at each of the following effects. */
    static FaultReport pairsOf(String name, long seed, int every, int following, Scenario scenario) {
        int moments = CrashPoint.Moment.values().length;
        return SimInternals.createRuns(name, seed, every, scenario)
                .enumerate("effects", moments * moments * following, faultFree -> pairs(faultFree, following));
    }

    private static InjectionRuns.Moments pairs(Sim faultFree, int following) {
        var single = points(faultFree);
        var pairs = new ArrayList<InjectionPoint>();
        for (var point : single.points()) {
            for (int next = point.number() + 1; next <= point.number() + following; next++) {
                for (var moment : CrashPoint.Moment.values()) {
                    pairs.add(new CrashPair((CrashPoint) point, CrashPoint.of(next, moment)));
                }
            }
        }
        return new InjectionRuns.Moments(single.all(), single.before(), pairs);
    }

    private static InjectionRuns.Moments points(Sim faultFree) {
        var points = new ArrayList<InjectionPoint>();
        List<String> effects = SimInternals.effects(faultFree).untilEnd();
        int before = SimInternals.effects(faultFree).before();
        for (int effect = before + 1; effect <= effects.size(); effect++) {
            for (var moment : CrashPoint.Moment.values()) {
                points.add(new CrashPoint(effect, moment, points.size() % 2 == 0 ? Duration.ZERO : DELAY));
            }
        }
        return new InjectionRuns.Moments(effects, before, points);
    }
}
