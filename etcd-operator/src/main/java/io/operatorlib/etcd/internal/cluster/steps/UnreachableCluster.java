package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A cluster whose etcd does not answer quorum reads. Without the member list only two repairs are safe: members whose data is
 * on a volume get their pods back, and pods get their labels back. For everything else this class tells the user what is
 * lost and what to do.
 */
public final class UnreachableCluster {
    static final String NOT_OBSERVED_ADVICE =
            "If this lasts, check the operator's CPU, the NetworkPolicies for port 2379, and its client certificate";

    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final BootstrapRecord record;
    private final InitialData initialData;
    private final RolloutTarget target;
    private final Rollout rollout;
    private final Survivors survivors;
    private final Outage outage;

    public UnreachableCluster(
            Observed<ClusterSpec, ClusterStatus> seen,
            MemberInventory inventory,
            BootstrapRecord record,
            Extensions extensions) {
        this.seen = seen;
        this.inventory = inventory;
        this.record = record;
        this.initialData = extensions.initialData();
        var templates = new MemberTemplates(
                seen, inventory, record, extensions.gates().of(seen, inventory, record), extensions.requested());
        this.target = templates.targetOfPods();
        this.rollout = templates.rolloutOfPods(target);
        this.survivors = seen.externalState(Survivors.class).known().orElse(Survivors.NONE);
        this.outage = new Outage(inventory, record.formed(), survivors.names(seen.meta()));
    }

    /**
     * The steps of a cluster that is resumed after a hibernation, unless it has lost its quorum meanwhile.
     *
     * @param resuming what it needs to resume
     */
    public NextSteps unlessLost(NextSteps resuming) {
        return lost(resuming.plan())
                .map(lost -> lost.withRecord(record))
                .orElseGet(() -> resuming.withPlan(untilLong(resuming.plan())));
    }

    public NextSteps nextSteps(Plan<ClusterStatus> before, ExternalState.Unknown<Membership> membership) {
        var plan = inventory.labelled(before);
        for (String name : inventory.claims().keySet()) {
            plan = restore(plan, name, inventory, seen, record, initialData);
        }
        plan = corrected(plan);
        return diagnose(untilLong(plan), membership.reason())
                .withRecord(record)
                .withTarget(target)
                .withRollout(rollout);
    }

    /** No event tells that an outage has become long. */
    private Plan<ClusterStatus> untilLong(Plan<ClusterStatus> plan) {
        return outage.longAt()
                .map(time -> NextSteps.lookingAgain(plan, seen.now(), time))
                .orElse(plan);
    }

    private boolean failedWith(EtcdException.Reason reason) {
        return seen.whyUnknown(Membership.class)
                .flatMap(cause -> cause.thrown(EtcdException.class))
                .filter(failure -> failure.reason() == reason)
                .isPresent();
    }

    /** Gives pods that cannot run the settings of the spec, if these are others: a mistake in the spec has been corrected. */
    private Plan<ClusterStatus> corrected(Plan<ClusterStatus> before) {
        var plan = before;
        for (var pod : inventory.pods().values()) {
            var has = inventory.template(pod.name(), record);
            var wants =
                    target.template().storedIn(has.storage()); // another storage needs a new member, and so a quorum
            var change = target.isActive() ? MemberChange.between(has, wants) : MemberChange.NONE;
            boolean stuck = !pod.terminating() && !pod.gated() && pod.trouble().isPresent();
            if (!stuck || change == MemberChange.NONE) {
                continue;
            }
            if (inventory.keptOnVolume(pod.name())) {
                plan = MemberPatches.recreation(inventory, wants, pod.name()).add(plan);
            } else if (change == MemberChange.IMAGE) {
                plan = MemberPatches.image(seen, inventory, wants, pod.name(), /* serves= */ false)
                        .add(plan);
            }
        }
        return plan;
    }

    /** Empty unless the quorum is lost. */
    private Optional<NextSteps> lost(Plan<ClusterStatus> plan) {
        var members = record.hasFormed() ? record.formed() : record.seeds();
        long withData = members.stream().filter(this::hasData).count();
        if (withData == 0) {
            return Optional.of(NextSteps.blocked(
                    plan,
                    Reason.DATA_LOST,
                    "the data of all members is lost (" + String.join(", ", members)
                            + "). The operator does not start an empty cluster in its place: to start without data,"
                            + " delete the EtcdCluster"
                            + (!inventory.claims().isEmpty() && MemberVolume.outlivesCluster(seen.spec())
                                    ? " with its volume claims,"
                                    : "")
                            + " and create it again"
                            + (record.hasFormed()
                                    ? ". To restore a backup, create: " + Survivors.backup(seen.meta(), members.get(0))
                                    : "")));
        }
        if (withData >= Quorum.of(members.size())) {
            return outage.isLong()
                    ? Optional.of(quorumLost(
                            plan,
                            "there has been no quorum for minutes (" + outage.causes()
                                    + "). The cluster recovers by itself, with all writes, if a majority returns"))
                    : Optional.empty();
        }
        String counted = withData + " of " + members.size() + " members have their data; lost: "
                + members.stream().filter(name -> !hasData(name)).collect(Collectors.joining(", "));
        return Optional.of(
                record.hasFormed()
                        ? quorumLost(plan, counted + ". The other members have no quorum")
                        : NextSteps.blocked(
                                plan,
                                Reason.BOOTSTRAP_BROKEN,
                                counted + ". It is not known whether the cluster had stored any data: delete the"
                                        + " EtcdCluster and create it again"));
    }

