package io.operatorlib.etcd;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The membership of an etcd cluster: the member list, from a quorum read, and the health of each member.
 *
 * @param clusterId etcd's ID of the cluster
 * @param leader the ID of the leader in the highest term that was seen; 0 if there is none
 * @param members voters and learners, in the order of their peer URLs
 */
public record Membership(long clusterId, long leader, List<Member> members) {

    public Membership {
        members = members.stream()
                .sorted(Comparator.comparing(Member::peerUrl).thenComparing(Member::id))
                .toList();
    }

    /**
     * An entry of the member list, with the health of the member.
     *
     * @param name from the member list; empty for a member that was added and has never started
     * @param started whether it has ever joined and published its client URLs
     * @param learner whether it is a learner, which has no vote
     */
    public record Member(long id, String name, String peerUrl, boolean started, boolean learner, Health health) {

        public boolean serving() {
            return health instanceof Serving;
        }

        /** The alarms and errors that it reports; empty if there are none, or if it does not answer. */
        public Optional<String> reportedErrors() {
            return health instanceof Serving serving && !serving.errors().isEmpty()
                    ? Optional.of(String.join("; ", serving.errors()))
                    : Optional.empty();
        }
    }

    /** The health of a member. */
    public sealed interface Health {}

    /**
     * The member has just answered: a voting member served a quorum read, a learner has caught up with the leader.
     *
     * @param version the etcd release that it runs, for example {@code 3.6.18}
     * @param errors the errors that it reports, such as alarms
     */
    public record Serving(String version, List<String> errors) implements Health {
        public Serving {
            errors = List.copyOf(errors);
        }
    }

    /** The member did not answer. It may still run, and its data need not be lost. */
    public record Silent(String why) implements Health {}

    /**
     * Tells whether a learner has enough of the leader's log for a promotion: etcd requires nine tenths.
     *
     * @see <a href="https://etcd.io/docs/v3.6/learning/design-learner/">etcd's learner design</a>
     */
    public static boolean caughtUp(long learnersIndex, long leadersIndex) {
        return learnersIndex >= 0.9 * leadersIndex;
    }

    public List<Member> voters() {
        return members.stream().filter(member -> !member.learner()).toList();
    }

    public Optional<Member> member(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    public Optional<Member> member(String peerUrl) {
        return members.stream()
                .filter(member -> member.peerUrl().equals(peerUrl))
                .findFirst();
    }

    /** The IDs in the member list, in the unsigned order in which etcd prints them. */
    public List<Long> ids() {
        return members.stream().map(Member::id).sorted(Long::compareUnsigned).toList();
    }
}
