package io.operatorlib.etcd.internal.cluster.client;

import io.operatorlib.etcd.EtcdException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/** Reads what members and uploaders show by HTTP. */
public final class MemberHttp {
    /** The metrics of a member have some hundred kilobytes. */
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    private MemberHttp() {}

    /** The text at a path of a member's client URL. */
    static String get(Target member, String path, Duration atMost) {
        return get(member.clientUrl() + path, Optional.of(member), atMost);
    }

    /** The text at a URL without TLS. */
    public static String get(String url, Duration atMost) {
        return get(url, Optional.empty(), atMost);
    }

    private static String get(String url, Optional<Target> target, Duration atMost) {
        try {
            var connection = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout((int) atMost.toMillis());
            connection.setReadTimeout((int) atMost.toMillis());
            // a stopping etcd waits for connections that clients leave open
            connection.setRequestProperty("Connection", "close");
            if (connection instanceof HttpsURLConnection encrypted) {
                var member = target.orElseThrow();
                var tls = new ClientTls(member.credentials());
                encrypted.setSSLSocketFactory(tls.context().getSocketFactory());
                // called because the URL has an address, for which the certificate is not valid
                encrypted.setHostnameVerifier((address, session) -> ClientTls.isFor(member.host(), session));
            }
            try (var body = connection.getInputStream()) {
                return new String(body.readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
            } finally {
                connection.disconnect();
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, url + " does not answer: " + e, e);
        }
    }
}
