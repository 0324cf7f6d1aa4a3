package io.operatorlib.etcd.internal.snapshot;

import io.etcd.jetcd.api.StatusResponse;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The members of a cluster that answer, and the one to take a snapshot from: a voter that knows all, and rather a follower,
 * because the leader has more to do. Without a quorum it is the member that knows most.
 */
record EtcdSource(EtcdMember member, List<EtcdMember> all) implements AutoCloseable {
    /** How far the log of a healthy member may be behind: a moment's writes. */
    private static final long LAG = 1000;

    static EtcdSource open(List<URI> endpoints, EtcdAccess access) {
        var members = new ArrayList<EtcdMember>();
        var failures = new ArrayList<SnapshotException>();
        for (URI endpoint : endpoints) {
            try {
                var member = EtcdMember.open(endpoint, access);
                if (members.stream().anyMatch(member::isSame)) {
                    member.close();
                } else {
                    members.add(member);
                }
            } catch (SnapshotException e) {
                failures.add(e);
            }
        }
        try {
            return new EtcdSource(choose(members, failures), members);
        } catch (SnapshotException e) {
            members.forEach(EtcdMember::close);
            throw e;
        }
    }

    private static EtcdMember choose(List<EtcdMember> members, List<SnapshotException> failures) {
        if (members.isEmpty()) {
            throw unreachable(failures);
        }
        if (members.stream().map(EtcdMember::clusterId).distinct().count() > 1) {
            throw Arguments.usage("--endpoints are members of different clusters; name those of one");
        }
        long newest = members.stream()
                .mapToLong(member -> member.status().getRaftAppliedIndex())
                .max()
                .orElseThrow();
        return members.stream()
                .min(Comparator.<EtcdMember, Boolean>comparing(
                                member -> member.status().getIsLearner())
                        .thenComparing(member -> member.status().getLeader() == 0)
                        .thenComparing(member -> member.status().getRaftAppliedIndex() < newest - LAG)
                        .thenComparing(member -> isLeader(member.status()))
                        .thenComparing(member -> -member.status().getRaftAppliedIndex()))
                .orElseThrow();
    }

    private static boolean isLeader(StatusResponse status) {
        return status.getLeader() == status.getHeader().getMemberId();
    }

    private static SnapshotException unreachable(List<SnapshotException> failures) {
        return failures.stream()
                .filter(failure -> failure.reason() == Reason.EtcdCredentials)
                .findFirst()
                .orElseGet(() -> new SnapshotException(
                        Reason.EtcdUnreachable,
                        "no member of the cluster answers (" + messages(failures)
                                + "); check --endpoints, and whether the cluster runs",
                        failures.get(0)));
    }

    private static String messages(List<SnapshotException> failures) {
        return String.join("; ", failures.stream().map(Throwable::getMessage).toList());
    }

    @Override
    public void close() {
        all.forEach(EtcdMember::close);
    }
}
