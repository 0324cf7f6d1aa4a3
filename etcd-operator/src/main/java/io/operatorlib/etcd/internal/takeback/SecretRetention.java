package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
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
import java.util.stream.Stream;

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
        var voters = kept.stream()
                .filter(claim -> view.record().formed().contains(claim.name()))
                .toList();
        var declined = view.seen().watched(V1PersistentVolumeClaim.class).stream()
                .map(Part::of)
                .filter(claim -> claim.isDeclined() && claim.mayHaveData())
                .toList();
        var shared = SecretNames.shared(view.meta());
        for (var secret : view.seen().owned(IssuedSecret.class)) {
            // the operator's password also opens the declined volumes, which a user can still take back
            boolean opensDeclined = secret.name().equals(SecretNames.operatorUser(view.meta()));
            var claims = Stream.concat(voters.stream(), opensDeclined ? declined.stream() : Stream.empty())
                    .map(claim -> new V1OwnerReference()
                            .apiVersion("v1")
                            .kind(Ownership.CLAIM)
                            .name(claim.name())
                            .uid(claim.meta().uid()))
                    .toList();
            var wanted = claims.stream().map(V1OwnerReference::getUid).collect(Collectors.toSet());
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
