package io.operatorlib.crd;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * The reference to a conversion webhook in a CRD: its address, and the certificate authorities that the API server trusts
 * there. The webhook of the operator itself is a {@link io.operatorlib.conversion.ConversionServer}.
 *
 * @param at a Service or a URL
 * @param authorities certificates in PEM; empty if another program writes them into the CRD, or if the URL has a publicly
 *     trusted certificate
 */
public record ConversionWebhook(Address at, String authorities) {
    /** The address of a webhook. */
    public sealed interface Address {}

    /** A Service in the cluster. */
    public record AtService(String namespace, String name, int port, String path) implements Address {}

    /** An HTTPS URL outside the cluster. */
    public record AtUrl(String url) implements Address {}

    /** A webhook behind a Service, without certificate authorities yet. */
    public static ConversionWebhook service(String namespace, String name, int port, String path) {
        return new ConversionWebhook(new AtService(namespace, name, port, path), "");
    }

    /** A webhook at a URL. */
    public static ConversionWebhook url(String url) {
        return new ConversionWebhook(new AtUrl(url), "");
    }

    /** Sets the certificate authorities that the API server trusts. */
    public ConversionWebhook trusting(String pem) {
        return new ConversionWebhook(at, pem);
    }

    /** The value of the CRD's {@code spec.conversion}. */
    JsonObject tree() {
        var client = new JsonObject();
        switch (at) {
            case AtService(var namespace, var name, var port, var path) -> {
                var tree = new JsonObject();
                tree.addProperty("namespace", namespace);
                tree.addProperty("name", name);
                tree.addProperty("path", path);
                tree.addProperty("port", port);
                client.add("service", tree);
            }
            case AtUrl(var url) -> client.addProperty("url", url);
        }
        if (!authorities.isEmpty()) {
            client.addProperty(
                    "caBundle", Base64.getEncoder().encodeToString(authorities.getBytes(StandardCharsets.UTF_8)));
        }
        var webhook = new JsonObject();
        webhook.add("clientConfig", client);
        webhook.add("conversionReviewVersions", Json.array(List.of("v1")));
        var tree = new JsonObject();
        tree.addProperty("strategy", "Webhook");
        tree.add("webhook", webhook);
        return tree;
    }
}
