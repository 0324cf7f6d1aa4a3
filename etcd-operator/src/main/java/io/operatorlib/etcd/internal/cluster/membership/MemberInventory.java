package io.operatorlib.etcd.internal.cluster.membership;

import static io.operatorlib.etcd.MemberState.*;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.OperatorUser;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The pods and volume claims of a cluster's members. Together with etcd's member list they give the state of each member.
 *
 * @param pods by their names
 * @param claims the claims that are not retired, by their names
 * @param credentials with which the operator asks members
 * @param declaredVolumes those of the spec
 */
public record MemberInventory(
        Meta cluster,
        Instant now,
        Map<String, PodView> pods,
        Map<String, V1PersistentVolumeClaim> claims,
        Credentials credentials,
        @Nullable OperatorUser ownUser,
        Storage.@Nullable Persistent declaredVolumes) {

    public static MemberInventory of(Observed<ClusterSpec, ?> seen) {
        var excluded = ExcludedMembers.of(seen);
        var pods = new TreeMap<String, PodView>();
        seen.owned(PodView.class).stream()
                .filter(pod -> !excluded.contains(pod.name(), pod.annotations()))
                .forEach(pod -> pods.put(pod.name(), pod.ignoreBriefReadiness(seen.now())));
        var claims = new TreeMap<String, V1PersistentVolumeClaim>();
        for (var claim : MemberVolume.of(seen)) {
            var meta = Objects.requireNonNull(claim.getMetadata());
            String name = Objects.requireNonNull(meta.getName());
            if (!excluded.contains(name, Objects.requireNonNullElse(meta.getAnnotations(), Map.of()))) {
                claims.put(name, claim);
            }
        }
        return new MemberInventory(
                seen.meta(),
                seen.now(),
                pods,
                claims,
                MemberSecrets.credentials(seen, pods.values()),
                OperatorUser.find(seen).orElse(null),
                seen.spec().storage() == null ? null : seen.spec().storage().persistent());
    }

    /** The client, with the certificates and the users for these members. */
    public Etcd client(Etcd etcd) {
        Etcd declared = etcd.with(credentials);
        return ownUser == null ? declared : declared.preferring(OperatorUser.NAME, ownUser.password());
    }

    /** The names of all pods and claims. */
    public Set<String> names() {
        var names = new TreeSet<>(pods.keySet());
        names.addAll(claims.keySet());
        return names;
    }

    /** The addresses of the members that may answer. */
    public List<Etcd.Endpoint> endpoints() {
        return pods.values().stream()
                .filter(pod -> !pod.gated() && !pod.ended() && !pod.address().isEmpty())
                .flatMap(pod -> endpoints(pod).stream())
                .toList();
    }

    /**
     * The address of a member. While a cluster changes between plain text and TLS, the member list has either of two peer URLs
     * for a member, so there is an endpoint with each.
     */
    public List<Etcd.Endpoint> endpoints(PodView pod) {
        var tls = pod.template().map(MemberTemplate::tls);
        String clientUrl = Addresses.clientUrlAt(
                pod.address(),
                pod.template().filter(MemberTemplate::encryptsClients).isPresent());
        return tls.isPresent() && tls.get().peers() == TlsSpec.Clients.OPTIONAL
                ? List.of(endpoint(pod, false, clientUrl), endpoint(pod, true, clientUrl))
                : List.of(endpoint(pod, tls.isPresent(), clientUrl));
    }

    private Etcd.Endpoint endpoint(PodView pod, boolean encrypted, String clientUrl) {
        return new Etcd.Endpoint(Addresses.peerUrl(cluster, pod.name(), encrypted), clientUrl);
    }

    /** Restores labels that were removed from pods: Services select members by them. A refusal stops no other step. */
    public <S> Plan<S> restoreLabels(Plan<S> before) {
        var plan = before;
        for (var pod : pods.values()) {
            var missing = Labels.of(cluster, pod.name());
            missing.entrySet().removeAll(pod.labels().entrySet());
            if (!pod.terminating() && !missing.isEmpty()) {
                plan = plan.independently(
                        Plan.<S>withoutStatus().patch(pod.named(), Map.of("metadata", Map.of("labels", missing))));
            }
        }
        return plan;
    }

    /**
     * The template of a member's pod; without a pod, that of its volume; without both, that of the seed members. The storage is
     * that of the claim, which can grow under a running pod.
     */
    public MemberTemplate template(String name, BootstrapRecord record) {
        return findTemplate(name).orElseGet(() -> templateOnVolume(name, record));
    }

    /** The same without a record; empty if neither the pod nor the claim has a template. */
    Optional<MemberTemplate> findTemplate(String name) {
        var onVolume = findTemplateOnClaim(name).map(template -> withPresentStorage(name, template));
        return Optional.ofNullable(pods.get(name))
                .flatMap(PodView::template)
                .map(ofPod -> onVolume.isPresent() && ofPod.persistent() != null
                        ? ofPod.storedIn(onVolume.get().storage())
                        : ofPod)
                .or(() -> onVolume);
    }

    /** Tells whether a member of this bootstrap may have stored data. A seed member whose pod is gone may have. */
    boolean mayHaveServed(BootstrapRecord record) {
        return record.hasFormed()
                || record.armed().entrySet().stream().anyMatch(seed -> {
                    var pod = pods.get(seed.getKey());
                    return pod == null || !pod.uid().equals(seed.getValue()) || !pod.neverServed(now);
                });
    }

    /** Tells whether a member was created with a volume. During a change of the storage, only some are. */
    public boolean usesVolume(String name) {
        return claims.containsKey(name)
                || Optional.ofNullable(pods.get(name))
                        .flatMap(PodView::template)
                        .map(MemberTemplate::persistent)
                        .isPresent();
    }

    /** The template with which a member's pod is recreated on its volume. */
    public MemberTemplate templateOnVolume(String name, BootstrapRecord record) {
        return withPresentStorage(name, findTemplateOnClaim(name).orElseGet(record::template));
    }

    private Optional<MemberTemplate> findTemplateOnClaim(String name) {
        return Optional.ofNullable(claims.get(name))
                .map(claim -> Objects.requireNonNull(claim.getMetadata()).getAnnotations())
                .map(annotations -> annotations.get(Annotations.TEMPLATE))
                .map(MemberTemplate::parse);
    }

    private MemberTemplate withPresentStorage(String name, MemberTemplate template) {
        var claim = claims.get(name);
        var recorded = template.persistent();
        return claim == null || recorded == null
                ? template
                : template.storedIn(new Storage(null, MemberVolume.present(claim, recorded, declaredVolumes)));
    }

    /**
     * The members, and what is left of former ones, in the order of their creation.
     *
     * @param template of new members: a candidate or a learner that differs from it is of no use
     */
    public List<Member> members(Membership membership, MemberTemplate template) {
        var listed = new HashMap<String, Membership.Member>();
        membership.members().forEach(entry -> listed.put(Addresses.memberName(cluster, entry.peerUrl()), entry));
        var all = new HashSet<>(names());
        all.addAll(listed.keySet());
        var members = new ArrayList<Member>();
        for (String name : all) {
            var entry = listed.get(name);
            var state = entry == null
                    ? classifyUnlisted(name, listed.keySet(), template)
                    : classifyListed(name, entry, listed.keySet(), template);
            if (state != null) {
                long id = entry == null ? 0 : entry.id();
                members.add(new Member(name, id, state, entry != null && membership.leader() == id));
            }
        }
        members.sort(Comparator.comparing(this::madeAt).thenComparing(Member::name));
        return members;
    }

    /** Tells whether a member's volume claim has settings with which the member has not served yet. */
    public boolean isUnproven(String name) {
        var claim = claims.get(name);
        return claim != null
                && Ownership.meta(claim.getMetadata()).annotations().containsKey(Annotations.UNPROVEN);
    }

    /** Tells whether a pod exists and is not being deleted. */
    public boolean stays(String name) {
        var pod = pods.get(name);
        return pod != null && !pod.terminating();
    }

    /** Tells whether a member has a ready pod that is not being deleted. */
    public boolean isReady(String name) {
        var pod = pods.get(name);
        return pod != null && pod.ready() && !pod.terminating();
    }

    /** When a pod is recreated so that its file system reaches the declared size; empty if it need not be. */
    public Optional<Instant> remountAt(PodView pod) {
        var claim = claims.get(pod.name());
        var declared = declaredVolumes;
        return claim == null || declared == null
                ? Optional.empty()
                : MemberVolume.capacity(claim)
                        .filter(capacity -> StorageSizes.isLess(capacity, declared.size()))
                        .flatMap(_ -> MemberVolume.remountAt(claim, pod));
    }

    /** The next time at which a terminating pod counts as gone; empty if there is none. */
    public Optional<Instant> nextOverdue(Duration limit) {
        return pods.values().stream()
                .filter(PodView::terminating)
                .map(pod -> pod.overdueAt(limit))
                .filter(time -> time.isAfter(now))
                .min(Comparator.naturalOrder());
    }

    /** Tells whether a member's data is on a volume that exists and stays. */
    public boolean keptOnVolume(String name) {
        var claim = claims.get(name);
        return claim != null
                && !MemberVolume.lost(claim)
                && Objects.requireNonNull(claim.getMetadata()).getDeletionTimestamp() == null;
    }

    /** When a member's volume claim was deleted; empty if it is not terminating. */
    Optional<Instant> claimDeletedAt(String name) {
        return Optional.ofNullable(claims.get(name))
                .map(claim -> Objects.requireNonNull(claim.getMetadata()).getDeletionTimestamp())
                .map(OffsetDateTime::toInstant);
    }

    /** Tells whether a member's data is on a volume that exists only as long as the member's pod does. */
    public boolean runsOnTerminatingClaim(String name) {
        var pod = pods.get(name);
        return pod != null
                && !pod.terminating()
                && !pod.ended()
                && claimDeletedAt(name).isPresent()
                && !lostVolume(name);
    }

    private boolean lostVolume(String name) {
        var claim = claims.get(name);
        return claim != null && MemberVolume.lost(claim);
    }

    private Instant madeAt(Member member) {
        var pod = pods.get(member.name());
        return pod == null ? Instant.EPOCH : pod.madeAt();
    }

    private MemberState classifyListed(
            String name, Membership.Member entry, Set<String> listed, MemberTemplate template) {
        if (!name.startsWith(cluster.name() + "-") || name.contains("/")) {
            return entry.learner() ? LEARNER_FOREIGN : VOTER_FOREIGN;
        }
        var pod = pods.get(name);
        if (entry.learner() && pod != null && !pod.terminating() && isOutdated(pod, template)) {
            return LEARNER_STALE;
        }
        // an answer is that of an earlier pod if this one has no address yet
        if (pod != null && !pod.ended() && !pod.address().isEmpty() && entry.serving()) {
            return entry.learner()
                    ? (pod.terminating() ? LEARNER_LEAVING : LEARNER_SERVING)
                    : (pod.terminating() ? VOTER_LEAVING : VOTER_SERVING);
        }
        if (pod == null || pod.ended()) {
            boolean kept = entry.started() && keptOnVolume(name);
            return entry.learner() ? (kept ? LEARNER_PODLESS : LEARNER_LOST) : (kept ? VOTER_PODLESS : VOTER_LOST);
        }
        if (pod.terminating()) {
            boolean overdue = !now.isBefore(
                    pod.overdueAt(Duration.ofSeconds(template.schedule().nodeGoneAfter())));
            return entry.learner()
                    ? (overdue ? LEARNER_LOST : LEARNER_LEAVING)
                    : (overdue ? VOTER_LOST : VOTER_STOPPING);
        }
        if (usesVolume(name) && (!claims.containsKey(name) || lostVolume(name))) {
            return entry.learner() ? LEARNER_LOST : VOTER_LOST;
        }
        return entry.learner() ? learner(pod, entry, listed) : voter(pod, entry);
    }

    private static MemberState voter(PodView pod, Membership.Member entry) {
        if (pod.gated()) {
            return VOTER_GATED;
        }
        return entry.started() ? VOTER_SILENT : VOTER_UNSTARTED;
    }

    private static MemberState learner(PodView pod, Membership.Member entry, Set<String> listed) {
        if (!entry.started() && !pod.renderedFor().equals(listed)) {
            return LEARNER_STALE;
        }
        return pod.gated() ? LEARNER_GATED : LEARNER_STARTING;
    }

    private static boolean isOutdated(PodView pod, MemberTemplate template) {
        return pod.template()
                .filter(made -> MemberChange.between(made, template) != MemberChange.NONE)
                .isPresent();
    }

    private @Nullable MemberState classifyUnlisted(String name, Set<String> listed, MemberTemplate template) {
        var pod = pods.get(name);
        if (pod == null) {
            return keptOnVolume(name) || lostVolume(name) ? UNLISTED_VOLUME : null;
        }
        if (pod.terminating()) {
            return UNLISTED_LEAVING;
        }
        if (!pod.gated()) {
            return UNLISTED_RUNNING;
        }
        var expected = new HashSet<>(listed);
        expected.add(name);
        return pod.renderedFor().equals(expected) && !isOutdated(pod, template) ? CANDIDATE : CANDIDATE_STALE;
    }
}
