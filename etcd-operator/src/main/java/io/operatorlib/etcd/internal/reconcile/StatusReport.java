package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.backup.UpgradeSnapshot;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.placement.Placement;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.steps.ClientService;
import io.operatorlib.etcd.internal.cluster.steps.UnreachableCluster;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.cluster.view.Diagnosis;
import io.operatorlib.etcd.internal.maintenance.DatabaseReport;
import io.operatorlib.etcd.internal.security.EncryptionReport;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports the state of a cluster, and what the operator does about it, as status, conditions and Events. */
final class StatusReport {
    static final String AVAILABLE = "Available";
    static final String PROGRESSING = "Progressing";
    private static final Set<String> NEED_A_USER = Set.of("SpecAccepted", "SecretsValid", DatabaseReport.CONDITION);
    /** No diagnosis of a member says more than these. */
    private static final Set<Reason> PRECISE = Set.of(
            Reason.DATA_LOST,
            Reason.EARLIER_DATA,
            Reason.BOOTSTRAP_BROKEN,
            Reason.SPEC_INVALID,
            Reason.SECRET_INVALID,
            Reason.OBJECT_REFUSED,
            Reason.RESTORING,
            Reason.HIBERNATED,
            Reason.TAKING_BACK,
            Reason.OLD_OPERATOR,
            Reason.OLD_MEMBERS);

    private final MemberInventory inventory;
    private final ClusterView view;
    private final Lifecycle state;
    private final Report next;
    private final boolean ready;
    private final Optional<Membership> membership;
    private final EncryptionReport encryption;
    private final DatabaseReport database;
    private final MemberReport members;
    private final Optional<Condition> safety;

    StatusReport(ClusterView view, Lifecycle state, Summary summary) {
        this.view = view;
        this.state = state;
        this.inventory = view.inventory();
        this.members = new MemberReport(view);

        this.next = summary.report(members);
        this.ready = summary.isReady();
        this.membership = view.findMembership();
        this.encryption = new EncryptionReport(view);
        this.database = new DatabaseReport(view);
        this.safety = SettingsSafety.of(view, database);
    }

    /** A plan without steps. */
    Plan<ClusterStatus> plan() {
        var accepted = SpecAcceptance.of(view, state, next);
        var reported = Plan.<ClusterStatus>withoutStatus()
                .condition(ready())
                .condition(available())
                .condition(progressing())
                .condition(accepted)
                .condition(faultTolerant());
        var safe = safety.map(reported::condition).orElse(reported);
        var snapshot = view.findRecord()
                .filter(_ -> view.hasStarted())
                .flatMap(record ->
                        new UpgradeSnapshot(view.seen(), inventory, record).condition(Optional.of(view.target())));
        var conditions = encryption
                .addTo(snapshot.map(safe::condition).orElse(safe))
                .and(database.plan(AVAILABLE, !view.endpoints().isEmpty()));
        return addWarnings(Plan.of(status(findReason(conditions.conditions()))).and(conditions), accepted);
    }

    private ClusterStatus status(String reason) {
        var voters = membership.map(Membership::voters);
        return new ClusterStatus(
                phase(),
                voters.map(List::size).orElse(null),
                voters.map(StatusReport::countServing).orElse(null),
                membership.flatMap(StatusReport::lowestVersion).orElse(null),
                view.findRecord()
                        .map(record -> Long.toHexString(record.clusterId()))
                        .orElse(null),
                membership
                        .flatMap(known -> known.member(known.leader()))
                        .map(this::name)
                        .orElse(null),
                view.findRecord().isPresent() ? Addresses.clientService(view.meta()) : null,
                members.status(database),
                RolloutReport.of(view, state, next).orElse(null),
                encryption.expiry(),
                database.status(),
                corruptMembers(),
                reason,
                needsRecovery() ? UnreachableCluster.findRecovery(view).orElse(null) : null,
                Labels.formatSelector(view.meta()));
    }

    private @Nullable List<String> corruptMembers() {
        var names = view.corrupt()
                .among(view.findRecord().map(BootstrapRecord::formed).orElse(List.of()));
        return names.isEmpty() ? null : names;
    }

