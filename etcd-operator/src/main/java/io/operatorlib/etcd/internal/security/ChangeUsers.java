package io.operatorlib.etcd.internal.security;

import io.operatorlib.ActionContext;
import io.operatorlib.ActionHandler;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.ExternalAction;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.membership.EffectiveSpec;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.OperatorUser;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.List;
import java.util.Objects;

/**
 * Changes the users in etcd towards those of the spec. The handler reads them again first, so it can be repeated.
 *
 * @param summary of the changes, for the log
 */
public record ChangeUsers(String summary) implements ExternalAction {
    /** So many changes fit into the deadline of an action, also if etcd hashes passwords slowly. The next action goes on. */
    private static final int MAX_CHANGES = 40;

    /** Those of the changes that one action makes. */
    public static List<EtcdAuth.Change> first(List<EtcdAuth.Change> changes) {
        return changes.stream().limit(MAX_CHANGES).toList();
    }

    /** Makes the changes. */
    public record Handler(Etcd etcd) implements ActionHandler<ChangeUsers, ClusterSpec, ClusterStatus> {
        @Override
        public void handle(ChangeUsers act, Observed<ClusterSpec, ClusterStatus> seen, ActionContext context) {
            var passwords = ClusterTls.named(EffectiveSpec.apply(seen))
                    .known()
                    .orElseThrow()
                    .passwords();
            var own = OperatorUser.find(seen).orElseThrow();
            try {
                var client = Users.client(etcd, seen);
                var state = UserChanges.read(
                        client, Objects.requireNonNull(seen.spec().authentication()));
                for (var change : first(UserChanges.of(seen.spec(), passwords, own, state))) {
                    client.change(change, context.timeout(Etcd.CHANGE_DEADLINE));
                }
            } catch (EtcdException e) {
                throw new ActionRejectedException(e.reason().code(), Objects.toString(e.getMessage(), ""), e);
            }
        }
    }
}
