package io.operatorlib.etcd.internal.security;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.ApiRefusals;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.CertificateNames;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.secrets.TlsCopies;
import io.operatorlib.etcd.internal.cluster.secrets.Trusted;
import io.operatorlib.etcd.internal.cluster.spec.ClientAccessCheck;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec.Files;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.tls.Certificate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Issues the certificates of a cluster whose spec names no Secrets with others, and renews them: one for each member, which is valid
 * for its DNS name, and one for clients. A pod starts only after the Secret that it mounts: it waits behind its
 * scheduling gate, or its name is known before, from its volume claim or from the record of a restore.
 *
 * <p>It also stores what {@link TrustChange} decides. For a paused cluster, it only renews what exists.
 */
public final class CertificateIssuer {
    /** Two thirds of it pass before a certificate is renewed, so the operator may be away for four months. */
    private static final Duration VALIDITY = Duration.ofDays(365);

    /** How often the operator looks for certificates to renew. */
    private static final Duration CHECK = Duration.ofHours(12);

    private final ClusterView view;
    private final MemberInventory inventory;
    private final List<IssuedSecret> issued;
    private final TrustChange change;
    private final TlsCopies copies;
    private final List<String> renewed = new ArrayList<>();

    CertificateIssuer(ClusterView view) {
        this.view = view;
        this.inventory = view.inventory();
        this.issued = view.seen().owned(IssuedSecret.class).stream()
                .filter(secret -> secret.password().isEmpty()
                        && !secret.name().equals(SecretNames.spare(view.meta()))
                        && !secret.name().equals(SecretNames.copies(view.meta().name())))
                .toList();
        this.change = new TrustChange(view);
        this.copies = change.decide();
    }

    /** No pod is replaced before the Secret that its successor mounts, so the certificates are a prerequisite. */
    public static Contribution of(ClusterView view) {
        var issuer = new CertificateIssuer(view);
        var due = issuer.plan();
        boolean fails = view.lastOutcome() instanceof Outcome.Failed failed && failed.creates("Secret");
        if (fails && view.hasFormed() && due.hasSteps()) {
            // only changes wait for a refused Secret: members still get their pods back, and their clients
            return Contribution.requiring(Plan.<ClusterStatus>withoutStatus().independently(due))
                    .with(Hold.of(
                            Hold.Kind.UNCHECKED, Report.waiting(Reason.CHANGING, "certificates are being issued")));
        }
        var certificates = Contribution.requiring(due);
        return view.isAtRest() || view.inventory().pods().isEmpty()
                ? certificates.with(issuer.planReserves())
                : certificates;
    }

    /** The Secrets that are missing or due. These steps come before those that start pods. */
    Plan<ClusterStatus> plan() {
        var members = members();
        boolean needed = isDeclared() || !members.isEmpty();
        var plan = makeRoom().and(storeCopies(needed ? issue(members) : Plan.withoutStatus()));
        plan = isPaused() ? plan : withoutFormer(plan, members);
        if (!renewed.isEmpty()) {
            plan = plan.event("CertificatesIssued", "issued certificates for " + String.join(", ", renewed));
        }
        var overlap = Duration.ofSeconds(copies.overlapEnds() - view.now().getEpochSecond());
        if (overlap.toSeconds() > 0) {
            return plan.requeueAfter(overlap);
        }
        return plan.hasSteps() || needed ? plan.requeueAfter(CHECK) : plan;
    }

    /**
     * Creates the spare CA and the copies of certificates. A cluster works without them, and a quota may have no room for them, so
     * these steps come last, and only while no member is being changed.
     */
    Plan<ClusterStatus> planReserves() {
        var plan = Plan.<ClusterStatus>withoutStatus();
        String name = SecretNames.copies(view.meta().name());
        if (!copies.equals(TlsCopies.NONE) && canCopiesWait()) {
            plan = store(plan, name, name, copies.files());
        }
        var authority = findSigningAuthority();
        return isDeclared()
                        && authority.isPresent()
                        && find(SecretNames.spare(view.meta())).isEmpty()
                ? storeSpare(plan, authority.get())
                : plan;
    }

    /** Tells whether a quota has refused a Secret of {@link #planReserves}. */
    public static boolean lacksRoomForReserve(Outcome outcome) {
        return ApiRefusals.isByQuotaOnSecrets(outcome)
                && outcome instanceof Outcome.Failed failed
                && SecretNames.endsWithReserve(failed.step());
    }

