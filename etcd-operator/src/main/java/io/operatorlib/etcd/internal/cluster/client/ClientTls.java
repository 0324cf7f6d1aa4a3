package io.operatorlib.etcd.internal.cluster.client;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.tls.Certificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** The client's side of encrypted connections to members. */
final class ClientTls {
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
                    .keyManager(stream(own.chain()), stream(own.plainKey()))
                    .build();
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    /** For other connections. */
    SSLContext context() throws GeneralSecurityException, IOException {
        return own.clientContext(credentials.authorities());
    }

    /** Tells whether the certificate of the other side is valid for a host. Its authority has been checked before. */
    static boolean isFor(String host, SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    && Certificate.names(certificate).stream().anyMatch(name -> matches(name, host));
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** An asterisk stands for the first label of a host. */
    private static boolean matches(String name, String host) {
        return name.equalsIgnoreCase(host)
                || (name.startsWith("*.")
                        && host.indexOf('.') > 0
                        && name.substring(1).equalsIgnoreCase(host.substring(host.indexOf('.'))));
    }
}
