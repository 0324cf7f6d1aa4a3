package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A cluster whose etcd does not answer quorum reads. Without the member list, no member is added or removed. {@link Corrections}
 * repairs the pods, and this class tells the user what is lost and what to do.
 */
public final class UnreachableCluster {
    private static final String NOT_OBSERVED_ADVICE =
            "If this lasts, check the operator's CPU, the NetworkPolicies for port 2379, and its client certificate";

    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final BootstrapRecord record;
    private final List<String> members;
    private final ClusterView view;
    private final Survivors survivors;
    private final Outage outage;

    private UnreachableCluster(ClusterView view) {
        this.view = view;
        this.seen = view.seen();
        this.inventory = view.inventory();
        this.record = view.record();
        this.members = record.hasFormed() ? record.formed() : record.seeds();
        this.survivors = seen.externalState(Survivors.class).known().orElse(Survivors.NONE);
        this.outage = new Outage(inventory, record.formed(), survivors.names(seen.meta()));
    }

    public static Contribution of(ClusterView view) {
        var cluster = new UnreachableCluster(view);
        var members = cluster.members;
        var unknown = (ExternalState.Unknown<Membership>) view.seen().externalState(Membership.class);
        var upkeep = Contribution.of(view.inventory().restoreLabels(ClusterResources.plan(view.seen(), members.size())))
                .with(view.requeueAt(cluster.outage.longAt())); // no event tells that an outage has become long
        if (view.shouldHibernate()) {
            return upkeep.with(Hibernation.begin(view));
        }
        return view.requested()
                        .stalled()
                        .filter(only -> members.equals(List.of(only)))
                        .isPresent()
                ? upkeep
                : upkeep.with(cluster.diagnose(unknown.reason()).withSince(view.unreadySince()));
    }

    /** A member on a terminating claim returns with its data when its container restarts. */
    private boolean hasData(String name) {
        return view.hasData(name)
                || (inventory.runsOnTerminatingClaim(name)
                        && !view.pod(name).health().unreadySinceDataLoss());
    }

    /** Empty unless the quorum is lost. */
    private Optional<Report> findLoss() {
        long withData = members.stream().filter(this::hasData).count();
        if (withData == 0) {
            return Optional.of(Report.blocked(
                    Reason.DATA_LOST,
                    "the data of all members is lost (" + String.join(", ", members)
                            + "). The operator does not start an empty cluster in its place: to start without data,"
                            + " delete the EtcdCluster"
                            + (!inventory.claims().isEmpty() && MemberVolume.outlivesCluster(seen.spec())
                                    ? " with its volume claims,"
                                    : "")
                            + " and create it again"
                            + (record.hasFormed() ? ". " + proposeRecovery().describeBackup() : "")));
        }
        boolean mayReturn = withData >= Quorum.of(members.size());
        if (mayReturn && !outage.isLong()) {
            return Optional.empty();
        }
        return Optional.of(
                mayReturn || record.hasFormed()
                        ? Report.blocked(
                                Reason.QUORUM_LOST,
                                describeLoss() + ". " + proposeRecovery().describe())
                        : Report.blocked(
                                Reason.BOOTSTRAP_BROKEN,
                                describeLoss() + ". It is not known whether the cluster had stored any data: delete the"
                                        + " EtcdCluster with its volume claims, and create it again"));
    }

    /** Why the quorum is lost, without the advice. */
    public static String describeLoss(ClusterView view) {
        return new UnreachableCluster(view).describeLoss();
    }

    private String describeLoss() {
        var lost = members.stream().filter(name -> !hasData(name)).toList();
        int withData = members.size() - lost.size();
        return withData >= Quorum.of(members.size())
                ? "there has been no quorum for minutes (" + outage.causes(view)
                        + "). The cluster recovers by itself, with all writes, if a majority returns"
                : withData + " of " + members.size() + " members have their data; lost: " + String.join(", ", lost)
                        + (record.hasFormed() ? ". The other members have no quorum" : "");
    }

    /** How a cluster that has lost its quorum can go on; empty if only a backup helps. */
    public static Optional<ClusterStatus.Recovery> findRecovery(ClusterView view) {
        return new UnreachableCluster(view).proposeRecovery().status();
    }

    private RecoveryAdvice proposeRecovery() {
        var withVolume = record.formed().stream()
                .filter(name -> view.hasData(name) && inventory.keptOnVolume(name))
                .min(Comparator.comparing(this::obstacles));
        // the operator may still have a token, but the pod of a restore would have to log in
        return new RecoveryAdvice(
                seen.meta(), record, seen.spec().userSecret() == null ? survivors.members() : List.of(), withVolume);
    }

