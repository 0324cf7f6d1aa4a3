package io.operatorlib.testing.apiserver.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.tls.Credential;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.junit.jupiter.api.Test;

class CertificateAuthorityTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final CertificateAuthority authority = CertificateAuthority.create("test", NOW);

    @Test
    void vouchesForItsOwnClientsWhileTheirCertificatesAreValid() {
        X509Certificate client = authority.client("ann", List.of("a", "b")).certificate();
        assertThat(authority.vouchesForClient(client, NOW)).isTrue();
        assertThat(authority.vouchesForClient(
                        client, NOW.plus(CertificateAuthority.VALIDITY).plusSeconds(1)))
                .isFalse();
        assertThat(authority.vouchesForClient(client, NOW.minus(Duration.ofHours(1))))
                .isFalse();
    }

    @Test
    void vouchesNeitherForClientsOfAnotherNorForAServer() {
        CertificateAuthority other = CertificateAuthority.create("test", NOW);
        assertThat(authority.vouchesForClient(other.client("ann", List.of()).certificate(), NOW))
                .isFalse();
        assertThat(authority.vouchesForClient(authority.serving(List.of()).certificate(), NOW))
                .isFalse();
    }

    @Test
    void namesTheServerByItsUsualAndItsFurtherNames() throws Exception {
        X509Certificate server =
                authority.serving(List.of("10.96.0.1", "my.host")).certificate();
        assertThat(server.getSubjectAlternativeNames().stream()
                        .map(name -> name.get(1).toString())
                        .collect(Collectors.toSet()))
                .contains("localhost", "kubernetes.default.svc", "127.0.0.1", "10.96.0.1", "my.host");
    }

    /** RFC 5915 makes the public key optional; clients in Rust refuse a key without it. */
    @Test
    void writesAnEllipticCurveKeyWithItsPublicHalf() throws Exception {
        Credential client = authority.client("ann", List.of());
        String pem = client.keyPem().replaceAll("-----[A-Z ]+-----|\\s", "");
        var info = PrivateKeyInfo.getInstance(Base64.getDecoder().decode(pem));
        var key = ECPrivateKey.getInstance(info.parsePrivateKey());
        assertThat(key.getPublicKey())
                .isEqualTo(SubjectPublicKeyInfo.getInstance(
                                client.certificate().getPublicKey().getEncoded())
                        .getPublicKeyData());
        assertThat(key.getKey()).isEqualTo(((java.security.interfaces.ECPrivateKey) client.key()).getS());
    }

    /** The fabric8 client reads the algorithm from the first line. */
    @Test
    void theKeyOfAKubeconfigNamesItsAlgorithmAndHasItsPublicHalf() throws Exception {
        Credential client = authority.client("ann", List.of());
        String data = Kubeconfig.of("https://localhost", "", "ann", client)
                .replaceAll("(?s).*client-key-data: (\\S+).*", "$1");
        String pem = new String(Base64.getDecoder().decode(data), StandardCharsets.US_ASCII);
        assertThat(pem).startsWith("-----BEGIN EC PRIVATE KEY-----");
        try (var parser = new PEMParser(new StringReader(pem))) {
            assertThat(((PEMKeyPair) parser.readObject()).getPublicKeyInfo().getEncoded())
                    .isEqualTo(client.certificate().getPublicKey().getEncoded());
        }
    }

    @Test
    void neverShowsAKeyWhereItIsPrinted() {
        Credential client = authority.client("ann", List.of());
        assertThat(client.toString()).contains("CN=ann").doesNotContain("PRIVATE");
        assertThat(client.keyPem()).startsWith("-----BEGIN PRIVATE KEY-----");
    }
}
