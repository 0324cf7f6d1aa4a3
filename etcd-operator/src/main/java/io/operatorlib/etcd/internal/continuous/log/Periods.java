package io.operatorlib.etcd.internal.continuous.log;

import io.operatorlib.etcd.internal.continuous.log.Histories.History;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Finds what can be restored, from the revisions of snapshots and the names of segments. */
public final class Periods {
    private Periods() {}

    /** A snapshot from which a replay can start. */
    public record Base(History history, long revision) {}

    /**
     * A snapshot and the segments that follow it without a gap.
     *
     * @param segments in the order of their first revisions
     */
    public record Chain(History history, long first, long last, List<Segment> segments) {
        public String clusterId() {
            return history.clusterId();
        }

        public boolean contains(long revision) {
            return first <= revision && revision <= last;
        }

        /** The chain, divided where the times of changes are unknown. */
        public List<Period> periods() {
            var periods = new ArrayList<Period>();
            long next = first;
            for (var run : findTimedRuns()) {
                var start = run.get(0);
                long fromRevision = Math.max(first, start.after());
                if (fromRevision > next) {
                    periods.add(new Period(clusterId(), next, fromRevision - 1, null, null));
                }
                next = run.stream().mapToLong(Segment::last).max().orElseThrow() + 1;
                // a name does not tell when a snapshot within the segment was taken
                var from = start.after() < first ? start.until() : Objects.requireNonNull(start.from());
                var until = run.stream()
                        .map(Segment::until)
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
                periods.add(new Period(clusterId(), fromRevision, next - 1, from.toString(), until.toString()));
            }
            if (next <= last && !segments.isEmpty()) {
                periods.add(new Period(clusterId(), next, last, null, null));
            }
            return periods;
        }

        /** Segments with times and with no revision between them. Where their times leave a hole, nothing has changed. */
        public List<List<Segment>> findTimedRuns() {
            var runs = new ArrayList<List<Segment>>();
            long reached = -1;
            for (var segment : segments) {
                if (segment.from() != null) {
                    if (segment.after() > reached) {
                        runs.add(new ArrayList<>());
                    }
                    runs.getLast().add(segment);
                    reached = Math.max(reached, segment.last());
                }
            }
            return runs;
        }
    }

    /** The periods, the oldest first. */
    public static List<Period> of(Collection<Base> snapshots, Collection<Segment> segments, Histories histories) {
        return findChains(snapshots, segments, histories).stream()
                .filter(chain -> !chain.segments().isEmpty())
                .sorted(Comparator.comparing(chain -> chain.segments().get(0).until()))
                .flatMap(chain -> chain.periods().stream())
                .toList();
    }

    /** The longest chains. Each snapshot is in one of them. */
    public static List<Chain> findChains(
            Collection<Base> snapshots, Collection<Segment> segments, Histories histories) {
        var waiting = segments.stream()
                .sorted(Comparator.comparingLong(Segment::after).thenComparing(Segment::until))
                .collect(Collectors.groupingBy(histories::of, Collectors.toCollection(ArrayDeque::new)));
        var chains = new ArrayList<Chain>();
        var reached = new HashMap<History, Long>();
        for (var base : snapshots.stream()
                .sorted(Comparator.comparingLong(Base::revision))
                .toList()) {
            if (base.revision() <= reached.getOrDefault(base.history(), -1L)) {
                continue;
            }
            var queue = waiting.getOrDefault(base.history(), new ArrayDeque<>());
            var following = new ArrayList<Segment>();
            long last = base.revision();
            while (!queue.isEmpty() && queue.getFirst().after() <= last) {
                var segment = queue.removeFirst();
                if (segment.last() >= base.revision()) {
                    following.add(segment);
                    last = Math.max(last, segment.last());
                }
            }
            reached.put(base.history(), last);
            chains.add(new Chain(base.history(), base.revision(), last, List.copyOf(following)));
        }
        return chains;
    }
}
