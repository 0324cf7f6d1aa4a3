package io.operatorlib.conversion;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The conversion webhook that an operator serves in each of its replicas. Start with {@link #behindService} or
 * {@link #at}. An immutable value: each method returns a new one.
 *
 * <pre>{@code
 * operator.webhookServer(ConversionServer.behindService("site-operator").converting(CONVERSION))
 * }</pre>
 *
 * <p>The replicas share the certificates of their own certificate authority in a Secret. They write the authority into the
 * CRDs, and renew everything in time. The operator is ready when the API server has had an object converted.
 *
 * <p>The API server keeps an idle connection for 90 seconds, and a request fails if the webhook closes that connection at the same moment. So
 * the operator sets the system properties {@code sun.net.httpserver.idleInterval} and {@code sun.net.httpserver.maxIdleConnections}, unless
 * you have set them. They apply to all HTTP servers of the JDK in the process. If your program starts such a server before the operator, pass
 * both on the command line, because the JDK reads them only once.
 */
public final class ConversionServer {
    /** The path of the webhook. */
    public static final String PATH = "/convert";

    /** The usual port of webhooks. */
    public static final int PORT = 9443;

    /** Limits the use of a stolen key, and outlasts an operator that does not run for a year. */
    public static final Duration AUTHORITY_VALIDITY = Duration.ofDays(730);

    /** The usual validity of server certificates. */
    public static final Duration SERVING_VALIDITY = Duration.ofDays(90);

    private final ImmutableServerSettings settings;

    private ConversionServer(ImmutableServerSettings settings) {
        this.settings = settings;
    }

    /**
     * A webhook behind the Service with this name; its certificates are in the Secret with the same name. An operator is not ready before
     * its first conversion, so it lets the Service publish addresses that are not ready for as long as that is needed.
     *
     * <p>It sets {@code publishNotReadyAddresses} while no replica is ready, and removes the field when all are. A replica that has not become
     * ready after a minute sets it too, because it may need a conversion that the older replicas get wrong. The operator leaves the field if your
     * own manifest sets it, or if the Service lacks the annotation {@code operatorlib.io/unready-addresses: on-demand}. Requests then also go to
     * pods that are starting or stopping, and some of them fail.
     */
    public static ConversionServer behindService(String name) {
        return new ConversionServer(ImmutableServerSettings.of(name, "", PORT, name));
    }

    /**
     * A webhook at a URL that leads to this process, for an operator outside the cluster.
     *
     * @param url for example {@code https://192.0.2.7:9443}
     * @param secret the name of the Secret with its certificates
     */
    public static ConversionServer at(String url, String secret) {
        URI uri = URI.create(url);
        if (!"https".equals(uri.getScheme()) || uri.getHost() == null) {
            throw new IllegalArgumentException("the URL of a webhook must begin with https: " + url);
        }
        int port = uri.getPort() < 0 ? 443 : uri.getPort();
        return new ConversionServer(
                ImmutableServerSettings.of("", "https://" + uri.getHost() + ":" + port + PATH, port, secret));
    }

    /** Adds the conversion of a kind. */
    public ConversionServer converting(Conversion<?, ?> conversion) {
        var all = new ArrayList<>(conversions());
        all.add(conversion);
        return new ConversionServer(settings.withConversions(all));
    }

    /** Sets the namespace of the Service and the Secret. The default is that of the pod. */
    public ConversionServer namespace(String otherNamespace) {
        return new ConversionServer(settings.withNamespace(otherNamespace));
    }

    /** Sets the port to listen on; 0 stands for any free port. The default is {@link #PORT}. */
    public ConversionServer port(int other) {
        return new ConversionServer(settings.withPort(other));
    }

    /** Takes the certificates from a Secret that another program writes and renews, such as cert-manager. */
    public ConversionServer certificatesFrom(String otherSecret) {
        return new ConversionServer(settings.withSecret(otherSecret)
                .withCertificatesFromElsewhere(true)
                .withCertificateFolder(Optional.empty()));
    }

    /**
     * Leaves the certificates, the CRDs and the webhook configurations to another program, such as the Operator Lifecycle Manager. The
     * server writes none of them, and the operator needs {@link io.operatorlib.crd.CrdPolicy#CHECK}.
     *
     * @param folder where {@code tls.crt} and {@code tls.key} are mounted; changed files are loaded without a restart
     */
    public ConversionServer managedElsewhere(Path folder) {
        return new ConversionServer(
                settings.withCertificatesFromElsewhere(true).withCertificateFolder(folder.toAbsolutePath()));
    }

    /**
     * The folder of {@link #managedElsewhere}; empty if the certificates are in a Secret.
     *
     * @hidden
     */
    public Optional<Path> certificateFolder() {
        return settings.certificateFolder();
    }

    /** Sets how long new certificates are valid. Each is renewed when a third of its time is left. */
    public ConversionServer validity(Duration authority, Duration serving) {
        return new ConversionServer(settings.withAuthorityValidity(authority).withServingValidity(serving));
    }

    /** The conversions, one for each kind. */
    public List<Conversion<?, ?>> conversions() {
        return settings.conversions();
    }

    /**
     * The Service in front of the replicas; empty if there is a URL.
     *
     * @hidden
     */
    public String service() {
        return settings.service();
    }

    /**
     * Where the API server reaches an operator outside the cluster; empty if there is a Service.
     *
     * @hidden
     */
    public String url() {
        return settings.url();
    }

    /**
     * The namespace of the Service and the Secret; empty if none is set.
     *
     * @hidden
     */
    public String namespace() {
        return settings.namespace();
    }

    /**
     * The port that the webhook listens on, to which port 443 of the Service leads.
     *
     * @hidden
     */
    public int port() {
        return settings.port();
    }

    /**
     * The Secret with the certificates, unless there is a {@link #certificateFolder}.
     *
     * @hidden
     */
    public String secret() {
        return settings.secret();
    }

    /**
     * Whether another program writes the certificates.
     *
     * @hidden
     */
    public boolean certificatesFromElsewhere() {
        return settings.certificatesFromElsewhere();
    }

    /**
     * How long an authority is valid.
     *
     * @hidden
     */
    public Duration authorityValidity() {
        return settings.authorityValidity();
    }

    /**
     * How long a server certificate is valid.
     *
     * @hidden
     */
    public Duration servingValidity() {
        return settings.servingValidity();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConversionServer that && settings.equals(that.settings);
    }

    @Override
    public int hashCode() {
        return settings.hashCode();
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
