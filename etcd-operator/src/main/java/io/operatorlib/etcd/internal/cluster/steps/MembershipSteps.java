package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Move;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.placement.Relocation;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;

/** Turns a move of the {@link io.operatorlib.etcd.Planner} into steps of a plan. */
final class MembershipSteps {
    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final V1ConfigMap map;
    private final BootstrapRecord record;
    private final InitialData initialData;
    private final Membership membership;
    private final MemberTemplate template;
    private final int minAvailable;
    private final Optional<Relocation> relocation;

    /**
     * @param template of new members
     * @param minAvailable the number of pods that node drains must leave
     * @param relocation for which a new member is added
     */
    MembershipSteps(
            Observed<ClusterSpec, ClusterStatus> seen,
            MemberInventory inventory,
            V1ConfigMap map,
            BootstrapRecord record,
            Membership membership,
            MemberTemplate template,
            int minAvailable,
            InitialData initialData,
            Optional<Relocation> relocation) {
        this.seen = seen;
        this.inventory = inventory;
        this.map = map;
        this.record = record;
        this.initialData = initialData;
        this.membership = membership;
        this.template = template;
        this.minAvailable = minAvailable;
        this.relocation = relocation;
    }

    NextSteps of(Plan<ClusterStatus> plan, Move move) {
        if (move instanceof Move.CreateCandidate) {
            return createCandidate(plan);
        }
        if (move instanceof Move.AddLearner add) {
            var act = new EtcdAct.AddLearner(
                    membership.clusterId(),
                    membership.ids(),
                    add.member().name(),
                    inventory
                            .template(add.member().name(), record)
                            .peerUrl(seen.meta(), add.member().name()));
            return changing(
                    Bootstrap.openGate(withVolume(plan, add.member().name()).run(act), pod(add.member()))
                            .event(
                                    "MemberAdded",
                                    "added the learner " + add.member().name()),
                    "adding the learner " + add.member().name());
        }
        if (move instanceof Move.OpenGate open) {
            return changing(
                    Bootstrap.openGate(plan, pod(open.member())),
                    "starting " + open.member().name());
        }
        if (move instanceof Move.Promote promote) {
            var act = new EtcdAct.Promote(
                    membership.clusterId(),
                    membership.ids(),
                    promote.member().id(),
                    promote.member().name());
            return changing(
                    plan.run(act).event("MemberPromoted", promote.member().name() + " is a voting member now"),
                    "promoting " + promote.member().name() + " to a voting member");
        }
        if (move instanceof Move.MoveLeader hand) {
            return changing(
                    plan.run(handOver(membership, hand.from(), hand.to())),
                    "moving leadership to " + hand.to().name());
        }
        if (move instanceof Move.Remove remove) {
            return remove(plan, remove.member());
        }
        if (move instanceof Move.DeletePod delete) {
            boolean former = delete.member().state() == MemberState.UNLISTED_RUNNING;
            return changing(
                    (former ? released(plan, delete.member()) : plan)
                            .delete(pod(delete.member()).named()),
                    "deleting the pod " + delete.member().name() + ", which is not a member");
        }
        if (move instanceof Move.RestorePod restore) {
            return changing(
                    UnreachableCluster.restore(plan, restore.member().name(), inventory, seen, record, initialData),
                    "recreating the pod of " + restore.member().name() + " on its volume");
        }
        if (move instanceof Move.ReleaseVolume release) {
            return changing(
                    released(plan, release.member()),
                    "releasing the volume of the former member "
                            + release.member().name());
        }
        return NextSteps.waiting(
                plan.patch(map, BootstrapRecord.annotate(BootstrapRecord.HIBERNATING, "true"))
                        .event("Hibernating", "spec.size is 0"),
                Reason.HIBERNATED,
                "hibernating");
    }

    /** The transfer of leadership from one member to another. */
    static EtcdAct.MoveLeader handOver(Membership membership, Member from, Member to) {
        return new EtcdAct.MoveLeader(membership.clusterId(), membership.ids(), from.id(), to.id(), to.name());
    }

    // the pod is created before the claim: a claim without a pod looks like that of a former member
    private NextSteps createCandidate(Plan<ClusterStatus> plan) {
        var taken = new HashSet<>(inventory.names());
        membership.members().forEach(member -> taken.add(Addresses.memberName(seen.meta(), member.peerUrl())));
        String name =
                MemberNames.draw(seen.meta().name(), seen.nonce(), 1, taken).get(0);
        var listed =
                membership.members().stream().map(Membership.Member::peerUrl).toList();
        var pod = new MemberPod(seen, record, template, initialData).candidate(name, listed);
        return changing(
                withVolume(plan.create(relocation.map(move -> move.placed(pod)).orElse(pod)), name),
                "creating a pod for the new member " + name);
    }

    /** Creates the volume claim of a new member, if members have volumes and it has none yet. */
    private Plan<ClusterStatus> withVolume(Plan<ClusterStatus> plan, String name) {
        boolean lacks = template.persistent() != null && !inventory.claims().containsKey(name);
        return lacks ? plan.create(MemberVolume.claim(seen, record, template, name)) : plan;
    }

    private NextSteps remove(Plan<ClusterStatus> plan, Member member) {
        boolean lost = member.state() != MemberState.VOTER_SERVING;
        if (!lost && !ClusterResources.isEnforced(seen, inventory, minAvailable)) {
            return changing(plan, "protecting the other members from node drains before removing " + member.name());
        }
        var act = new EtcdAct.Remove(membership.clusterId(), membership.ids(), member.id(), member.name(), lost);
        String why = member.state() == MemberState.VOTER_LOST || member.state() == MemberState.LEARNER_LOST
                ? "its data is lost"
                : CorruptMembers.of(seen).isOutvoted(member.name()) ? "its data is corrupt" : "it is not needed";
        return changing(
                plan.run(act).event("MemberRemoved", "removed " + member.name() + ": " + why),
                "removing " + member.name() + ": " + why);
    }

    // before the pod is deleted: while etcd does not answer, a volume without a pod gets one again
    private Plan<ClusterStatus> released(Plan<ClusterStatus> plan, Member former) {
        var claim = inventory.claims().get(former.name());
        if (claim == null) {
            return plan;
        }
        var pod = inventory.pods().get(former.name());
        boolean neverUsed = pod != null && !pod.bound() && pod.annotations().containsKey(Annotations.SPREADS);
        return MemberVolume.isRetained(seen.spec()) && !neverUsed
                ? plan.label(claim, Labels.RETIRED, "true")
                : plan.delete(claim);
    }

    private PodView pod(Member member) {
        return Objects.requireNonNull(inventory.pods().get(member.name()));
    }

    private static NextSteps changing(Plan<ClusterStatus> plan, String message) {
        return NextSteps.waiting(plan, Reason.CHANGING, message);
    }
}
