package io.operatorlib.internal.kube.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import com.google.gson.Gson;
import io.operatorlib.KubeApis;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import okhttp3.OkHttpClient;
import org.bouncycastle.asn1.DERUTCTime;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Sampled;
import testsupport.Samples;

/** No test of this class opens a connection. */
class UntrustedKubeconfigTest {
    private static final String SECRET = "s3cret";
    private static final Duration DAY = Duration.ofDays(1);
    private static final Instant ISSUED = Instant.parse("2025-01-01T00:00:00Z");
    private static final Credential AUTHORITY = Certificates.authority("ca", ISSUED, DAY);
    private static final Credential CLIENT = Certificates.client(AUTHORITY, "admin", List.of(), ISSUED, DAY);
    private static final String SERVER = "server: 'https://127.0.0.1:6443'";
    private static final String TOKEN = "token: " + SECRET;

    /** The layout of client-go, with which kubeadm, kind, k3s, Cluster API and vcluster write their kubeconfigs. */
    private static final String WRITTEN_BY_A_TOOL = """
            apiVersion: v1
            clusters:
            - cluster:
                certificate-authority-data: %s
                server: %s
              name: %s
            contexts:
            - context:
                cluster: %3$s
                user: %s
              name: %s
            current-context: %5$s
            kind: Config
            preferences: {}
            users:
            - name: %4$s
              user:
                client-certificate-data: %s
                client-key-data: %s
            """;

