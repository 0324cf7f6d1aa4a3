package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.ExternalState;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.membership.EffectiveSpec;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The databases of the members that answer.
 *
 * @param members with their revisions only during the alarm NOSPACE, so that a write does not cause a reconcile
 */
public record Databases(List<Etcd.Database> members) {
    public static final Databases NONE = new Databases(List.of());

    /** A database grows by a small part of its quota in this time. */
    private static final Duration STEADY = Duration.ofSeconds(30);

    /** While the next step, or a user, waits for the sizes. */
    private static final Duration AWAITED = Duration.ofSeconds(2);

    /** Asks each member for its status, which etcd answers from memory. */
    public record Observer(Etcd etcd) implements ExternalStateSource<ClusterSpec, ClusterStatus, Databases> {
        @Override
        public Databases poll(Observed<ClusterSpec, ClusterStatus> seen) {
            var record = BootstrapRecord.find(seen).map(BootstrapRecord::read);
            boolean unreachable =
                    seen.externalState(Membership.class) instanceof ExternalState.Unknown<Membership> unknown
                            && !unknown.pending();
            if (record.isEmpty() || unreachable || ClusterTls.isPending(EffectiveSpec.apply(seen))) {
                return NONE;
            }
            var inventory = MemberInventory.of(seen);
            return new Databases(
                    inventory.client(etcd).databases(record.get().clusterId(), inventory.endpoints()).stream()
                            .map(one -> one.noSpace()
                                    ? one
                                    : new Etcd.Database(one.memberId(), one.size(), one.sizeInUse(), 0, false))
                            .sorted(Comparator.comparing(Etcd.Database::memberId))
                            .toList());
        }

        /** The time until the next observation. */
        public static Duration interval(Observed<ClusterSpec, ClusterStatus> seen) {
            var membership = seen.externalState(Membership.class).known();
            if (membership.isEmpty()) {
                return STEADY;
            }
            var known = of(seen);
            boolean incomplete = membership.get().voters().stream()
                    .anyMatch(voter -> voter.serving() && known.of(voter.id()).isEmpty());
            return incomplete
                            || hasNoSpace(membership.get())
                            || DefragmentationRecord.of(seen).isBusy()
                    ? AWAITED
                    : STEADY;
        }
    }

    /** What was last observed; none if that is not known. */
    static Databases of(Observed<?, ?> seen) {
        return seen.externalState(Databases.class).known().orElse(NONE);
    }

    /** The size of the largest file; empty if none is known. */
    public static OptionalLong largest(Observed<?, ?> seen) {
        return of(seen).members().stream().mapToLong(Etcd.Database::size).max();
    }

    Optional<Etcd.Database> of(long memberId) {
        return members.stream().filter(one -> one.memberId() == memberId).findFirst();
    }

    /** Tells whether the alarm NOSPACE is raised. */
    static boolean hasNoSpace(Membership membership) {
        return membership.members().stream()
                .anyMatch(member -> Alarms.of(member).contains(Alarms.Type.NOSPACE));
    }
}
