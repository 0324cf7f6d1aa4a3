package io.operatorlib.etcd.internal.cluster.view;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ExternalState;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.client.Alarms;
import io.operatorlib.etcd.internal.cluster.membership.LostMembers;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.TerminatingClaims;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutGate;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.rollout.StorageFit;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One observation of a cluster, parsed once: its record, its members, and how these compare with the spec. Every feature decides
 * from this, so all mean the same by <em>serving</em> and <em>at rest</em>.
 */
public final class ClusterView {
    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final Extensions extensions;
    private final List<NodeView> nodes;
    private final Optional<V1ConfigMap> map;
    private final Optional<BootstrapRecord> record;
    private final Optional<Membership> membership;
    private final CorruptMembers corrupt;
    private final TerminatingClaims terminatingClaims;

    /** Computed at its first use, because many reconciles only wait for a poll. */
    private @Nullable Compared compared;

    private @Nullable String voterRole;

    private record Compared(
            MemberTemplates templates,
            RolloutGate gate,
            RolloutTarget target,
            boolean awaitsSize,
            boolean tooSmall,
            List<Member> members,
            Rollout rollout) {}

    /** @param nodes all nodes; empty if the operator may not read them */
    public ClusterView(
            Observed<ClusterSpec, ClusterStatus> seen,
            MemberInventory inventory,
            Extensions extensions,
            List<NodeView> nodes) {
        this.seen = seen;
        this.inventory = inventory;
        this.extensions = extensions;
        this.nodes = nodes;
        this.map = BootstrapRecord.find(seen);
        this.record = map.map(BootstrapRecord::read);
        this.membership = seen.externalState(Membership.class).known();
        this.corrupt = CorruptMembers.of(seen);
        this.terminatingClaims = TerminatingClaims.of(seen, inventory);
    }

    private Compared compared() {
        if (compared == null) {
            compared = compare();
        }
        return compared;
    }

    private Compared compare() {
        var gate = extensions.gates().of(seen, inventory, record());
        var templates = new MemberTemplates(seen, inventory, record(), gate, requested(), terminatingClaims);
        if (membership.isEmpty()) {
            var target = templates.targetOfPods();
            return new Compared(templates, gate, target, false, false, List.of(), templates.rolloutOfPods(target));
        }
        var fit = new StorageFit(templates.ofServingVoters(membership()), extensions.databaseBytes());
        var unchecked = templates.target(membership());
        var target = fit.check(unchecked);
        var members = requested()
                .markLost(new LostMembers(inventory, record(), membership())
                        .markLost(inventory.members(membership(), target.template())))
                .stream()
                .filter(member -> !hangs(member))
                .toList();
        return new Compared(
                templates,
                gate,
                target,
                fit.isUnknown(target),
                target.state() != unchecked.state(),
                members,
                templates.rollout(members, target, membership()));
    }

    /** The pod of a former member on a lost node stays terminating for ever. Nothing waits for it after its grace period. */
    private boolean hangs(Member member) {
        return member.state() == MemberState.UNLISTED_LEAVING
                && !now().isBefore(Objects.requireNonNull(pod(member.name()).endsAt()));
    }

    /** For what the view does not parse: a feature's own objects and polls, and the helpers that observers share. */
    public Observed<ClusterSpec, ClusterStatus> seen() {
        return seen;
    }

    public Meta meta() {
        return seen.meta();
    }

    public Outcome lastOutcome() {
        return seen.lastOutcome();
    }

    public ClusterSpec spec() {
        return seen.spec();
    }

    public Instant now() {
        return seen.now();
    }

    public MemberInventory inventory() {
        return inventory;
    }

    /** The pods of the inventory, and those that a restore has created or replaced. */
    public List<PodView> allPods() {
        return seen.owned(PodView.class);
    }

    /** The same for volume claims, without the retired ones. */
    public List<V1PersistentVolumeClaim> allClaims() {
        return MemberVolume.of(seen);
    }

    public ClusterTls tls() {
        return ClusterTls.of(seen);
    }

    /** The Secrets that the spec names. */
    public ExternalState<NamedSecrets> namedSecrets() {
        return ClusterTls.named(seen);
    }

