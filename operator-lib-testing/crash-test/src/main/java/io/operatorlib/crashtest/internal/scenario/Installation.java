package io.operatorlib.crashtest.internal.scenario;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What each run installs, worked out once from the install manifest and the setup. The objects are not changed again.
 *
 * @param shipped what is kept of the install manifest, and the Secrets of certificates
 * @param setup the user's further objects, with CA bundles
 * @param operator null without an install manifest
 * @param namespace the operator's, and that of shipped objects that name none
 * @param webhooks those that lead to the operator
 * @param webhookPort the port on which the operator serves them; 0 to ask their Services
 * @param certificate null if none is needed, or the operator or its manifest has one
 */
public record Installation(
        List<Manifest> shipped,
        List<Manifest> setup,
        @Nullable OperatorContainer operator,
        String namespace,
        List<Webhook> webhooks,
        int webhookPort,
        @Nullable ServingCertificate certificate,
        List<String> notes) {

    /** The account and its binding for an operator without an install manifest, and for steps and checks in Java. */
    public static final ResourceKey ADMINISTRATOR = new ResourceKey("kube-system", "crash-test-operator");

    /** The default of controller-runtime. */
    private static final int WEBHOOK_PORT = 9443;

    /** Whether webhooks lead to the operator. One with an install manifest may also register them by itself. */
    public boolean leadsWebhooks() {
        return operator != null || !webhooks.isEmpty();
    }

    /** Without an install manifest, this is an administrator's account. */
    public ResourceKey account() {
        return operator == null ? ADMINISTRATOR : new ResourceKey(namespace, operator.account());
    }

    /**
     * The operator's port behind a port of a Service; empty if another program is behind it.
     *
     * @param service empty if it does not exist
     */
    public OptionalInt operatorPort(JsonObject service, int servicePort) {
        JsonElement target = Json.objects(service, "spec", "ports").stream()
                .filter(port -> Json.number(0, port, "port") == servicePort)
                .map(port -> Json.at(port, "targetPort") instanceof JsonPrimitive named
                        ? named
                        : new JsonPrimitive(servicePort))
                .findFirst()
                .orElse(new JsonPrimitive(WEBHOOK_PORT));
        if (operator != null && !selects(service, operator.template())) {
            return OptionalInt.empty();
        }
        if (webhookPort != 0) {
            return OptionalInt.of(webhookPort);
        }
        if (operator != null) {
            OptionalInt own = declared(operator.container(), target);
            if (own.isPresent()
                    || operator.neighbours()
                            .anyMatch(other -> declared(other, target).isPresent())) {
                return own;
            }
        }
        return OptionalInt.of(target.getAsJsonPrimitive().isNumber() ? target.getAsInt() : WEBHOOK_PORT);
    }

    /** Whether the manifests say that the operator listens on a port. */
    public boolean listensOn(int port) {
        return (operator != null
                        && declared(operator.container(), new JsonPrimitive(port))
                                .isPresent())
                || webhooks.stream().anyMatch(webhook -> operatorPort(webhook).equals(OptionalInt.of(port)));
    }

    OptionalInt operatorPort(Webhook webhook) {
        return webhook.hasService()
                ? operatorPort(find("Service", webhook.service()), webhook.servicePort())
                : OptionalInt.empty();
    }

    /** An object of the setup or of the install manifest; empty if there is none. */
    public JsonObject find(String kind, ResourceKey key) {
        return Stream.concat(
                        setup.stream().filter(each -> each.key("default").equals(key)),
                        shipped.stream().filter(each -> each.key(namespace).equals(key)))
                .filter(each -> each.kind().equals(kind))
                .map(Manifest::object)
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    private static boolean selects(JsonObject service, JsonObject template) {
        return Json.object(service, "spec", "selector").entrySet().stream()
                .allMatch(label -> label.getValue().equals(Json.at(template, "metadata", "labels", label.getKey())));
    }

    private static OptionalInt declared(JsonObject container, JsonElement target) {
        return Json.objects(container, "ports").stream()
                .filter(port -> target.equals(port.get("name")) || target.equals(port.get("containerPort")))
                .mapToInt(port -> (int) Json.number(0, port, "containerPort"))
                .findFirst();
    }
}
