package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.pods.PodStart;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives members that do not work their pods back, and the present spec. The rule is the same in every state of the cluster, and
 * needs no quorum.
 *
 * <p><b>Terms.</b> New settings are written to a member's volume claim as <em>unproven</em>. They are proven when the member serves with them in a ready
 * pod. A pod is <em>stuck</em> if something keeps it from running, such as an image that cannot be pulled, or if it stays unready before the cluster has
 * formed. The spec is stuck if a pod with its settings is stuck, and none is ready.
 *
 * <p><b>Flow.</b> {@link #createPod} decides for a member without a pod, and {@link #needsSpec} for one with a pod. Either the member gets the settings of
 * {@link #findWanted}, or it keeps what has worked, and the rollout changes it in its turn.
 *
 * <p><b>Guarantees.</b> No pod is deleted for a successor that the API server refuses. A spec with which one member is stuck does not
 * reach a second one that was only evicted, or has crashed once.
 *
 * <p><b>Limits.</b> Another storage needs a new member, and so a quorum. Without a volume, so does everything but the image.
 */
public final class Corrections {
    /** The kubelet's longest back-off: a member that is stuck for so long will not recover with its own settings. */
    private static final Duration HOPELESS = Duration.ofMinutes(5);

    private final ClusterView view;
    private final MemberInventory inventory;
    private final List<String> serving;

    Corrections(ClusterView view) {
        this.view = view;
        this.inventory = view.inventory();
        this.serving = view.serving();
    }

    public static Contribution of(ClusterView view) {
        var corrections = new Corrections(view);
        var all = Contribution.NONE;
        for (String member :
                view.shouldHibernate() ? Set.<String>of() : view.inventory().names()) {
            all = all.and(corrections.propose(member));
        }
        return all;
    }

    private Contribution propose(String member) {
        var pod = inventory.pods().get(member);
        if (pod == null || pod.ended()) {
            if (!inventory.keptOnVolume(member)
                    || !isIn(member, MemberState.VOTER_PODLESS, MemberState.LEARNER_PODLESS)) {
                return Contribution.NONE;
            }
            var repair = Proposal.of(Priority.REPAIR, Impact.NONE, Plan.withoutStatus())
                    .withMember(member);
            return Contribution.of(pod == null ? repair.withSteps(createPod(member)) : repair.withDeletedPods(pod));
        }
        if (pod.terminating()) {
            return Contribution.NONE;
        }
        var timers = pod.ready()
                ? Contribution.NONE
                : Contribution.of(view.requeueAt(pod.changedAt().plus(PodStart.PATIENCE))
                        .and(view.requeueAt(Optional.ofNullable(pod.start().steadyAt())))
                        .and(view.requeueAt(Optional.ofNullable(pod.start().restoreStepEndedAt())
                                .map(end -> end.plus(PodStart.PATIENCE))))
                        .and(view.requeueAt(pod.changedAt().plus(HOPELESS))));
        return restart(member).or(() -> updateInPlace(member)).map(timers::with).orElse(timers);
    }

    /** Tells whether a member is in one of these states, or may be, because etcd does not answer. */
    private boolean isIn(String member, MemberState... states) {
        return view.findMembership().isEmpty()
                || view.findMember(member)
                        .filter(known -> List.of(states).contains(known.state()))
                        .isPresent();
    }

    /**
     * Chooses the settings of a new pod for a member that has its volume. It <em>takes the spec</em> if its own settings are unproven, or if it resumes from
     * hibernation.
     *
     * <ol>
     *   <li>A member that has the wanted settings keeps them.
     *   <li>If the API server has refused the last plan, a pod with the member's own settings is tried, and the wanted ones are stored if a dry run accepts
     *       them. That does not happen for a stuck spec, unless the member takes the spec, or its own pod was refused.
     *   <li>A member that takes the spec gets the wanted settings.
     *   <li>Any other member keeps its own.
     * </ol>
     */
    private Plan<ClusterStatus> createPod(String member) {
        var patches = new MemberPatches(view, member);
        var empty = Plan.<ClusterStatus>withoutStatus();
        var unchanged = empty.create(patches.renderPod(view.template(member)));
        var wanted = findWanted(member);
        if (wanted.isEmpty()) {
            return unchanged;
        }
        var next = patches.renderPod(wanted.get());
        var change = empty.dryRun(next).and(patches.store(wanted.get(), /* proven= */ false));
        boolean takesSpec = inventory.isUnproven(member) || view.record().hibernating();
        if (view.lastOutcome() instanceof Outcome.Failed failed
                && failed.refused()
                && (takesSpec || failed.concerns("Pod", member) || !isSpecStuck())) {
            // either pod may be the refused one
            return empty.independently(unchanged).and(change);
        }
        return takesSpec ? change.create(next) : unchanged;
    }

    private Optional<Proposal> restart(String member) {
        if (!needsSpec(member)) {
            return Optional.empty();
        }
        return findRestartable(member)
                .map(wanted -> new MemberPatches(view, member).restart(Priority.REPAIR, Impact.SILENT_RESTART, wanted))
                // without a quorum, the status tells of the outage
                .map(proposal -> view.findMembership().isPresent() ? proposal : proposal.withReport(Optional.empty()));
    }

    /** The settings that a restart can give to a member; empty if it would change nothing, or lose the data. */
    Optional<MemberTemplate> findRestartable(String member) {
        var has = view.template(member);
        if (inventory.usesVolume(member)) {
            return findWanted(member)
                    .filter(wanted ->
                            inventory.keptOnVolume(member) && MemberChange.between(has, wanted) != MemberChange.NONE);
        }
        return view.findMembership().isPresent()
                ? findWanted(member).filter(wanted -> MemberChange.between(has, wanted) == MemberChange.IMAGE)
                : findWanted(member).map(has::withImageOf).filter(wanted -> MemberChange.mayTryImage(has, wanted));
    }

    /**
     * Tells whether a member that has a pod should give up its settings.
     *
     * <ol>
     *   <li>It keeps them if it answers or may still vote, if its pod is gated, or if its node is away.
     *   <li>It gives them up if they are unproven, or if others serve, and none with these settings.
     *   <li>It gives them up if its pod is stuck. If the spec is stuck too, it first waits for {@link #HOPELESS}.
     * </ol>
     */
    boolean needsSpec(String member) {
        var pod = view.pod(member);
        boolean mayVote = view.findMembership().isEmpty()
                && (pod.ready() || pod.start().etcdReady())
                && inventory.names().size() > 1;
        if (!isIn(member, MemberState.VOTER_SILENT, MemberState.VOTER_UNSTARTED)
                || mayVote
                || pod.gated()
                || pod.health().nodeAway()) {
            return false;
        }
        return inventory.isUnproven(member)
                || isOnlyOneOfItsKind(member)
                || (isStuck(pod) && (!isSpecStuck() || pod.isUnreadyFor(HOPELESS, view.now())));
    }

    /** Members without a volume and those of earlier releases have no mark: only another member proves their settings. */
    private boolean isOnlyOneOfItsKind(String member) {
        return !serving.isEmpty() && serving.stream().noneMatch(other -> has(other, view.template(member)));
    }

    boolean isStuck(PodView pod) {
        return pod.findObstacle(view.now()).isPresent()
                || (!view.hasFormed() && pod.isUnreadyFor(PodStart.PATIENCE, view.now()));
    }

    /** Tells whether a pod is stuck with the settings of the spec, and none serves with them. */
    private boolean isSpecStuck() {
        var tried = inventory.pods().values().stream()
                .filter(pod -> has(pod.name(), view.target().template()))
                .toList();
        return tried.stream().anyMatch(this::isStuck) && tried.stream().noneMatch(PodView::ready);
    }

    private boolean has(String member, MemberTemplate template) {
        return MemberChange.between(view.template(member), template) == MemberChange.NONE;
    }

    /**
     * The spec, as far as this member can take it; empty if it has that.
     *
     * <ol>
     *   <li>While no rollout may run, {@link #findWantedAtPresentVersion} decides.
     *   <li>The member keeps its storage.
     *   <li>It keeps its quota while the size of the database is unknown.
     *   <li>It keeps its version and its encryption if it resumes from hibernation with proven settings.
     * </ol>
     */
    private Optional<MemberTemplate> findWanted(String member) {
        if (!view.target().isActive()) {
            return findWantedAtPresentVersion(member);
        }
        var has = view.template(member);
        var wanted = view.target().template().storedIn(has.storage());
        if (view.hasFormed() && (view.findMembership().isEmpty() || view.awaitsDatabaseSize())) {
            wanted = wanted.keepQuotaOf(has);
        }
        if (!inventory.pods().containsKey(member) && view.record().hibernating() && !inventory.isUnproven(member)) {
            // all members start at once, whereas version and encryption have to change one member at a time
            wanted = (has.release().equals(wanted.release()) ? wanted : wanted.withImageOf(has)).with(has.tls());
        }
        return Optional.of(wanted).filter(any -> !has.differingFields(any).isEmpty());
    }

    /** The snapshot and the preparation before a change of the version need all members, so a correction cannot wait for them. */
    private Optional<MemberTemplate> findWantedAtPresentVersion(String member) {
        var target = view.target();
        boolean versionWaits = target.downgrade().isPresent() || view.gate().holds(target);
        if (!versionWaits || !(inventory.isUnproven(member) || isOnlyOneOfItsKind(member))) {
            return Optional.empty();
        }
        var has = view.template(member);
        var present = serving.isEmpty() ? has : view.template(serving.get(0));
        var declared = view.declared().storedIn(has.storage()).with(has.tls()).keepQuotaOf(present);
        return present.release()
                .map(release -> declared.image() == null ? declared.with(release) : declared.withImageOf(present))
                .filter(wanted -> !has.differingFields(wanted).isEmpty());
    }

    /** Records the settings of a member that serves as proven, or else changes the labels and annotations of its pod. */
    private Optional<Proposal> updateInPlace(String member) {
        var patches = new MemberPatches(view, member);
        var has = view.template(member);
        boolean proves = serving.contains(member)
                && inventory.keptOnVolume(member)
                && (inventory.isUnproven(member)
                        || !has.differingFields(inventory.templateOnVolume(member, view.record()))
                                .isEmpty());
        var steps = proves
                ? Optional.of(patches.store(has, /* proven= */ true))
                : Optional.of(view.target())
                        .filter(RolloutTarget::isActive)
                        .flatMap(target -> patches.changeMetadata(target.template()));
        return steps.map(
                plan -> Proposal.of(Priority.ROUTINE, Impact.NONE, plan).withMember(member));
    }
}
