package io.operatorlib.etcd.internal.continuous.choice;

import com.google.common.collect.Comparators;
import io.operatorlib.etcd.internal.continuous.log.Periods.Chain;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A revision, with the snapshot and the changes that lead to it.
 *
 * @param time at which the cluster had that revision; null if it is not known yet
 * @param small the keys of the segments to read ahead
 */
public record Point(
        Chain chain, Snapshot base, long revision, @Nullable Instant time, List<String> small) {

    /** The last time of which the snapshot or its chain has data. */
    Instant end() {
        return chain.segments().stream()
                .map(Segment::until)
                .reduce(base.manifest().time(), Comparators::max);
    }
}
