package io.operatorlib.internal.tls;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Creates certificates, each with a new P-256 key. */
public final class Certificates {
    /** Clocks of two machines, or of a machine and its containers, may differ by this much. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private static final int LONGEST_HOST = 253;
    private static final String LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
    private static final Pattern HOST = Pattern.compile("([*][.])?(" + LABEL + "[.])*(?![0-9]+$)" + LABEL);

    /** Without a zone, which names an interface of one machine. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9a-f:.]+");

    private Certificates() {}

    /** A new certificate authority with a self-signed certificate. */
    public static Credential authority(String name, Instant now, Duration validity) {
        KeyPair keys = newKeys();
        X500Name subject = name(name, List.of());
        X509Certificate certificate = sign(
                new Signer(subject, keys.getPrivate()),
                subject,
                keys.getPublic(),
                now,
                validity,
                builder -> builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                        .addExtension(
                                Extension.keyUsage,
                                true,
                                new KeyUsage(KeyUsage.keyCertSign | KeyUsage.digitalSignature)));
        return new Credential(keys.getPrivate(), certificate);
    }

    /** A server certificate for names and addresses. */
    public static Credential serving(
            Credential authority, String name, Collection<String> names, Instant now, Duration validity) {
        return issue(
                authority,
                name(name, List.of()),
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth),
                now,
                validity,
                builder -> addNames(builder, names));
    }

    /** A certificate for a server that is also a client of others. */
    public static Credential peer(
            Credential authority, String name, Collection<String> names, Instant now, Duration validity) {
        return issue(
                authority,
                name(name, List.of()),
                new ExtendedKeyUsage(new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}),
                now,
                validity,
                builder -> addNames(builder, names));
    }

    private static void addNames(JcaX509v3CertificateBuilder builder, Collection<String> names) throws CertIOException {
        GeneralName[] alternatives = names.stream()
                .map(each -> new GeneralName(isAddress(each) ? GeneralName.iPAddress : GeneralName.dNSName, each))
                .toArray(GeneralName[]::new);
        if (alternatives.length > 0) {
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
        }
    }

    /** A client certificate: the common name is the user, the organisations are the groups. */
    public static Credential client(
            Credential authority, String user, List<String> groups, Instant now, Duration validity) {
        return issue(
                authority,
                name(user, groups),
                new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth),
                now,
                validity,
                _ -> {});
    }

    /** The DNS names and IP addresses for which a certificate is valid. */
    public static Set<String> names(X509Certificate certificate) {
        var names = new TreeSet<String>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null) {
                alternatives.forEach(each -> names.add(String.valueOf(each.get(1))));
            }
        } catch (CertificateParsingException _) {
            return new TreeSet<>();
        }
        return names;
    }

    /** A DNS name or an IP address in the form of {@link #names}; empty if the text is neither. */
    public static Optional<String> parseName(String text) {
        String name = text.toLowerCase(Locale.ROOT);
        if (ADDRESS.matcher(name).matches() && InetAddresses.isInetAddress(name)) {
            return Optional.of(InetAddresses.forString(name).getHostAddress());
        }
        return Optional.of(name.replaceFirst("[.]$", ""))
                .filter(host ->
                        host.length() <= LONGEST_HOST && HOST.matcher(host).matches());
    }

    private static X500Name name(String name, List<String> organisations) {
        var subject = new X500NameBuilder(BCStyle.INSTANCE);
        organisations.forEach(organisation -> subject.addRDN(BCStyle.O, organisation));
        // an empty subject would need alternative names
        return (name.isEmpty() ? subject.addRDN(BCStyle.OU, "unnamed") : subject.addRDN(BCStyle.CN, name)).build();
    }

    /** The last common name in the subject of a certificate. */
    public static Optional<String> commonName(X509Certificate certificate) {
        var subject = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        return Stream.of(subject.getRDNs())
                .flatMap(part -> Stream.of(part.getTypesAndValues()))
                .filter(attribute -> attribute.getType().equals(BCStyle.CN))
                .map(attribute -> attribute.getValue() instanceof ASN1String text ? text.getString() : "")
                .reduce((_, last) -> last);
    }

    private static Credential issue(
            Credential authority,
            X500Name subject,
            ExtendedKeyUsage purpose,
            Instant now,
            Duration validity,
            Extensions further) {
        KeyPair own = newKeys();
        X509Certificate by = authority.certificate();
        var signer =
                new Signer(X500Name.getInstance(by.getSubjectX500Principal().getEncoded()), authority.key());
        return new Credential(own.getPrivate(), sign(signer, subject, own.getPublic(), now, validity, builder -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, purpose);
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(by.getPublicKey()));
            further.addTo(builder);
        }));
    }

    private record Signer(X500Name name, PrivateKey key) {}

    @FunctionalInterface
    private interface Extensions {
        void addTo(JcaX509v3CertificateBuilder builder) throws CertIOException, NoSuchAlgorithmException;
    }

    private static X509Certificate sign(
            Signer signer, X500Name subject, PublicKey key, Instant now, Duration validity, Extensions extensions) {
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    signer.name(),
                    new BigInteger(127, new SecureRandom()).add(BigInteger.ONE),
                    Date.from(now.minus(CLOCK_SKEW)),
                    Date.from(now.plus(validity)),
                    subject,
                    key);
            builder.addExtension(
                    Extension.subjectKeyIdentifier, false, new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
            extensions.addTo(builder);
            var content = new JcaContentSignerBuilder("SHA256withECDSA").build(signer.key());
            return new JcaX509CertificateConverter().getCertificate(builder.build(content));
        } catch (CertIOException | OperatorCreationException | CertificateException | NoSuchAlgorithmException e) {
            throw new IllegalStateException("the certificate could not be created", e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), new SecureRandom());
            return generator.generateKeyPair();
        } catch (NoSuchAlgorithmException | InvalidAlgorithmParameterException e) {
            throw new IllegalStateException("this JDK does not support P-256", e);
        }
    }

    private static boolean isAddress(String name) {
        return name.indexOf(':') >= 0 || name.matches("[0-9]+(\\.[0-9]+){3}");
    }
}
