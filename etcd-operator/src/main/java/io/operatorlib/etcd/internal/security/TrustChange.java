package io.operatorlib.etcd.internal.security;

import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.secrets.SuppliedCertificates;
import io.operatorlib.etcd.internal.cluster.secrets.TlsCopies;
import io.operatorlib.etcd.internal.cluster.secrets.Trusted;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which of a user's certificates are in use, and which CAs members trust.
 *
 * <p><b>Flow.</b> Valid Secrets are copied. If they have another CA, or the spec names another source: both CAs enter the bundle → the
 * rollout restarts the members with it → the new certificates are used → an hour later, the former CA leaves the bundle.
 *
 * <p><b>Guarantees.</b> The bundle has the CA of every certificate in use. A copy is replaced only by certificates that all members
 * accept. So an edit or its revert at any moment is only another change of the same kind.
 *
 * <p><b>Limits.</b> An expired copy protects nothing, and gives way to any valid certificate.
 */
final class TrustChange {
    /** Time for the kubelets to deliver the new certificates, and for applications to load theirs. */
    private static final Duration OVERLAP = Duration.ofHours(1);

    private final ClusterView view;
    private final TlsCopies stored;
    private final Optional<NamedSecrets> named;
    private final Map<String, SuppliedCertificates> originals;

    /** The settings of all pods, and those with which the members on volumes get their next pods. */
    private final List<MemberTls> members;

    private final Set<String> used = new TreeSet<>();

    TrustChange(ClusterView view) {
        this.view = view;
        this.stored = TlsCopies.of(view.seen());
        this.named = view.seen().externalState(NamedSecrets.class).known().filter(read -> read.isFor(view.spec()));
        this.originals = named.map(NamedSecrets::supplied).orElse(Map.of());
        var inventory = view.inventory();
        var onVolumes = view.findRecord().stream()
                .flatMap(record -> inventory.claims().keySet().stream()
                        .filter(inventory::keptOnVolume)
                        .map(name -> inventory.templateOnVolume(name, record)));
        this.members = Stream.concat(view.allPods().stream().flatMap(pod -> pod.template().stream()), onVolumes)
                .flatMap(template -> Optional.ofNullable(template.tls()).stream())
                .toList();
        members.forEach(member -> used.add(TlsCopies.sourceOf(member.secrets())));
    }

    /** Tells whether a member may still have the flags with which it accepts certificates of both kinds. */
    boolean hasOverlappingMember() {
        return members.stream().anyMatch(MemberTls::overlaps);
    }

    /** What should be stored now; {@link TlsCopies#NONE} for nothing. */
    TlsCopies decide() {
        var tls = view.spec().tls();
        boolean supplied = (tls != null && tls.secrets() != null)
                || !Set.of(TlsCopies.ISSUED).containsAll(used);
        if (!supplied && (!stored.overlaps() || members.isEmpty())) {
            return TlsCopies.NONE;
        }
        if (named.isEmpty()) {
            return stored;
        }
        var loaded = findLoaded();
        var copies = new TreeMap<String, SuppliedCertificates>();
        used.forEach(source -> chooseCopy(source, loaded).ifPresent(copy -> copies.put(source, copy)));
        var goal = findGoal().filter(any -> canReach(any, copies));
        if (goal.isPresent()) {
            String source = goal.get().source();
            findValid(source).ifPresent(original -> copies.putIfAbsent(source, original));
            return approach(goal.get(), copies, loaded);
        }
        if (stored.equals(TlsCopies.NONE)) {
            return stored;
        }
        // certificates are still renewed, but members keep their CAs
        stored.copies().forEach(copies::putIfAbsent);
        var bundle = copies.values().stream()
                .map(copy -> new Trusted("", "", copy.trusted().servers()))
                .reduce(stored.bundle(), Trusted::add);
        return new TlsCopies(
                copies, chooseMounted(copies), bundle, stored.trust(), loaded, stored.goal(), stored.overlapEnds());
    }

    private Optional<TlsCopies.Goal> findGoal() {
        var tls = view.spec().tls();
        if (tls == null || view.spec().isPaused()) {
            return Optional.empty();
        }
        String source = TlsCopies.sourceOf(tls.secrets());
        var trust = tls.secrets() == null
                ? ClusterTls.identify(issuedAuthorities())
                : findValid(source).map(SuppliedCertificates::trust);
        return trust.map(own -> new TlsCopies.Goal(source, own));
    }

