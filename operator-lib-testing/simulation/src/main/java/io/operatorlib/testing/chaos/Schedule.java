package io.operatorlib.testing.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The faults and edits of a run with their times. A schedule is drawn from a seed, can be reduced, and is stored as text with
 * a line for each step: {@code <start> <duration> <choice> <name>}, times in seconds.
 */
record Schedule(List<Step> steps) {
    /** Three of four faults last between half a second and a minute: from less than a lease to more than most timeouts. */
    private static final int SHORTEST_MILLIS = 500;

    private static final int LONG_MILLIS = 60_000;

    /** The others last up to four minutes: longer than the interval after which an operator reconciles without an event. */
    private static final int LONGEST_MILLIS = 240_000;

    /** The longest time between the beginning of a fault and the edit that is to occur during it. */
    private static final int BEFORE_EDIT_MILLIS = 2_000;

    /** The power of two of the longest time, in milliseconds, between an edit and a fault during its consequences. */
    private static final int AFTER_MILLIS_LOG2 = 15;

    /** The power of two of the longest time, in milliseconds, between an edit and one that overtakes it. */
    private static final int OVERTAKING_MILLIS_LOG2 = 10;

    /** One fault begins in the last two tenths of the time, so that faults are spread over all of it. */
    private static final int LATE = 8;

    /**
     * A fault, or an edit of a user.
     *
     * @param at when it begins, counted from the end of the setup
     * @param lasts how long it lasts, if it is not momentary
     * @param choice the seed of its random choices, for example of the pod that it kills
     * @param name the name of the fault or the edit
     */
    record Step(Duration at, Duration lasts, int choice, String name) {
        /** Random numbers for the choices of this step. */
        RandomGenerator choices() {
            return new SplittableRandom(choice);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.3f %.3f %d %s", seconds(at), seconds(lasts), choice, name);
        }

        private static double seconds(Duration time) {
            return time.toMillis() / 1e3;
        }
    }

    Schedule {
        steps = List.copyOf(steps);
    }

    /** A schedule without steps. */
    static Schedule empty() {
        return new Schedule(List.of());
    }

    /**
     * Draws faults and edits that are spread over a time. Most of the faults begin close to an edit or soon after another
     * fault, because an operator is idle most of the time, and a fault has no effect then.
     */
    static Schedule draw(
            long seed, List<String> faults, int faultCount, List<String> edits, int editCount, Duration over) {
        var random = new SplittableRandom(seed);
        var steps = new ArrayList<Step>();
        for (int i = 0; i < editCount && !edits.isEmpty(); i++) {
            steps.add(step(random, edits, random.nextLong(over.toMillis())));
        }
        var edited = List.copyOf(steps);
        for (int i = 0; i < faultCount; i++) {
            boolean last = i == faultCount - 1;
            var faulty = steps.subList(edited.size(), steps.size());
            steps.add(step(random, faults, last ? late(random, over) : at(random, edited, faulty, over)));
        }
        steps.sort(Comparator.comparing(Step::at));
        return new Schedule(steps);
    }

    private static long at(SplittableRandom random, List<Step> edited, List<Step> faulty, Duration over) {
        int eighth = random.nextInt(8);
        if (eighth < 5 && !edited.isEmpty()) {
            long edit = any(random, edited).at().toMillis();
            return within(over, eighth < 2 ? edit - random.nextInt(BEFORE_EDIT_MILLIS) : edit + soon(random));
        }
        if (eighth < 7 && !faulty.isEmpty()) {
            return within(over, any(random, faulty).at().toMillis() + soon(random));
        }
        return random.nextLong(over.toMillis());
    }

    private static Step any(SplittableRandom random, List<Step> steps) {
        return steps.get(random.nextInt(steps.size()));
    }

    // the consequences of an edit take from milliseconds to half a minute: each order of magnitude gets as many faults
    private static long soon(SplittableRandom random) {
        return (long) Math.scalb(1 + random.nextDouble(), random.nextInt(AFTER_MILLIS_LOG2));
    }

    private static long within(Duration over, long millis) {
        return Math.max(0, Math.min(millis, over.toMillis() - 1));
    }

    private static long late(SplittableRandom random, Duration over) {
        return random.nextLong(over.toMillis() * LATE / 10, over.toMillis());
    }

    private static Step step(SplittableRandom random, List<String> names, long atMillis) {
        boolean longer = random.nextInt(4) == 0;
        return new Step(
                Duration.ofMillis(atMillis),
                Duration.ofMillis(
                        longer
                                ? random.nextInt(LONG_MILLIS, LONGEST_MILLIS)
                                : random.nextInt(SHORTEST_MILLIS, LONG_MILLIS)),
                random.nextInt(1_000_000),
                names.get(random.nextInt(names.size())));
    }

    /** This schedule with one more step, after those that begin at the same time. */
    Schedule with(Step step) {
        var more = new ArrayList<>(steps);
        more.add(step);
        more.sort(Comparator.comparing(Step::at));
        return new Schedule(more);
    }

    /** This schedule with half of its edits moved right behind the edit before; half of those get late watch events. */
    Schedule overtaking(List<String> edits) {
        var moved = this;
        Step before = null;
        for (Step edit : only(edits).steps()) {
            var random = new SplittableRandom(edit.choice());
            if (before == null || random.nextBoolean()) {
                before = edit;
                continue;
            }
            if (random.nextBoolean()) {
                long begin = Math.max(0, before.at().toMillis() - 1);
                moved = moved.with(step(random, List.of(BuiltInFaults.WATCHES_LATE), begin));
            }
            long gap = random.nextLong(2L << random.nextInt(OVERTAKING_MILLIS_LOG2));
            before = new Step(before.at().plusMillis(gap), edit.lasts(), edit.choice(), edit.name());
            moved = moved.without(List.of(edit)).with(before);
        }
        return moved;
    }

    /** This schedule with some names replaced. */
    Schedule rename(Map<String, String> names) {
        return new Schedule(steps.stream()
                .map(step -> new Step(step.at, step.lasts, step.choice, names.getOrDefault(step.name, step.name)))
                .toList());
    }

    /** This schedule without these steps. */
    Schedule without(List<Step> others) {
        return new Schedule(
                steps.stream().filter(step -> !others.contains(step)).toList());
    }

    /** Only the steps with these names. */
    Schedule only(List<String> names) {
        return new Schedule(
                steps.stream().filter(step -> names.contains(step.name())).toList());
    }

    /**
     * Parses the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if a line is not a step
     */
    static Schedule parse(String text) {
        return new Schedule(text.lines()
                .filter(line -> !line.isBlank())
                .map(Schedule::parseStep)
                .toList());
    }

    private static Step parseStep(String line) {
        var words = line.trim().split(" ", 4);
        try {
            return new Step(seconds(words[0]), seconds(words[1]), Integer.parseInt(words[2]), words[3]);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "not a step of a schedule, which has the form \"<start> <duration> <choice> <name>\" with times in seconds: "
                            + line,
                    e);
        }
    }

    private static Duration seconds(String text) {
        return Duration.ofMillis(Math.round(Double.parseDouble(text) * 1e3));
    }

    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining("\n"));
    }
}
