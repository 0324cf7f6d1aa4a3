package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/** The CAs for a store: those of Java, and the private ones that the options and the Secret have. */
final class StoreTrust {
    private final List<Certificate> authorities = new ArrayList<>();
    private final List<String> unreadable = new ArrayList<>();

    /** @param bundle the file that the configuration of the store's own tools names */
    StoreTrust(StoreOptions options, @Nullable String bundle) {
        var named = options.ca();
        if (named != null && !(Files.isRegularFile(named) && add(StoreSecret.read(named)))) {
            throw new SnapshotException(
                    Reason.BadArgument,
                    "there is no PEM certificate in " + named
                            + ": correct the name and the key in store.ca (--store-ca)");
        }
        // These may be meant for other programs, so a fault in them counts only if the store is not trusted.
        var secret = options.secret();
        for (String key : List.of("ca.crt", "AWS_CA_BUNDLE")) {
            secret.key(key).ifPresent(pem -> offer("the key " + key + " of the Secret", pem));
        }
        secret.variable("AWS_CA_BUNDLE").ifPresent(this::offerFile);
        if (bundle != null && secret.folder().isPresent()) {
            String key = bundle.substring(bundle.lastIndexOf('/') + 1);
            offer("the key " + key + " of the Secret", secret.key(key).orElse(""));
        } else if (bundle != null) {
            offerFile(bundle);
        }
    }

    private void offerFile(String name) {
        var file = Path.of(name);
        offer("the file " + name, Files.isRegularFile(file) ? StoreSecret.read(file) : "");
    }

    private void offer(String source, String pem) {
        if (!add(pem)) {
            unreadable.add(source);
        }
    }

    private boolean add(String pem) {
        try {
            return authorities.addAll(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8))));
        } catch (CertificateException _) {
            return false;
        }
    }

    void configure(OkHttpClient.Builder client) {
        if (authorities.isEmpty()) {
            return;
        }
        try {
            var all = new ArrayList<>(authorities);
            all.addAll(List.of(manager(null).getAcceptedIssuers()));
            var keys = KeyStore.getInstance(KeyStore.getDefaultType());
            keys.load(null, null);
            for (var authority : all) {
                keys.setCertificateEntry("ca-" + keys.size(), authority);
            }
            var manager = manager(keys);
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {manager}, null);
            client.sslSocketFactory(context.getSocketFactory(), manager);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static X509TrustManager manager(@Nullable KeyStore keys) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(keys);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    /** What to do about a certificate that is not trusted. */
    String advice() {
        return (unreadable.isEmpty() ? "" : unreadable.get(0) + " has no PEM certificate; ")
                + "add the certificate of its CA to the Secret as ca.crt, or name it in store.ca";
    }
}
