package io.operatorlib.internal.webhook;

import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when the certificates of a webhook are replaced, and creates the new ones. Pure, except that new keys are
 * random.
 *
 * <p><b>Flow.</b> No certificates → a new authority and a server certificate. A certificate with less than a third of
 * its validity left, or that is not valid yet → a new one. A new authority is trusted in addition to the previous ones,
 * for as long as these are valid. Changed names → a new server certificate.
 */
record CertificateRotation(Set<String> names, Duration authorityValidity, Duration servingValidity) {
    /** A third of the validity is enough time to notice that a certificate is not renewed. */
    private static final int LEFT = 3;

    private static final String AUTHORITY = "conversion-webhook-ca";
    private static final String SERVER = "conversion-webhook";

    /** The next certificates; empty if the current ones can stay. */
    Optional<WebhookCertificates> next(Optional<WebhookCertificates> present, Instant now) {
        if (present.isEmpty()) {
            return Optional.of(signed(newAuthority(now), List.of(), now));
        }
        WebhookCertificates known = present.get();
        if (known.authority().isEmpty()) {
            return Optional.empty(); // another tool signs them
        }
        Credential authority = known.authority().get();
        if (old(authority.certificate(), authorityValidity, now) || !isOwnKey(authority)) {
            var before = known.trusted().stream()
                    .filter(certificate -> certificate.getNotAfter().toInstant().isAfter(now))
                    .toList();
            return Optional.of(signed(newAuthority(now), before, now));
        }
        X509Certificate server = known.chain().get(0);
        boolean good = !old(server, servingValidity, now)
                && signs(authority.certificate(), server)
                && Certificates.names(server).containsAll(names);
        return good
                ? Optional.empty()
                : Optional.of(signed(
                        authority, known.trusted().subList(1, known.trusted().size()), now));
    }

    private Credential newAuthority(Instant now) {
        return Certificates.authority(AUTHORITY, now, authorityValidity);
    }

    private WebhookCertificates signed(Credential authority, List<X509Certificate> before, Instant now) {
        Instant end = authority.certificate().getNotAfter().toInstant();
        Duration left = Duration.between(now, end);
        Credential server = Certificates.serving(
                authority, SERVER, names, now, left.compareTo(servingValidity) < 0 ? left : servingValidity);
        var trusted = new ArrayList<X509Certificate>();
        trusted.add(authority.certificate());
        trusted.addAll(before);
        return new WebhookCertificates(trusted, Optional.of(authority), server.key(), List.of(server.certificate()));
    }

    private static boolean old(X509Certificate certificate, Duration validity, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        return now.isBefore(certificate.getNotBefore().toInstant())
                || !now.isBefore(end.minus(validity.dividedBy(LEFT)));
    }

    private static boolean signs(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static boolean isOwnKey(Credential authority) {
        var probe = Certificates.client(
                authority,
                SERVER,
                List.of(),
                authority.certificate().getNotBefore().toInstant(),
                Duration.ofHours(1));
        return signs(authority.certificate(), probe.certificate());
    }
}
