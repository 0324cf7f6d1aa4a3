package io.operatorlib.conversion;

import io.operatorlib.internal.kube.Names;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
 * @param service the Service in front of the replicas, in their namespace; empty if there is a URL. An operator is not
 *     ready before its first conversion, so the Service must publish addresses that are not ready. The
 *     operator sets that itself for as long as it is needed
 * @param url where the API server reaches the webhook of an operator outside the cluster; empty if there is a Service
 * @param namespace the namespace of the Service and the Secret; empty for that of the pod
 * @param port the port that the webhook listens on, to which port 443 of the Service leads
 * @param secret the Secret with the certificates; after {@link #managedElsewhere}, the URI of their folder
 * @param certificatesFromElsewhere whether another program writes the Secret
 * @param authorityValidity how long an authority is valid; it is renewed when a third of that is left
 * @param servingValidity how long a server certificate is valid; it is renewed when a third of that is left
 * @param conversions the conversions, one for each kind
 */
public record ConversionServer(
        String service,
        String url,
        String namespace,
        int port,
        String secret,
        boolean certificatesFromElsewhere,
        Duration authorityValidity,
        Duration servingValidity,
        List<Conversion<?, ?>> conversions) {
    /** The path of the webhook. */
    public static final String PATH = "/convert";

    /** The usual port of webhooks. */
    public static final int PORT = 9443;

    /** Limits the use of a stolen key, and outlasts an operator that does not run for a year. */
    public static final Duration AUTHORITY_VALIDITY = Duration.ofDays(730);

    /** The usual validity of server certificates. */
    public static final Duration SERVING_VALIDITY = Duration.ofDays(90);

    /** A folder takes the place of the Secret, because the components of a public record cannot become more. No name has a colon. */
    private static final String FOLDER = "file:";

    public ConversionServer {
        conversions = List.copyOf(conversions);
        if (service.isEmpty() == url.isEmpty()) {
            throw new IllegalArgumentException("a webhook needs either a Service or a URL");
        }
        Names.requireLabelOrEmpty("a Service", service);
        Names.requireLabelOrEmpty("a namespace", namespace);
        if (!certificatesFromElsewhere || !secret.startsWith(FOLDER)) {
            Names.requireObject("a Secret", secret);
        }
    }

    private ImmutableConversionServerDraft draft() {
        return ImmutableConversionServerDraft.of(
                service,
                url,
                namespace,
                port,
                secret,
                certificatesFromElsewhere,
                authorityValidity,
                servingValidity,
                conversions);
    }

    private static ConversionServer withDefaults(String service, String url, int port, String secret) {
        return new ConversionServer(
                service, url, "", port, secret, false, AUTHORITY_VALIDITY, SERVING_VALIDITY, List.of());
    }

    /** A webhook behind the Service with this name; its certificates are in the Secret with the same name. */
    public static ConversionServer behindService(String name) {
        return withDefaults(name, "", PORT, name);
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
        return withDefaults("", "https://" + uri.getHost() + ":" + port + PATH, port, secret);
    }

    /** Adds the conversion of a kind. */
    public ConversionServer converting(Conversion<?, ?> conversion) {
        var all = new ArrayList<>(conversions);
        all.add(conversion);
        return draft().withConversions(all).build();
    }

    /** Sets the namespace of the Service and the Secret. */
    public ConversionServer namespace(String otherNamespace) {
        return draft().withNamespace(otherNamespace).build();
    }

    /** Sets the port to listen on; 0 stands for any free port. The default is {@link #PORT}. */
    public ConversionServer port(int other) {
        return draft().withPort(other).build();
    }

    /** Takes the certificates from a Secret that another program writes and renews, such as cert-manager. */
    public ConversionServer certificatesFrom(String otherSecret) {
        return draft().withSecret(otherSecret)
                .withCertificatesFromElsewhere(true)
                .build();
    }

    /**
     * Leaves the certificates, the CRDs and the webhook configurations to another program, such as the Operator Lifecycle Manager. The
     * server writes none of them, and the operator needs {@link io.operatorlib.crd.CrdPolicy#CHECK}.
     *
     * @param folder where {@code tls.crt} and {@code tls.key} are mounted; changed files are loaded without a restart
     */
    public ConversionServer managedElsewhere(Path folder) {
        return certificatesFrom(folder.toUri().toString());
    }

    /**
     * The folder of {@link #managedElsewhere}; empty if the certificates are in a Secret.
     *
     * @hidden
     */
    public Optional<Path> certificateFolder() {
        return secret.startsWith(FOLDER) ? Optional.of(Path.of(URI.create(secret))) : Optional.empty();
    }

    /** Sets how long new certificates are valid. */
    public ConversionServer validity(Duration authority, Duration serving) {
        return draft().withAuthorityValidity(authority)
                .withServingValidity(serving)
                .build();
    }
}
