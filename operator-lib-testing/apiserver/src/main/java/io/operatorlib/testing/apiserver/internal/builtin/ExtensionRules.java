package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.schema.Checks;
import io.operatorlib.testing.apiserver.internal.schema.Names;
import io.operatorlib.testing.apiserver.internal.schema.Path;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Validates webhook configurations, autoscalers, certificate requests and classes. */
final class ExtensionRules {
    private static final Path SPEC = Path.of("spec");
    private static final List<String> REVIEWS = List.of("v1", "v1beta1");
    private static final List<String> HARMLESS = List.of("None", "NoneOnDryRun");
    private static final List<String> METRICS = List.of("ContainerResource", "External", "Object", "Pods", "Resource");

    /** A shorter certificate would have to be renewed all the time. */
    private static final long SHORTEST_SECONDS = 600;

    private static final long LONGEST_TIMEOUT_SECONDS = 30;

    private ExtensionRules() {}

    static void webhooks(Checks checks, JsonObject configuration) {
        List<JsonObject> webhooks = Json.objects(configuration, "webhooks");
        var names = checks.seen();
        for (int i = 0; i < webhooks.size(); i++) {
            Path at = Path.of("webhooks").index(i);
            webhook(checks, webhooks.get(i), at);
            reviewVersions(checks, webhooks.get(i), at.child("admissionReviewVersions"));
            checks.unique(names, Json.text(webhooks.get(i), "name"), at.child("name"));
        }
    }

    private static void webhook(Checks checks, JsonObject webhook, Path at) {
        fullyQualified(checks, Json.text(webhook, "name"), at.child("name"));
        List<JsonObject> rules = Json.objects(webhook, "rules");
        for (int i = 0; i < rules.size(); i++) {
            rule(checks, rules.get(i), at.child("rules").index(i));
        }
        checks.supported(webhook, "failurePolicy", at, List.of("Fail", "Ignore"));
        checks.supported(webhook, "matchPolicy", at, List.of("Equivalent", "Exact"));
        if (checks.present(webhook, "sideEffects", at, "must specify one of " + String.join(", ", HARMLESS))) {
            checks.supported(webhook, "sideEffects", at, HARMLESS);
        }
        long timeout = Json.number(1, webhook, "timeoutSeconds");
        if (timeout < 1 || timeout > LONGEST_TIMEOUT_SECONDS) {
            checks.invalid(
                    at.child("timeoutSeconds"),
                    webhook.get("timeoutSeconds"),
                    "the timeout value must be between 1 and 30 seconds");
        }
        checks.selector(Json.object(webhook, "namespaceSelector"), at.child("namespaceSelector"));
        checks.selector(Json.object(webhook, "objectSelector"), at.child("objectSelector"));
        checks.supported(webhook, "reinvocationPolicy", at, List.of("IfNeeded", "Never"));
        client(checks, Json.object(webhook, "clientConfig"), at.child("clientConfig"));
    }

    private static void fullyQualified(Checks checks, String name, Path at) {
        List<String> errors = name.isEmpty() ? List.of() : Names.subdomain(name);
        if (name.isEmpty()) {
            checks.required(at, "");
        } else if (!errors.isEmpty()) {
            checks.invalid(at, name, String.join(",", errors));
        } else if (name.split("\\.", -1).length < 3) {
            checks.invalid(at, name, "should be a domain with at least three segments separated by dots");
        }
    }