    /** Tells whether the Secret of the copies is missing, and pods would see nothing of it. */
    private boolean canCopiesWait() {
        return find(SecretNames.copies(view.meta().name())).isEmpty()
                && copies.mountedFiles().isEmpty();
    }

    private Optional<Authority> findSigningAuthority() {
        return find(SecretNames.authority(view.meta()))
                .filter(secret -> !secret.damaged())
                .map(Authority::of)
                .filter(Authority::canSign);
    }

    /** The spare gives its place in a quota to a Secret that the cluster needs. */
    private Plan<ClusterStatus> makeRoom() {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return find(SecretNames.spare(view.meta()))
                .filter(_ -> ApiRefusals.isByQuotaOnSecrets(view.lastOutcome())
                        && !isPaused()
                        && findSigningAuthority().isPresent())
                .map(spare -> plan.delete(spare.named()))
                .orElse(plan);
    }

    private boolean isPaused() {
        return view.spec().isPaused();
    }

    /** Comes after the issued certificates: the rollout begins with this write, and needs their names. */
    private Plan<ClusterStatus> storeCopies(Plan<ClusterStatus> before) {
        String name = SecretNames.copies(view.meta().name());
        if (copies.equals(TlsCopies.NONE)) {
            return find(name)
                    .filter(_ -> !isPaused())
                    .map(secret -> before.delete(secret.named()))
                    .orElse(before);
        }
        var plan = canCopiesWait() ? before : store(before, name, name, copies.files());
        return copies.mountedFiles().equals(TlsCopies.of(view.seen()).mountedFiles()) ? plan : refreshMounts(plan);
    }

    /** If this fails, the kubelet updates the files within about a minute. */
    private Plan<ClusterStatus> refreshMounts(Plan<ClusterStatus> before) {
        var plan = before;
        var annotation = Map.of(Annotations.CERTIFICATES_CHANGED, view.now().toString());
        for (var pod : inventory.pods().values()) {
            if (!pod.terminating() && tls(pod).isPresent()) {
                plan = plan.independently(Plan.<ClusterStatus>withoutStatus()
                        .patch(pod.named(), Map.of("metadata", Map.of("annotations", annotation))));
            }
        }
        return plan;
    }

    /** Creates or renews the Secrets of the authority, of clients and of these members. */
    private Plan<ClusterStatus> issue(Set<String> members) {
        var found = find(SecretNames.authority(view.meta()));
        if (found.filter(IssuedSecret::damaged).isPresent()) {
            return Plan.withoutStatus(); // what it signs would not work; SecretsValid says so
        }
        if (found.isEmpty() && isPaused()) {
            return Plan.withoutStatus();
        }
        var authority = found.map(Authority::of)
                .map(known -> isPaused()
                        ? known
                        : known.advance(
                                view.meta().name(),
                                view.now(),
                                isTrusted(known) && isKnownToClients(known),
                                isAdopted(known)))
                .orElseGet(this::createAuthority);
        var plan = store(Plan.withoutStatus(), SecretNames.authority(view.meta()), "", authority.files());
        plan = withCertificate(plan, authority, SecretNames.client(view.meta().name()), "", List.of());
        for (String member : members) {
            plan = withCertificate(plan, authority, member, member, names(member));
        }
        return authority.canSign() && find(SecretNames.spare(view.meta())).isPresent()
                ? storeSpare(plan, authority)
                : plan;
    }

    private Plan<ClusterStatus> storeSpare(Plan<ClusterStatus> plan, Authority authority) {
        var files = new TreeMap<String, String>();
        put(files, Files.COMMON, authority.signer());
        String spare = SecretNames.spare(view.meta());
        return store(plan, spare, spare, files);
    }

    private Authority createAuthority() {
        String before = trustedBefore();
        return find(SecretNames.spare(view.meta()))
                .map(IssuedSecret::certificate)
                .filter(spare -> !members().isEmpty()
                        && before.contains(spare.chain())
                        && spare.problem(spare.chain(), view.now()).isEmpty())
                .map(spare -> Authority.succeed(view.meta().name(), view.now(), before, spare))
                .orElseGet(() -> Authority.create(
                        view.meta().name(), view.now(), listCertifiedPods().isEmpty() ? "" : before));
    }

