package io.operatorlib.etcd.internal.security;

import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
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

    /** Certificates that are renewed in time are replaced long before. */
    private static final Duration SOON = Duration.ofDays(14);

    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final ClusterTls tls;
    private final Optional<Instant> expiry;

    public EncryptionReport(Observed<ClusterSpec, ClusterStatus> seen, MemberInventory inventory) {
        this.seen = seen;
        this.inventory = inventory;
        this.tls = ClusterTls.of(seen);
        this.expiry = ClusterTls.expiry(seen);
    }

    /** The earliest end of a certificate; null if there is none. */
    @Nullable
    public String expiry() {
        return expiry.map(end -> end.truncatedTo(ChronoUnit.SECONDS).toString()).orElse(null);
    }

    /** The plan with the conditions and Events of clusters that have TLS or a user. */
    public Plan<ClusterStatus> reported(Plan<ClusterStatus> before) {
        var plan = encrypted().map(before::condition).orElse(before);
        if (seen.spec().tls() == null && seen.spec().userSecret() == null) {
            return plan;
        }
        if (ClusterTls.isPending(seen)) {
            return plan.condition(Condition.unknown(SECRETS_VALID, "NotRead", ClusterTls.NOT_READ));
        }
        var ofUsers = ClusterTls.named(seen).known().stream().flatMap(named -> named.passwords().problems().stream());
        String problems =
                Stream.concat(tls.problems().stream(), ofUsers).distinct().collect(Collectors.joining("; "));
        if (!problems.isEmpty()) {
            return plan.condition(Condition.of(SECRETS_VALID, false, "SecretInvalid", problems))
                    .warningEvent("SecretInvalid", problems);
        }
        var end = expiry.filter(time -> time.isBefore(seen.now().plus(SOON)));
        if (end.isPresent()) {
            String text = expiring(end.get());
            return plan.condition(Condition.of(SECRETS_VALID, true, "CertificateExpires", text))
                    .warningEvent("CertificateExpires", text);
        }
        return plan.condition(Condition.of(SECRETS_VALID, true, "Valid", "all Secrets of the cluster can be used"));
    }

    private static String expiring(Instant end) {
        return "a certificate expires at " + end.truncatedTo(ChronoUnit.SECONDS)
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
        if (seen.spec().tls() == null && !any) {
            return Optional.empty();
        }
        return Optional.of(
                plain == 0
                        ? Condition.of(ENCRYPTED, true, "TlsRequired", "clients and members need certificates")
                        : Condition.of(
                                ENCRYPTED,
                                false,
                                "PlainTextAccepted",
                                plain + " members accept clients in plain text and without a certificate"));
    }
}
