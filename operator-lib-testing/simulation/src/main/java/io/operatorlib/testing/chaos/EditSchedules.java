package io.operatorlib.testing.chaos;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.internal.MutedLogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The schedules of the checks that combine a scenario's edits systematically. */
final class EditSchedules {
    /** The seed of all these runs. With one seed, two runs are identical until their schedules differ. */
    static final long SEED = 1;

    /** The most moments after one edit at which a second one is tried: each costs a run for every other edit. */
    private static final int MOST_MOMENTS = 12;

    /** When a fault begins: after the writes that follow the setup. */
    private static final Duration FAULT_AT = Duration.ofMinutes(1);

    private static final Duration EDIT_AT = FAULT_AT.plusSeconds(1);

    /** Longer than most operators take for two edits. */
    private static final Duration FAULT_LASTS = Duration.ofSeconds(30);

    private EditSchedules() {}

    static Schedule single(String edit) {
        return new Schedule(List.of(edit(EDIT_AT, edit)));
    }

    /** Each edit, each ordered pair of edits, and all in their order. The operator has time to finish each. */
    static List<Schedule> sequences(ChaosScenario<?> scenario) {
        var edits = editsOf(scenario, 1);
        var sequences = new ArrayList<List<String>>();
        edits.forEach(edit -> sequences.add(List.of(edit)));
        edits.forEach(first -> others(edits, first).forEach(second -> sequences.add(List.of(first, second))));
        sequences.add(edits);
        return sequences.stream()
                .distinct()
                .map(names -> new Schedule(IntStream.range(0, names.size())
                        .mapToObj(i -> edit(EDIT_AT.plus(scenario.convergence().multipliedBy(i)), names.get(i)))
                        .toList()))
                .toList();
    }

    /**
     * Each ordered pair of edits. The second comes at once, and after each effect that the first one causes: without a
     * fault, and with late watch events. One more run withholds all events until both are made.
     */
    static List<Schedule> overtaking(ChaosScenario<?> scenario) {
        var edits = editsOf(scenario, 2);
        var schedules = new ArrayList<Schedule>();
        for (String first : edits) {
            var others = others(edits, first);
            for (var fault : List.of(Schedule.empty(), fault(BuiltInFaults.WATCHES_LATE))) {
                var begun = fault.with(edit(EDIT_AT, first));
                schedules.add(begun);
                for (Duration moment : moments(scenario, begun)) {
                    others.forEach(second -> schedules.add(begun.with(edit(moment, second))));
                }
            }
            var unseen = fault(BuiltInFaults.EVENTS_SKIPPED).with(edit(EDIT_AT, first));
            others.forEach(second -> schedules.add(unseen.with(edit(EDIT_AT, second))));
        }
        return schedules;
    }

    /** About that many of the {@link #overtaking} schedules, with each ordered pair of edits at least once. Pairs differ in their moments. */
    static List<Schedule> sample(ChaosScenario<?> scenario, List<Schedule> all, int wanted) {
        var byPair = new LinkedHashMap<List<String>, List<Schedule>>();
        for (Schedule schedule : all) {
            List<String> edits = schedule.only(scenario.editNames()).steps().stream()
                    .map(Schedule.Step::name)
                    .toList();
            if (edits.size() == 2) {
                byPair.computeIfAbsent(edits, _ -> new ArrayList<>()).add(schedule);
            }
        }
        var sample = new LinkedHashSet<Schedule>();
        List<List<Schedule>> pairs = List.copyOf(byPair.values());
        int size = Math.max(wanted, pairs.size());
        for (int i = 0; i < size; i++) {
            List<Schedule> ofPair = pairs.get(i % pairs.size());
            sample.add(ofPair.get(i * (ofPair.size() - 1) / (size - 1)));
        }
        return List.copyOf(sample);
    }

    /** The time of the schedule's edit, and the times right after the operator's effects from then on. */
    private static List<Duration> moments(ChaosScenario<?> scenario, Schedule schedule) {
        var times = new TreeSet<>(List.of(EDIT_AT));
        MutedLogs.during(() -> effectTimes(scenario, schedule))
                .forEach(time -> times.add(Duration.ofMillis(time.toMillis() + 1)));
        var all = List.copyOf(times.tailSet(EDIT_AT));
        if (all.size() <= MOST_MOMENTS) {
            return all;
        }
        // the first ones all, because periodic effects would crowd them out of an even sample
        int half = MOST_MOMENTS / 2;
        return IntStream.range(0, MOST_MOMENTS)
                .mapToObj(i -> all.get(i < half ? i : half + (i - half) * (all.size() - half) / half))
                .toList();
    }

    private static List<Duration> effectTimes(ChaosScenario<?> scenario, Schedule schedule) {
        try (var run = new ScenarioRun<>(scenario);
                var sim = Sim.seeded(SEED)) {
            return run.effectTimes(sim, schedule);
        } catch (RuntimeException | AssertionError _) {
            return List.of(); // this schedule is among those that are checked, and is reported there
        }
    }

    private static List<String> editsOf(ChaosScenario<?> scenario, int least) {
        var edits = scenario.editNames();
        if (edits.size() < least) {
            throw new IllegalArgumentException("this check needs " + least + " or more edits, and scenario \""
                    + scenario + "\" has " + edits.size() + ": add them with patch or edit");
        }
        return edits;
    }

    private static List<String> others(List<String> edits, String one) {
        return edits.stream().filter(edit -> !edit.equals(one)).toList();
    }

    private static Schedule.Step edit(Duration at, String name) {
        return new Schedule.Step(at, Duration.ZERO, 0, name);
    }

    private static Schedule fault(String name) {
        return new Schedule(List.of(new Schedule.Step(FAULT_AT, FAULT_LASTS, 0, name)));
    }
}
