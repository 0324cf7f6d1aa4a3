package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.Credential;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The certificate for the operator's webhooks, in PEM. All runs share it, so it is no difference between them. */
public record ServingCertificate(String authority, String certificate, String key) {
    /** Operators replace a certificate that expires within months. */
    private static final Duration VALIDITY = Duration.ofDays(3650);

    static ServingCertificate create(Stream<String> hosts) {
        Instant now = Instant.now();
        List<String> names = Stream.concat(Stream.of("localhost", "127.0.0.1"), hosts)
                .flatMap(name -> Certificates.parseName(name).stream())
                .distinct()
                .toList();
        Credential authority = Certificates.authority("crash-test", now, VALIDITY);
        Credential serving = Certificates.peer(authority, "operator", names, now, VALIDITY);
        return new ServingCertificate(authority.certificatePem(), serving.certificatePem(), serving.keyPem());
    }

    /** The files as cert-manager names them. */
    public Map<String, String> files() {
        return Map.of("ca.crt", authority, "tls.crt", certificate, "tls.key", key);
    }

    /** A Secret with those files, and with the names that Helm charts get from kube-webhook-certgen. */
    JsonObject secret(ResourceKey name) {
        var data = new TreeMap<>(files());
        data.putAll(Map.of("ca", authority, "cert", certificate, "key", key));
        JsonObject secret = Manifest.object("v1", "Secret", name);
        secret.addProperty("type", "kubernetes.io/tls");
        data.replaceAll((_, text) -> base64(text));
        secret.add("data", new Gson().toJsonTree(data));
        return secret;
    }

    void injectInto(Webhook webhook) {
        webhook.clientConfig().addProperty("caBundle", base64(authority));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "ServingCertificate";
    }
}
