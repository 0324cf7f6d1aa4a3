package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.ExternalState;
import io.operatorlib.Plan;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.Optional;

/** Turns a step of the {@link Rollout} into a proposal. */
final class RolloutSteps {
    private static final Plan<ClusterStatus> EMPTY = Plan.withoutStatus();

    /** No event tells that a policy has changed, or that a dry run has succeeded. */
    private static final Duration NEXT_DRY_RUN = Duration.ofSeconds(30);

    private final ClusterView view;
    private final Priority priority;
    private final BootstrapRecord record;
    private final Membership membership;
    private final RolloutTarget target;

    RolloutSteps(ClusterView view, Priority priority) {
        this.view = view;
        this.priority = priority;
        this.record = view.record();
        this.membership = view.membership();
        this.target = view.target();
    }

    /** The next step of a healthy cluster. */
    Rollout.Step next(Rollout rollout) {
        return switch (target.state()) {
            case REFUSED -> new Rollout.Done();
            case WAITING -> preparation();
            case ACTIVE -> startsNewVersion(rollout) ? versionStep(rollout) : sameVersionStep(rollout);
        };
    }

    /** etcd raises the cluster version within seconds once all members run a newer one. An older member could not start then. */
    private Rollout.Step sameVersionStep(Rollout rollout) {
        return rollout.allRunNewerMinor()
                        && version().known().filter(ClusterVersion::downgrading).isEmpty()
                ? new Rollout.Wait(
                        Reason.VERSION_PENDING,
                        "all members run a newer version already, and must agree on it before they can go back",
                        false)
                : rollout.next();
    }

    private Rollout.Step preparation() {
        if (target.downgrade().isEmpty()) {
            return new Rollout.Wait(Reason.ROLLING_OUT, target.message(), false);
        }
        return version() instanceof ExternalState.Known<ClusterVersion> known
                        && !known.value().downgrading()
                ? new Rollout.PrepareDowngrade(target.downgrade().getAsInt())
                : new Rollout.Wait(Reason.DOWNGRADING, target.message(), false);
    }

    /** Tells whether members are about to run a newer minor version than the one on which they agree. */
    private boolean startsNewVersion(Rollout rollout) {
        var agreed = record.rollouts().minor();
        return rollout.isUnderWay()
                && target.template()
                        .release()
                        .filter(release -> agreed.isPresent() && release.minor() > agreed.get())
                        .isPresent();
    }

    /** A downgrade that was enabled and never finished would keep the cluster version low. */
    private Rollout.Step versionStep(Rollout rollout) {
        return switch (version()) {
            case ExternalState.Known(var version) ->
                version.downgrading() ? new Rollout.CancelDowngrade() : rollout.next();
            case ExternalState.Unknown<?> _ ->
                new Rollout.Wait(Reason.ROLLING_OUT, "the cluster version is being read", false);
        };
    }

    private ExternalState<ClusterVersion> version() {
        return view.seen().externalState(ClusterVersion.class);
    }

    Contribution propose(Rollout.Step step) {
        return switch (step) {
            case Rollout.Wait wait ->
                Contribution.of(wait.blocked() ? wait.report() : describeWait(view, wait.report()));
            case Rollout.MoveLeader(var from, var to) ->
                unlessRefused(restart(from).withSuccessor(to));
            case Rollout.ChangeImage(var member) -> unlessRefused(restart(member));
            case Rollout.Recreate(var member) -> unlessRefused(restart(member));
            case Rollout.Replace(var member) ->
                Contribution.of(new MembershipSteps(view, priority, Optional.empty())
                        .remove(member, "it cannot run with its settings")
                        .withReport(Report.waiting(
                                Reason.ROLLING_OUT,
                                "replacing " + member.name() + ", which cannot run with its settings")));
            case Rollout.PrepareDowngrade(var minor) -> {
                var act = new EtcdAct.EnableDowngrade(membership.clusterId(), membership.ids(), "3." + minor);
                yield reconfigure(
                        EMPTY.run(act).event("Downgrading", target.message()), Reason.DOWNGRADING, target.message());
            }
            case Rollout.CancelDowngrade _ ->
                reconfigure(
                        EMPTY.run(new EtcdAct.CancelDowngrade(membership.clusterId(), membership.ids())),
                        Reason.ROLLING_OUT,
                        "cancelling a downgrade that was enabled and not finished");
            case Rollout.ChangePeerUrls(var to) -> changePeerUrl(to == RolloutTarget.PeerUrls.ENCRYPTED);
            case Rollout.Done _ -> throw new IllegalStateException("not a step: " + step);
        };
    }

    /** A wait for members, with what their pods and volume claims tell about the cause. */
    static Report describeWait(ClusterView view, Report wait) {
        String trouble = view.describeTrouble();
        String advice = view.rollout().changesSettings()
                ? ". The spec is being rolled out: if it is the cause, correct it"
                : "";
        return wait.withMessage(wait.message()
                        + (trouble.isEmpty() ? "" : " (" + trouble + ")" + advice)
                        + VolumeExpansion.describeUnbound(view))
                .withSince(view.unreadySince());
    }

    /** Changes the peer URL of the next member. */
    private Contribution changePeerUrl(boolean encrypted) {
        var member = membership.members().stream()
                .filter(any -> Addresses.isEncrypted(any.peerUrl()) != encrypted)
                .findFirst()
                .orElseThrow();
        String name = Addresses.memberName(view.meta(), member.peerUrl());
        var act = new EtcdAct.ChangePeerUrl(
                membership.clusterId(),
                membership.ids(),
                member.id(),
                name,
                Addresses.peerUrl(view.meta(), name, encrypted));
        return reconfigure(
                EMPTY.run(act),
                Reason.ROLLING_OUT,
                "the other members will reach " + name + (encrypted ? " by TLS" : " in plain text"));
    }

    private Proposal restart(Member member) {
        var restart = new MemberPatches(view, member.name()).restart(priority, Impact.RESTART, target.template());
        return mustPrepare()
                ? restart.withPreparation(EMPTY.run(new EtcdAct.PrepareUpgrade(
                        membership.clusterId(),
                        membership.ids(),
                        target.template().release().orElseThrow().minor())))
                : restart;
    }

    /** While the next pod is refused, only its dry run is repeated: that delays neither other features nor node drains. */
    private Contribution unlessRefused(Proposal restart) {
        return restart.nextPod().isPresent() && Refusals.isOfDryRun(view.seen())
                ? Contribution.waiting(
                        EMPTY.dryRun(restart.nextPod().get()).requeueAfter(NEXT_DRY_RUN),
                        Reason.OBJECT_REFUSED,
                        "the next pod is refused")
                : Contribution.of(restart);
    }

    /**
     * Tells whether the data of a cluster that began with etcd 3.4 needs a preparation: before each member leaves that version,
     * and before the first one runs 3.6.
     */
    private boolean mustPrepare() {
        var next = target.template();
        boolean leaves34 = !next.isBefore(5) && next.isBefore(6);
        boolean first36 = !next.isBefore(6)
                && view.inventory().pods().keySet().stream()
                        .allMatch(pod -> view.template(pod).isBefore(6));
        return record.template().isBefore(5) && (leaves34 || first36);
    }

    private Contribution reconfigure(Plan<ClusterStatus> plan, Reason reason, String message) {
        return Contribution.of(
                Proposal.of(priority, Impact.RECONFIGURATION, plan).withReport(Report.waiting(reason, message)));
    }
}
