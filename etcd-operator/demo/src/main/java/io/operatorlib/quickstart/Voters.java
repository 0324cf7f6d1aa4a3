package io.operatorlib.quickstart;

import java.time.Duration;
import java.util.List;

/** Reads the members of a cluster with their IDs, which the status lacks while etcd does not answer, as in an election. */
public final class Voters {
    /** An election takes seconds; this limit allows for a busy machine. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(100);

    private Voters() {}

    /** Waits for a status in which all members are healthy voters, and returns them. */
    public static List<EtcdAdmin.Member> of(EtcdAdmin admin, String cluster) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            var members = admin.members(cluster);
            if (!members.isEmpty() && members.stream().allMatch(member -> member.voter() && member.healthy())) {
                return members;
            }
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("not all members of " + cluster + " are healthy voters: " + members);
            }
            try {
                Thread.sleep(POLL.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for " + cluster, e);
            }
        }
    }
}
