package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Lets the Secrets that belong to the data live as long as the data: the CA, the clients' certificate, the operator's password and
 * the key of tokens. Each has the kept claims of the voting members as further owners. The garbage collector deletes an object only
 * when all its owners are gone, so these Secrets outlive the cluster, and go with the last claim. That needs no operator.
 */
final class SecretRetention {
    private SecretRetention() {}

    /** @param kept the claims that outlive the cluster */
    static Plan<ClusterStatus> plan(ClusterView view, List<Part> kept) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        if (!view.hasFormed()) {
            return plan;
        }
        var claims = kept.stream()
                .filter(claim -> view.record().formed().contains(claim.name()))
                .map(claim -> new V1OwnerReference()
                        .apiVersion("v1")
                        .kind(Ownership.CLAIM)
                        .name(claim.name())
                        .uid(claim.meta().uid()))
                .toList();
        var wanted = claims.stream().map(V1OwnerReference::getUid).collect(Collectors.toSet());
        var shared = SecretNames.shared(view.meta());
        for (var secret : view.seen().owned(IssuedSecret.class)) {
            var present = secret.meta().owners().stream()
                    .filter(owner -> owner.kind().equals(Ownership.CLAIM))
                    .map(Meta.Owner::uid)
                    .collect(Collectors.toSet());
            if (shared.contains(secret.name()) && !present.equals(wanted)) {
                var metadata = Ownership.shareWithClaims(secret.meta(), view.seen(), claims);
                plan = plan.independently(
                        Plan.<ClusterStatus>withoutStatus().patch(secret.named(), Map.of("metadata", metadata)));
            }
        }
        return plan;
    }
}
