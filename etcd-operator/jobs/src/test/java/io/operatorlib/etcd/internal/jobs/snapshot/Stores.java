package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import io.operatorlib.tls.Certificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;
import testsupport.Programs;
import testsupport.StoreEmulator;

/** A server of each kind of store, and two of etcd. All test classes of a run share them. */
final class Stores implements AutoCloseable {
    enum Kind {
        S3,
        AZURE,
        GOOGLE,
        VOLUME
    }

    static final int TWO_PARTS = 9;

    /** Of the large etcd. With more than the default, the processes with a small heap save it too. */
    static final int MEGABYTES = Integer.getInteger("operatorlib.stores.megabytes", TWO_PARTS);

    private final List<AutoCloseable> running = new ArrayList<>();
    private final StoreEmulator.Tls tls;
    private final SSLContext serverContext;
    private final Map<Kind, String> urls = new HashMap<>();

    final Path folder = Files.createTempDirectory("stores");
    final String ca;
    final S3Server s3;
    final EtcdServer small;
    final EtcdServer large;

    /** With {@code TOKEN_URL} in the place of that URL. */
    final String googleKey = StoreEmulator.googleKey("tester@example.com", "TOKEN_URL");

    /** Gives the servers to the constructor of a test class. */
    static final class Resolver extends TypeBasedParameterResolver<Stores> {
        @Override
        public Stores resolveParameter(ParameterContext parameter, ExtensionContext context) {
            Programs.s3Server(); // a missing program skips the test
            Programs.azureServer();
            Programs.gcsServer();
            Programs.etcd();
            return context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(Stores.class);
        }
    }

    Stores() throws Exception {
        var before = Instant.now().minus(Duration.ofHours(1));
        var authority = Certificate.authority("company", before, Duration.ofDays(2));
        var server = authority.issue("store", List.of("127.0.0.1", StoreEmulator.HOST), before, Duration.ofDays(1));
        ca = authority.chain();
        tls = new StoreEmulator.Tls(server.chain(), server.plainKey(), Certificate.trustManagers(ca)[0]);
        serverContext = context(server);
        s3 = started(S3Server.start(Programs.s3Server(), folder));
        urls.put(Kind.S3, s3.url());
        urls.put(Kind.AZURE, started(StoreEmulator.azure(folder, tls)).url());
        urls.put(Kind.GOOGLE, started(StoreEmulator.google(folder, tls)).url());
        small = started(EtcdServer.start(folder));
        large = started(EtcdServer.start(folder));
        var random = new Random(1);
        var value = new byte[1 << 20];
        for (int i = 0; i < MEGABYTES; i++) {
            random.nextBytes(value);
            large.put("large" + i, ByteString.copyFrom(value));
        }
    }

    private <T extends AutoCloseable> T started(T server) {
        running.add(server);
        return server;
    }

    private static SSLContext context(Certificate server) throws IOException, GeneralSecurityException {
        var chain = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(server.chain().getBytes(StandardCharsets.UTF_8)));
        var key = KeyFactory.getInstance(chain.getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(
                        Base64.getMimeDecoder().decode(server.plainKey().replaceAll("-----[A-Z ]+-----", ""))));
        var keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("server", key, new char[0], new java.security.cert.Certificate[] {chain});
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        return context;
    }

    /** A new front of a store. Nothing asks that of a volume. */
    StoreFront front(Kind kind) throws IOException {
        return new StoreFront(urls.getOrDefault(kind, s3.url()), tls, serverContext);
    }

    @Override
    public void close() throws IOException {
        for (var server : running) {
            try {
                server.close();
            } catch (Exception e) {
                throw new IOException(e);
            }
        }
        MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
