package io.operatorlib.internal.webhook;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.internal.tls.Pem;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The certificates of a webhook, as stored in a Secret.
 *
 * @param trusted the authorities that the API server trusts: the current one first, then earlier ones
 * @param authority the current authority with its key; empty if another tool signs the certificates
 * @param key the private key of the server
 * @param chain the certificate of the server, followed by intermediate certificates
 */
record WebhookCertificates(
        List<X509Certificate> trusted, Optional<Credential> authority, PrivateKey key, List<X509Certificate> chain) {
    private static final String AUTHORITIES = "ca.crt";
    private static final String AUTHORITY_KEY = "ca.key";
    private static final String CHAIN = "tls.crt";
    private static final String KEY = "tls.key";

    /** Reads a Secret; empty if it contains no valid certificates for a webhook. */
    static Optional<WebhookCertificates> read(JsonObject secret) {
        List<X509Certificate> trusted = Pem.certificates(text(secret, AUTHORITIES));
        List<X509Certificate> chain = Pem.certificates(text(secret, CHAIN));
        Optional<PrivateKey> key = Pem.key(text(secret, KEY));
        if (trusted.isEmpty() || chain.isEmpty() || key.isEmpty()) {
            return Optional.empty();
        }
        Optional<Credential> authority =
                Pem.key(text(secret, AUTHORITY_KEY)).map(own -> new Credential(own, trusted.get(0)));
        return Optional.of(new WebhookCertificates(trusted, authority, key.get(), chain));
    }

    private static String text(JsonObject secret, String name) {
        try {
            byte[] bytes = Base64.getDecoder().decode(Json.text(secret, "data", name));
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    /** The data of the Secret. */
    JsonObject data() {
        var data = new JsonObject();
        put(data, AUTHORITIES, bundle());
        authority.ifPresent(own -> put(data, AUTHORITY_KEY, own.keyPem()));
        put(data, CHAIN, Pem.of(chain));
        put(data, KEY, new Credential(key, chain.get(0)).keyPem());
        return data;
    }

    private static void put(JsonObject data, String name, String text) {
        data.addProperty(name, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The CA bundle for the API server, in PEM. */
    String bundle() {
        return Pem.of(trusted);
    }

    boolean sameServer(WebhookCertificates other) {
        return chain.equals(other.chain);
    }

    /** Never contains private keys. */
    @Override
    public String toString() {
        return "WebhookCertificates[trusted=" + trusted.size() + ", until="
                + chain.get(0).getNotAfter().toInstant() + "]";
    }
}