    private NextSteps quorumLost(Plan<ClusterStatus> plan, String why) {
        var withVolume = record.formed().stream()
                .filter(name -> hasData(name) && inventory.keptOnVolume(name))
                .sorted(Comparator.comparing(this::obstacles))
                .findFirst();
        return NextSteps.blocked(
                plan,
                Reason.QUORUM_LOST,
                why + ". "
                        // the operator may still have a token, but the pod of a restore would have to log in
                        + (seen.spec().userSecret() == null ? survivors : Survivors.NONE)
                                .advice(seen.meta(), withVolume, record.formed().get(0)));
    }

    /** Ranks members by how likely their volume can be read: best where the pod runs, worst on a node that is away. */
    private int obstacles(String name) {
        var pod = inventory.pods().get(name);
        if (pod == null || !pod.bound() || pod.terminating() || pod.health().nodeAway()) {
            return 2;
        }
        return Outage.canRun(pod) ? 0 : 1;
    }

    private NextSteps withoutUser(Plan<ClusterStatus> plan) {
        String user = seen.spec().userSecret();
        return NextSteps.blocked(
                plan,
                Reason.AUTHENTICATION_ENABLED,
                EtcdException.AUTHENTICATION + ", and "
                        + (user == null ? "the operator has no user" : "refuses the user in the Secret " + user)
                        + ": it can neither see nor replace members. Set spec.userSecret to the name of a Secret with"
                        + " the keys username and password, of a user with the role root");
    }

    private NextSteps diagnose(Plan<ClusterStatus> plan, String why) {
        var lost = outage.seemsToServe() ? Optional.<NextSteps>empty() : lost(plan);
        if (lost.isPresent()) {
            return lost.get();
        }
        var unread = ClusterTls.whyUnread(seen).filter(any -> record.hasFormed());
        if (unread.isPresent()) {
            return NextSteps.waiting(plan, Reason.NOT_OBSERVED, unread.get());
        }
        if (failedWith(EtcdException.Reason.AUTHENTICATION)) {
            return withoutUser(plan);
        }
        if (outage.seemsToServe()) {
            return NextSteps.waiting(
                    plan,
                    Reason.NOT_OBSERVED,
                    "a majority of the members is ready, and the operator gets no answer: " + why + ". "
                            + NOT_OBSERVED_ADVICE + adviceOnAuthorities());
        }
        var trouble = trouble(inventory.pods().values());
        if (!trouble.isEmpty()) {
            boolean neverRan =
                    !record.hasFormed() && inventory.pods().values().stream().allMatch(PodView::neverRan);
            return NextSteps.waiting(
                    plan,
                    Reason.POD_NOT_RUNNING,
                    neverRan
                            ? trouble
                                    + ". No member has run yet: correct the spec, and the cluster is bootstrapped again"
                            : trouble);
        }
        if (record.hasFormed() && failedWith(EtcdException.Reason.NO_LEADER)) {
            return NextSteps.waiting(plan, Reason.LEADER_UNSETTLED, why + ": they elect one, if they reach each other");
        }
        return record.hasFormed()
                ? NextSteps.waiting(
                        plan, Reason.ETCD_UNREACHABLE, "etcd does not answer: " + why + adviceOnAuthorities())
                : NextSteps.waiting(plan, Reason.BOOTSTRAPPING, "the seed members are starting: " + why);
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
                + (!inventory.names().stream().allMatch(inventory::usesVolume)
                        ? ""
                        : ", or delete the pods of all members at once: their data is on volumes");
    }

    /** Why pods do not run, with the names of the pods for each cause; empty if all is well. */
    static String trouble(Collection<PodView> pods) {
        var names = new TreeMap<String, List<String>>();
        pods.forEach(pod -> pod.trouble()
                .ifPresent(why ->
                        names.computeIfAbsent(why, any -> new ArrayList<>()).add(pod.name())));
        return names.entrySet().stream()
                .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
                .collect(Collectors.joining("; "));
    }

    private boolean hasData(String name) {
        var pod = inventory.pods().get(name);
        if (record.hasFormed() && pod != null && pod.health().withoutData()) {
            return false;
        }
        if (inventory.usesVolume(name)) {
            return inventory.keptOnVolume(name);
        }
        return pod != null
                && !pod.ended()
                && record.armed().getOrDefault(name, pod.uid()).equals(pod.uid());
    }

    /** Recreates the pod of a member whose data is on its volume, if it has no pod that can run. */
    static Plan<ClusterStatus> restore(
            Plan<ClusterStatus> plan,
            String name,
            MemberInventory inventory,
            Observed<?, ?> seen,
            BootstrapRecord record,
            InitialData initialData) {
        if (!inventory.keptOnVolume(name)) {
            return plan;
        }
        var pod = inventory.pods().get(name);
        if (pod == null) {
            return plan.create(
                    new MemberPod(seen, record, inventory.templateOnVolume(name, record), initialData).restored(name));
        }
        return pod.ended() && !pod.terminating()
                ? plan.delete(Objects.requireNonNull(pod).named())
                : plan;
    }
}