    private Plan<ClusterStatus> withoutFormer(Plan<ClusterStatus> before, Set<String> members) {
        var plan = before;
        for (var secret : issued) {
            boolean former =
                    !secret.member().isEmpty() && !members.contains(secret.member()) && isGone(secret.member());
            plan = former ? plan.delete(secret.named()) : plan;
        }
        return plan;
    }

    private Optional<IssuedSecret> find(String name) {
        return IssuedSecret.find(view.seen(), name);
    }

    /** What members trust whose authority was deleted. */
    private String trustedBefore() {
        return issued.stream()
                // the Secret of clients may also have a user's CA
                .min(Comparator.comparing(secret -> secret.member().isEmpty()))
                .map(IssuedSecret::authorities)
                .orElse("");
    }

    /** The pods that mount an issued certificate, also those that restore data beside the members. */
    private List<PodView> listCertifiedPods() {
        return view.allPods().stream()
                .filter(pod -> tls(pod).filter(tls -> tls.secrets() == null).isPresent())
                .toList();
    }

    /** Tells whether all pods have started with this authority. One that restores data may wait for its certificate. */
    private boolean isTrusted(Authority authority) {
        boolean bundled = copies.overlaps()
                && copies.bundle().add(Trusted.of(authority.trusted())).equals(copies.bundle());
        var trust = bundled ? Optional.of(copies.trust()) : ClusterTls.identify(authority.trusted());
        return listCertifiedPods().stream()
                .allMatch(pod -> tls(pod).map(MemberTls::trust).equals(trust)
                        && (pod.ready() || !inventory.pods().containsKey(pod.name())));
    }

    /**
     * Tells whether clients had time to load the authorities. After a crash their Secret is written later than that of the authority,
     * so it gets a new certificate together with a new authority, which records the time.
     */
    private boolean isKnownToClients(Authority authority) {
        return !authority.canSign()
                || find(SecretNames.client(view.meta().name()))
                        .filter(client -> client.authorities().equals(trustedByClients(authority)))
                        .flatMap(client -> client.certificate().start())
                        .filter(start -> start.plus(Authority.ADOPTION).isBefore(view.now()))
                        .isPresent();
    }

    private String trustedByClients(Authority authority) {
        return copies.overlaps()
                ? copies.bundle().add(Trusted.of(authority.trusted())).servers()
                : authority.trusted();
    }

    private static Optional<MemberTls> tls(PodView pod) {
        return pod.template().flatMap(template -> Optional.ofNullable(template.tls()));
    }

    private boolean isAdopted(Authority authority) {
        Instant latest = view.now().minus(Authority.ADOPTION);
        return !authority.trusted().equals(authority.signer().chain())
                && issued.stream()
                        .filter(secret -> !secret.name().equals(SecretNames.authority(view.meta())))
                        .allMatch(secret -> secret.certificate()
                                        .isSignedBy(authority.signer().chain())
                                && secret.certificate()
                                        .start()
                                        .filter(start -> start.isBefore(latest))
                                        .isPresent());
    }

    private boolean isDeclared() {
        var tls = view.spec().tls();
        return tls != null && tls.secrets() == null;
    }

    /** The members whose pods mount a certificate, or whose next pods will. */
    private Set<String> members() {
        var members = new TreeSet<String>();
        listCertifiedPods().forEach(pod -> members.add(pod.name()));
        view.findRecord()
                .ifPresent(record -> inventory.claims().keySet().stream()
                        .filter(inventory::keptOnVolume)
                        .filter(name -> isDeclared()
                                || inventory.templateOnVolume(name, record).hasIssuedCertificate())
                        .forEach(members::add));
        var restore = ExcludedMembers.of(view.seen());
        if (isDeclared() && !restore.seed().isEmpty() && restore.source() == null) {
            members.add(restore.seed());
        }
        return members;
    }

    /** Tells whether a member has neither a pod nor a volume, and is not in the member list. */
    private boolean isGone(String member) {
        return !inventory.names().contains(member)
                && view.findMembership().isPresent()
                && view.membership().members().stream()
                        .noneMatch(listed -> Addresses.memberName(view.meta(), listed.peerUrl())
                                .equals(member));
    }