    private static void rule(Checks checks, JsonObject rule, Path at) {
        List<String> operations = JsonValues.strings(rule, "operations");
        if (operations.isEmpty()) {
            checks.required(at.child("operations"), "");
        }
        for (int i = 0; i < operations.size(); i++) {
            checks.supported(
                    operations.get(i),
                    at.child("operations").index(i),
                    List.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE"));
        }
        for (String field : List.of("apiGroups", "apiVersions", "resources")) {
            if (JsonValues.array(rule, field).isEmpty()) {
                checks.required(at.child(field), "");
            }
        }
        checks.supported(rule, "scope", at, List.of("*", "Cluster", "Namespaced"));
    }

    private static void client(Checks checks, JsonObject client, Path at) {
        String url = Json.text(client, "url");
        if (client.has("url") == client.has("service")) {
            checks.required(at, "exactly one of url or service is required");
        } else if (client.has("url") && !url.startsWith("https://")) {
            checks.invalid(
                    at.child("url"),
                    url.contains(":") ? url.substring(0, url.indexOf(':')) : "",
                    "'https' is the only allowed URL scheme; desired format: https://host[/path]");
        } else if (client.has("service")) {
            JsonObject service = Json.object(client, "service");
            checks.present(service, "name", at.child("service"));
            checks.present(service, "namespace", at.child("service"));
        }
    }

    private static void reviewVersions(Checks checks, JsonObject webhook, Path at) {
        List<String> versions = JsonValues.strings(webhook, "admissionReviewVersions");
        if (versions.isEmpty()) {
            checks.required(at, "must specify one of " + String.join(", ", REVIEWS));
        } else if (versions.stream().noneMatch(REVIEWS::contains)) {
            checks.invalid(
                    at,
                    JsonValues.array(webhook, "admissionReviewVersions"),
                    "must include at least one of v1, v1beta1");
        }
    }

    static void autoscaler(Checks checks, JsonObject spec) {
        long least = Json.number(1, spec, "minReplicas");
        long most = Json.number(0, spec, "maxReplicas");
        JsonElement shown = new JsonPrimitive(most);
        if (least < 1) {
            checks.invalid(SPEC.child("minReplicas"), spec.get("minReplicas"), "must be greater than or equal to 1");
        }
        if (most == 0) {
            checks.required(SPEC.child("maxReplicas"), "");
        } else if (most < 0) {
            checks.invalid(SPEC.child("maxReplicas"), shown, "must be greater than 0");
        }
        if (most < least) {
            checks.invalid(SPEC.child("maxReplicas"), shown, "must be greater than or equal to `minReplicas`");
        }
        JsonObject target = Json.object(spec, "scaleTargetRef");
        for (String field : List.of("kind", "name")) {
            if (checks.present(target, field, SPEC.child("scaleTargetRef"))) {
                String value = Json.text(target, field);
                checks.invalid(SPEC.child("scaleTargetRef", field), value, Names.pathSegment(value));
            }
        }
        String version = Json.text(target, "apiVersion");
        if (version.split("/", -1).length > 2) {
            checks.invalid(
                    SPEC.child("scaleTargetRef", "apiVersion"), version, "unexpected GroupVersion string: " + version);
        } else if (!version.contains("/") && !Json.text(target, "kind").equals("ReplicationController")) {
            checks.invalid(SPEC.child("scaleTargetRef", "apiVersion"), version, "apiVersion must specify API group");
        }
        List<JsonObject> metrics = Json.objects(spec, "metrics");
        for (int i = 0; i < metrics.size(); i++) {
            metric(checks, metrics.get(i), SPEC.child("metrics").index(i));
        }
    }

    private static void metric(Checks checks, JsonObject metric, Path at) {
        String type = Json.text(metric, "type");
        if (type.isEmpty()) {
            checks.required(at.child("type"), "must specify a metric source type");
        }
        checks.supported(type, at.child("type"), METRICS);
        String source =
                type.isEmpty() ? "" : type.substring(0, 1).toLowerCase(java.util.Locale.ROOT) + type.substring(1);
        if (METRICS.contains(type) && !metric.has(source)) {
            checks.required(at.child(source), "must populate information for the given metric source");
        }
        var others = new ArrayList<>(metric.keySet());
        others.removeAll(List.of("type", source));
        if (metric.has(source)) {
            others.forEach(other -> checks.forbidden(at.child(other), "must populate the given metric source only"));
        }
    }

    static void signingRequest(Checks checks, JsonObject spec) {
        String pem;
        try {
            pem = new String(Base64.getDecoder().decode(Json.text(spec, "request")), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException _) {
            pem = "";
        }
        if (!pem.contains("-----BEGIN CERTIFICATE REQUEST-----")) {
            checks.invalid(SPEC.child("request"), spec.get("request"), "PEM block type must be CERTIFICATE REQUEST");
        }
        if (JsonValues.array(spec, "usages").isEmpty()) {
            checks.required(SPEC.child("usages"), "");
        }
        String signer = Json.text(spec, "signerName");
        if (signer.isEmpty()) {
            checks.required(SPEC.child("signerName"), "");
        } else if (signer.split("/", -1).length != 2 || !signer.split("/", -1)[0].contains(".")) {
            checks.invalid(
                    SPEC.child("signerName"),
                    signer,
                    "must be a fully qualified domain and path of the form 'example.com/signer-name'");
        }
        Long seconds = JsonValues.integer(spec, "expirationSeconds");
        if (seconds != null && seconds < SHORTEST_SECONDS) {
            checks.invalid(
                    SPEC.child("expirationSeconds"),
                    spec.get("expirationSeconds"),
                    "may not specify a duration less than 600 seconds (10 minutes)");
        }
    }

    static void ingressClass(Checks checks, JsonObject spec) {
        String controller = Json.text(spec, "controller");
        int slash = controller.indexOf('/');
        if (controller.isEmpty()) {
            checks.required(SPEC.child("controller"), "");
        } else if (slash < 1 || slash == controller.length() - 1) {
            checks.invalid(
                    SPEC.child("controller"), controller, "must be a domain-prefixed path (such as \"acme.io/foo\")");
        } else {
            String host = controller.substring(0, slash);
            checks.invalid(SPEC.child("controller"), host, Names.subdomain(host));
        }
    }

    static void runtimeClass(Checks checks, JsonObject runtime) {
        String handler = Json.text(runtime, "handler");
        if (checks.present(runtime, "handler", Path.ROOT)) {
            checks.invalid(Path.of("handler"), handler, Names.label(handler));
        }
    }
}
