package io.operatorlib.testing.apiproxy;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiproxy.internal.ProxyKubeconfigs;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.PodConnections;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import io.operatorlib.testing.apiserver.internal.http.CertificateAuthority;
import io.operatorlib.testing.apiserver.internal.http.HttpExchange;
import io.operatorlib.testing.apiserver.internal.http.HttpsEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A proxy between programs and a Kubernetes API server that injects faults into requests, replies and watches. It knows the
 * verb, the resource and the object of each request, and each event of each watch.
 *
 * <p>The program is given the proxy's {@link #kubeconfig}, and needs to know nothing else. Faults are those of the
 * simulation, {@link ApiFault}: {@link #begin} injects one into all requests, {@link #on} into those that match.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  request ─▶ delayed, refused, held ─▶ API server ─▶ hook after a write ─▶ reply lost, late ─▶ reply
 *  watch   ─▶ the same ─▶ API server ─▶ each event: held back, late; the stream cut, or ended by an ERROR
 * </pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>Requests and replies that match no rule pass unchanged: headers, bodies, streams. A list is passed on as it
 *       comes, an event of a watch at once.
 *   <li>A hook runs after the API server has accepted the write, and before any of the reply leaves.
 *   <li>A request that is refused, or whose sender is killed before it, never reaches the API server.
 *   <li>Clients with a certificate of this proxy act with the credentials that it was given, and those with a bearer token
 *       with that token. All others are refused.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>A fault applies to what arrives after it has begun: an event on its way may still pass. Watches are passed on in
 * JSON, over HTTP or a WebSocket. Other upgrades ({@code exec}, {@code attach}, {@code portforward}) are passed on as bytes.
 * {@link ApiFault.OldView} affects lists with {@code resourceVersion=0} and the watches that continue them; the API server
 * must not have compacted the revision. Rules see a protobuf body as ISO 8859-1 text, one character for each byte.
 */
public final class ApiProxy implements AutoCloseable {
    private final Rules rules = new Rules();
    private final Scheduler scheduler = new RealScheduler();
    private final Upstream server;
    private final CertificateAuthority authority;
    private final HttpsEndpoint endpoint;
    private volatile @Nullable ExecAnswers execs;
    private volatile boolean closed;

    private ApiProxy(Upstream server, ApiServerHttps.Listen listen) {
        this.server = server;
        this.authority = CertificateAuthority.create("operator-lib-proxy", scheduler.now());
        this.endpoint = HttpsEndpoint.start(authority, listen, this::handle);
    }

    /**
     * Starts a proxy in front of an API server, at a free port of the loopback interface.
     *
     * @param kubeconfig the address of the API server, and the credentials for clients without a token of their own
     * @throws IllegalStateException if the file does not exist or cannot be used
     */
    public static ApiProxy before(Path kubeconfig) {
        return before(kubeconfig, ApiServerHttps.Listen.loopback());
    }

    /**
     * Starts a proxy in front of an API server, at an address that clients outside this machine can reach.
     *
     * @param kubeconfig see {@link #before(Path)}
     * @throws IllegalStateException if the file does not exist or cannot be used
     */
    public static ApiProxy before(Path kubeconfig, ApiServerHttps.Listen listen) {
        return new ApiProxy(Upstream.of(kubeconfig), listen);
    }

    private void handle(HttpExchange exchange) {
        if (closed) {
            return; // connections are closed one by one, so a client that has lost one may still use another
        }
        boolean own = exchange.clientCertificate()
                .filter(shown -> authority.vouchesForClient(shown, scheduler.now()))
                .isPresent();
        new Passage(rules, server, scheduler, exchange, execs).pass(own);
    }

    // ---- for the program ----

    /** A kubeconfig for a program that is to act with the credentials that the proxy was given. */
    public String kubeconfig() {
        return endpoint.kubeconfig(ProxyKubeconfigs.USER, List.of());
    }

    /** A kubeconfig for a program that has its own token for the API server. */
    public String kubeconfig(String token) {
        return endpoint.kubeconfig(token);
    }

    /**
     * A kubeconfig for a program in a pod, which authenticates with its service account's token. Mount it, and set the
     * variable {@code KUBECONFIG} to its path.
     */
    public String kubeconfigOfPod() {
        return endpoint.kubeconfigOfPod();
    }

    /** Writes the kubeconfig of {@link #kubeconfig()} to a file that only its owner can read. */
    public void writeKubeconfig(Path file) {
        HttpsEndpoint.write(file, kubeconfig());
    }

    /**
     * Answers {@code exec} here, for an API server that cannot reach a kubelet. The API server still checks each request's
     * permission. A request that asks for no upgrade gets {@code 101 Switching Protocols}, and runs no command.
     *
     * @param admin reads the pods
     */
    public void serveExec(KubeApi admin, PodConnections pods) {
        execs = new ExecAnswers(admin, pods);
    }

    // ---- for the test ----

    /** Injects a fault into all requests and open watches, until it is ended. */
    public void begin(ApiFault fault) {
        on(_ -> true).inject(fault);
    }

    /** Ends a fault that {@link #begin} has injected. */
    public void end(ApiFault fault) {
        rules.end(fault);
    }

    /** Removes all rules and faults. */
    public void heal() {
        rules.heal();
    }

    /** Selects the requests for a fault or a hook. A non-resource request has an empty resource. */
    public Requests on(Predicate<Call> which) {
        return new Requests(rules, which);
    }

    /**
     * Selects the requests with a verb and a resource, for a fault or a hook.
     *
     * @param verb as RBAC names it: {@code get}, {@code list}, {@code watch}, {@code create}, {@code update},
     *     {@code patch}, {@code delete}, {@code deletecollection}
     * @param resource the plural, for example {@code configmaps}
     */
    public Requests on(String verb, String resource) {
        return on(call -> call.verb().equals(verb) && call.resource().equals(resource));
    }

    /** Selects the mutating requests, for a fault or a hook. */
    public Requests onWrites() {
        return on(Call::mutating);
    }

    /**
     * Whether a client is waiting for the end of a TLS handshake, or for the API server to open its watch.
     *
     * @hidden
     */
    public boolean isConnecting() {
        return endpoint.isInHandshake() || server.isOpeningWatch();
    }

    /** Closes every connection. No later request is forwarded. */
    @Override
    public void close() {
        closed = true;
        endpoint.close();
        server.close();
    }
}
