package io.operatorlib.internal.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;

/**
 * A certificate with those that have signed it, up to a trusted one. It is checked by the rules of Go's {@code crypto/x509}, in
 * which most servers on Kubernetes are written. The JDK's validator cannot do that: it checks nothing of the trusted certificate,
 * not even its end.
 *
 * @param certificates the one to check first, the trusted one last
 */
public record TrustPath(List<X509Certificate> certificates) {
    /** Go gives up after as many signatures. */
    private static final int MAX_SIGNATURES = 100;

    private static final int CERTIFICATE_SIGNING = 5;
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String NAME_CONSTRAINTS = "2.5.29.30";

    /** The extensions that may be critical: key identifiers, usages, names, constraints, revocation lists and policies. */
    private static final Set<String> UNDERSTOOD =
            Set.copyOf(IntStream.of(14, 15, 17, 19, 30, 31, 32, 33, 35, 36, 37, 54)
                    .mapToObj(number -> "2.5.29." + number)
                    .toList());

    /**
     * All paths from the first certificate of a chain to a trusted one, those that last longest first.
     *
     * @param chain not empty; its other certificates may be in any order
     */
    public static List<TrustPath> find(List<X509Certificate> chain, List<X509Certificate> trusted) {
        var issuers = Stream.concat(trusted.stream(), chain.stream()).distinct().toList();
        var found = new ArrayList<TrustPath>();
        var open = new ArrayDeque<List<X509Certificate>>(List.of(List.of(chain.get(0))));
        int signatures = 0;
        while (!open.isEmpty()) {
            var path = open.remove();
            var last = path.getLast();
            if (trusted.contains(last)) {
                found.add(new TrustPath(path));
                continue;
            }
            for (var issuer : issuers) {
                if (!path.contains(issuer)
                        && names(last, issuer)
                        && signatures++ < MAX_SIGNATURES
                        && signs(issuer, last)) {
                    open.add(Stream.concat(path.stream(), Stream.of(issuer)).toList());
                }
            }
        }
        found.sort(Comparator.comparing(TrustPath::end).reversed());
        return found;
    }

    /** The first certificate of a chain, followed by its issuers in their order, which Java's key stores insist on. */
    public static List<X509Certificate> ordered(List<X509Certificate> chain) {
        var ordered = new ArrayList<X509Certificate>();
        for (var next = chain.stream().findFirst(); next.isPresent(); ) {
            var last = next.get();
            ordered.add(last);
            next = chain.stream()
                    .filter(issuer -> !ordered.contains(issuer) && names(last, issuer))
                    .max(Comparator.comparing(X509Certificate::getNotAfter));
        }
        return ordered;
    }

    private static boolean names(X509Certificate certificate, X509Certificate issuer) {
        return Arrays.equals(
                certificate.getIssuerX500Principal().getEncoded(),
                issuer.getSubjectX500Principal().getEncoded());
    }

    private static boolean signs(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** The earliest end of its certificates. */
    public Instant end() {
        return Collections.min(certificates.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .toList());
    }

    /** Why the path is refused for any usage, in words for a user; empty if it is not. */
    public Optional<String> problem(Instant now) {
        return IntStream.range(0, certificates.size())
                .mapToObj(place -> ownProblem(place, now)
                        .or(() -> place == 0 ? Optional.empty() : issuerProblem(place))
                        .map(problem -> name(place) + " " + problem))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The name of the first certificate that does not allow an extended key usage; empty if all do. */
    public Optional<String> forbidding(String usage) {
        return IntStream.range(0, certificates.size())
                .filter(place -> !allows(certificates.get(place), usage))
                .mapToObj(this::name)
                .findFirst();
    }

    private static boolean allows(X509Certificate certificate, String usage) {
        try {
            var usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException _) {
            return false;
        }
    }

    private String name(int place) {
        return place == 0
                ? "the certificate"
                : "the CA " + certificates.get(place).getSubjectX500Principal().getName();
    }

    private Optional<String> ownProblem(int place, Instant now) {
        var certificate = certificates.get(place);
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            return Optional.of("expired at " + end);
        }
        if (now.isBefore(start)) {
            return Optional.of("is not valid before " + start);
        }
        if (place < certificates.size() - 1 && certificate.getSigAlgName().matches("(SHA1|MD[25])with.*")) {
            return Optional.of("is signed with " + certificate.getSigAlgName() + ", which is no longer accepted");
        }
        return Objects.requireNonNullElse(certificate.getCriticalExtensionOIDs(), Set.<String>of()).stream()
                .filter(extension -> !UNDERSTOOD.contains(extension))
                .sorted()
                .findFirst()
                .map(extension -> "has the unknown critical extension " + extension);
    }

    private Optional<String> issuerProblem(int place) {
        var issuer = certificates.get(place);
        boolean oldRoot = place == certificates.size() - 1
                && issuer.getVersion() < 3
                && issuer.getExtensionValue(BASIC_CONSTRAINTS) == null;
        boolean[] usages = issuer.getKeyUsage();
        if (!oldRoot && issuer.getBasicConstraints() < 0) {
            return Optional.of("may not sign certificates: its basic constraints lack CA:TRUE");
        }
        if (usages != null && !usages[CERTIFICATE_SIGNING]) {
            return Optional.of("may not sign certificates: its key usage lacks keyCertSign");
        }
        if (!oldRoot && issuer.getBasicConstraints() < place - 1) {
            return Optional.of("allows only " + issuer.getBasicConstraints() + " intermediate CAs");
        }
        byte[] constraints = issuer.getExtensionValue(NAME_CONSTRAINTS);
        return constraints == null ? Optional.empty() : Constraints.problem(constraints, certificates.get(0));
    }

    /** A class of its own, so that Bouncy Castle is loaded only for the few CAs that limit their names. */
    private static final class Constraints {
        static Optional<String> problem(byte[] extension, X509Certificate certificate) {
            var validator = new PKIXNameConstraintValidator();
            String name = "";
            try {
                var constraints = NameConstraints.getInstance(JcaX509ExtensionUtils.parseExtensionValue(extension));
                if (constraints.getPermittedSubtrees() != null) {
                    validator.intersectPermittedSubtree(constraints.getPermittedSubtrees());
                }
                if (constraints.getExcludedSubtrees() != null) {
                    Stream.of(constraints.getExcludedSubtrees()).forEach(validator::addExcludedSubtree);
                }
                for (List<?> each :
                        Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of())) {
                    if (each.get(0) instanceof Integer type
                            && (type == GeneralName.dNSName || type == GeneralName.iPAddress)) {
                        name = String.valueOf(each.get(1));
                        validator.checkPermitted(new GeneralName(type, name));
                        validator.checkExcluded(new GeneralName(type, name));
                    }
                }
                return Optional.empty();
            } catch (NameConstraintValidatorException _) {
                return Optional.of("may not sign for the name " + name + ", by its name constraints");
            } catch (IOException | CertificateParsingException | IllegalArgumentException _) {
                return Optional.of("has name constraints that cannot be read");
            }
        }
    }
}
