package io.operatorlib.etcd.internal.cluster.client;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.internal.cluster.naming.CertificateNames;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import okhttp3.ConnectionSpec;
import okhttp3.OkHttpClient;

/** The client's side of encrypted connections to members. */
final class ClientTls {
    /** A user may restrict the cipher suites of the members to some that OkHttp does not offer by default. */
    private static final ConnectionSpec ALL_SUITES = new ConnectionSpec.Builder(ConnectionSpec.MODERN_TLS)
            .allEnabledCipherSuites()
            .build();

    private final Credentials credentials;
    private final Certificate own;

    ClientTls(Credentials credentials) {
        this.credentials = credentials;
        this.own = new Certificate(credentials.certificate(), credentials.key());
    }

    /**
     * For a gRPC channel.
     *
     * @throws IOException if the certificates cannot be read
     */
    ChannelCredentials ofChannel() throws IOException {
        try {
            return TlsChannelCredentials.newBuilder()
                    .trustManager(Certificate.trustManagers(credentials.authorities()))
                    .keyManager(own.keyManagers())
                    .build();
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Makes an HTTP client use TLS, and accept a certificate for this host, although its URLs have an address. */
    void configure(OkHttpClient.Builder client, String host) throws GeneralSecurityException, IOException {
        var trust = (X509TrustManager) Certificate.trustManagers(credentials.authorities())[0];
        client.connectionSpecs(List.of(ALL_SUITES))
                .sslSocketFactory(own.clientContext(credentials.authorities()).getSocketFactory(), trust)
                .hostnameVerifier((_, session) -> isFor(host, session));
    }

    /** Tells whether the certificate of the other side is valid for a host. Its authority has been checked before. */
    private static boolean isFor(String host, SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    && CertificateNames.cover(Certificate.names(certificate), host);
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }
}
