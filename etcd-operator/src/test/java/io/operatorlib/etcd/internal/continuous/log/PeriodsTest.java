package io.operatorlib.etcd.internal.continuous.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PeriodsTest {
    @Test
    void chainsOfRandomSegmentsHaveExactlyTheRevisionsThatFollowASnapshotWithoutAGap() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var bases = random.longs(3, 1, 40)
                    .mapToObj(at -> new Periods.Base(new Histories.History("a", 0), at))
                    .toList();
            var segments = random.longs(25, 1, 40)
                    .mapToObj(after -> new Segment(
                            "f",
                            random.nextInt(5) == 0 ? "b" : "a",
                            after,
                            after + random.nextInt(5),
                            random.nextBoolean() ? null : Instant.ofEpochSecond(after),
                            Instant.ofEpochSecond(after + 5),
                            ""))
                    .toList();
            var expected = new ArrayList<Long>();
            LongStream.range(1, 50).forEach(revision -> {
                boolean stored = segments.stream()
                        .anyMatch(
                                any -> any.clusterId().equals("a") && any.after() < revision && revision <= any.last());
                if (bases.contains(new Periods.Base(new Histories.History("a", 0), revision))
                        || (stored && expected.contains(revision - 1))) {
                    expected.add(revision);
                }
            });
            var found = Periods.findChains(bases, segments, Histories.UNBROKEN).stream()
                    .flatMapToLong(chain -> chain.segments().isEmpty()
                            ? LongStream.of(chain.first())
                            : chain.periods().stream()
                                    .flatMapToLong(
                                            any -> LongStream.rangeClosed(any.fromRevision(), any.toRevision())));
            assertThat(found).as("seed %d", seed).isEqualTo(expected);
        }
    }
}
