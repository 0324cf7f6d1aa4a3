package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.ActionContext;
import io.operatorlib.ActionHandler;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A request to etcd that frees space. Its handler first checks that it is still needed and safe. */
public sealed interface MaintenanceAction extends ExternalAction {
    long clusterId();

    /**
     * Begins the defragmentation of a member, if all others serve and it is not their leader. During the alarm
     * NOSPACE, learners do not count.
     *
     * @param expected the IDs of all members at the time of the decision
     * @param deadline of the attempt, so that each one is another action
     */
    record Defragment(long clusterId, List<Long> expected, long id, String name, long deadline)
            implements MaintenanceAction {
        /** Stands for each attempt on a member in the outcome of a plan, which knows an action by its text. */
        static Defragment naming(String member) {
            return new Defragment(0, List.of(), 0, member, 0);
        }

        @Override
        public String toString() {
            return "Defragment[" + name + "]";
        }
    }

    /** Deletes the history before a revision, if the alarm NOSPACE is still raised. */
    record Compact(long clusterId, long revision) implements MaintenanceAction {
        @Override
        public String toString() {
            return "Compact[to " + revision + "]";
        }
    }

    /**
     * Clears the alarm NOSPACE.
     *
     * @param limits the size that each member must not exceed, by its ID
     */
    record Disarm(long clusterId, Map<Long, Long> limits) implements MaintenanceAction {
        @Override
        public String toString() {
            return "Disarm[NOSPACE]";
        }
    }

    /** Carries the actions out. */
    record Handler(Etcd etcd) implements ActionHandler<MaintenanceAction, ClusterSpec, ClusterStatus> {
        /** Enough for a refusal to arrive. No worker waits for the minutes that a large database takes. */
        private static final Duration BEGUN = Duration.ofSeconds(2);

        @Override
        public void handle(MaintenanceAction action, Observed<ClusterSpec, ClusterStatus> seen, ActionContext context) {
            var inventory = MemberInventory.of(seen);
            try {
                new Handler(inventory.client(etcd)).handle(action, inventory.endpoints(), context);
            } catch (EtcdException e) {
                throw new ActionRejectedException(e.reason().code(), Objects.toString(e.getMessage(), ""), e);
            }
        }

        private void handle(MaintenanceAction action, List<Etcd.Endpoint> endpoints, ActionContext context) {
            var fresh = etcd.observe(action.clusterId(), endpoints);
            must(
                    fresh.members().stream()
                            .noneMatch(member -> Alarms.of(member).contains(Alarms.Type.CORRUPT)),
                    action,
                    "the alarm CORRUPT is raised");
            switch (action) {
                case Defragment defragment -> {
                    must(fresh.ids().equals(defragment.expected()), action, "the member list has changed");
                    var needed = Databases.hasNoSpace(fresh) ? fresh.voters() : fresh.members();
                    must(needed.stream().allMatch(Membership.Member::serving), action, "a member does not serve");
                    must(needed.size() == 1 || fresh.leader() != defragment.id(), action, "it is the leader");
                    etcd.defragment(
                            endpoint(fresh.member(defragment.id()).stream(), endpoints), context.timeout(BEGUN));
                }
                case Compact _, Disarm _ when !Databases.hasNoSpace(fresh) -> {} // the alarm has ended meanwhile
                case Compact compact ->
                    etcd.compact(
                            servingVoter(fresh, endpoints), compact.revision(), context.timeout(Etcd.CHANGE_DEADLINE));
                case Disarm(var clusterId, var limits) -> {
                    var ask = servingVoter(fresh, endpoints);
                    must(
                            etcd.databases(clusterId, endpoints).stream()
                                    .allMatch(one -> one.size() <= limits.getOrDefault(one.memberId(), Long.MAX_VALUE)),
                            action,
                            "a database is full");
                    etcd.clearNoSpaceAlarms(ask, context.timeout(Etcd.CHANGE_DEADLINE));
                }
            }
        }

        private static Etcd.Endpoint servingVoter(Membership fresh, List<Etcd.Endpoint> endpoints) {
            return endpoint(fresh.voters().stream().filter(Membership.Member::serving), endpoints);
        }

        private static Etcd.Endpoint endpoint(Stream<Membership.Member> members, List<Etcd.Endpoint> endpoints) {
            return members.flatMap(member -> endpoints.stream()
                            .filter(endpoint -> endpoint.peerUrl().equals(member.peerUrl())))
                    .findFirst()
                    .orElseThrow(() -> new EtcdException(EtcdException.Reason.NO_ANSWER, "the member has no address"));
        }

        private static void must(boolean holds, MaintenanceAction action, String otherwise) {
            if (!holds) {
                throw new ActionRejectedException("PreconditionFailed", action + " is not allowed now: " + otherwise);
            }
        }
    }
}
