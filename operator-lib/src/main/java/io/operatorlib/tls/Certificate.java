package io.operatorlib.tls;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.ClientSslContext;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.internal.tls.Pem;
import io.operatorlib.internal.tls.TrustPath;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A certificate with its private key, both in PEM, as Secrets of the type {@code kubernetes.io/tls} contain them.
 *
 * <pre>{@code
 * var authority = Certificate.authority("shop", seen.now(), Duration.ofDays(3650));
 * var server = authority.issue("shop-0", List.of("shop-0.shop.default.svc"), seen.now(), Duration.ofDays(365));
 * }</pre>
 *
 * @param chain the certificate, followed by those of intermediate authorities
 * @param key the private key, in PKCS #8 or in an older format of OpenSSL
 */
public record Certificate(String chain, String key) {
    /** A certificate is renewed when this part of its validity is left: enough time to notice that it is not. */
    private static final int LEFT = 3;

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    /** The characters of some hundred certificates. */
    private static final int MAX_PARSED = 500_000;

    /**
     * Reconcilers ask about the same few certificates again and again. A parsed certificate remembers the key that it was
     * last verified with, which saves a millisecond for each question.
     */
    private static final LoadingCache<String, List<X509Certificate>> PARSED = CacheBuilder.newBuilder()
            .maximumWeight(MAX_PARSED)
            .<String, List<X509Certificate>>weigher((text, _) -> text.length())
            .build(CacheLoader.from(text -> List.copyOf(Pem.certificates(certificateBlocks(text)))));

    /** What a certificate is shown as in a connection. */
    public enum Usage {
        /** Server authentication. */
        SERVER("1.3.6.1.5.5.7.3.1", "server auth"),
        /** Client authentication. */
        CLIENT("1.3.6.1.5.5.7.3.2", "client auth");

        private final String identifier;
        private final String words;

        Usage(String identifier, String words) {
            this.identifier = identifier;
            this.words = words;
        }
    }

    /** Go's TLS passes over everything else in a file, such as comments and the key. */
    private static String certificateBlocks(String text) {
        return BLOCK.matcher(text).results().map(block -> block.group() + "\n").collect(Collectors.joining());
    }

    /** Creates a certificate authority. */
    public static Certificate authority(String name, Instant now, Duration validity) {
        return of(Certificates.authority(name, now, validity));
    }

    private static Certificate of(Credential credential) {
        return new Certificate(credential.certificatePem(), credential.keyPem());
    }

    /**
     * Issues a certificate for a server that is also a client of its peers. This one must be an authority.
     *
     * @param name the common name, of at most 64 characters; empty for none
     * @param names the DNS names and IP addresses of the server; none for a mere client
     * @param validity is cut to that of the authority
     * @throws IllegalArgumentException if this is not an authority with its key
     */
    public Certificate issue(String name, Collection<String> names, Instant now, Duration validity) {
        X509Certificate own = first().orElseThrow(() -> new IllegalArgumentException("there is no certificate"));
        PrivateKey secret = Pem.key(key).orElseThrow(() -> new IllegalArgumentException("there is no private key"));
        Duration left = Duration.between(now, own.getNotAfter().toInstant());
        return of(Certificates.peer(
                new Credential(secret, own), name, names, now, left.compareTo(validity) < 0 ? left : validity));
    }

    private Optional<X509Certificate> first() {
        return PARSED.getUnchecked(chain).stream().findFirst();
    }

    /** The beginning of the validity; empty if there is no certificate. */
    public Optional<Instant> start() {
        return first().map(certificate -> certificate.getNotBefore().toInstant());
    }

    /** The end of the validity; empty if there is no certificate. */
    public Optional<Instant> expiry() {
        return first().map(certificate -> certificate.getNotAfter().toInstant());
    }

    /**
     * The time from which the other side refuses the certificate: the earliest end of it and of the authorities that have signed
     * it. Empty if there is no certificate.
     *
     * <pre>{@code
     * Optional<Instant> end = server.expiry(authority.chain());
     * }</pre>
     *
     * @param authorities the certificates, in PEM, that the other side trusts. Those that it does not need do not count
     */
    public Optional<Instant> expiry(String authorities) {
        return paths(authorities).stream().findFirst().map(TrustPath::end).or(this::expiry);
    }

    private List<TrustPath> paths(String authorities) {
        var own = PARSED.getUnchecked(chain);
        return own.isEmpty() ? List.of() : TrustPath.find(own, PARSED.getUnchecked(authorities));
    }

    /** The common name, which many servers take for the name of a user; empty if there is none. */
    public Optional<String> commonName() {
        return first().flatMap(Certificates::commonName);
    }

    /** Tells whether less than a third of the validity is left, or there is no certificate. */
    public boolean isDue(Instant now) {
        return first().filter(certificate -> now.isBefore(renewal(certificate))).isEmpty();
    }

    private static Instant renewal(X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        return end.minus(
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(LEFT));
    }

    /** The DNS names and IP addresses for which the certificate is valid. */
    public Set<String> names() {
        return first().map(Certificate::names).orElse(Set.of());
    }

    /** The DNS names and IP addresses for which a certificate is valid. */
    public static Set<String> names(X509Certificate certificate) {
        return Certificates.names(certificate);
    }

    /**
     * A DNS name or an IP address that a user has written, in the form in which {@link #names()} returns it; empty if the text is
     * neither. Asks no name server.
     *
     * <pre>{@code
     * Certificate.parseName("Shop.example.com.") // shop.example.com
     * Certificate.parseName("::1")               // 0:0:0:0:0:0:0:1
     * }</pre>
     */
    public static Optional<String> parseName(String text) {
        return Certificates.parseName(text);
    }

