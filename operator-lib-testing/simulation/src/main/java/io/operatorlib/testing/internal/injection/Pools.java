package io.operatorlib.testing.internal.injection;

import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.InjectionPoint;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.Stages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Distributes injection points over shared runs. A <em>lane</em> is the faults of one run in one {@linkplain Stages stage}.
 *
 * <p>A restart clears the operator's memory, so it would hide what an earlier fault has damaged there. But a restarted operator knows
 * only the stored state, and that is the same after one effect as before the next. So one restart for each stored state is enough to
 * be the <em>last restart</em> of its lane, after which the operator lives until the state is compared.
 *
 * <ol>
 *   <li>These are last restarts, and each begins a lane: a crash before the first effect of a stage, a crash after any effect
 *       but a status or an Event, which only report what other effects have done, and a restart at a stale API server.
 *   <li>Each other crash joins a lane before its last restart.
 *   <li>A lost reply joins a lane after all its crashes.
 *   <li>A late or dropped event joins a lane without a restart, because the list after a restart replaces events.
 * </ol>
 */
final class Pools {
    /** The faults in one lane: their delays must fit into the time that an operator gets to converge. */
    private static final int MOST_FAULTS = 6;

    /** Events between two missed ones, so that the operator sees some that overtake the first. */
    private static final int EVENTS_APART = 4;

    /** The order of the faults in a run. A crash before an effect is followed by a second attempt, which can have a fault too. */
    private static final Comparator<InjectionPoint> BY_TIME = Comparator.comparingInt(InjectionPoint::number)
            .thenComparing(point -> !isAt(point, CrashPoint.Moment.BEFORE));

    private final Stages faultFree;

    Pools(Stages faultFree) {
        this.faultFree = faultFree;
    }

    /** The faults of each run, in their order. Each point is in exactly one run. */
    List<List<InjectionPoint>> distribute(List<InjectionPoint> points) {
        var byStage = new TreeMap<Integer, List<InjectionPoint>>();
        var alone = new ArrayList<List<InjectionPoint>>();
        for (InjectionPoint point : points) {
            if (faultFree.canShare(point)) {
                byStage.computeIfAbsent(faultFree.stageOf(point), _ -> new ArrayList<>())
                        .add(point);
            } else {
                alone.add(List.of(point));
            }
        }
        var runs = new ArrayList<List<InjectionPoint>>();
        for (List<InjectionPoint> ofStage : byStage.values()) {
            List<List<InjectionPoint>> lanes = fillLanes(ofStage);
            for (int i = 0; i < lanes.size(); i++) {
                if (i == runs.size()) {
                    runs.add(new ArrayList<>());
                }
                lanes.get(i).stream().sorted(BY_TIME).forEach(runs.get(i)::add);
            }
        }
        runs.addAll(alone);
        return runs;
    }

    private List<List<InjectionPoint>> fillLanes(List<InjectionPoint> points) {
        var lanes = new ArrayList<List<InjectionPoint>>();
        points.stream().filter(this::isLastRestart).forEach(point -> lanes.add(new ArrayList<>(List.of(point))));
        // first those that fit into the fewest lanes: late crashes, and early lost replies
        points.stream()
                .filter(point -> restarts(point) && !isLastRestart(point))
                .sorted(BY_TIME.reversed())
                .forEach(point -> join(lanes, point));
        points.stream().filter(point -> !restarts(point)).sorted(BY_TIME).forEach(point -> join(lanes, point));
        return lanes;
    }

    private void join(List<List<InjectionPoint>> lanes, InjectionPoint point) {
        lanes.stream()
                .filter(lane -> lane.size() < MOST_FAULTS && lane.stream().allMatch(other -> canMeet(point, other)))
                .min(Comparator.comparingInt(List::size))
                .ifPresentOrElse(lane -> lane.add(point), () -> lanes.add(new ArrayList<>(List.of(point))));
    }

    private boolean canMeet(InjectionPoint one, InjectionPoint other) {
        if (one instanceof BlindSpot) {
            return !restarts(other) && Math.abs(one.number() - other.number()) >= EVENTS_APART;
        }
        int order = BY_TIME.compare(one, other);
        InjectionPoint earlier = order < 0 ? one : other;
        InjectionPoint later = order < 0 ? other : one;
        return order != 0 && (!restarts(later) || (restarts(earlier) && !isLastRestart(earlier)));
    }

    private boolean isLastRestart(InjectionPoint point) {
        if (isAt(point, CrashPoint.Moment.BEFORE)) {
            return faultFree.beginsStage(point.number());
        }
        return isAt(point, CrashPoint.Moment.AFTER) ? !faultFree.onlyReports(point.number()) : restarts(point);
    }

    private static boolean restarts(InjectionPoint point) {
        return point instanceof BlindSpot missed ? missed.way().stale() : !isAt(point, CrashPoint.Moment.REPLY_LOST);
    }

    private static boolean isAt(InjectionPoint point, CrashPoint.Moment moment) {
        return point instanceof CrashPoint crash && crash.moment() == moment;
    }
}
