package io.operatorlib.etcd.internal.integrity;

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
 * Clears the alarm CORRUPT, with which etcd refuses all writes.
 *
 * @param voters the names of the members whose data was found to be the same
 */
public record DisarmCorrupt(long clusterId, List<String> voters) implements ExternalAction {
    @Override
    public String toString() {
        return "DisarmCorrupt" + voters;
    }

    /** Does it only if these are still the voting members. */
    public record Handler(Etcd etcd) implements ActionHandler<DisarmCorrupt, ClusterSpec, ClusterStatus> {
        @Override
        public void handle(DisarmCorrupt act, Observed<ClusterSpec, ClusterStatus> seen, ActionContext context) {
            var inventory = MemberInventory.of(seen);
            var client = inventory.client(etcd);
            try {
                var fresh = Voters.of(seen, client.observe(act.clusterId(), inventory.endpoints()));
                if (!fresh.alarmed()) {
                    return;
                }
                var ask = inventory.endpoints().stream()
                        .filter(endpoint -> fresh.byName().values().stream()
                                .anyMatch(voter ->
                                        voter.serving() && voter.peerUrl().equals(endpoint.peerUrl())))
                        .findFirst()
                        .filter(_ -> fresh.names().equals(act.voters()))
                        .orElseThrow(() -> new ActionRejectedException(
                                "MembershipChanged", "the member list has changed since " + act + " was planned"));
                client.integrity(ask).disarm(context.timeout(Etcd.CHANGE_DEADLINE));
            } catch (EtcdException e) {
                throw new ActionRejectedException(e.reason().code(), Objects.toString(e.getMessage(), ""), e);
            }
        }
    }
}
