package io.operatorlib.testing.apiserver.internal.http;

import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;

/**
 * An API server over HTTPS, for {@code kubectl} and every other Kubernetes client. The kubeconfig contains address and
 * credentials.
 *
 * <p>Clients authenticate with a certificate signed by this server's authority or with a bearer token. Requests without
 * credentials get 401, except for health and version.
 *
 * <p>Closing it closes all connections; the API server behind it keeps its objects.
 */
public final class ApiServerHttps implements AutoCloseable {
    private final HttpsEndpoint endpoint;
    private final Authentication authentication;

    private ApiServerHttps(HttpsEndpoint endpoint, Authentication authentication) {
        this.endpoint = endpoint;
        this.authentication = authentication;
    }

    /**
     * The address to listen on.
     *
     * @param address the address to listen on
     * @param port the port; 0 for any free one
     * @param furtherNames further names and addresses in the server's certificate
     */
    public record Listen(InetAddress address, int port, List<String> furtherNames) {

        /** Any free port of the loopback interface. */
        public static Listen loopback() {
            return new Listen(InetAddress.getLoopbackAddress(), 0, List.of());
        }
    }

    /** Starts the server and its client for webhooks; returns when it accepts connections. */
    public static ApiServerHttps start(ApiServer server, Scheduler scheduler, Listen listen) {
        CertificateAuthority authority = CertificateAuthority.create("operator-lib", scheduler.now());
        server.webhooks(new WebhookCalls(server.as(Caller.ADMIN)));
        var authentication = new Authentication(authority, server::caller, scheduler);
        var face = new HttpRouter(
                authentication,
                new Impersonation(server::as),
                new ServerDocuments(server, new OpenApi()),
                new ResourceHandler(server::as, new PodSessions(server), new ReplyForms(server::served, scheduler)));
        return new ApiServerHttps(HttpsEndpoint.start(authority, listen, face::handle), authentication);
    }

    /** The server's URL, for example {@code https://127.0.0.1:40123}. */
    public String url() {
        return endpoint.url();
    }

    public int port() {
        return endpoint.port();
    }

    /** The CA certificate for clients, in PEM. */
    public String caPem() {
        return endpoint.caPem();
    }

    /** A kubeconfig for a user who may do everything. */
    public String kubeconfig() {
        return kubeconfig(Caller.ADMIN.name(), List.of(Caller.MASTERS));
    }

    /** A kubeconfig with a client certificate for a user of these groups. */
    public String kubeconfig(String user, List<String> groups) {
        return endpoint.kubeconfig(user, groups);
    }

    /** A kubeconfig with this bearer token. */
    public String kubeconfig(String token) {
        return endpoint.kubeconfig(token);
    }

    /** Writes the kubeconfig of {@link #kubeconfig()} to a file that only its owner can read. */
    public void writeKubeconfig(Path file) {
        HttpsEndpoint.write(file, kubeconfig());
    }

    /** Registers a bearer token for a user. */
    public void token(String token, Caller caller) {
        authentication.token(token, caller);
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
