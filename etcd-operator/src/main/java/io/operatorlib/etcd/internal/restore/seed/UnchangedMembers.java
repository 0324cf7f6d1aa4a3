package io.operatorlib.etcd.internal.restore.seed;

import io.operatorlib.ActionContext;
import io.operatorlib.ActionHandler;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;

/**
 * Makes sure that no member which answers has got further than this revision and this index, right before a recovery replaces the cluster.
 *
 * @param clusterId that of the cluster which is replaced
 * @param index of a committed entry in the log
 */
public record UnchangedMembers(long clusterId, long revision, long index) implements ExternalAction {
    @Override
    public String toString() {
        return "UnchangedMembers[since " + revision + "]";
    }

    /** Asks the members. */
    public record Handler(Etcd etcd) implements ActionHandler<UnchangedMembers, ClusterSpec, ClusterStatus> {
        @Override
        public void handle(UnchangedMembers act, Observed<ClusterSpec, ClusterStatus> seen, ActionContext context) {
            var inventory = MemberInventory.of(seen);
            if (inventory.client(etcd).survivors(act.clusterId(), inventory.endpoints()).stream()
                    .anyMatch(member -> member.revision() > act.revision() || member.index() > act.index())) {
                throw new ActionRejectedException(
                        "PreconditionFailed", "the cluster has accepted writes since its data was copied");
            }
        }
    }
}
