package io.operatorlib.etcd.internal.jobs.snapshot;

import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.StatusResponse;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The members of a cluster that answer, and the one to take a snapshot from: a voter that knows all, and rather a follower,
 * because the leader has more to do. Without a quorum it is the member that knows most.
 *
 * @param voters the number of voting members in the member list
 */
public record EtcdSource(EtcdMember member, List<EtcdMember> all, int voters) implements AutoCloseable {
    /** How far the log of a healthy member may be behind: a moment's writes. */
    private static final long LAG = 1000;

    /** Connects to the endpoints, and to the other voting members of their member list: an endpoint may be a Service. */
    public static EtcdSource open(List<URI> endpoints, EtcdAccess access) {
        var failures = new ArrayList<SnapshotException>();
        var members = connect(endpoints, access, failures);
        try {
            var known = choose(members, failures);
            var voters = known.members().stream()
                    .filter(line -> !line.getIsLearner())
                    .toList();
            for (var voter : voters) {
                urls(voter, known.endpoint()).stream()
                        .filter(url -> !endpoints.contains(url))
                        .forEach(url -> find(voter.getID(), url, access, members));
            }
            return new EtcdSource(choose(members, failures), members, voters.size());
        } catch (SnapshotException e) {
            members.forEach(EtcdMember::close);
            throw e;
        }
    }

    /** The member to take a snapshot from, among these endpoints only. */
    public static EtcdMember best(List<URI> endpoints, EtcdAccess access) {
        var failures = new ArrayList<SnapshotException>();
        var members = connect(endpoints, access, failures);
        try {
            var best = choose(members, failures);
            members.remove(best);
            return best;
        } finally {
            members.forEach(EtcdMember::close);
        }
    }

    private static List<EtcdMember> connect(List<URI> endpoints, EtcdAccess access, List<SnapshotException> failures) {
        var members = new ArrayList<EtcdMember>();
        for (URI endpoint : endpoints) {
            try {
                add(EtcdMember.open(endpoint, access), members);
            } catch (SnapshotException e) {
                failures.add(e);
            }
        }
        return members;
    }

    private static void add(EtcdMember member, List<EtcdMember> members) {
        if (members.stream().anyMatch(member::isSame)) {
            member.close();
        } else {
            members.add(member);
        }
    }

    /** The client URLs of a member with the scheme that the user gave, so that a password is never sent less protected. */
    public static List<URI> urls(Member voter, URI given) {
        var urls = new ArrayList<URI>();
        for (String text : voter.getClientURLsList()) {
            try {
                var url = new URI(text);
                if (url.getHost() != null) {
                    urls.add(new URI(given.getScheme(), null, url.getHost(), url.getPort(), null, null, null));
                }
            } catch (URISyntaxException _) {
                System.err.println("the member list has the client URL " + text + ", which is not used");
            }
        }
        return urls;
    }

    private static void find(long id, URI url, EtcdAccess access, List<EtcdMember> members) {
        if (members.stream().anyMatch(member -> member.status().getHeader().getMemberId() == id)) {
            return;
        }
        try {
            var member = EtcdMember.open(url, access);
            if (member.clusterId().equals(members.get(0).clusterId())) {
                add(member, members);
            } else {
                member.close();
            }
        } catch (SnapshotException e) {
            System.err.println("a member does not answer: " + e.getMessage());
        }
    }

    /** The voting members that answer. */
    public List<EtcdMember> answering() {
        return all.stream().filter(any -> !any.status().getIsLearner()).toList();
    }

    public boolean isMajority(int members) {
        return members > voters / 2;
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
