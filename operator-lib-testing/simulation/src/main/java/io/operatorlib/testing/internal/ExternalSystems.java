package io.operatorlib.testing.internal;

import io.operatorlib.ExternalState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one run knows of the systems outside Kubernetes: the operator's reads, polls and writes, and an outage.
 *
 * <p>A read changes nothing, so a check can repeat it to see the system, even after the resource is gone.
 */
public final class ExternalSystems {
    /** Longer than the deadlines and the first retries of a step, and than the usual interval of a poll. */
    public static final Duration OUTAGE = Duration.ofMinutes(3);

    private record Read(String firstAnswer, Supplier<?> body) {
        /** Many clients throw for a missing thing. So the exception of the first read is an answer, and any other a failure. */
        @Nullable
        Object ask() {
            try {
                return body.get();
            } catch (RuntimeException e) {
                if (!e.toString().equals(firstAnswer)) {
                    throw e;
                }
                return e;
            }
        }
    }

    /** A type of external state of one resource. */
    public record Poll(String resource, Class<?> type) {
        public Set<ExternalValue> listValues(Object answer) {
            return ExternalValue.listAll(toString(), type.getSimpleName(), answer);
        }

        @Override
        public String toString() {
            return ExternalValue.RESOURCE + " of " + type.getSimpleName() + " for " + resource;
        }
    }

    /** A write of the operator, which a check can repeat as if somebody else made it. */
    public record Write(String name, Supplier<?> body) {
        public void repeat() {
            var _ = attempt(body);
        }
    }

    private final LongSupplier nanos;
    private final SlowObjects slowObjects;
    private final SentValues sent = new SentValues();
    private final Map<String, Read> reads = new TreeMap<>();
    private final Map<Poll, Object> polled = new HashMap<>();
    private final Map<Poll, Long> retries = new HashMap<>();
    private final Map<String, Set<ExternalValue>> firstValues = new HashMap<>();
    private final List<Write> made = new ArrayList<>();
    private long lastPollDue;
    private boolean failsAtNextRead;
    private boolean followsCalls;
    private int writes;
    private int firstRefusedWrite;
    private long readsFailUntil;
    private long writesFailUntil;
    private boolean refused;
    private boolean asked;

    public ExternalSystems(LongSupplier nanos) {
        this.nanos = nanos;
        this.slowObjects = new SlowObjects(nanos);
    }

    public SentValues sent() {
        return sent;
    }

    public SlowObjects slowObjects() {
        return slowObjects;
    }

    /** Keeps the operator's calls from now on. */
    public void followCalls() {
        followsCalls = true;
    }

    public boolean followsCalls() {
        return followsCalls;
    }

    /** Makes a read of the operator, and records it. */
    public <R> R read(String what, Supplier<R> body) {
        R answer;
        try {
            answer = body.get();
        } catch (RuntimeException e) {
            recordRead(what, body, e);
            throw e;
        }
        recordRead(what, body, answer);
        return answer;
    }

    private void recordRead(String what, Supplier<?> body, @Nullable Object answer) {
        if (followsCalls) {
            firstValues.computeIfAbsent(what, _ -> listValues(what, answer));
            reads.compute(
                    what, (_, known) -> new Read(known == null ? String.valueOf(answer) : known.firstAnswer(), body));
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
        return attempt(() -> String.valueOf(read.ask()));
    }

    /** The values of each read that can be repeated now, by its name. */
    public Map<String, Set<ExternalValue>> readValuesAgain() {
        var values = new TreeMap<String, Set<ExternalValue>>();
        new TreeMap<>(reads)
                .forEach((what, read) ->
                        attempt(() -> listValues(what, read.ask())).ifPresent(now -> values.put(what, now)));
        return values;
    }

    private static Set<ExternalValue> listValues(String read, @Nullable Object answer) {
        Object content = answer instanceof Optional<?> optional ? optional.orElse(null) : answer;
        return ExternalValue.listAll(
                read, content instanceof Record ? content.getClass().getSimpleName() : read, content);
    }

    /** Whether the first answer of its read or poll had a value. */
    public boolean hadAtFirst(ExternalValue value) {
        return firstValues.getOrDefault(value.source(), Set.of()).contains(value);
    }

    /** Records a write of the operator that no outage has refused. */
    public void recordWrite(String what, Supplier<?> body) {
        if (followsCalls) {
            made.add(new Write(what, body));
        }
    }

    /** The recorded writes that take place during a part of the run. */
    public List<Write> listWritesDuring(Runnable part) {
        int before = made.size();
        part.run();
        return List.copyOf(made.subList(before, made.size()));
    }

    private static <R> Optional<R> attempt(Supplier<R> call) {
        try {
            return Optional.ofNullable(call.get());
        } catch (RuntimeException | Crashed _) {
            return Optional.empty(); // it has former credentials, or the clock of a crashed process
        }
    }

    public boolean hasReads() {
        return !reads.isEmpty();
    }

    /** Whether the operator has attempted a read. Unlike for {@link #hasReads}, the command of a poll counts. */
    public boolean wasAsked() {
        return asked;
    }

    /** The number of writes that the operator has attempted. */
    public int writes() {
        return writes;
    }

    public void recordPoll(String resource, Class<?> type, ExternalState<?> state, long nextAt) {
        var poll = new Poll(resource, type);
        lastPollDue = Math.max(lastPollDue, nextAt);
        switch (state) {
            case ExternalState.Known<?> known -> {
                if (followsCalls) {
                    firstValues.computeIfAbsent(poll.toString(), _ -> poll.listValues(known.value()));
                }
                polled.put(poll, known.value());
                retries.remove(poll);
            }
            case ExternalState.Unknown<?> _ -> {
                polled.remove(poll);
                retries.put(poll, nextAt);
            }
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

    /** The time until the library has repeated every poll. */
    public Duration untilAllPolledAgain() {
        return Duration.ofNanos(Math.max(0, lastPollDue - nanos.getAsLong()));
    }

    /** Begins an outage of reads. */
    public void failReads() {
        readsFailUntil = nanos.getAsLong() + OUTAGE.toNanos();
    }

    /** Begins an outage of reads and writes. */
    public void failAll() {
        failAllFor(OUTAGE);
    }

    /** The same with another length. */
    public void failAllFor(Duration time) {
        readsFailUntil = nanos.getAsLong() + time.toNanos();
        writesFailUntil = readsFailUntil;
    }

    /** Begins such an outage right before the write with this number, counted from 1. */
    public void failAllAt(int write) {
        firstRefusedWrite = write;
    }

    /** Begins such an outage right before the next read. */
    public void failAllAtNextRead() {
        failsAtNextRead = true;
    }

    /** Whether a read of the operator fails now. */
    public boolean refusesRead() {
        asked = true;
        if (failsAtNextRead) {
            failsAtNextRead = false;
            failAll();
        }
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