    /** A bundle must not lack the CA of a member, and issued certificates need another name before they meet supplied ones. */
    private boolean canReach(TlsCopies.Goal goal, Map<String, SuppliedCertificates> copies) {
        if (used.contains(TlsCopies.ISSUED)
                && !goal.source().equals(TlsCopies.ISSUED)
                && !ClusterTls.canIssue(view.seen())) {
            return false;
        }
        return allHave(goal.trust())
                || used.stream().allMatch(source -> trustedBy(source, copies).isKnown());
    }

    private TlsCopies approach(TlsCopies.Goal goal, Map<String, SuppliedCertificates> copies, Trusted loaded) {
        var own = trustedBy(goal.source(), Map.of());
        var bundle = used.stream().map(source -> trustedBy(source, copies)).reduce(own, Trusted::add);
        boolean switches = used.stream().anyMatch(source -> !source.equals(goal.source())) && !allHave(goal.trust());
        long now = view.now().getEpochSecond();
        long ends = 0;
        if (stored.overlaps() && !members.isEmpty()) {
            if (!switches && bundle.isSameForMembers(own)) {
                long latest = now + OVERLAP.toSeconds();
                ends = stored.overlapEnds() == 0 || !goal.equals(stored.goal())
                        ? latest
                        : Math.min(stored.overlapEnds(), latest);
            }
            // a CA that not all members have read has signed nothing in use, so a revert drops it at once
            bundle = ends == 0 || now < ends ? bundle.add(loaded) : bundle;
        }
        boolean overlaps = switches || !bundle.isSameForMembers(own);
        return new TlsCopies(
                copies,
                chooseMounted(copies),
                bundle,
                overlaps ? identifyOverlap(bundle) : goal.trust(),
                members.isEmpty() ? bundle : loaded.intersect(bundle),
                goal,
                overlaps ? ends : 0);
    }

    /** A bundle that returns gets a new identity: a container may have restarted with another one meanwhile. */
    private String identifyOverlap(Trusted bundle) {
        return stored.overlaps() && stored.bundle().isSameForMembers(bundle)
                ? stored.trust()
                : TlsCopies.OVERLAP
                        + ClusterTls.identify(bundle.clients() + bundle.peers() + view.now())
                                .orElseThrow();
    }

    private Trusted findLoaded() {
        if (allHave(stored.trust())) {
            return stored.bundle();
        }
        return stored.loaded().isKnown()
                ? stored.loaded()
                : originals.values().stream()
                        .filter(original -> allHave(original.trust()))
                        .map(SuppliedCertificates::trusted)
                        .reduce(Trusted.NONE, Trusted::add);
    }

    private boolean allHave(String trust) {
        return members.stream()
                .map(MemberTls::trust)
                .allMatch(has -> has != null && ClusterTls.isSameTrust(has, trust));
    }

    private Optional<SuppliedCertificates> chooseCopy(String source, Trusted loaded) {
        var copy = stored.copies().get(source);
        return findValid(source)
                .filter(original -> copy == null
                        || original.equals(copy)
                        || !loaded.isKnown()
                        || original.isAcceptedWith(loaded, view.now())
                        || copy.expiry().isBefore(view.now()))
                .or(() -> Optional.ofNullable(copy));
    }

    /** By default pods see a usable original, so that its renewal needs no operator. */
    private List<String> chooseMounted(Map<String, SuppliedCertificates> copies) {
        var tls = view.spec().tls();
        return copies.entrySet().stream()
                .filter(copy -> (tls != null && tls.validatesUpdates())
                        || !copy.getValue().equals(originals.get(copy.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Optional<SuppliedCertificates> findValid(String source) {
        return Optional.ofNullable(originals.get(source)).filter(SuppliedCertificates::valid);
    }

    private Trusted trustedBy(String source, Map<String, SuppliedCertificates> copies) {
        return source.equals(TlsCopies.ISSUED)
                ? Trusted.of(issuedAuthorities())
                : Optional.ofNullable(copies.get(source))
                        .or(() -> Optional.ofNullable(originals.get(source)))
                        .map(SuppliedCertificates::trusted)
                        .orElse(Trusted.NONE);
    }

    private String issuedAuthorities() {
        return IssuedSecret.find(view.seen(), SecretNames.authority(view.meta()))
                .filter(authority -> !authority.damaged())
                .map(IssuedSecret::authorities)
                .orElse("");
    }
}
