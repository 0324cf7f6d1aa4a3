package io.operatorlib.etcd.internal.restore.seed;

import io.operatorlib.ActionContext;
import io.operatorlib.ActionHandler;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.List;
import java.util.Objects;

/**
 * Makes sure that a member with restored data can replace the cluster: it serves a quorum read, and accepts writes. Alarms that
 * the data has from the members of its time are cleared.
 *
 * @param endpoint of the member
 */
public record RestoredMember(long clusterId, Etcd.Endpoint endpoint) implements ExternalAction {
    @Override
    public String toString() {
        return "RestoredMember[" + Long.toHexString(clusterId) + "]";
    }

    /** Asks the member. */
    public record Handler(Etcd etcd) implements ActionHandler<RestoredMember, ClusterSpec, ClusterStatus> {
        @Override
        public void handle(RestoredMember act, Observed<ClusterSpec, ClusterStatus> seen, ActionContext context) {
            var client = MemberInventory.of(seen).client(etcd);
            try {
                var membership = client.observe(act.clusterId(), List.of(act.endpoint()));
                boolean reportsErrors = membership.members().stream()
                        .anyMatch(member -> member.reportedErrors().isPresent());
                if (reportsErrors) {
                    client.clearAlarms(act.endpoint(), context.timeout(Etcd.CHANGE_DEADLINE));
                }
            } catch (EtcdException e) {
                String advice = e.reason() == EtcdException.Reason.AUTHENTICATION
                        ? ", and the restored data has the users of its time: put the password that root had then into"
                                + " the Secret in the cluster's spec.userSecret"
                        : "";
                throw new ActionRejectedException(e.reason().code(), Objects.toString(e.getMessage(), "") + advice, e);
            }
        }
    }
}
