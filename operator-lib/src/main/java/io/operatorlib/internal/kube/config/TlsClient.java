package io.operatorlib.internal.kube.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/** Gives an HTTP client the TLS settings of a kubeconfig. */
final class TlsClient {
    private TlsClient() {}

    static void configure(OkHttpClient.Builder client, ClusterSettings settings, TlsIdentity identity)
            throws IOException {
        try {
            X509TrustManager trust = settings.insecure() ? new Anyone() : trusting(identity);
            SSLContext context = SSLContext.getInstance("TLS");
            KeyManager[] keys = identity.key()
                    .map(key -> new KeyManager[] {new OneCertificate(key, identity)})
                    .orElse(null);
            context.init(keys, new TrustManager[] {trust}, null);
            String name = settings.serverName();
            SSLSocketFactory sockets = context.getSocketFactory();
            client.sslSocketFactory(name.isEmpty() ? sockets : new Renamed(sockets, name), trust);
            if (settings.insecure()) {
                client.hostnameVerifier((_, _) -> true);
            } else if (!name.isEmpty()) {
                var usual = new OkHttpClient().hostnameVerifier();
                client.hostnameVerifier((_, session) -> usual.verify(name, session));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM cannot use the certificates: " + e.getMessage(), e);
        }
    }

    private static X509TrustManager trusting(TlsIdentity identity) throws GeneralSecurityException, IOException {
        KeyStore trusted = null; // that of the JVM
        if (!identity.authorities().isEmpty()) {
            trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (int i = 0; i < identity.authorities().size(); i++) {
                trusted.setCertificateEntry(
                        String.valueOf(i), identity.authorities().get(i));
            }
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509TrustManager found) {
                return found;
            }
        }
        throw new GeneralSecurityException("there is no X.509 trust manager");
    }

    /** Trusts every server, as {@code insecure-skip-tls-verify} demands. */
    private static final class Anyone extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /**
     * Shows the client certificate to every server. The key manager of the JDK keeps it back if the server does not
     * list its issuer, and the request would be anonymous.
     */
    private static final class OneCertificate extends X509ExtendedKeyManager {
        private static final String ALIAS = "client";

        private final PrivateKey key;
        private final X509Certificate[] chain;

        OneCertificate(PrivateKey key, TlsIdentity identity) {
            this.key = key;
            this.chain = identity.chain().toArray(X509Certificate[]::new);
        }

        private boolean fits(String type) {
            return type.equals(key.getAlgorithm())
                    || type.equals(chain[0].getPublicKey().getAlgorithm());
        }

        @Override
        public @Nullable String chooseClientAlias(
                String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
            for (String type : types) {
                if (fits(type)) {
                    return ALIAS;
                }
            }
            return null;
        }

        @Override
        public @Nullable String chooseEngineClientAlias(
                String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
            return chooseClientAlias(types, issuers, null);
        }

        @Override
        public String[] getClientAliases(String type, Principal @Nullable [] issuers) {
            return fits(type) ? new String[] {ALIAS} : new String[0];
        }

        @Override
        public String[] getServerAliases(String type, Principal @Nullable [] issuers) {
            return new String[0];
        }

        @Override
        public @Nullable String chooseServerAlias(
                String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return chain.clone();
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return key;
        }
    }

    /** Names the server as {@code tls-server-name} says, not as the address does. */
    private static final class Renamed extends SSLSocketFactory {
        private final SSLSocketFactory sockets;
        private final String name;

        Renamed(SSLSocketFactory sockets, String name) {
            this.sockets = sockets;
            this.name = name;
        }

        @Override
        public Socket createSocket(Socket connected, String host, int port, boolean close) throws IOException {
            return sockets.createSocket(connected, name, port, close);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return sockets.createSocket(host, port);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
            return sockets.createSocket(host, port, from, fromPort);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return sockets.createSocket(host, port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
            return sockets.createSocket(host, port, from, fromPort);
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return sockets.getDefaultCipherSuites();
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return sockets.getSupportedCipherSuites();
        }
    }
}
