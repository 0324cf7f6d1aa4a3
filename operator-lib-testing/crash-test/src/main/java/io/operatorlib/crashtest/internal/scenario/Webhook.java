package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Stream;

/**
 * An admission or conversion webhook.
 *
 * @param owner its configuration or CRD
 * @param entry the part of the owner that has the {@code clientConfig}
 */
public record Webhook(JsonObject owner, JsonObject entry) {
    /** Kubernetes' default for the port of a webhook's Service. */
    private static final int HTTPS = 443;

    /** The webhooks of an object of any kind. */
    public static Stream<Webhook> in(JsonObject object) {
        return Stream.concat(
                        Json.objects(object, "webhooks").stream(),
                        Stream.of(Json.object(object, "spec", "conversion", "webhook")))
                .filter(entry -> entry.has("clientConfig"))
                .map(entry -> new Webhook(object, entry));
    }

    public JsonObject clientConfig() {
        return Json.object(entry, "clientConfig");
    }

    public boolean hasService() {
        return !Json.text(clientConfig(), "service", "name").isEmpty();
    }

    public ResourceKey service() {
        return new ResourceKey(
                Json.text(clientConfig(), "service", "namespace"), Json.text(clientConfig(), "service", "name"));
    }

    public int servicePort() {
        return (int) Json.number(HTTPS, clientConfig(), "service", "port");
    }

    /** The name that its certificate must have. */
    public String host() {
        return service().name() + "." + service().namespace() + ".svc";
    }

    /** The CA bundle in PEM; empty if there is only a placeholder. */
    public String authorities() {
        try {
            byte[] bundle = Base64.getMimeDecoder().decode(Json.text(clientConfig(), "caBundle"));
            String pem = new String(bundle, StandardCharsets.UTF_8);
            return pem.contains("BEGIN CERTIFICATE") ? pem : "";
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    public boolean converts() {
        return !owner.has("webhooks");
    }

    /** Whether a scenario may work without it. CRDs often name a conversion webhook that is never called. */
    public boolean optional() {
        return converts() || Json.text(entry, "failurePolicy").equals("Ignore");
    }

    /** A CRD with one version has nothing to convert. */
    public boolean canBeCalled() {
        return !converts()
                || Json.objects(owner, "spec", "versions").stream()
                                .filter(version -> Json.flag(version, "served") || Json.flag(version, "storage"))
                                .count()
                        > 1;
    }

    /** Removes it from its owner. */
    void remove() {
        if (converts()) {
            Json.object(owner, "spec").remove("conversion");
        } else {
            owner.getAsJsonArray("webhooks").remove(entry);
        }
    }

    @Override
    public String toString() {
        return converts() ? "conversion webhook of " + Json.key(owner).name() : "webhook " + Json.text(entry, "name");
    }
}
