package io.operatorlib.internal.http;

import io.operatorlib.internal.kube.PodHttp;
import io.operatorlib.internal.tls.ClientSslContext;
import io.operatorlib.internal.tls.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.X509TrustManager;

/**
 * Calls a webhook over HTTPS, as an API server does. Thread-safe.
 *
 * <p><b>Guarantees.</b> The certificate of the server must be signed by the given authorities and valid for the given
 * name, whatever its address is.
 */
public final class WebhookClient {
    private record Server(String host, String authorities) {}

    private final PodHttp pods;

    /** Kept, because only the client that has opened a connection can use it again. */
    private final Map<Server, PodHttp> clients = new ConcurrentHashMap<>();

    /**
     * A client.
     *
     * @param timeout how long to wait for an answer
     */
    public WebhookClient(Duration timeout) {
        this.pods = PodHttp.create(timeout);
    }

    /**
     * Posts a review, and returns the answer.
     *
     * @param host the name in the certificate of the server
     * @param authorities the CA bundle, in PEM
     * @throws IOException if there is no answer, or its status is not 200
     */
    public String post(String url, String host, String authorities, String body) throws IOException {
        PodHttp.Reply reply = findClient(new Server(host, authorities)).post(url, body);
        if (reply.status() != 200) {
            throw new IOException("the server answers " + reply.status());
        }
        return reply.body();
    }

    private PodHttp findClient(Server server) throws IOException {
        PodHttp known = clients.get(server);
        if (known != null) {
            return known;
        }
        try {
            List<X509Certificate> trusted = Pem.certificates(server.authorities());
            if (trusted.isEmpty()) {
                throw new IOException("tls: failed to verify certificate: no authority is trusted");
            }
            PodHttp client = pods.withTls((X509TrustManager) ClientSslContext.trustManagers(trusted)[0], server.host());
            clients.put(server, client);
            return client;
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA bundle cannot be used: " + e.getMessage(), e);
        }
    }
}