    /** The settings that the spec declares. The {@link #target} may be a step towards them. */
    public MemberTemplate declared() {
        return MemberTemplate.of(seen);
    }

    public List<NodeView> nodes() {
        return nodes;
    }

    public InitialData initialData() {
        return extensions.initialData();
    }

    public RequestedChanges requested() {
        return extensions.requested();
    }

    public String voterRole() {
        if (voterRole == null) {
            voterRole = extensions.voterRole().apply(this);
        }
        return voterRole;
    }

    public CorruptMembers corrupt() {
        return corrupt;
    }

    public TerminatingClaims terminatingClaims() {
        return terminatingClaims;
    }

    /** Empty before the bootstrap. {@link #record}, {@link #map} and all that compares members with the spec need one. */
    public Optional<BootstrapRecord> findRecord() {
        return record;
    }

    public BootstrapRecord record() {
        return record.orElseThrow();
    }

    public Optional<V1ConfigMap> findMap() {
        return map;
    }

    /** The ConfigMap of the record. */
    public V1ConfigMap map() {
        return map.orElseThrow();
    }

    /** Tells whether pods of this bootstrap may have run, and are not being wiped. */
    public boolean hasStarted() {
        return record.filter(any -> any.isArmed() && !any.wiping()).isPresent();
    }

    /** etcd's ID of the cluster, as recorded; 0 before the bootstrap. */
    public long clusterId() {
        return record.map(BootstrapRecord::clusterId).orElse(0L);
    }

    public boolean hasFormed() {
        return record.filter(BootstrapRecord::hasFormed).isPresent();
    }

    /** Empty while etcd does not answer. */
    public Optional<Membership> findMembership() {
        return membership;
    }

    public Membership membership() {
        return membership.orElseThrow();
    }

    /** Tells whether the first answer of etcd is awaited. Until then, members that serve look as if they did not. */
    public boolean isUnobserved() {
        return seen.externalState(Membership.class) instanceof ExternalState.Unknown<Membership> unknown
                && hasFormed()
                && (unknown.pending() || ClusterTls.werePendingFor(seen, Membership.class));
    }

    /** Tells whether the last poll of etcd has failed in this way. */
    public boolean failedWith(EtcdException.Reason failure) {
        return seen.whyUnknown(Membership.class)
                .flatMap(cause -> cause.thrown(EtcdException.class))
                .filter(thrown -> thrown.reason() == failure)
                .isPresent();
    }

    /** The desired number of voting members; the present one if the spec has none, or if a hibernation has to wait. */
    public int size() {
        if (delaysHibernation()) {
            return terminatingClaims.sizeBeforeHibernation();
        }
        return Objects.requireNonNullElseGet(
                spec().size(), () -> record.map(any -> any.formed().size()).orElse(0));
    }

    /** What the members should become now. */
    public RolloutTarget target() {
        return compared().target();
    }

    public RolloutGate gate() {
        return compared().gate();
    }

    /** Tells whether the target may be too small for the database, whose size is not known yet. */
    public boolean awaitsDatabaseSize() {
        return compared().awaitsSize();
    }

    /** Tells whether the spec is refused because the database would not fit. */
    public boolean isSpecTooSmall() {
        return compared().tooSmall();
    }

    /** How the members reach the target. */
    public Rollout rollout() {
        return compared().rollout();
    }

    /** The same for members in other states. */
    public Rollout rolloutOf(List<Member> others) {
        return others.equals(members()) ? rollout() : compared().templates().rollout(others, target(), membership());
    }

    /** The members and what is left of former ones, in the order of their creation; none while etcd does not answer. */
    public List<Member> members() {
        return hasStarted() ? compared().members() : List.of();
    }

    public List<Member> voters() {
        return members().stream().filter(member -> member.state().voter()).toList();
    }

    public Optional<Member> findMember(String name) {
        return members().stream().filter(member -> member.name().equals(name)).findFirst();
    }

    public PodView pod(String member) {
        return Objects.requireNonNull(inventory.pods().get(member), member);
    }

    /** The settings that a member has. */
    public MemberTemplate template(String member) {
        return inventory.template(member, record());
    }

    /** The voting members that answer the operator, and whose pods are ready. */
    public List<String> serving() {
        return voters().stream()
                .filter(voter -> voter.state() == MemberState.VOTER_SERVING)
                .map(Member::name)
                .filter(inventory::isReady)
                .toList();
    }