    private String phase() {
        return switch (next.reason()) {
            case ALL_SERVING, POD_LEAVING, SPREADING, DEFRAGMENTING -> "Running";
            case CLAIM_TERMINATING -> ready ? "Running" : "Changing";
            case PAUSED, OLD_OPERATOR, OLD_MEMBERS -> "Paused";
            case HIBERNATED -> "Hibernated";
            case BOOTSTRAPPING -> "Bootstrapping";
            case QUORUM_LOST -> "QuorumLost";
            case DATA_LOST, EARLIER_DATA, BOOTSTRAP_BROKEN -> "Failed";
            case SPEC_INVALID, SECRET_INVALID -> state instanceof Lifecycle.Serving ? "Degraded" : "Failed";
            case ETCD_UNREACHABLE, NOT_OBSERVED, AUTHENTICATION_ENABLED -> "Unknown";
            case MEMBER_SILENT,
                    MEMBER_COMPLAINS,
                    DATA_DIFFERS,
                    TOO_FEW_HEALTHY,
                    FOREIGN_MEMBER,
                    LEADER_UNSETTLED,
                    POD_NOT_RUNNING,
                    WRONG_VERSION,
                    OBJECT_REFUSED -> "Degraded";
            default -> "Changing";
        };
    }

    /** The most precise word for the state. A cluster that is ready can still have a problem that needs its user. */
    private String findReason(List<Condition> conditions) {
        if (view.terminatingClaims().exist()) {
            return Reason.CLAIM_TERMINATING.code(); // the remedy of another problem may be to delete a pod
        }
        var problems = conditions.stream()
                .filter(any -> any.status() == Condition.Status.FALSE)
                .toList();
        if (problems.stream().anyMatch(any -> any.reason().equals(DatabaseReport.NO_SPACE_REASON))) {
            return DatabaseReport.NO_SPACE_REASON;
        }
        if (next.reason() == Reason.ALL_SERVING) {
            return problems.stream()
                    .filter(any -> NEED_A_USER.contains(any.type()))
                    .map(Condition::reason)
                    .findFirst()
                    .orElse(next.reason().code());
        }
        if (ready || PRECISE.contains(next.reason())) {
            return next.reason().code();
        }
        // a corrupt member is removed at once, and remains the cause until its successor has joined
        return members.findCause()
                .filter(_ -> !view.isCorrupt())
                .or(() -> Optional.of(Diagnosis.Cause.CORRUPT)
                        .filter(_ -> view.isCorrupt() || !view.corrupt().names().isEmpty()))
                .map(Diagnosis.Cause::code)
                .orElse(next.reason().code());
    }

    private Condition ready() {
        return next.reason() == Reason.NOT_OBSERVED
                ? Condition.unknown(Condition.READY, next.reason().code(), next.message())
                : Condition.ready(ready, next.reason().code(), next.message());
    }

    /** What a client of the Service can do. The readiness probes are quorum reads, so the endpoints tell that without etcd. */
    private Condition available() {
        // etcd asks for a user only after a quorum read
        boolean refusesOperator = view.failedWith(EtcdException.Reason.AUTHENTICATION);
        boolean unexplained = membership.isEmpty()
                && (next.reason() == Reason.ETCD_UNREACHABLE || next.reason() == Reason.NOT_OBSERVED);
        if ((view.endpoints().isEmpty() && !unexplained) || ClientService.isMissing(view.seen())) {
            return membership.isPresent() || refusesOperator
                    ? Condition.of(
                            AVAILABLE,
                            false,
                            "NoEndpoints",
                            "etcd has a quorum, but the Service " + Addresses.clientService(view.meta())
                                    + " leads to no member: see the condition Ready")
                    : reportOutage();
        }
        if (membership.isPresent() || refusesOperator) {
            return Condition.of(
                    AVAILABLE,
                    true,
                    "QuorumServes",
                    "etcd answers quorum reads" + (refusesOperator ? " of its users" : ""));
        }
        return switch (next.reason()) {
            case LEADER_UNSETTLED, QUORUM_LOST, DATA_LOST, HIBERNATED, DEFRAGMENTING -> reportOutage();
            case NOT_OBSERVED -> Condition.unknown(AVAILABLE, next.reason().code(), next.message());
            default -> Condition.unknown(AVAILABLE, Reason.ETCD_UNREACHABLE.code(), why());
        };
    }