    /** Ranks members by how likely their volume can be read: best where the pod runs, worst on a node that is away. */
    private int obstacles(String name) {
        var pod = inventory.pods().get(name);
        if (pod == null || !pod.bound() || pod.terminating() || pod.health().nodeAway()) {
            return 2;
        }
        return Outage.canRun(pod) ? 0 : 1;
    }

    private Report withoutUser() {
        String user = seen.spec().userSecret();
        return Report.blocked(
                Reason.AUTHENTICATION_ENABLED,
                EtcdException.AUTHENTICATION + ", and "
                        + (user == null ? "the operator has no user" : "refuses the user in the Secret " + user)
                        + ": it can neither see nor replace members. Set spec.userSecret to the name of a Secret with"
                        + " the keys username and password, of a user with the role root");
    }

    private Report diagnose(String why) {
        var lost = outage.seemsToServe() ? Optional.<Report>empty() : findLoss();
        if (lost.isPresent()) {
            return lost.get();
        }
        String trouble = view.describeTrouble();
        if (record.hibernating() && trouble.isEmpty() && !view.failedWith(EtcdException.Reason.AUTHENTICATION)) {
            return Report.waiting(Reason.WAKING, "resuming: pods start on the volumes that were kept");
        }
        var unread = ClusterTls.whyUnread(seen).filter(_ -> record.hasFormed());
        if (unread.isPresent()) {
            return Report.waiting(Reason.NOT_OBSERVED, unread.get());
        }
        if (view.failedWith(EtcdException.Reason.AUTHENTICATION)) {
            return withoutUser();
        }
        if (outage.seemsToServe()) {
            return Report.waiting(
                    Reason.NOT_OBSERVED,
                    "a majority of the members is ready, and the operator gets no answer: " + why + ". "
                            + NOT_OBSERVED_ADVICE + adviceOnAuthorities());
        }

        if (!trouble.isEmpty()) {
            boolean neverRan = !record.hasFormed()
                    && inventory.pods().values().stream().allMatch(pod -> pod.neverServed(view.now()));
            return Report.waiting(
                    Reason.POD_NOT_RUNNING,
                    neverRan
                            ? trouble + adviseOnStorageClass()
                                    + ". No member has run yet: correct the spec, and the cluster is bootstrapped again"
                            : trouble);
        }
        if (record.hasFormed() && view.failedWith(EtcdException.Reason.NO_LEADER)) {
            return Report.waiting(Reason.LEADER_UNSETTLED, why + ": they elect one, if they reach each other");
        }
        return record.hasFormed()
                ? Report.waiting(Reason.ETCD_UNREACHABLE, "etcd does not answer: " + why + adviceOnAuthorities())
                : Report.waiting(Reason.BOOTSTRAPPING, "the seed members are starting: " + why);
    }

    /** The API server writes the name of the default StorageClass into each claim that names none, if there is such a class. */
    private String adviseOnStorageClass() {
        boolean lacksClass = inventory.claims().values().stream()
                .anyMatch(claim -> claim.getSpec() != null
                        && claim.getSpec().getStorageClassName() == null
                        && MemberVolume.capacity(claim).isEmpty());
        return lacksClass
                ? ". The volume claims have no StorageClass, because none is the default: name one in"
                        + " spec.storage.persistent.storageClassName, with a size, or set spec.storage.emptyDir to {} if the"
                        + " data may be lost with the pods"
                : "";
    }

    /** Members that trust only a former authority refuse the operator, which therefore cannot restart them one by one. */
    private String adviceOnAuthorities() {
        var declared = MemberTemplate.of(seen).tls();
        boolean others = declared != null
                && declared.trust() != null
                && inventory.pods().values().stream()
                        .flatMap(pod -> pod.template().stream())
                        .flatMap(template -> Optional.ofNullable(template.tls()).stream())
                        .anyMatch(tls -> tls.trust() != null
                                && !ClusterTls.isSameTrust(tls.trust(), Objects.requireNonNull(declared.trust())));
        if (!others) {
            return "";
        }
        return ". The Secrets have other authorities than those that members trust. If the former ones were replaced and not"
                + " kept beside the new ones, restore the former Secrets"
                + (!inventory.names().stream().allMatch(inventory::keptOnVolume)
                        ? ""
                        : ", or delete the pods of all members at once: their data is on volumes");
    }
}