    /** The members to which the client Service leads. */
    public List<String> endpoints() {
        return inventory.pods().values().stream()
                .filter(PodView::voter)
                .map(PodView::name)
                .filter(inventory::isReady)
                .toList();
    }

    /** Tells whether the cluster has its size, all members answer, and none is being changed. */
    public boolean isAtRest() {
        return !voters().isEmpty()
                && voters().size() == size()
                && members().stream()
                        .allMatch(member -> member.state() == MemberState.VOTER_SERVING
                                || member.state() == MemberState.UNLISTED_LEAVING)
                && !rollout().isUnderWay();
    }

    /** Tells whether the spec asks for a hibernation in which no data would be lost. */
    public boolean shouldHibernate() {
        return size() == 0 && hasFormed() && inventory.names().stream().allMatch(inventory::usesVolume);
    }

    /** Tells whether members get new volume claims before they hibernate. Without a quorum, only indispensable ones are awaited. */
    public boolean delaysHibernation() {
        return Objects.equals(spec().size(), 0)
                && (membership.isPresent() ? terminatingClaims.exist() : terminatingClaims.areIndispensable());
    }

    /** Tells whether a member's data is known to differ, by a comparison or by etcd's alarm. */
    public boolean isCorrupt() {
        return voters().stream().anyMatch(voter -> corrupt.names().contains(voter.name()))
                || listed().anyMatch(member -> Alarms.of(member).contains(Alarms.Type.CORRUPT));
    }

    /** The alarms and errors of all members; an empty text if there are none. */
    public String describeErrors() {
        var alarms = listed().flatMap(member -> Alarms.of(member).stream())
                .distinct()
                .sorted()
                .map(type -> "etcd has raised the alarm " + type);
        var others = listed().flatMap(member ->
                Alarms.describeOtherErrors(member).stream().map(text -> member.name() + " reports: " + text));
        return Stream.concat(alarms, others).collect(Collectors.joining("; "));
    }

    private Stream<Membership.Member> listed() {
        return membership.stream().flatMap(known -> known.members().stream());
    }

    /** Why pods do not become ready, with the names of the pods for each cause; an empty text if none is known. */
    public String describeTrouble() {
        var names = new TreeMap<String, List<String>>();
        inventory
                .pods()
                .values()
                .forEach(pod -> pod.findObstacle(now())
                        .ifPresent(why -> names.computeIfAbsent(why, _ -> new ArrayList<>())
                                .add(pod.name())));
        return names.entrySet().stream()
                .map(group -> String.join(", ", group.getValue()) + ": " + group.getKey())
                .collect(Collectors.joining("; "));
    }

    /** Since when a pod has been out of service; empty if all are ready. */
    public Optional<Instant> unreadySince() {
        return inventory.pods().values().stream()
                .filter(pod -> !inventory.isReady(pod.name()))
                .filter(pod -> membership.isEmpty() || findMember(pod.name()).isPresent())
                .map(PodView::changedAt)
                .min(Comparator.naturalOrder());
    }

    /** When the newest pod was created. */
    public Optional<Instant> newestPodAt() {
        return inventory.pods().values().stream().map(PodView::madeAt).max(Comparator.naturalOrder());
    }

    /** A plan that asks for another reconcile at a time, if that lies ahead. */
    public Plan<ClusterStatus> requeueAt(Instant time) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return time.isAfter(now())
                ? plan.requeueAfter(Duration.between(now(), time).plusSeconds(1))
                : plan;
    }

    public Plan<ClusterStatus> requeueAt(Optional<Instant> time) {
        return requeueAt(time.orElse(now()));
    }

    /** Tells whether the data of a member exists, in its pod or on its volume. */
    public boolean hasData(String name) {
        var pod = inventory.pods().get(name);
        if (record().hasFormed() && pod != null && pod.health().unreadySinceDataLoss()) {
            return false;
        }
        if (inventory.usesVolume(name)) {
            return inventory.keptOnVolume(name);
        }
        return pod != null
                && !pod.ended()
                && record().armed().getOrDefault(name, pod.uid()).equals(pod.uid());
    }
}
