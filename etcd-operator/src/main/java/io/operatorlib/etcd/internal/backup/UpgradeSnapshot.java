package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutGate;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Holds a change of the version back until the EtcdBackup in {@code spec.upgradeBackup} has a new, verified snapshot.
 *
 * <p><b>Flow.</b> All members have one version, and the spec has another → a {@link SnapshotRequest} is created → the backup
 * answers with a snapshot → the members change, through any number of versions → the request is closed.
 *
 * <p><b>Guarantees.</b> Members that are replaced meanwhile get the old version. An upgrade that has begun never waits, so it can
 * be corrected or set back while the store or the cluster is down.
 */
public final class UpgradeSnapshot implements RolloutGate {
    private static final String CONDITION = "UpgradeSnapshot";

    /** If no member has changed for this long after the snapshot, for example during a pause, another one is taken. */
    private static final Duration FRESH = Duration.ofHours(1);

    private final Observed<ClusterSpec, ?> seen;
    private final String backup;
    private final String declared;
    private final List<String> versions;
    private final Optional<SnapshotRequest> last;

    public UpgradeSnapshot(Observed<ClusterSpec, ?> seen, MemberInventory inventory, BootstrapRecord record) {
        this.seen = seen;
        this.backup = Objects.requireNonNullElse(seen.spec().upgradeBackup(), "");
        this.declared = plain(seen.spec().version());
        this.versions = backup.isEmpty() || !record.hasFormed()
                ? List.of()
                : inventory.names().stream()
                        .map(name -> plain(inventory.template(name, record).version()))
                        .distinct()
                        .toList();
        this.last = SnapshotRequest.find(seen);
    }

    private static String plain(String version) {
        return version.startsWith("v") ? version.substring(1) : version;
    }

    /** Tells whether no member may change now. */
    private boolean isMissing() {
        if (versions.size() != 1 || versions.contains(declared)) {
            return false;
        }
        boolean begun = last.filter(request ->
                        !request.isClosed() && request.snapshot().isPresent() && !versions.contains(request.from()))
                .isPresent();
        return !begun && current().flatMap(SnapshotRequest::snapshot).isEmpty();
    }

    /** The request, if it is for the upgrade that is about to begin. */
    private Optional<SnapshotRequest> current() {
        return last.filter(request -> !request.isClosed()
                && request.backup().equals(backup)
                && versions.contains(request.from())
                && request.to().equals(declared)
                && !request.isOlderThan(seen.now().minus(FRESH)));
    }

    /** Tells whether this target waits for a snapshot. An edit that is refused needs none. */
    @Override
    public boolean holds(RolloutTarget target) {
        return target.state() != RolloutTarget.State.REFUSED && isMissing();
    }

    @Override
    public RolloutTarget applied(RolloutTarget target, MemberTemplate present) {
        return holds(target)
                ? new RolloutTarget(
                        present,
                        RolloutTarget.State.WAITING,
                        message(),
                        target.path(),
                        OptionalInt.empty(),
                        Optional.empty())
                : target;
    }

    @Override
    public Report waiting() {
        return new Report(
                Reason.SNAPSHOT_PENDING,
                message(),
                current().flatMap(SnapshotRequest::problem).isPresent() ? Report.Level.BLOCKED : Report.Level.WAITING,
                current().map(request -> request.meta().creationTimestamp()));
    }

    private String message() {
        String state = current()
                .flatMap(request -> request.problem().or(request::progress))
                .orElse("it has not begun; create that EtcdBackup if it does not exist");
        return "the change to " + declared + " waits for a verified snapshot by the EtcdBackup " + backup + ": " + state
                + ". To go on without one, set spec.upgradeBackup to \"\"";
    }

    /** Creates the request, after it has deleted one that is outdated. */
    @Override
    public <S> Plan<S> requested(Plan<S> plan) {
        if (last.isEmpty()) {
            return plan.create(SnapshotRequest.configMap(seen, backup, versions.get(0), declared));
        }
        return current().isPresent() ? plan : plan.delete(last.get().named());
    }

    /** Closes the request of a cluster whose rollout has ended, or deletes it if it has no snapshot. */
    @Override
    public <S> Plan<S> ended(Plan<S> plan) {
        return last.map(request -> request.snapshot().isPresent() ? request.close(plan) : plan.delete(request.named()))
                .orElse(plan);
    }

    /** Empty if no snapshot is missing and none was taken. */
    public Optional<Condition> condition(Optional<RolloutTarget> target) {
        if (target.filter(this::holds).isPresent()) {
            return Optional.of(Condition.of(CONDITION, false, Reason.SNAPSHOT_PENDING.code(), message()));
        }
        return last.flatMap(request -> request.snapshot()
                .map(key -> Condition.of(
                        CONDITION,
                        true,
                        "SnapshotVerified",
                        "the EtcdBackup " + request.backup() + " stored " + key + " before the change from "
                                + request.from() + " to " + request.to())));
    }
}