    private static String config(String cluster, String user) {
        return """
                clusters: [{name: c, cluster: {%s}}]
                users: [{name: u, user: {%s}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(cluster, user);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String writePem(Object thing) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(thing);
        }
        return text.toString();
    }

    private static void assertAccepted(String text, String server, int chain) throws Exception {
        KubeApis.fromUntrustedKubeconfig(text);
        ClusterSettings settings = UntrustedKubeconfig.read(text);
        TlsIdentity identity = new CredentialSource(settings, InstantSource.system(), Runnable::run)
                .load()
                .identity();
        assertThat(settings.server()).hasToString(server + "/");
        assertThat(identity.authorities()).containsExactly(AUTHORITY.certificate());
        assertThat(identity.chain()).hasSize(chain);
    }

    private static void assertRefused(String text, String message) {
        assertThatThrownBy(() -> KubeApis.fromUntrustedKubeconfig(text))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("the kubeconfig cannot be used: " + message)
                .satisfies(e -> assertThat(Throwables.getStackTraceAsString(e)).doesNotContain(SECRET));
    }

    @Test
    void theKubeconfigsOfKubeadmKindClusterApiAndVclusterAreAccepted() throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024); // only the format matters, and a longer key takes seconds
        KeyPair keys = generator.generateKeyPair();
        var name = new X500Name("CN=kubernetes-admin");
        var time = new Time(new DERUTCTime("300101000000Z"));
        String certificate =
                writePem(new JcaX509v3CertificateBuilder(name, BigInteger.ONE, time, time, name, keys.getPublic())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(AUTHORITY.key())));
        String key = writePem(keys.getPrivate());
        assertThat(key).startsWith("-----BEGIN RSA PRIVATE KEY");

        for (List<String> tool : List.of(
                List.of("https://10.0.0.1:6443", "kubernetes", "kubernetes-admin", "kubernetes-admin@kubernetes"),
                List.of("https://127.0.0.1:41234", "kind-kind", "kind-kind", "kind-kind"),
                List.of("https://east.test:6443", "east", "east-admin", "east-admin@east"),
                List.of("https://localhost:8443", "my-vcluster", "my-vcluster", "my-vcluster"))) {
            String text = WRITTEN_BY_A_TOOL.formatted(
                    base64(AUTHORITY.certificatePem()),
                    tool.get(0),
                    tool.get(1),
                    tool.get(2),
                    tool.get(3),
                    base64(certificate),
                    base64(key));
            assertAccepted(text, tool.get(0), 1);
        }
    }

    /** k3s writes a key in SEC 1, and the authority after the client certificate. */
    private static String writeLikeK3s() throws IOException {
        var point = SubjectPublicKeyInfo.getInstance(
                        CLIENT.certificate().getPublicKey().getEncoded())
                .getPublicKeyData();
        var key = new org.bouncycastle.asn1.sec.ECPrivateKey(
                256, ((ECPrivateKey) CLIENT.key()).getS(), point, X9ObjectIdentifiers.prime256v1);
        return WRITTEN_BY_A_TOOL.formatted(
                base64(AUTHORITY.certificatePem()),
                "https://127.0.0.1:6443",
                "default",
                "default",
                "default",
                base64(CLIENT.certificatePem() + AUTHORITY.certificatePem()),
                base64(writePem(new PemObject("EC PRIVATE KEY", key.getEncoded()))));
    }

    @Test
    void theKubeconfigOfK3sIsAcceptedAlsoAsWindowsSavesItAndInJson() throws Exception {
        String text = writeLikeK3s();
        String json = new Gson().toJson(KubeYaml.read(text).get(0));
        for (String saved :
                List.of(text, "\uFEFF" + text.replace("\n", "\r\n"), "---\n" + text.strip(), "\uFEFF" + json)) {
            assertAccepted(saved, "https://127.0.0.1:6443", 2);
        }
    }

    @Test
    void extensionsAndEmptyFieldsAreIgnored() {
        ClusterSettings settings = UntrustedKubeconfig.read(config(
                "server: 'https://a.test/k8s/clusters/c-1', tls-server-name: b.test, insecure-skip-tls-verify: false,"
                        + " proxy-url: '', extensions: [{name: cluster_info, extension: {provider: minikube}}]",
                TOKEN + ", exec: null, as-user-extra: {}, as-groups: []"));

        assertThat(settings.server()).hasToString("https://a.test/k8s/clusters/c-1");
        assertThat(settings.serverName()).isEqualTo("b.test");
        assertThat(settings.user().token()).isEqualTo(SECRET);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec: {command: s3cret, apiVersion: client.authentication.k8s.io/v1}",
                "tokenFile: s3cret",
                "client-certificate: s3cret",
                "client-key: s3cret",
                "auth-provider: {name: oidc, config: {id-token: s3cret}}",
                "username: s3cret",
                "password: s3cret",
                "as: s3cret",
                "as-uid: s3cret",
                "as-groups: [s3cret]",
                "as-user-extra: {s3cret: [a]}"
            })
    void aUserWithMoreThanEmbeddedCredentialsIsRefusedByTheFieldsName(String field) {
        String message = "user." + field.split(":")[0] + ": ";
        assertRefused(config(SERVER, field), message);
        assertRefused(config(SERVER, TOKEN + ", " + field), message);
        assertRefused("more: &more {" + field + "}\n" + config(SERVER, TOKEN + ", <<: *more"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "certificate-authority: s3cret",
                "certificate-authority-data: s3cret!",
                "certificate-authority-data: DATA+OMITTED",
                "insecure-skip-tls-verify: true",
                "proxy-url: 'http://u:s3cret@127.0.0.1:1'",
                "server: 'http://127.0.0.1:1/s3cret'",
                "server: 'file:///s3cret'",
                "server: 'https://u:s3cret@127.0.0.1:1'",
                "server: null"
            })
    void aClusterWithoutVerifiedHttpsIsRefusedByTheFieldsName(String field) {
        assertRefused(config(SERVER + ", " + field, TOKEN), "cluster." + field.split(":")[0] + ": ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "current-context: x|current-context: s3cret|current-context: has to name one entry of contexts, but names 0",
                "current-context: x|''|current-context: is missing",
                "user: u}|user: s3cret}|context.user: has to name one entry of users",
                "users: [|users: [{name: u}, |context.user: has to name one entry of users, but names 2",
                "token: s3cret|''|user.token: is missing",
                "token: s3cret|token: \"s3cret\\nHost: a\"|user.token: contains a line break",
                "token: s3cret|token: !s3cret!a b|line 2: it is not valid YAML"
            })
    void aMistakeIsNamedWithoutAQuotation(String right, String wrong, String message) {
        assertRefused(config(SERVER, TOKEN).replace(right, wrong), message);
    }

    @Test
    void aTextThatIsNoKubeconfigIsRefused() {
        assertRefused("", "it is not a YAML object");
        assertRefused(base64(config(SERVER, TOKEN)), "it is not a YAML object");
    }

    @Test
    void otherContextsAndDocumentsAreNeverUsed() {
        String text = config(SERVER, TOKEN)
                        .replace("users: [", "users: [{name: cloud, user: {exec: {command: login}}}, ")
                        .replace("contexts: [", "contexts: [{name: cloud, context: {cluster: c, user: cloud}}, ")
                + "---\ncurrent-context: cloud\n";

        assertThat(UntrustedKubeconfig.read(text).user().token()).isEqualTo(SECRET);
        assertRefused(text.replace("current-context: x", "current-context: cloud"), "user.exec: runs a program");
    }

    @Test
    void tagsAndVariablesStayTexts() {
        for (String value : List.of("!!java.io.FileReader a", "!include a", "!ENV a")) {
            assertThat(UntrustedKubeconfig.read(config(SERVER, "token: " + value))
                            .user()
                            .token())
                    .isEqualTo("a");
        }
        assertThat(UntrustedKubeconfig.read(config(SERVER, "token: '${HOME}'"))
                        .user()
                        .token())
                .isEqualTo("${HOME}");
    }

    @Test
    void theCredentialsOfTheProcessAreNeverAFallback(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("token"), "of-the-pod");
        Path own = Files.writeString(folder.resolve("config"), config(SERVER, "token: of-the-process"));
        var discovery = new ClusterDiscovery(
                Map.of("KUBECONFIG", own.toString(), "KUBERNETES_SERVICE_HOST", "::1", "KUBERNETES_SERVICE_PORT", "1"),
                List.of(folder),
                folder,
                OkHttpClient.Builder::new,
                InstantSource.system(),
                Runnable::run);

        assertThat(discovery.ofUntrusted(writeLikeK3s()).access(DAY).headers()).isEmpty();
        assertThatThrownBy(() -> discovery.ofUntrusted("kind: Config")).hasMessageContaining("current-context");
    }

    @Test
    void theSizeIsLimitedAlsoAfterAliases() {
        String text = config(SERVER, TOKEN);
        String longest = text + "#".repeat(UntrustedKubeconfig.LONGEST - text.length());
        assertThatCode(() -> KubeApis.fromUntrustedKubeconfig(longest)).doesNotThrowAnyException();
        assertRefused(longest + "#", "it has more than 65536 characters");

        String aliases = "a: &a [" + "{}, ".repeat(200) + "]\nb: [" + "*a, ".repeat(200) + "]\n";
        assertRefused(aliases + text, "line 2: it is not valid YAML, or has too many levels or aliases");
        assertRefused("[".repeat(10_000), "line 1: ");
    }

    /** One seed is replayed with {@code -Doperatorlib.seed=SEED}. */
    @Test
    @Sampled
    void anyTextGivesEmbeddedCredentialsAndHttpsOrIsRefusedWithoutAQuotation() {
        Long only = Long.getLong("operatorlib.seed");
        long[] seeds = only == null ? Samples.seeds(0, Samples.size(300, 5_000)).toArray() : new long[] {only};
        int accepted = 0;
        for (long seed : seeds) {
            String text = generate(new Random(seed));
            String replay = "-Doperatorlib.seed=" + seed;
            try {
                KubeApis.fromUntrustedKubeconfig(text);
            } catch (RuntimeException e) {
                assertThat(e)
                        .as(replay)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageStartingWith("the kubeconfig cannot be used: ");
                assertThat(Throwables.getStackTraceAsString(e)).as(replay).doesNotContain(SECRET);
                continue;
            }
            accepted++;
            ClusterSettings settings = UntrustedKubeconfig.read(text);
            UserSettings user = settings.user();
            assertThat(List.of(settings.authorities(), user.tokenFile(), user.certificate(), user.key()))
                    .as(replay)
                    .allMatch(material -> material.file().isEmpty());
            assertThat(List.of(
                            user.remote(),
                            settings.insecure(),
                            settings.proxy().isPresent(),
                            !settings.server().isHttps()))
                    .as(replay)
                    .containsOnly(false);
        }
        if (only == null) {
            assertThat(accepted).isBetween(seeds.length / 10, seeds.length * 9 / 10);
        }
    }

    private static String generate(Random random) {
        String certificate = "client-certificate-data: " + base64(damage(random, CLIENT.certificatePem()))
                + ", client-key-data: " + base64(damage(random, CLIENT.keyPem()));
        String cluster = choose(
                        random, SERVER, SERVER, SERVER, "server: 'https://a_b.test/%'", "server: 'http://[::1]'")
                + choose(random, "", "", "", ", certificate-authority: s3cret", ", insecure-skip-tls-verify: yes")
                + choose(random, "", "", "", ", tls-server-name: s3cret", ", proxy-url: 'http://s3cret.test'");
        String user = choose(random, TOKEN, TOKEN, certificate)
                + choose(random, "", "", "", ", tokenFile: s3cret", ", Exec: {command: s3cret}", ", <<: *plugin");
        return damage(
                random,
                "plugin: &plugin {exec: {command: s3cret, apiVersion: client.authentication.k8s.io/v1beta1}}\n"
                        + config(cluster, user));
    }

    private static String choose(Random random, String... options) {
        return options[random.nextInt(options.length)];
    }

    /** Replaces up to two characters, or none. */
    private static String damage(Random random, String text) {
        var damaged = new StringBuilder(text);
        for (int i = random.nextInt(4) - 1; i > 0; i--) {
            int at = random.nextInt(damaged.length());
            String letters = "{}[]:,'\"&*!|>%-\\\n\t \0Aa0/";
            damaged.replace(
                    at,
                    at + random.nextInt(2),
                    choose(random, "", "!" + SECRET + "!", "" + letters.charAt(random.nextInt(letters.length()))));
        }
        return damaged.toString();
    }
}
