package io.operatorlib.quickstart;

import io.etcd.jetcd.cluster.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The member list on which all members of an etcd cluster agree.
 *
 * @param clusterId etcd's ID of the cluster
 * @param voters the names of the voting members
 * @param learners the number of learners
 */
public record MemberList(long clusterId, Set<String> voters, int learners) {
    private static final int TRY_MILLIS = 1000;

    /**
     * Reads the list from each member.
     *
     * @return empty if a member did not answer, or if two answers differ
     */
    public static Optional<MemberList> read(List<String> clientUrls) throws InterruptedException {
        MemberList first = null;
        for (String url : clientUrls) {
            var list = ask(url);
            if (list.isEmpty() || (first != null && !first.equals(list.get()))) {
                return Optional.empty();
            }
            first = list.get();
        }
        return Optional.ofNullable(first);
    }

    private static Optional<MemberList> ask(String clientUrl) throws InterruptedException {
        try (var client = MemberAccess.client(clientUrl)) {
            var list = client.getClusterClient().listMember().get(TRY_MILLIS, TimeUnit.MILLISECONDS);
            var voters = new TreeSet<String>();
            int learners = 0;
            for (Member member : list.getMembers()) {
                if (member.isLearner()) {
                    learners++;
                } else {
                    voters.add(member.getName());
                }
            }
            return Optional.of(new MemberList(list.getHeader().getClusterId(), voters, learners));
        } catch (ExecutionException | TimeoutException _) {
            return Optional.empty();
        }
    }
}
