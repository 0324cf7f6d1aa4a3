package io.operatorlib.etcd.internal.maintenance;

import com.google.gson.Gson;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the operator remembers of defragmentations. It is stored as JSON in an annotation of the bootstrap record, and times are
 * in seconds since 1970.
 *
 * @param preparing whether a defragmentation is due, and waits until node drains are kept away
 * @param attempt the defragmentation that is under way
 * @param finished the last defragmentation of each member
 * @param failure of the last attempt
 * @param tried the members that were defragmented during the present alarm NOSPACE, and after its last compaction
 * @param compacted the revision of the last compaction during that alarm; 0 if there was none
 */
record DefragmentationRecord(
        boolean preparing,
        @Nullable Attempt attempt,
        Map<String, Finished> finished,
        @Nullable Failure failure,
        List<String> tried,
        long compacted) {

    static final String ANNOTATION = EtcdCluster.GROUP + "/defragmentation";

    private static final DefragmentationRecord NONE =
            new DefragmentationRecord(false, null, Map.of(), null, List.of(), 0);

    /** Doubled after each failure. It is longer than a request of a former operator process can be under way. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);

    /** About four hours. */
    private static final int MAX_DOUBLINGS = 9;

    /** The clocks of two replicas of the operator may differ by this much without being wrong. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private static final Gson GSON = new Gson();

    /**
     * A defragmentation. It is stored before etcd is asked, so that the silence of the member is explained after a crash, too.
     *
     * @param process tells the member's process from a later one
     * @param size of the database before
     * @param free space in it before
     * @param request the value of {@code defragmentAt} that it serves; empty if there is none
     * @param sent whether etcd is known to have got the request
     * @param error why the request has failed; null if it has not, or if that is not known
     */
    record Attempt(
            String member,
            String process,
            long deadline,
            long size,
            long free,
            String request,
            boolean sent,
            @Nullable String error) {
        Attempt asSent() {
            return new Attempt(member, process, deadline, size, free, request, true, null);
        }

        Attempt withError(String text) {
            return new Attempt(member, process, deadline, size, free, request, sent, text);
        }
    }

    /** @param request the last value of {@code defragmentAt} that was served; empty if there is none */
    record Finished(long at, String request) {}

    /** @param generation of the spec: an edit may have removed the cause, and ends the pause */
    record Failure(String message, int times, long retryAt, long generation) {
        /** An end that is further away than the whole pause was stored by a wrong clock, and does not count. */
        boolean pausesAt(Instant now) {
            long left = retryAt - now.getEpochSecond();
            return left > 0 && left <= pauseAfter(times).plus(CLOCK_SKEW).toSeconds();
        }
    }

    private static Duration pauseAfter(int failures) {
        return FIRST_PAUSE.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
    }

    static DefragmentationRecord of(Observed<?, ?> seen) {
        return annotation(seen, ANNOTATION)
                .map(json -> GSON.fromJson(json, DefragmentationRecord.class))
                .orElse(NONE);
    }

    /** An annotation of the bootstrap record. */
    static Optional<String> annotation(Observed<?, ?> seen, String name) {
        return BootstrapRecord.find(seen)
                .map(map -> Objects.requireNonNull(map.getMetadata()).getAnnotations())
                .map(annotations -> annotations.get(name));
    }

    /** A merge patch that stores it. */
    Map<String, ?> stored() {
        return BootstrapRecord.annotate(ANNOTATION, GSON.toJson(this));
    }

    /** Tells whether a member is defragmented, or is about to be. */
    boolean isBusy() {
        return preparing || attempt != null;
    }

    /** Tells whether it has anything about an alarm. */
    boolean hasAlarm() {
        return !tried.isEmpty() || compacted != 0;
    }

    DefragmentationRecord withPreparing(boolean whether) {
        return new DefragmentationRecord(whether, null, finished, failure, tried, compacted);
    }

    DefragmentationRecord with(Attempt begun) {
        return new DefragmentationRecord(false, begun, finished, failure, tried, compacted);
    }

    /** @param members those that exist: the others are forgotten */
    DefragmentationRecord succeeded(Attempt ended, Instant now, Collection<String> members, boolean noSpace) {
        var all = new TreeMap<>(finished);
        String request = ended.request().isEmpty() ? served(ended.member()) : ended.request();
        all.put(ended.member(), new Finished(now.getEpochSecond(), request));
        all.keySet().retainAll(members);
        var relieved = new TreeSet<>(tried);
        if (noSpace) {
            relieved.add(ended.member());
        }
        return new DefragmentationRecord(false, null, all, null, List.copyOf(relieved), compacted);
    }

    DefragmentationRecord failed(String message, Instant now, long generation) {
        int times = failure == null ? 1 : failure.times() + 1;
        var retry = now.plus(pauseAfter(times));
        var last = new Failure(message, times, retry.getEpochSecond(), generation);
        return new DefragmentationRecord(false, null, finished, last, tried, compacted);
    }

    /** The cause of the last failure may be gone, so the next attempt waits no longer than after a first one. */
    DefragmentationRecord withShortPause(Instant now) {
        if (failure == null) {
            return this;
        }
        long retryAt = Math.min(failure.retryAt(), now.plus(FIRST_PAUSE).getEpochSecond());
        var shortened = new Failure(failure.message(), failure.times(), retryAt, failure.generation());
        return new DefragmentationRecord(preparing, attempt, finished, shortened, tried, compacted);
    }

    /** @param revision 0 once the alarm has ended */
    DefragmentationRecord withCompacted(long revision) {
        return new DefragmentationRecord(false, null, finished, failure, List.of(), revision);
    }

    /** The last request for which a member was defragmented. */
    String served(String member) {
        var last = finished.get(member);
        return last == null ? "" : last.request();
    }

    /** The end of the last defragmentation; 1970 if there was none, or if a wrong clock has put it into the future. */
    Instant finishedAt(String member, Instant now) {
        var last = finished.get(member);
        return Instant.ofEpochSecond(
                last == null || last.at() > now.plus(CLOCK_SKEW).getEpochSecond() ? 0 : last.at());
    }
}