    private Condition reportOutage() {
        return Condition.of(
                AVAILABLE,
                false,
                next.reason().code(),
                needsRecovery() ? UnreachableCluster.describeLoss(view) : next.message());
    }

    private boolean needsRecovery() {
        return next.reason() == Reason.QUORUM_LOST && state instanceof Lifecycle.Unreachable;
    }

    private String why() {
        return view.seen().externalState(Membership.class) instanceof ExternalState.Unknown<Membership> unknown
                ? unknown.reason()
                : "";
    }

    private Condition progressing() {
        boolean rests = next.reason() == Reason.ALL_SERVING
                || next.reason() == Reason.PAUSED
                || next.reason() == Reason.HIBERNATED;
        return Condition.of(
                PROGRESSING,
                !rests && next.level() != Report.Level.BLOCKED,
                next.reason().code(),
                next.since()
                                .map(time -> "since " + time.truncatedTo(ChronoUnit.SECONDS) + ": ")
                                .orElse("")
                        + next.message());
    }

    /** The template of the members that exist. */
    private MemberTemplate template(BootstrapRecord record) {
        return inventory.names().stream()
                .findFirst()
                .map(name -> inventory.template(name, record))
                .orElseGet(record::template);
    }

    private Condition faultTolerant() {
        var voters = view.members().stream()
                .filter(member -> member.state().voter())
                .map(Member::name)
                .toList();
        return FaultTolerance.of(
                view,
                view.findRecord()
                        .map(record -> new Placement(
                                inventory,
                                voters.isEmpty() ? record.formed() : voters,
                                template(record).schedule(),
                                view.nodes())));
    }

    private Plan<ClusterStatus> addWarnings(Plan<ClusterStatus> plan, Condition accepted) {
        var warned = plan;
        if (next.level() == Report.Level.BLOCKED
                || next.reason() == Reason.POD_NOT_RUNNING
                || next.reason() == Reason.OBJECT_REFUSED) {
            warned = warned.warningEvent(next.reason().code(), next.message());
        }
        String nodes = members.describeAll(Set.of(Diagnosis.Cause.NODE_UNREACHABLE));
        if (!nodes.isEmpty()) {
            warned = warned.warningEvent(Diagnosis.Cause.NODE_UNREACHABLE.code(), nodes);
        }
        Integer size = view.spec().size();
        if (size != null && size > 0 && size % 2 == 0) {
            warned = warned.warningEvent("EvenSize", size + " members tolerate no more failures than " + (size - 1));
        }
        var safe = safety.filter(SettingsSafety::needsEvent);
        if (safe.isPresent()) {
            warned = warned.warningEvent(safe.get().reason(), safe.get().message());
        }

        return accepted.status() == Condition.Status.FALSE && next.reason() != Reason.SPEC_INVALID
                ? warned.warningEvent(accepted.reason(), accepted.message())
                : warned;
    }

    private String name(Membership.Member listed) {
        return Addresses.memberName(view.meta(), listed.peerUrl());
    }

    private static int countServing(List<Membership.Member> members) {
        return (int) members.stream().filter(Membership.Member::serving).count();
    }

    private static Optional<String> lowestVersion(Membership known) {
        return known.members().stream()
                .map(Membership.Member::health)
                .filter(Membership.Serving.class::isInstance)
                .map(health -> ((Membership.Serving) health).version())
                .min(Comparator.comparing(StatusReport::numbers));
    }

    /** A text for each version that sorts in the order of versions. */
    private static String numbers(String version) {
        var parts = new ArrayList<String>();
        for (String part : version.split("[.-]", -1)) {
            parts.add("0".repeat(Math.max(0, 6 - part.length())) + part);
        }
        return String.join(".", parts);
    }
}
