package io.operatorlib.etcd.internal.cluster.view;

import io.operatorlib.Observed;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Scheduling;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.earlier.PeerPort;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.TerminatingClaims;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.JoinFlags;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutGate;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.secrets.TokenKey;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The templates from which the members of a cluster were made, compared with its spec. */
final class MemberTemplates {
    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final BootstrapRecord record;
    private final RolloutGate gate;
    private final RequestedChanges requested;
    private final TerminatingClaims terminatingClaims;

    MemberTemplates(
            Observed<ClusterSpec, ClusterStatus> seen,
            MemberInventory inventory,
            BootstrapRecord record,
            RolloutGate gate,
            RequestedChanges requested,
            TerminatingClaims terminatingClaims) {
        this.seen = seen;
        this.inventory = inventory;
        this.record = record;
        this.gate = gate;
        this.requested = requested;
        this.terminatingClaims = terminatingClaims;
    }

    /** What the members should become now. */
    RolloutTarget target(Membership membership) {
        var voters = membership.voters();
        var serving = voters.stream()
                .filter(Membership.Member::serving)
                .min(Comparator.comparing(voter -> !inventory.isReady(name(voter))));
        return target(
                voters.stream().map(this::name).toList(),
                serving.map(this::name),
                voters.stream().flatMap(voter -> release(voter).stream()).toList(),
                membership.members().stream().map(Membership.Member::peerUrl).toList());
    }

    /** The templates of the voting members that answer. */
    List<MemberTemplate> ofServingVoters(Membership membership) {
        return membership.voters().stream()
                .filter(Membership.Member::serving)
                .map(voter -> inventory.template(name(voter), record))
                .toList();
    }

    /** What the members should become now, while etcd does not answer. */
    RolloutTarget targetOfPods() {
        var names = List.copyOf(inventory.names());
        return target(names, names.stream().findFirst(), List.of(), List.of());
    }

    private RolloutTarget target(
            List<String> members, Optional<String> example, List<EtcdRelease> observed, List<String> peerUrls) {
        var present = example.map(name -> inventory.template(name, record)).orElseGet(record::template);
        var templates =
                members.stream().map(name -> inventory.template(name, record)).toList();
        boolean untried = members.stream()
                .anyMatch(name -> inventory.isUnproven(name)
                        || Optional.ofNullable(inventory.pods().get(name))
                                .flatMap(PodView::trouble)
                                .isPresent());
        return gate.applied(RolloutTarget.of(seen, record, present, templates, observed, peerUrls, untried), present);
    }

    private String name(Membership.Member member) {
        return Addresses.memberName(seen.meta(), member.peerUrl());
    }

    /** The rollout of the target to these members. */
    Rollout rollout(List<Member> members, RolloutTarget target, Membership membership) {
        var listed = new TreeMap<String, Membership.Member>();
        membership.members().forEach(member -> listed.put(name(member), member));
        boolean grows = target.allowsNewMembers(seen);
        return new Rollout(
                        members.stream()
                                .map(member -> unit(member, Optional.ofNullable(listed.get(member.name())), grows))
                                .toList(),
                        target,
                        record.rollouts().minor())
                .moving(requested.replaced().filter(_ -> grows).orElse(""))
                .vacating(terminatingClaims.members());
    }

    /** The rollout of the target, as far as the pods show it, while etcd does not answer. */
    Rollout rolloutOfPods(RolloutTarget target) {
        return new Rollout(
                record.formed().stream()
                        .map(name -> new Member(name, 0, MemberState.VOTER_SILENT, false))
                        .map(member -> unit(member, Optional.empty(), target.allowsNewMembers(seen)))
                        .toList(),
                target,
                record.rollouts().minor());
    }

    /** @param grows whether a new member can join, without which one that has no volume is not restarted on request */
    private Rollout.Unit unit(Member member, Optional<Membership.Member> listed, boolean grows) {
        MemberTemplate template = inventory.template(member.name(), record);
        boolean persistent = template.persistent() != null;
        var pod = Optional.ofNullable(inventory.pods().get(member.name()));
        return new Rollout.Unit(
                member,
                template,
                listed.flatMap(MemberTemplates::release),
                persistent
                        || pod.filter(known -> known.runs(template.imageName())).isPresent(),
                pod.filter(PodView::awaitsRestart).isPresent(),
                pod.filter(PodView::ready).isPresent(),
                pod.flatMap(PodView::trouble).isPresent(),
                (pod.filter(known -> known.annotations().containsKey(Annotations.HAS_SOURCE))
                                        .isPresent()
                                && (persistent || mayShareNodes(template.schedule())))
                        || pod.filter(this::needsRemount).isPresent()
                        || pod.filter(known -> requested.restarted().contains(known.uid())
                                        || (template.signsTokens() && TokenKey.hasChangedFor(seen, known.annotations()))
                                        || isExposed(known, template))
                                .filter(_ -> persistent || grows)
                                .isPresent());
    }

    /**
     * Tells whether a pod of an earlier release lets applications use its peer port, or would start empty on a wiped volume. These are
     * the only pods that an upgrade of the operator replaces.
     */
    private boolean isExposed(PodView pod, MemberTemplate template) {
        return PeerPort.needsNewPod(seen, template, pod.annotations())
                || (template.persistent() != null && !JoinFlags.areIn(pod));
    }

    private boolean needsRemount(PodView pod) {
        return inventory
                .remountAt(pod)
                .filter(time -> !seen.now().isBefore(time))
                .isPresent();
    }

    /** Without a volume, another member joins first, for which there may be no node. */
    private static boolean mayShareNodes(Scheduling scheduling) {
        return scheduling.affinity() == null && scheduling.antiAffinity() != Scheduling.AntiAffinity.REQUIRED;
    }

    private static Optional<EtcdRelease> release(Membership.Member member) {
        return member.health() instanceof Membership.Serving serving
                ? EtcdRelease.parse(serving.version())
                : Optional.empty();
    }
}
