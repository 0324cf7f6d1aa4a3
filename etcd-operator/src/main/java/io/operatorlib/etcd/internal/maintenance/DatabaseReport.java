package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.Condition;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports the size of the database in the status, and warns before the quota is reached.
 *
 * <p><b>Guarantees.</b> A size in the status stays until the database has changed by more than 2 % and 1 MiB, so that the
 * writes of clients do not turn into writes to Kubernetes. No step is decided from these sizes.
 */
public final class DatabaseReport {
    public static final String CONDITION = "WithinQuota";
    static final String NO_SPACE = "etcd refuses writes with the alarm NOSPACE";

    public static final String NO_SPACE_REASON = "NoSpace";
    private static final int TOLERANCE_PERCENT = 2;

    private final ClusterView view;
    private final Optional<ClusterStatus.Database> database;

    public DatabaseReport(ClusterView view) {
        this.view = view;
        this.database = view.findRecord().flatMap(_ -> view.findMembership()).map(this::database);
    }

    /** Tells whether the status shows a database that is nearly full, so that an alarm is likely. */
    public static boolean isNearlyFull(ClusterView view) {
        return view.seen()
                .status()
                .map(ClusterStatus::database)
                .filter(DatabaseReport::isNearlyFull)
                .isPresent();
    }

    private static boolean isNearlyFull(ClusterStatus.Database database) {
        return database.sizeBytes() != null && Space.isNearlyFull(database.sizeBytes(), database.quotaBytes());
    }

    static Condition noSpace(String message) {
        return Condition.of(CONDITION, false, NO_SPACE_REASON, message);
    }

    /** A further sentence for a cluster that keeps all its history; empty for others. */
    static String compactionAdvice(ClusterSpec spec) {
        return spec.options() != null && spec.options().autoCompactionMode() != null
                ? ""
                : ". If no client compacts the history, set spec.options.autoCompactionMode: periodic and"
                        + " autoCompactionRetention: 1h";
    }

    /** Null while etcd does not answer. */
    public ClusterStatus.@Nullable Database status() {
        return database.orElse(null);
    }

    private ClusterStatus.Database database(Membership membership) {
        long quota = membership.voters().stream()
                .map(voter -> view.template(Addresses.memberName(view.meta(), voter.peerUrl())))
                .mapToLong(MemberTemplate::quota)
                .min()
                .orElseGet(() -> view.record().template().quota());
        var alarms = membership.members().stream()
                .flatMap(member -> Alarms.of(member).stream())
                .distinct()
                .sorted()
                .map(Alarms.Type::name)
                .toList();
        var before = view.seen().status().map(ClusterStatus::database);
        Long size = before.map(ClusterStatus.Database::sizeBytes).orElse(null);
        Long inUse = before.map(ClusterStatus.Database::sizeInUseBytes).orElse(null);
        var members = Databases.of(view.seen()).members();
        if (members.isEmpty()) {
            return new ClusterStatus.Database(size, inUse, quota, alarms);
        }
        long largest = members.stream().mapToLong(Etcd.Database::size).max().orElseThrow();
        long fullest =
                members.stream().mapToLong(Etcd.Database::sizeInUse).max().orElseThrow();
        long tolerance = tolerance(largest);
        long shown = stabilize(largest, size, tolerance);
        return new ClusterStatus.Database(shown, Math.min(shown, stabilize(fullest, inUse, tolerance)), quota, alarms);
    }

    /** The size of one member's file; null if it is not known. */
    public @Nullable Long sizeOf(String member, long id) {
        Long before = view.seen().status().map(ClusterStatus::members).orElse(List.of()).stream()
                .filter(any -> member.equals(any.name()))
                .findFirst()
                .map(ClusterStatus.MemberStatus::sizeBytes)
                .orElse(null);
        return Databases.of(view.seen())
                .of(id)
                .map(one -> stabilize(one.size(), before, tolerance(one.size())))
                .orElse(before);
    }

    private static long tolerance(long size) {
        return Math.max(Space.MIB, size / 100 * TOLERANCE_PERCENT);
    }

    private static long stabilize(long bytes, @Nullable Long before, long tolerance) {
        return before != null && Math.abs(bytes - before) <= tolerance ? before : Space.mebibytes(bytes) * Space.MIB;
    }

    /** The condition on the quota. A cluster that refuses writes is not available. */
    public Plan<ClusterStatus> plan(String available, boolean reachable) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        if (database.isEmpty()) {
            return plan;
        }
        var known = database.get();
        if (known.alarms().contains(Alarms.Type.NOSPACE.name())) {
            return plan.condition(noSpace(NO_SPACE))
                    .condition(Condition.of(
                            available,
                            false,
                            NO_SPACE_REASON,
                            NO_SPACE
                                    + (reachable
                                            ? ", and serves reads"
                                            : ", and the client Service leads to no member")))
                    .warningEvent(NO_SPACE_REASON, NO_SPACE + ": see the condition " + CONDITION);
        }
        if (known.sizeBytes() == null) {
            return plan;
        }
        String part = Space.NEARLY_FULL_PERCENT + " % of the quota of " + Space.text(known.quotaBytes());
        if (!isNearlyFull(known)) {
            return plan.condition(Condition.of(CONDITION, true, "EnoughSpace", "the database has less than " + part));
        }
        boolean fragmented =
                known.sizeBytes() - Objects.requireNonNullElse(known.sizeInUseBytes(), 0L) >= known.quotaBytes() / 10;
        String message = "the database has more than " + part + ", at which etcd refuses writes. "
                + (fragmented
                        ? "A defragmentation frees space: if none begins, set " + Request.PATH
                                + "defragmentAt to the present time"
                        : "Delete keys, or raise spec.options.quotaBackendBytes")
                + compactionAdvice(view.spec());
        return plan.condition(Condition.of(CONDITION, false, "NearlyFull", message))
                .warningEvent("NearlyFull", message);
    }
}
