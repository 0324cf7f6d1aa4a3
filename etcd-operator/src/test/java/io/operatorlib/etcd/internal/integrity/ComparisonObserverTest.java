package io.operatorlib.etcd.internal.integrity;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ExternalState;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdIntegrity;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.internal.integrity.Comparison.Verdict;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is a finding, and what only looks like one. */
final class ComparisonObserverTest {
    private static final String SPEC = "{'size':3,'version':'3.6.18'}";

    private final ClusterFixture cluster = new ClusterFixture(SPEC).formed().known();
    private final Map<String, FakeMember> members = new TreeMap<>();
    private final ComparisonObserver observer = new ComparisonObserver((Etcd) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Etcd.class},
            (etcd, _, arguments) ->
                    arguments[0] instanceof Etcd.Endpoint endpoint ? member(endpoint.peerUrl()) : etcd));
    private long revision = 100;
    private boolean written;
    private int hashes;

    private FakeMember member(String peerUrl) {
        return members.computeIfAbsent(peerUrl, FakeMember::new);
    }

    private FakeMember second() {
        return member(cluster.url("db-b"));
    }

    private final class FakeMember implements EtcdIntegrity {
        long id;
        long lostWrites;
        long compacted = 50;
        boolean keepsHashOfCompaction;
        boolean slow;
        Duration needed = Duration.ZERO;
        IntSupplier damage = () -> 0;

        FakeMember(String peerUrl) {
            id = MemberIds.member(peerUrl, "token");
        }

        @Override
        public long revision() {
            revision += written ? 1 : 0;
            return revision - lostWrites;
        }

        @Override
        public Hash hash(long asked, Duration atMost) {
            hashes++;
            if (slow || needed.compareTo(atMost) > 0 || asked > revision - lostWrites) {
                throw new EtcdException(EtcdException.Reason.NO_ANSWER, "no answer in time");
            }
            if (asked != 0 && asked < compacted) {
                throw new EtcdException(EtcdException.Reason.REFUSED, "the revision has been compacted");
            }
            long at = asked == 0 ? revision - lostWrites : asked;
            return keepsHashOfCompaction && asked == compacted
                    ? new Hash(id, at, 1, 0)
                    : new Hash(id, at, compacted, (int) (at + compacted) + damage.getAsInt());
        }

        @Override
        public void disarm(Duration atMost) {
            throw new AssertionError("an observer changes nothing");
        }
    }

    /** The results of so many polls, each at the time that the observer asks for. */
    private List<Verdict> polls(int count) {
        var verdicts = new ArrayList<Verdict>();
        for (int i = 0; i < count; i++) {
            cluster.now = cluster.now.plus(observer.interval(cluster.seen()));
            var result = observer.poll(cluster.seen());
            cluster.comparison = ExternalState.known(result);
            verdicts.add(result.verdict());
        }
        return verdicts;
    }

    private void findsTheSecondMember() {
        assertThat(polls(2)).containsExactly(Verdict.SUSPECTED, Verdict.MINORITY_DIFFERS);
        assertThat(cluster.comparison.known().orElseThrow().differing()).containsExactly("db-b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherHashIsAFindingTheSecondTime(boolean underWrites) {
        written = underWrites;
        assertThat(polls(1)).containsExactly(Verdict.SAME);
        second().damage = () -> 1;
        findsTheSecondMember();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soIsAMemberThatHasLostWrites(boolean underWrites) {
        written = underWrites;
        second().lostWrites = 10;
        findsTheSecondMember();
    }

    /** The time was measured with a database of 8 GB that was not in memory. */
    @Test
    void aMemberThatHashesSlowlyGetsMoreTimeAtTheSecondAttempt() {
        second().needed = Duration.ofSeconds(132);
        assertThat(polls(2)).containsExactly(Verdict.INCONCLUSIVE, Verdict.SAME);
    }

    /** The others refuse a compaction at a revision that only this member has. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soIsAMemberThatIsAheadAndHasCompactedAlone(boolean underWrites) {
        written = underWrites;
        second().lostWrites = -1000;
        second().compacted = 1000;
        findsTheSecondMember();
    }

    @Test
    void theHashThatEtcdKeepsOfACompactionHidesNothing() {
        for (String name : ClusterFixture.SEEDS) {
            member(cluster.url(name)).compacted = revision;
            member(cluster.url(name)).keepsHashOfCompaction = true;
        }
        second().damage = () -> 1;
        findsTheSecondMember();
    }

    @Test
    void aCompactionBetweenTheCallsIsNoFinding() {
        second().compacted = 60;
        assertThat(polls(2)).containsOnly(Verdict.INCONCLUSIVE);
        second().compacted = 50;
        assertThat(polls(1)).containsExactly(Verdict.SAME);
    }

    @Test
    void aHashThatStillChangesIsNoFinding() {
        second().damage = () -> hashes;
        assertThat(polls(8)).containsOnly(Verdict.SUSPECTED, Verdict.INCONCLUSIVE);
    }

    @Test
    void anotherMemberAtTheSameAddressIsNoFinding() {
        second().id++;
        second().damage = () -> 1;
        assertThat(polls(3)).containsOnly(Verdict.INCONCLUSIVE);
    }

    @Test
    void aSlowMemberIsReportedAndHoldsUpChangesOnlyForThreeAttempts() {
        second().slow = true;
        polls(2);
        assertThat(ComparisonObserver.isAwaited(cluster.seen())).isTrue();
        polls(1);
        assertThat(ComparisonObserver.isAwaited(cluster.seen())).isFalse();
        assertThat(cluster.reason("DataConsistent")).isEqualTo("Unknown NotCompared");
        assertThat(cluster.steps()).isEmpty();
    }

    @Test
    void nothingIsHashedWithMixedReleasesASilentMemberOrWhenItIsTurnedOff() {
        cluster.releases.put("db-b", "3.7.5");
        cluster.known();
        polls(1);
        cluster.releases.clear();
        cluster.edited(SPEC.replace("}", ",'maintenance':{'corruptionCheck':{'enabled':false}}}"))
                .known();
        polls(1);
        cluster.edited(SPEC.replace("}", ",'paused':true}"));
        polls(1);
        cluster.pods.remove("db-c");
        cluster.edited(SPEC).known();
        polls(1);
        assertThat(hashes).isZero();
        assertThat(ComparisonObserver.isAwaited(cluster.seen())).isFalse();
    }

    @Test
    void pollsBeforeTheIntervalHasPassedReadNothing() {
        polls(1);
        cluster.now = cluster.now.plusSeconds(899);
        assertThat(observer.poll(cluster.seen()).verdict()).isEqualTo(Verdict.SAME);
        assertThat(hashes).isEqualTo(3);
        assertThat(observer.interval(cluster.seen())).hasSeconds(1);
    }
}
