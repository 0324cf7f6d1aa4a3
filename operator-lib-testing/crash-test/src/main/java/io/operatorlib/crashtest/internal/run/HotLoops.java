package io.operatorlib.crashtest.internal.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tells a hot loop from periodic work and from a burst. It counts the repetitions of each write since the state last made
 * progress, and reads no clock.
 */
final class HotLoops {

    /** A client that is limited to five requests a second, and reads before each write, still loops faster than this. */
    private static final Duration MAX_PERIOD = Duration.ofMillis(440);

    private static final int MIN_WRITES = 50;

    /** The period is measured over so many writes, and over half as many for a first suspicion. */
    private static final int WINDOW = 10;

    /**
     * A write, as far as its repetitions are equal.
     *
     * @param write with {@code *} for a random part of the name
     * @param object tells apart the objects of which each gets periodic writes
     */
    record Repetition(String write, String object) {}

    private final Map<Repetition, List<Duration>> times = new HashMap<>();
    private final Duration minLength;
    private Duration now = Duration.ZERO;

    HotLoops(Duration minLength) {
        this.minLength = minLength;
    }

    void sample(Duration time, List<Repetition> writes, boolean progress) {
        now = time;
        if (progress) {
            times.clear();
        }
        writes.forEach(
                write -> times.computeIfAbsent(write, _ -> new ArrayList<>()).add(time));
    }

    /** Whether a write is being repeated so fast that the run must watch it for longer. */
    boolean suspected() {
        return times.values().stream().anyMatch(each -> isFast(each, WINDOW / 2));
    }

    /** The writes that are in a hot loop. Once one has lasted long enough, the others of the loop count too. */
    List<String> confirmed() {
        Predicate<List<Duration>> looping = each -> isFast(each, WINDOW) && isFast(each, WINDOW / 2);
        boolean lasts = times.values().stream()
                .filter(looping)
                .anyMatch(each ->
                        each.size() >= MIN_WRITES && now.minus(each.get(0)).compareTo(minLength) >= 0);
        return lasts ? writes(looping) : List.of();
    }

    /** The writes that were repeated often, at any speed. */
    List<String> repeated() {
        return writes(each -> each.size() >= WINDOW);
    }

    private List<String> writes(Predicate<List<Duration>> which) {
        return times.entrySet().stream()
                .filter(entry -> which.test(entry.getValue()))
                .map(entry -> entry.getKey().write())
                .distinct()
                .sorted()
                .toList();
    }

    private boolean isFast(List<Duration> each, int writes) {
        return each.size() >= writes
                && now.minus(each.get(each.size() - writes)).compareTo(MAX_PERIOD.multipliedBy(writes)) < 0;
    }
}