    /** Tells whether one of these authorities has signed the certificate, or an intermediate one in its chain. */
    public boolean isSignedBy(String authorities) {
        List<X509Certificate> own = PARSED.getUnchecked(chain);
        return PARSED.getUnchecked(authorities).stream()
                .anyMatch(authority -> own.stream().anyMatch(each -> signs(authority.getPublicKey(), each)));
    }

    private static boolean signs(PublicKey authority, X509Certificate certificate) {
        try {
            certificate.verify(authority);
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /**
     * Why a connection with this certificate would fail, in words for a user; empty if nothing is known. The whole chain is
     * checked: validity, signatures, and the constraints of each authority.
     *
     * @param authorities the certificates, in PEM, that the other side trusts
     */
    public Optional<String> problem(String authorities, Instant now) {
        return problem(authorities, now, Set.of());
    }

    /**
     * Why a connection in which this certificate has one of these usages would fail; empty if nothing is known.
     *
     * <pre>{@code
     * peer.problem(authority.chain(), seen.now(), Set.of(Usage.SERVER, Usage.CLIENT))
     * }</pre>
     *
     * @param authorities the certificates, in PEM, that the other side trusts
     */
    public Optional<String> problem(String authorities, Instant now, Set<Usage> usages) {
        var certificate = first();
        if (certificate.isEmpty()) {
            return Optional.of("the certificate is missing or not in PEM");
        }
        var secret = Pem.key(key);
        if (secret.isEmpty()) {
            return Optional.of(
                    key.contains("ENCRYPTED")
                            ? "the private key is encrypted: store it without a passphrase"
                            : "the private key is missing or not in PEM");
        }
        if (!belongs(secret.get(), certificate.get().getPublicKey())) {
            return Optional.of("the private key does not belong to the certificate");
        }
        if (PARSED.getUnchecked(authorities).isEmpty()) {
            return Optional.of("the certificate of the authority is missing or not in PEM");
        }
        var problems = paths(authorities).stream()
                .map(path -> path.problem(now).or(() -> usageProblem(path, usages)))
                .toList();
        if (problems.isEmpty()) {
            return Optional.of("the certificate was not signed by an authority that the other side trusts, or the"
                    + " certificate of its issuer "
                    + certificate.get().getIssuerX500Principal().getName()
                    + " does not follow it in its file");
        }
        return problems.stream().anyMatch(Optional::isEmpty) ? Optional.empty() : problems.get(0);
    }

    private static Optional<String> usageProblem(TrustPath path, Set<Usage> usages) {
        boolean[] keyUsages = path.certificates().get(0).getKeyUsage();
        if (usages.contains(Usage.SERVER) && keyUsages != null && !keyUsages[0]) {
            return Optional.of("the key usage of the certificate lacks digital signature"); // Java's clients refuse it
        }
        return usages.stream()
                .sorted()
                .flatMap(usage -> path.forbidding(usage.identifier).stream()
                        .map(name -> "the extended key usage of " + name + " lacks " + usage.words))
                .findFirst();
    }

    /** Tells whether the two keys are a pair: what one signs, the other verifies. */
    private static boolean belongs(PrivateKey secret, PublicKey known) {
        String algorithm = switch (secret.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> secret.getAlgorithm();
        };
        try {
            byte[] text = {1};
            var signature = Signature.getInstance(algorithm);
            signature.initSign(secret);
            signature.update(text);
            byte[] signed = signature.sign();
            signature.initVerify(known);
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** The private key in PKCS #8, the only format that Java's TLS libraries read. */
    public String plainKey() {
        return Pem.key(key)
                .flatMap(secret -> first().map(certificate -> new Credential(secret, certificate).keyPem()))
                .orElse(key);
    }

    /**
     * The TLS context of a client with this certificate.
     *
     * @param authorities the certificates of the authorities that it trusts, in PEM
     */
    public SSLContext clientContext(String authorities) throws GeneralSecurityException, IOException {
        var secret = Pem.key(key).orElseThrow(() -> new GeneralSecurityException("there is no private key"));
        return ClientSslContext.of(PARSED.getUnchecked(authorities), secret, ordered());
    }

    /**
     * For clients that show this certificate. Unlike gRPC's own way to read the files, it takes all formats of keys, and a chain in
     * any order.
     *
     * <pre>{@code
     * TlsChannelCredentials.newBuilder().keyManager(client.keyManagers())
     * }</pre>
     */
    public KeyManager[] keyManagers() throws GeneralSecurityException, IOException {
        var secret = Pem.key(key).orElseThrow(() -> new GeneralSecurityException("there is no private key"));
        return ClientSslContext.keyManagers(secret, ordered());
    }

    private List<X509Certificate> ordered() throws GeneralSecurityException {
        if (first().isEmpty()) {
            throw new GeneralSecurityException("there is no certificate");
        }
        return TrustPath.ordered(PARSED.getUnchecked(chain));
    }

    /**
     * For clients that trust only these authorities. Unlike gRPC's own way to read them, it keeps several with the same name, as
     * there are while an authority is replaced.
     *
     * @param authorities their certificates, in PEM
     */
    public static TrustManager[] trustManagers(String authorities) throws GeneralSecurityException, IOException {
        return ClientSslContext.trustManagers(PARSED.getUnchecked(authorities));
    }

    /** Never contains the private key. */
    @Override
    public String toString() {
        return "Certificate["
                + first().map(certificate ->
                                certificate.getSubjectX500Principal().getName() + " until "
                                        + certificate.getNotAfter().toInstant())
                        .orElse("none")
                + "]";
    }
}
