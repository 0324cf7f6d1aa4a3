package io.operatorlib.testing.apiserver.internal.http;

import io.operatorlib.internal.tls.Credential;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** The TLS configuration of the server. */
final class Tls {
    private Tls() {}

    static SSLContext context(CertificateAuthority authority, Credential serving) {
        try {
            char[] unused = new char[0];
            // the store stays in memory, and PKCS12 would spend 20,000 rounds of hashing on the empty password
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "serving", serving.key(), unused, new Certificate[] {serving.certificate(), authority.certificate()
                    });
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, unused);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[] {new DeferredTrust(authority.certificate())}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JDK cannot serve TLS", e);
        }
    }

    /**
     * Accepts any client certificate in the handshake, so that a client with a bad one gets a readable 401 instead of a
     * broken connection. {@link Authentication} verifies the certificate.
     */
    private static final class DeferredTrust extends X509ExtendedTrustManager {
        private final X509Certificate asked;

        DeferredTrust(X509Certificate asked) {
            this.asked = asked;
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[] {asked};
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            throw new UnsupportedOperationException("a server does not verify servers");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
            throw new UnsupportedOperationException("a server does not verify servers");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
            throw new UnsupportedOperationException("a server does not verify servers");
        }
    }
}
