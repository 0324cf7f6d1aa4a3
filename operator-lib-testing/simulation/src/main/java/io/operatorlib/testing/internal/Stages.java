package io.operatorlib.testing.internal;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.operatorlib.testing.CrashPoint;
import io.operatorlib.testing.InjectionPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The stages of one run: the setup, each edit, and the deletion. The operator rests between two stages, so a <em>shared
 * run</em> can inject faults in each, as {@link Pools} has planned them. A run that marks no stages shares nothing.
 */
public final class Stages {
    /** Names an effect or a watch event. A fault in an earlier stage shifts its number, but not this name. */
    record Place(int stage, String what, int occurrence) {}

    /** Stands for the steady state of an operator with periodic work, in which no fault is injected. */
    private static final int IDLE = -1;

    /** The timeout of a fenced write is what remains of the Lease, so it differs after any fault. */
    private static final Pattern TIMEOUT = Pattern.compile("timeout=\\d+ms");

    private static final Pattern REPORT = Pattern.compile("[A-Z]+ /[^?]*/(status|events(/[^/?]+)?)(\\?.*)?");

    private final List<Place> effects = new ArrayList<>();
    private final List<Place> events = new ArrayList<>();
    private final Map<String, Integer> occurrences = new HashMap<>();
    private final List<InjectionPoint> reached = new ArrayList<>();
    private final ListMultimap<Place, InjectionPoint> planned = ArrayListMultimap.create();

    /** The events that the API server does not know at the planned stale restarts. */
    private final ListMultimap<Place, BlindSpot> unknown = ArrayListMultimap.create();

    private final Map<BlindSpot, Long> staleRevisions = new HashMap<>();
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
    public Optional<CrashPoint> reachEffect(String effect) {
        String what = TIMEOUT.matcher(effect).replaceFirst("");
        Optional<CrashPoint> point = takeFault(count(effects, what)).map(CrashPoint.class::cast);
        if (point.filter(crash -> crash.moment() == CrashPoint.Moment.BEFORE).isPresent()) {
            occurrences.merge(what, -1, Integer::sum); // the second attempt has the same name
        }
        point.ifPresent(reached::add);
        return point;
    }

    /** The same for a watch event. */
    public Optional<BlindSpot> reachEvent(String what, OptionalLong revision) {
        Place place = count(events, what);
        revision.ifPresent(own -> unknown.get(place).forEach(stale -> staleRevisions.put(stale, own - 1)));
        Optional<BlindSpot> point = takeFault(place)
                .map(BlindSpot.class::cast)
                .filter(missed -> !missed.way().stale() || staleRevisions.containsKey(missed));
        point.ifPresent(reached::add);
        return point;
    }

    /** The revision of the API server at a stale restart that {@link #reachEvent} has returned. */
    public long staleRevision(BlindSpot restart) {
        return Objects.requireNonNull(staleRevisions.get(restart));
    }

    private Place count(List<Place> places, String what) {
        var place = new Place(idle ? IDLE : stage, what, occurrences.merge(what, 1, Integer::sum));
        places.add(place);
        return place;
    }

    private Optional<InjectionPoint> takeFault(Place place) {
        return planned.containsKey(place) ? Optional.of(planned.get(place).remove(0)) : Optional.empty();
    }

    private Place locate(InjectionPoint point) {
        return (point instanceof BlindSpot ? events : effects).get(point.number() - 1);
    }

    /** A stale restart takes place some events after its own. */
    private Place locateFault(InjectionPoint point) {
        return point instanceof BlindSpot missed && missed.way().stale()
                ? events.get(missed.restart() - 1)
                : locate(point);
    }

    public boolean isIdleAt(InjectionPoint point) {
        return locate(point).stage() == IDLE;
    }

    public boolean areMarked() {
        return stage > 0;
    }

    /** The second fault of a pair has no place in a run without faults. */
    public boolean canShare(InjectionPoint point) {
        return !(point instanceof CrashPair) && stageOf(point) != IDLE;
    }

    public int stageOf(InjectionPoint point) {
        return locateFault(point).stage();
    }

    /** Whether the effect with this number is the first of its stage. */
    public boolean beginsStage(int effect) {
        return effect == 1
                || effects.get(effect - 2).stage() != effects.get(effect - 1).stage();
    }

    /** Whether the effect with this number writes a status or an Event. */
    public boolean onlyReports(int effect) {
        return REPORT.matcher(effects.get(effect - 1).what()).matches();
    }

    /** Makes this a shared run, with these points of a run without faults, in their order. */
    public void plan(List<InjectionPoint> points, Stages faultFree) {
        for (InjectionPoint point : points) {
            planned.put(faultFree.locateFault(point), point);
            if (point instanceof BlindSpot missed && missed.way().stale()) {
                unknown.put(faultFree.locate(point), missed);
            }
        }
    }

    /** The planned faults that were injected. */
    public List<InjectionPoint> reached() {
        return List.copyOf(reached);
    }
}
