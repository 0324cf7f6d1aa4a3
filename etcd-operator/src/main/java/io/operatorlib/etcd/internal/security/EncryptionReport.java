package io.operatorlib.etcd.internal.security;

import io.operatorlib.Condition;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTls;
import io.operatorlib.etcd.internal.cluster.earlier.PeerPort;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets.Effect;
import io.operatorlib.etcd.internal.cluster.secrets.TlsCopies;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports whether the connections to a cluster are encrypted, and whether its Secrets can be used. */
public final class EncryptionReport {
    static final String ENCRYPTED = "Encrypted";
    static final String SECRETS_VALID = "SecretsValid";

    static final String PEERS_RESTRICTED = "PeersRestricted";

    private static final String RISK = ", and etcd checks no user there, so permissions do not confine a client. ";

    /** Certificates that are renewed in time are replaced long before. */
    private static final Duration SOON = Duration.ofDays(14);

    private final ClusterView view;
    private final MemberInventory inventory;
    private final ClusterTls tls;
    private final Optional<Instant> expiry;

    public EncryptionReport(ClusterView view) {
        this.view = view;
        this.inventory = view.inventory();
        this.tls = view.tls();
        this.expiry = ClusterTls.expiry(view.seen());
    }

    /** The earliest end of a certificate; null if there is none. */
    @Nullable
    public String expiry() {
        return expiry.map(end -> end.truncatedTo(ChronoUnit.SECONDS).toString()).orElse(null);
    }

    /** The plan with the conditions and Events of clusters that have TLS or a user. */
    public Plan<ClusterStatus> addTo(Plan<ClusterStatus> before) {
        var encrypted = encrypted().map(before::condition).orElse(before);
        var plan = peersRestricted().map(peers -> addWarning(encrypted, peers)).orElse(encrypted);
        if (view.spec().tls() == null && view.spec().userSecret() == null) {
            return plan;
        }
        if (ClusterTls.isPending(view.seen())) {
            return plan.condition(Condition.unknown(SECRETS_VALID, "NotRead", ClusterTls.NOT_READ));
        }
        var unread = ClusterTls.whyUnread(view.seen());
        if (unread.isPresent()) {
            return plan.condition(Condition.unknown(SECRETS_VALID, "NotRead", unread.get()));
        }
        var ofUsers = view.namedSecrets().known().stream().flatMap(named -> named.passwords().problems().stream());
        String problems =
                Stream.concat(tls.problems().stream(), ofUsers).distinct().collect(Collectors.joining("; "));
        if (!problems.isEmpty()) {
            return plan.condition(Condition.of(SECRETS_VALID, false, "SecretInvalid", problems))
                    .warningEvent("SecretInvalid", problems);
        }
        String missing = flaws(Effect.NAME_MISSING);
        if (!missing.isEmpty()) {
            return addWarning(plan, Condition.of(SECRETS_VALID, false, "NameMissing", missing));
        }
        var end = expiry.filter(time -> time.isBefore(view.now().plus(SOON)));
        if (end.isPresent()) {
            String text = describeExpiry(end.get());
            return plan.condition(Condition.of(SECRETS_VALID, true, "CertificateExpires", text))
                    .warningEvent("CertificateExpires", text);
        }
        String newline = flaws(Effect.NEWLINE);
        if (!newline.isEmpty()) {
            return plan.condition(Condition.of(SECRETS_VALID, true, "TrailingNewline", newline))
                    .warningEvent("TrailingNewline", newline);
        }
        String gateway = flaws(Effect.GATEWAY);
        return gateway.isEmpty()
                ? plan.condition(Condition.of(
                        SECRETS_VALID, true, "Valid", "all Secrets of the cluster can be used" + describeOverlap()))
                : plan.condition(Condition.of(SECRETS_VALID, true, "UnfitForGateway", gateway))
                        .warningEvent("UnfitForGateway", gateway);
    }

    private String describeOverlap() {
        var copies = TlsCopies.of(view.seen());
        if (!copies.overlaps()) {
            return "";
        }
        return "; the former CA is trusted beside the new one until "
                + (copies.overlapEnds() == 0
                        ? "an hour after the change"
                        : Instant.ofEpochSecond(copies.overlapEnds()));
    }

    /** Which members accept connections that {@code spec.tls} forbids, and why; empty if none does. */
    static Optional<String> notInForce(ClusterView view) {
        var declared = view.spec().tls();
        if (declared == null) {
            return Optional.empty();
        }
        String open = view.inventory().pods().values().stream()
                .filter(pod -> !pod.terminating())
                .filter(pod -> !encrypts(pod, declared) || !checksCertificates(pod, declared))
                .map(PodView::name)
                .collect(Collectors.joining(", "));
        if (open.isEmpty()) {
            return Optional.empty();
        }
        var problems = view.tls().problems();
        return Optional.of("spec.tls is not in force on " + open + ": "
                + (problems.isEmpty()
                        ? "the pods have earlier settings (see SpecAccepted)"
                        : String.join("; ", problems)));
    }