    /** Members that accept a user's certificates know their peers by the wildcard. */
    private List<String> names(String member) {
        var names = new LinkedHashSet<>(ownNames(member));
        if (copies.overlaps() || change.hasOverlappingMember()) {
            names.add(Addresses.host(view.meta(), "*"));
        }
        return List.copyOf(names);
    }

    /** The names of a member; while a cluster changes to other certificates, those that it has. */
    private List<String> ownNames(String member) {
        var tls = view.spec().tls();
        boolean declared = tls != null
                && !isPaused()
                && tls.secrets() == null
                && ClientAccessCheck.nameProblems(tls).isEmpty();
        var present = find(member).map(secret -> secret.certificate().names()).orElse(Set.of());
        if (!declared && !present.isEmpty()) {
            var names = new LinkedHashSet<>(
                    List.of(Addresses.host(view.meta(), member), CertificateNames.service(view.meta())));
            names.addAll(present);
            return List.copyOf(names);
        }
        var settings = Objects.requireNonNullElse(tls, TlsSpec.of(TlsSpec.Clients.REQUIRED, null));
        return CertificateNames.of(view.meta(), member, settings.domain(), settings.furtherNames());
    }

    /** Stores a certificate, if there is none, or if it is due, from another authority or for other names. */
    private Plan<ClusterStatus> withCertificate(
            Plan<ClusterStatus> plan, Authority authority, String name, String member, List<String> names) {
        var files = new TreeMap<String, String>();
        files.put(Files.COMMON.authorities(), member.isEmpty() ? trustedByClients(authority) : authority.trusted());
        var present = find(name);
        boolean ofClients = member.isEmpty();
        boolean announces = ofClients
                && present.filter(client ->
                                !client.authorities().contains(authority.next().chain()))
                        .isPresent();
        boolean renews = announces
                || present.filter(IssuedSecret::damaged).isPresent()
                || !isGood(present.map(IssuedSecret::certificate), authority, names);
        if (present.isEmpty() && isPaused()) {
            return plan;
        }
        if (renews && authority.canSign()) {
            put(files, Files.COMMON, authority.signer().issue(name, names, view.now(), VALIDITY));
            renewed.add(name);
        }
        if (ofClients
                && authority.canSign()
                && (renews || !isGood(present.map(IssuedSecret::gateway), authority, names))) {
            put(files, Files.GATEWAY, authority.signer().issue("", names, view.now(), VALIDITY));
        }
        return authority.canSign() || present.isPresent() ? store(plan, name, member, files) : plan;
    }

    private boolean isGood(Optional<Certificate> present, Authority authority, List<String> names) {
        return present.filter(certificate -> !certificate.isDue(view.now())
                        && certificate.isSignedBy(authority.signer().chain())
                        && certificate.names().equals(Set.copyOf(names)))
                .isPresent();
    }

    private static void put(Map<String, String> files, Files names, Certificate certificate) {
        files.put(names.certificate(), certificate.chain());
        files.put(names.key(), certificate.key());
    }

    /** Creates a Secret, or changes the files that differ. */
    private Plan<ClusterStatus> store(Plan<ClusterStatus> plan, String name, String member, Map<String, String> files) {
        var present = find(name);
        if (present.isEmpty() && isPaused()) {
            return plan;
        }
        if (present.isEmpty()) {
            var data = new TreeMap<String, byte[]>();
            files.forEach((file, text) -> data.put(file, text.getBytes(StandardCharsets.UTF_8)));
            return plan.create(new V1Secret()
                    .metadata(view.seen()
                            .ownedMeta(name)
                            .labels(member.isEmpty() ? Labels.of(view.meta()) : Labels.of(view.meta(), member)))
                    .type(files.containsKey(Files.COMMON.key()) ? "kubernetes.io/tls" : "Opaque")
                    .data(data));
        }
        var changes = new TreeMap<String, @Nullable String>();
        present.get().copiedFiles().keySet().stream()
                .filter(file -> !files.containsKey(file))
                .forEach(file -> changes.put(file, null));
        files.forEach((file, text) -> {
            if (!text.equals(present.get().file(file))) {
                changes.put(file, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
            }
        });
        return changes.isEmpty() ? plan : plan.patch(present.get().named(), Map.of("data", changes));
    }
}
