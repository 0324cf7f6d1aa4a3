package io.operatorlib.testing.internal;

import io.operatorlib.ExternalState;
import io.operatorlib.testing.Crashed;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one run knows of the systems outside Kubernetes: the operator's reads and polls, and an outage.
 *
 * <p>A read changes nothing, so a check can repeat it to see the system, even after the resource is gone.
 */
public final class ExternalSystems {
    /** Longer than the deadlines and the first retries of a step, and than the usual interval of a poll. */
    public static final Duration OUTAGE = Duration.ofMinutes(3);

    private record Read(String firstAnswer, Supplier<?> body) {}

    /** A type of external state of one resource. */
    public record Poll(String resource, Class<?> type) {}

    private final LongSupplier nanos;
    private final Map<String, Read> reads = new TreeMap<>();
    private final Map<Poll, Object> polled = new HashMap<>();
    private final Map<Poll, Long> retries = new HashMap<>();
    private boolean followsReads;
    private int writes;
    private int firstRefusedWrite;
    private long readsFailUntil;
    private long writesFailUntil;
    private boolean refused;

    ExternalSystems(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Keeps the operator's reads from now on. */
    public void followReads() {
        followsReads = true;
    }

    /** Records a read of the operator that was answered. */
    public void recordRead(String what, Supplier<?> body, @Nullable Object answer) {
        if (followsReads) {
            reads.compute(
                    what,
                    (name, known) -> new Read(known == null ? String.valueOf(answer) : known.firstAnswer(), body));
        }
    }

    /** The first and the present answer of a read, as text. */
    public record Answers(String first, String now) {
        public boolean differ() {
            return !first.equals(now);
        }
    }

    /** Repeats each read. A read that fails is left out, because unknown is not absent. */
    public Map<String, Answers> readAgain() {
        var answers = new TreeMap<String, Answers>();
        new TreeMap<>(reads)
                .forEach((what, read) ->
                        repeat(read).ifPresent(now -> answers.put(what, new Answers(read.firstAnswer(), now))));
        return answers;
    }

    private static Optional<String> repeat(Read read) {
        try {
            return Optional.of(String.valueOf(read.body().get()));
        } catch (RuntimeException | Crashed e) {
            return Optional.empty(); // it has former credentials, or the clock of a crashed process
        }
    }

    public boolean hasReads() {
        return !reads.isEmpty();
    }

    /** The number of writes that the operator has attempted. */
    public int writes() {
        return writes;
    }

    void recordPoll(String resource, Class<?> type, ExternalState<?> state, long nextAt) {
        var poll = new Poll(resource, type);
        if (state instanceof ExternalState.Known<?> known) {
            polled.put(poll, known.value());
            retries.remove(poll);
        } else {
            polled.remove(poll);
            retries.put(poll, nextAt);
        }
    }

    /** The result of each poll whose last attempt has succeeded. */
    public Map<Poll, Object> polled() {
        return Map.copyOf(polled);
    }

    /** The time until the library has repeated every failed poll. The operator cannot know of a recovery before that. */
    public Duration untilPolledAgain() {
        return Duration.ofNanos(retries.values().stream()
                .mapToLong(at -> at - nanos.getAsLong())
                .reduce(0, Math::max));
    }

    /** Begins an outage of reads. */
    public void failReads() {
        readsFailUntil = nanos.getAsLong() + OUTAGE.toNanos();
    }

    /** Begins an outage of reads and writes. */
    public void failAll() {
        failReads();
        writesFailUntil = readsFailUntil;
    }

    /** Begins such an outage right before the write with this number, counted from 1. */
    public void failAllAt(int write) {
        firstRefusedWrite = write;
    }

    /** Whether a read of the operator fails now. */
    public boolean refusesRead() {
        return refuseUntil(readsFailUntil);
    }

    /** Counts a write of the operator, and tells whether it fails. */
    public boolean refusesWrite() {
        if (++writes == firstRefusedWrite) {
            failAll();
        }
        return refuseUntil(writesFailUntil);
    }

    private boolean refuseUntil(long end) {
        boolean down = nanos.getAsLong() < end;
        refused |= down;
        return down;
    }

    /** Whether an outage has hit a call. */
    public boolean hasRefused() {
        return refused;
    }

    /** The time until the outage ends; zero if there is none. */
    public Duration untilAvailable() {
        return Duration.ofNanos(Math.max(0, readsFailUntil - nanos.getAsLong()));
    }
}
