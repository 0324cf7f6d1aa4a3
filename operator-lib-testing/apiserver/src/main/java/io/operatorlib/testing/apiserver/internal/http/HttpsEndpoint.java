package io.operatorlib.testing.apiserver.internal.http;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * An HTTPS endpoint for a Kubernetes API: a local port, a certificate authority for the server and its clients, and
 * kubeconfigs.
 *
 * <p>Closing it closes all connections.
 */
public final class HttpsEndpoint implements AutoCloseable {
    /** The path of the token in every pod. */
    private static final String TOKEN_OF_POD = "/var/run/secrets/kubernetes.io/serviceaccount/token";

    private final CertificateAuthority authority;
    private final HttpListener listener;
    private final String host;

    private HttpsEndpoint(CertificateAuthority authority, HttpListener listener, String host) {
        this.authority = authority;
        this.listener = listener;
        this.host = host;
    }

    /**
     * Starts to listen; returns when it accepts connections.
     *
     * @param handler handles requests, each in the thread of its connection; if it returns without a reply, the
     *     connection is closed
     */
    public static HttpsEndpoint start(
            CertificateAuthority authority, ApiServerHttps.Listen listen, Consumer<HttpExchange> handler) {
        String host = listen.address().getHostAddress();
        var names = new ArrayList<>(listen.furtherNames());
        names.add(host);
        var tls = Tls.context(authority, authority.serving(names));
        return new HttpsEndpoint(authority, HttpListener.start(listen.address(), listen.port(), tls, handler), host);
    }

    /** The endpoint's URL, for example {@code https://127.0.0.1:40123}. */
    public String url() {
        return "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port();
    }

    public int port() {
        return listener.port();
    }

    /** Whether a client has connected, and its TLS handshake has not ended yet. */
    public boolean isInHandshake() {
        return listener.isInHandshake();
    }

    /** The CA certificate for clients, in PEM. */
    public String caPem() {
        return authority.pem();
    }

    /** A kubeconfig with a client certificate for a user of these groups. */
    public String kubeconfig(String user, List<String> groups) {
        return Kubeconfig.of(url(), caPem(), user, authority.client(user, groups));
    }

    /** A kubeconfig with this bearer token. */
    public String kubeconfig(String token) {
        return Kubeconfig.of(url(), caPem(), "token", token);
    }

    /** A kubeconfig for a program in a pod, which uses the pod's service account token. */
    public String kubeconfigOfPod() {
        return Kubeconfig.ofTokenFile(url(), caPem(), TOKEN_OF_POD);
    }

    /** Writes a kubeconfig to a file that only its owner can read. */
    public static void write(Path file, String kubeconfig) {
        Kubeconfig.write(file, kubeconfig);
    }

    @Override
    public void close() {
        listener.close();
    }
}
