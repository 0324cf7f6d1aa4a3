package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.Measure;
import io.operatorlib.Resource;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus.MemberStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** The gauges of a cluster: its spec and its status in numbers. */
public final class ClusterGauges {
    static final String DESIRED_SIZE = "etcd.cluster.size.desired";

    static final String PAUSED = "etcd.cluster.paused";
    static final String MEMBERS = "etcd.cluster.members";
    static final String ROLE = "role";
    static final String HEALTH = "health";
    static final String LEADER = "etcd.cluster.leader.known";
    static final String TROUBLED = "etcd.cluster.members.troubled";
    static final String PHASE = "etcd.cluster.phase";
    static final String CORRUPT = "etcd.cluster.members.corrupt";
    static final String CLAIMS_TERMINATING = "etcd.cluster.claims.terminating";
    static final String OUTDATED = "etcd.cluster.members.outdated";

    /** In seconds since 1970, as Prometheus' own times. */
    static final String EXPIRY = "etcd.cluster.certificate.expiry.timestamp.seconds";

    static final String DATABASE_SIZE = "etcd.cluster.database.size.bytes";
    static final String DATABASE_IN_USE = "etcd.cluster.database.size.in.use.bytes";
    static final String QUOTA = "etcd.cluster.quota.bytes";
    static final String ALARMS = "etcd.cluster.alarms";

    static final List<String> ROLES = List.of("Voter", "Learner", "None", "Unknown");
    static final List<String> HEALTHS = List.of("Serving", "Silent", "Lost", "Unknown");

    private ClusterGauges() {}

    public static List<Measure> of(Resource<ClusterSpec, ClusterStatus> cluster) {
        var measures = new ArrayList<Measure>();
        if (cluster.spec().size() != null) {
            measures.add(Measure.of(DESIRED_SIZE, SpecCheck.size(cluster.spec())));
        }
        measures.add(Measure.of(PAUSED, cluster.spec().isPaused()));
        var status = cluster.status();
        if (status == null) {
            return measures;
        }
        for (String role : ROLES) {
            for (String health : HEALTHS) {
                measures.add(
                        count(MEMBERS, status, member -> role.equals(member.role()) && health.equals(member.health()))
                                .tag(ROLE, role)
                                .tag(HEALTH, health));
            }
        }
        measures.add(count(TROUBLED, status, member -> member.message() != null));
        var corrupt = Objects.requireNonNullElse(status.corruptMembers(), List.of());
        measures.add(Measure.of(CORRUPT, corrupt.size()));
        measures.add(
                Measure.of(CLAIMS_TERMINATING, Reason.CLAIM_TERMINATING.code().equals(status.reason())));
        var rollout = status.rollout();
        int voters = Objects.requireNonNullElse(status.voters(), 0);
        measures.add(Measure.of(OUTDATED, rollout == null ? 0 : voters - rollout.updated()));
        measures.add(Measure.of(LEADER, status.leader() != null));
        measures.add(Measure.of(PHASE, true).tag("phase", String.valueOf(status.phase())));
        if (status.certificateExpiry() != null) {
            measures.add(Measure.of(
                    EXPIRY, (double) Instant.parse(status.certificateExpiry()).getEpochSecond()));
        }
        if (status.database() != null) {
            measures.addAll(of(status.database()));
        }
        return measures;
    }

    private static List<Measure> of(ClusterStatus.Database database) {
        var measures = new ArrayList<Measure>();
        if (database.sizeBytes() != null && database.sizeInUseBytes() != null) {
            measures.add(Measure.of(DATABASE_SIZE, database.sizeBytes().doubleValue()));
            measures.add(Measure.of(DATABASE_IN_USE, database.sizeInUseBytes().doubleValue()));
        }
        measures.add(Measure.of(QUOTA, (double) database.quotaBytes()));
        var raised = Objects.requireNonNullElse(database.alarms(), List.<String>of());
        for (var alarm : Alarms.Type.values()) {
            measures.add(Measure.of(ALARMS, raised.contains(alarm.name())).tag("alarm", alarm.name()));
        }
        return measures;
    }

    private static Measure count(String name, ClusterStatus status, Predicate<MemberStatus> which) {
        var members = Objects.requireNonNullElse(status.members(), List.<MemberStatus>of());
        return Measure.of(name, (double) members.stream().filter(which).count());
    }
}
