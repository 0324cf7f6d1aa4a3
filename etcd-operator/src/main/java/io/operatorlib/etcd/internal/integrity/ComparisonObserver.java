package io.operatorlib.etcd.internal.integrity;

import io.operatorlib.ExternalState;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdIntegrity;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.CorruptionCheck;
import io.operatorlib.etcd.internal.integrity.Comparison.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the data of the members when that is due. The library polls after every action, so most polls only repeat the last
 * result.
 *
 * <p><b>Flow.</b> A comparison is due after the interval, an edit of the spec, a change of the alarm or the members, or a restart of a member → if
 * hashes differ, they are read again a little later → only the same answers twice are a finding.
 *
 * <p><b>Limits.</b> Results are kept in memory, so each cluster is compared once after a start of the operator. {@link #PARALLEL}
 * comparisons run at a time. The last of those places is kept for a cluster that waits for its comparison to add or remove a member, so that
 * a repair does not wait for all other clusters after a start.
 */
public final class ComparisonObserver implements ExternalStateSource<ClusterSpec, ClusterStatus, Comparison> {
    /** The time for a member's hash at the first attempt. It is short, because a member that is cut off holds up changes for so long. */
    private static final Duration PER_MEMBER = Duration.ofMinutes(2);

    /** For one comparison of the largest cluster. */
    public static final Duration DEADLINE = PER_MEMBER.multipliedBy(EtcdCluster.LARGEST_SIZE + 1);

    /** Each comparison reads the whole database of its members. It is also half of the library's places for polls. */
    private static final int PARALLEL = 4;

    /** A member that is deleting compacted revisions can have another hash than the others, but not the same one twice. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(2);

    /** After a failure. It doubles with each further one, up to the interval. */
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** One failure is usual, for example when a member restarts or a compaction comes between. */
    private static final int REPORTED_FAILURES = 3;

    /** A stall that begins so shortly before a comparison would not be observed in time to prevent it. */
    private static final Duration NOTICE = Duration.ofSeconds(3);

    private static final Duration AT_ONCE = Duration.ofMillis(50);
    private static final Duration WHILE_BUSY = Duration.ofSeconds(1);

    /** Each reconcile sets the interval anew. */
    private static final Duration NOT_DUE = Duration.ofHours(1);

    /** More than one operator manages. Beyond that, the entries of deleted clusters are dropped. */
    private static final int MAX_CLUSTERS = 10_000;

    /**
     * The last attempt for a cluster.
     *
     *
     * @param suspected the hashes that have to be confirmed
     */
    private record Attempt(
            Comparison result,
            Instant at,
            int failures,
            @Nullable Hashes suspected) {}

    private static final Attempt NEVER = new Attempt(Comparison.NONE, Instant.EPOCH, 0, null);

    private final Etcd etcd;
    private final Map<String, Attempt> attempts = new LinkedHashMap<>(16, 0.75f, true);
    private int running;

    public ComparisonObserver(Etcd etcd) {
        this.etcd = etcd;
    }

    /**
     * Tells whether members must not be added, changed or removed yet. New members copy the data of the leader, so they could
     * make a corrupt leader's data that of the majority. Comparisons that keep failing hold up nothing.
     */
    static boolean isAwaited(Observed<ClusterSpec, ?> seen) {
        var voters = Voters.comparable(seen).map(Voters::names).orElse(List.of());
        if (voters.size() < 2) {
            return false;
        }
        var state = seen.externalState(Comparison.class);
        return state.known()
                .map(last -> last.generation() != seen.meta().generation()
                        || mayGrowUncompared(seen, voters, last)
                        || (last.verdict() != Verdict.SAME && last.problem().isEmpty()))
                .orElseGet(() -> ((ExternalState.Unknown<Comparison>) state).pending());
    }

    private static boolean mayGrowUncompared(Observed<ClusterSpec, ?> seen, List<String> voters, Comparison last) {
        return !last.voters().equals(voters)
                && voters.size() <= Objects.requireNonNullElse(seen.spec().size(), 0);
    }

    /** The time until the next poll. */
    public Duration interval(Observed<ClusterSpec, ClusterStatus> seen) {
        var left = Voters.comparable(seen)
                .map(voters -> Duration.between(seen.now(), dueAt(seen, voters, last(seen))))
                .orElse(NOT_DUE);
        var least = isBusy(seen) ? WHILE_BUSY : AT_ONCE;
        return left.compareTo(least) < 0 ? least : left;
    }

    /** Since when the members may be hashing their data; empty if no comparison is due. */
    static Optional<Instant> findHashing(Observed<ClusterSpec, ?> seen) {
        return Voters.comparable(seen)
                .filter(voters -> voters.names().size() > 1)
                .flatMap(voters -> seen.externalState(Comparison.class)
                        .known()
                        .flatMap(last -> isOutdated(seen, voters, last)
                                ? pods(seen, voters).map(PodView::changedAt).max(Comparator.naturalOrder())
                                : Optional.of(last.nextAt().minus(NOTICE))))
                .filter(since -> !seen.now().isBefore(since));
    }

    private static Instant dueAt(Observed<ClusterSpec, ?> seen, Voters voters, Attempt last) {
        boolean clockWentBack = last.at().isAfter(seen.now().plus(DEADLINE));
        return clockWentBack || isOutdated(seen, voters, last.result())
                ? Instant.EPOCH
                : last.result().nextAt();
    }

    private static boolean isOutdated(Observed<ClusterSpec, ?> seen, Voters voters, Comparison last) {
        return last.generation() != seen.meta().generation()
                || mayGrowUncompared(seen, voters.names(), last)
                || last.alarmed() != voters.alarmed()
                || (!processes(seen, voters).equals(last.processes()) && comparesNewProcesses(seen, voters));
    }

    /** While members are restarted one after the other, once at the end is enough. */
    private static boolean comparesNewProcesses(Observed<ClusterSpec, ?> seen, Voters voters) {
        boolean settled = Objects.equals(seen.spec().size(), voters.names().size())
                && pods(seen, voters).map(PodView::template).distinct().count() == 1;
        return settled || voters.alarmed() || !CorruptMembers.of(seen).names().isEmpty();
    }

    private static List<String> processes(Observed<ClusterSpec, ?> seen, Voters voters) {
        return pods(seen, voters).map(pod -> pod.uid() + " " + pod.restarts()).toList();
    }

    private static Stream<PodView> pods(Observed<ClusterSpec, ?> seen, Voters voters) {
        return seen.owned(PodView.class).stream().filter(pod -> voters.byName().containsKey(pod.name()));
    }

    @Override
    public Comparison poll(Observed<ClusterSpec, ClusterStatus> seen) {
        var last = last(seen);
        var due = Voters.comparable(seen).filter(voters -> !seen.now().isBefore(dueAt(seen, voters, last)));
        if (due.isEmpty() || !begin(seen)) {
            return last.result();
        }
        try {
            return remember(seen, compare(seen, due.get(), last));
        } catch (EtcdException e) {
            int failures = last.failures() + 1;
            String problem = failures < REPORTED_FAILURES ? "" : Objects.toString(e.getMessage(), "");
            return remember(seen, attempt(seen, due.get(), Verdict.INCONCLUSIVE, List.of(), problem, failures, null));
        } finally {
            end();
        }
    }

    private Attempt compare(Observed<ClusterSpec, ClusterStatus> seen, Voters voters, Attempt last) {
        if (voters.names().size() == 1) {
            return attempt(seen, voters, Verdict.SAME, List.of(), "", 0, null);
        }
        var members = members(seen, voters);
        var suspected = Optional.ofNullable(last.suspected())
                .filter(hashes -> hashes.byMember().keySet().equals(members.keySet()));
        // a member that reads 8 GB from its disk needs more than the first attempt allows
        var limit = last.failures() == 0 ? PER_MEMBER : DEADLINE.dividedBy(members.size() + 1);
        var hashes = suspected.map(first -> first.again(members, limit)).orElseGet(() -> Hashes.read(members, limit));
        hashes.byMember().forEach((name, hash) -> {
            if (hash.memberId()
                    != Objects.requireNonNull(voters.byName().get(name)).id()) {
                throw inconclusive("another member answers at the address of " + name);
            }
        });
        if (!hashes.areComparable()
                || suspected.filter(first -> !first.equals(hashes)).isPresent()) {
            throw inconclusive("the members are at different points of a compaction");
        }
        var differing = hashes.differing();
        if (!differing.isEmpty() && suspected.isEmpty()) {
            return attempt(
                    seen, voters, Verdict.SUSPECTED, List.of(), last.result().problem(), last.failures(), hashes);
        }
        var verdict = differing.isEmpty()
                ? Verdict.SAME
                : differing.size() < members.size() ? Verdict.MINORITY_DIFFERS : Verdict.NO_MAJORITY;
        return attempt(seen, voters, verdict, differing, "", 0, null);
    }

    private SortedMap<String, EtcdIntegrity> members(Observed<ClusterSpec, ?> seen, Voters voters) {
        var inventory = MemberInventory.of(seen);
        var client = inventory.client(etcd);
        var members = new TreeMap<String, EtcdIntegrity>();
        voters.byName()
                .forEach((name, voter) -> members.put(
                        name,
                        client.integrity(inventory.endpoints().stream()
                                .filter(endpoint -> endpoint.peerUrl().equals(voter.peerUrl()))
                                .findFirst()
                                .orElseThrow(() -> inconclusive(name + " has no address")))));
        return members;
    }

    private static EtcdException inconclusive(String why) {
        return new EtcdException(EtcdException.Reason.NO_ANSWER, why);
    }

    private static Attempt attempt(
            Observed<ClusterSpec, ?> seen,
            Voters voters,
            Verdict verdict,
            List<String> differing,
            String problem,
            int failures,
            @Nullable Hashes suspected) {
        var interval = CorruptionCheck.of(seen.spec()).interval();
        var retry = failures == 0 ? interval : RETRY.multipliedBy(1L << Math.min(failures - 1, 20));
        var pause = suspected != null ? CONFIRMATION : Collections.min(List.of(retry, interval));
        var result = new Comparison(
                voters.names(),
                seen.meta().generation(),
                voters.alarmed(),
                verdict,
                differing,
                problem,
                processes(seen, voters),
                seen.now().plus(pause));
        return new Attempt(result, seen.now(), failures, suspected);
    }

    private synchronized Attempt last(Observed<?, ?> seen) {
        return attempts.getOrDefault(seen.meta().uid(), NEVER);
    }

    private synchronized Comparison remember(Observed<?, ?> seen, Attempt attempt) {
        attempts.put(seen.meta().uid(), attempt);
        if (attempts.size() > MAX_CLUSTERS) {
            attempts.remove(attempts.keySet().iterator().next());
        }
        return attempt.result();
    }

    private synchronized boolean isBusy(Observed<ClusterSpec, ?> seen) {
        return running >= PARALLEL || (running == PARALLEL - 1 && !holdsUpMembers(seen));
    }

    /** Tells whether the cluster lacks a member, has one too many, or has to replace a corrupt one. */
    private static boolean holdsUpMembers(Observed<ClusterSpec, ?> seen) {
        return Voters.of(seen)
                .filter(voters -> voters.alarmed()
                        || !Objects.equals(seen.spec().size(), voters.names().size()))
                .isPresent();
    }

    private synchronized boolean begin(Observed<ClusterSpec, ?> seen) {
        if (isBusy(seen)) {
            return false;
        }
        running++;
        return true;
    }

    private synchronized void end() {
        running--;
    }
}
