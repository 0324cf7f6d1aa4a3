package io.operatorlib.internal.webhook;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Stores the certificates of a webhook in a Secret that all replicas share.
 *
 * <p><b>Flow.</b> Read the Secret → decide ({@link CertificateRotation}) → write it, unless another replica has changed
 * it since; then read it again.
 *
 * <p><b>Guarantees.</b> Replicas that start together use the same certificates. If the Secret is deleted, it is written
 * again with the same content, so that the trusted authorities do not change. A Secret whose certificates another tool
 * signs is never written.
 */
final class CertificateSecret {
    static final KindRef SECRETS = new KindRef("", "v1", "Secret", "secrets", true);

    private static final Logger LOG = Loggers.get(CertificateSecret.class);

    /** Other replicas write the Secret at most a few times during a rotation. */
    private static final int ATTEMPTS = 5;

    private final KubeClient client;
    private final ResourceKey secret;
    private final boolean elsewhere;
    private final CertificateRotation rotation;
    private Optional<WebhookCertificates> last = Optional.empty();

    /**
     * The certificates in a Secret.
     *
     * @param elsewhere whether another tool writes the Secret, for example cert-manager
     */
    CertificateSecret(KubeApi kube, ResourceKey secret, boolean elsewhere, CertificateRotation rotation) {
        this.client = new KubeClient(kube);
        this.secret = secret;
        this.elsewhere = elsewhere;
        this.rotation = rotation;
    }

    /**
     * The certificates to serve now; empty if another tool has not written them yet.
     *
     * @throws ApiException if the API server refuses, or other replicas keep changing the Secret
     */
    Optional<WebhookCertificates> current(Instant now) {
        for (int attempt = 1; ; attempt++) {
            try {
                last = attempt(now).or(() -> last);
                return last;
            } catch (ApiException e) {
                if ((!e.conflict() && e.code() != 409) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private Optional<WebhookCertificates> attempt(Instant now) {
        Optional<JsonObject> found = client.find(SECRETS, secret);
        Optional<WebhookCertificates> known = found.flatMap(WebhookCertificates::read);
        if (elsewhere) {
            return known;
        }
        Optional<WebhookCertificates> base = known.or(() -> last);
        Optional<WebhookCertificates> next = rotation.next(base, now);
        if (next.isEmpty() && known.isPresent()) {
            return known;
        }
        WebhookCertificates wanted = next.orElseGet(base::orElseThrow);
        JsonObject written = found.isPresent()
                ? client.replace(SECRETS, secret, addCertificates(found.get(), wanted), secret.name())
                : client.create(SECRETS, secret.namespace(), fresh(wanted), secret.name());
        LOG.info("certificates written secret={} certificates={}", secret, wanted);
        return WebhookCertificates.read(written);
    }

    private static JsonObject addCertificates(JsonObject secret, WebhookCertificates certificates) {
        JsonObject copy = secret.deepCopy();
        JsonObject data = Json.object(copy, "data");
        certificates.data().entrySet().forEach(entry -> data.add(entry.getKey(), entry.getValue()));
        copy.add("data", data);
        return copy;
    }

    private JsonObject fresh(WebhookCertificates certificates) {
        var metadata = new JsonObject();
        metadata.addProperty("name", secret.name());
        metadata.addProperty("namespace", secret.namespace());
        var object = new JsonObject();
        object.add("metadata", metadata);
        object.addProperty("type", "kubernetes.io/tls");
        object.add("data", certificates.data());
        return object;
    }
}
