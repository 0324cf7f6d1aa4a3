package io.operatorlib.testing.internal;

import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.InjectionPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stages of one run: the setup, each edit, and the deletion. The operator rests between two stages, so a <em>shared
 * run</em> can inject one fault in each. A run that marks no stages shares nothing.
 */
public final class Stages {
    /** Names an effect or a watch event. A fault in an earlier stage shifts its number, but not this name. */
    record Place(int stage, String what, int occurrence) {}

    /** Stands for the steady state of an operator with periodic work, in which no fault is injected. */
    private static final int IDLE = -1;

    private final List<Place> effects = new ArrayList<>();
    private final List<Place> events = new ArrayList<>();
    private final Map<String, Integer> occurrences = new HashMap<>();
    private final List<InjectionPoint> reached = new ArrayList<>();
    private Map<Place, InjectionPoint> planned = Map.of();
    private int stage;
    private boolean idle;
    private int eventsBeforeLastStage;

    /** Begins the next stage. */
    public void advance() {
        stage++;
        idle = false;
        occurrences.clear();
        eventsBeforeLastStage = events.size();
    }

    /** Excludes the rest of this stage from fault injection. */
    public void beginIdleTime() {
        idle = true;
    }

    /** The number of watch events before the deletion; 0 without stages. */
    public int eventsBeforeLastStage() {
        return eventsBeforeLastStage;
    }

    /** Counts an effect of the operator, and returns the fault that a shared run has for it. */
    public Optional<CrashPoint> reachEffect(String what) {
        return reach(effects, what).map(CrashPoint.class::cast);
    }

    /** The same for a watch event. */
    public Optional<BlindSpot> reachEvent(String what) {
        return reach(events, what).map(BlindSpot.class::cast);
    }

    private Optional<InjectionPoint> reach(List<Place> places, String what) {
        var place = new Place(idle ? IDLE : stage, what, occurrences.merge(what, 1, Integer::sum));
        places.add(place);
        Optional<InjectionPoint> point = Optional.ofNullable(planned.get(place));
        point.ifPresent(reached::add);
        return point;
    }

    private Place locate(InjectionPoint point) {
        return (point instanceof BlindSpot ? events : effects).get(point.number() - 1);
    }

    boolean isIdleAt(InjectionPoint point) {
        return locate(point).stage() == IDLE;
    }

    /** Distributes the points of this fault-free run over shared runs. Points that would be alone are left out. */
    List<Map<Place, InjectionPoint>> share(List<InjectionPoint> points) {
        var runs = new ArrayList<Map<Place, InjectionPoint>>();
        var taken = new HashMap<Integer, Integer>();
        for (InjectionPoint point : points) {
            // a pair of faults and a stale restart can span several stages
            if (point instanceof CrashPoint || (point instanceof BlindSpot missed && missed.restart() == 0)) {
                int run = taken.merge(locate(point).stage(), 1, Integer::sum) - 1;
                if (run == runs.size()) {
                    runs.add(new HashMap<>());
                }
                runs.get(run).put(locate(point), point);
            }
        }
        runs.removeIf(run -> run.size() == 1);
        return runs;
    }

    /** Makes this a shared run. */
    void plan(Map<Place, InjectionPoint> faults) {
        planned = faults;
    }

    /** The planned faults that were injected. */
    List<InjectionPoint> reached() {
        return List.copyOf(reached);
    }
}