    /** Tells whether a member still accepts plain text where {@code spec.tls} forbids it. */
    static boolean awaitsEncryption(ClusterView view) {
        var declared = view.spec().tls();
        // a terminating member may be the one that the operator asks
        return declared != null
                && view.inventory().pods().values().stream()
                        .filter(pod -> !pod.terminating() || pod.ready())
                        .anyMatch(pod -> !encrypts(pod, declared));
    }

    private static boolean encrypts(PodView pod, TlsSpec declared) {
        return pod.template()
                .filter(template -> template.encryptsClients() || !declared.isRequired())
                .map(MemberTemplate::tls)
                .filter(used -> used.peers() == TlsSpec.Clients.REQUIRED)
                .isPresent();
    }

    private static boolean checksCertificates(PodView pod, TlsSpec declared) {
        boolean ofClients = pod.template()
                .map(MemberTemplate::tls)
                .filter(MemberTls::asksForCertificates)
                .isPresent();
        return (ofClients || !declared.asksForCertificates()) && PeerPort.isRestricted(pod.annotations());
    }

    private String flaws(Effect effect) {
        return String.join(
                "; ", view.namedSecrets().known().orElse(NamedSecrets.NONE).messages(effect));
    }

    private static Plan<ClusterStatus> addWarning(Plan<ClusterStatus> plan, Condition condition) {
        return condition.status() == Condition.Status.FALSE
                ? plan.condition(condition).warningEvent(condition.reason(), condition.message())
                : plan.condition(condition);
    }

    /** Empty if there are no pods, or if the cluster keeps nobody out of the client port either. */
    private Optional<Condition> peersRestricted() {
        var spec = view.spec();
        if (inventory.pods().isEmpty() || (spec.tls() == null && spec.userSecret() == null)) {
            return Optional.empty();
        }
        boolean plain = inventory.pods().values().stream()
                .anyMatch(pod -> pod.template()
                        .map(MemberTemplate::tls)
                        .filter(used -> used.peers() == TlsSpec.Clients.REQUIRED)
                        .isEmpty());
        if (plain) {
            return reportUnrestricted(
                    "PlainTextAccepted",
                    "the peer port accepts plain text" + RISK
                            + (spec.tls() == null ? "Set spec.tls" : "This ends with the change of the members"));
        }
        String open = inventory.pods().values().stream()
                .filter(pod -> !PeerPort.isRestricted(pod.annotations()))
                .map(PodView::name)
                .collect(Collectors.joining(", "));
        if (!open.isEmpty()) {
            return reportUnrestricted(
                    "ClientCertificatesAccepted",
                    "the peer port of " + open + " accepts the certificates of applications" + RISK
                            + "This ends with the change of the members");
        }
        if (ClusterTls.isPending(view.seen())) {
            return Optional.of(Condition.unknown(PEERS_RESTRICTED, "NotRead", ClusterTls.NOT_READ));
        }
        String shared = flaws(Effect.PEER_PORT);
        return shared.isEmpty()
                ? Optional.of(Condition.of(
                        PEERS_RESTRICTED, true, "MembersOnly", "only the certificates of members pass the peer port"))
                : reportUnrestricted("SharedCertificate", shared);
    }

    private static Optional<Condition> reportUnrestricted(String reason, String message) {
        return Optional.of(Condition.of(PEERS_RESTRICTED, false, reason, message));
    }

    private static String describeExpiry(Instant end) {
        return "a certificate or its CA expires at " + end.truncatedTo(ChronoUnit.SECONDS)
                + " and has not been renewed: after that, members refuse new connections";
    }

    /** Empty if the cluster is in plain text, and should be. */
    private Optional<Condition> encrypted() {
        long plain = inventory.pods().values().stream()
                .filter(pod ->
                        pod.template().filter(MemberTemplate::encryptsClients).isEmpty())
                .count();
        boolean any = inventory.pods().values().stream()
                .anyMatch(pod -> pod.template()
                        .filter(template -> template.tls() != null)
                        .isPresent());
        boolean mutual = inventory.pods().values().stream()
                .flatMap(pod -> pod.template().map(MemberTemplate::tls).stream())
                .allMatch(MemberTls::asksForCertificates);
        if (view.spec().tls() == null && !any) {
            return Optional.empty();
        }
        return Optional.of(
                plain == 0
                        ? Condition.of(
                                ENCRYPTED,
                                true,
                                "TlsRequired",
                                mutual
                                        ? "clients and members need certificates"
                                        : "clients need TLS, and no certificate")
                        : Condition.of(
                                ENCRYPTED,
                                false,
                                "PlainTextAccepted",
                                plain + " members accept clients in plain text and without a certificate"));
    }
}
