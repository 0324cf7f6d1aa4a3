package io.operatorlib.etcd.internal.security;

import io.operatorlib.ExternalState;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.EffectiveSpec;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.OperatorUser;
import io.operatorlib.etcd.internal.cluster.spec.AuthSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The users of a cluster as they were observed in etcd.
 *
 * @param declared the part of the spec for which they were read; null if the spec has none
 * @param clusterId of the cluster that was asked: a restore replaces it with one that has other users
 */
public record Users(@Nullable AuthSpec declared, long clusterId, EtcdAuth.State state) {
    private static final Users NOT_READ = new Users(null, 0, new EtcdAuth.State(false, Map.of(), Map.of()));

    /** Finds changes that were made by hand. Each read of a user or a role is an entry in etcd's log. */
    private static final Duration AT_REST = Duration.ofMinutes(1);

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration NOTHING_TO_READ = Duration.ofHours(1);

    /** Observes the users, if the spec declares any, or may have left authentication on. */
    public record Observer(Etcd etcd) implements ExternalStateSource<ClusterSpec, ClusterStatus, Users> {
        @Override
        public Users poll(Observed<ClusterSpec, ClusterStatus> seen) {
            var auth = seen.spec().authentication();
            return !areRead(seen) || ClusterTls.isPending(EffectiveSpec.apply(seen))
                    ? NOT_READ
                    : new Users(auth, recordedId(seen), UserChanges.read(client(etcd, seen), auth));
        }

        /** The time until the next observation. */
        public static Duration interval(Observed<ClusterSpec, ClusterStatus> seen) {
            if (!areRead(seen)) {
                return NOTHING_TO_READ;
            }
            return of(seen).known().isPresent() ? AT_REST : RETRY;
        }
    }

    private static boolean areRead(Observed<ClusterSpec, ?> seen) {
        return seen.spec().authentication() != null || wereRemoved(seen);
    }

    /** The operator's user shows that the spec once had users. With {@code userSecret}, they may be managed with etcdctl now. */
    private static boolean wereRemoved(Observed<ClusterSpec, ?> seen) {
        return seen.spec().authentication() == null
                && seen.spec().userSecret() == null
                && OperatorUser.find(seen).isPresent();
    }

    /** Tells that etcd demands a user although the spec names none, with what to do; empty if it does not. */
    public static Optional<String> findLockout(ClusterView view) {
        var seen = view.seen();
        return wereRemoved(seen)
                        && of(seen).known()
                                .filter(users -> users.state.enabled())
                                .isPresent()
                ? Optional.of(
                        "etcd still refuses clients without a user, because removing spec.authentication does not turn"
                                + " authentication off. Set spec.userSecret again. To admit anonymous clients, also put"
                                + " spec.authentication back with all its users, and set spec.authentication.enabled to false."
                                + " The operator deletes a user that is no longer listed")
                : Optional.empty();
    }

    /** The users, if they were read for the present spec and the present cluster. */
    public static ExternalState<Users> of(Observed<ClusterSpec, ?> seen) {
        var users = seen.externalState(Users.class);
        boolean outdated = users.known()
                .filter(known -> !Objects.equals(known.declared, seen.spec().authentication())
                        || known.clusterId != recordedId(seen))
                .isPresent();
        return outdated ? ExternalState.pending("not read since the edit or the restore") : users;
    }

    /** etcd's ID of the cluster; 0 before the bootstrap. */
    private static long recordedId(Observed<?, ?> seen) {
        return BootstrapRecord.find(seen)
                .map(map -> BootstrapRecord.read(map).clusterId())
                .orElse(0L);
    }

    /** Asks a voting member that has just answered for this cluster, because the address of a pod may be that of another by now. */
    static EtcdAuth client(Etcd etcd, Observed<ClusterSpec, ClusterStatus> seen) {
        var record = BootstrapRecord.find(seen)
                .map(BootstrapRecord::read)
                .orElseThrow(() -> new EtcdException(EtcdException.Reason.NO_QUORUM, "the cluster has not started"));
        var inventory = MemberInventory.of(seen);
        var endpoints = inventory.endpoints();
        var client = inventory.client(etcd);
        return client.auth(client.observe(record.clusterId(), endpoints).voters().stream()
                .filter(Membership.Member::serving)
                .flatMap(voter ->
                        endpoints.stream().filter(endpoint -> endpoint.peerUrl().equals(voter.peerUrl())))
                .findFirst()
                .orElseThrow(() -> new EtcdException(EtcdException.Reason.NO_ANSWER, "no voting member serves")));
    }
}
