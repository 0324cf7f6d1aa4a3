package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.schema.Checks;
import io.operatorlib.testing.apiserver.internal.schema.Formats;
import io.operatorlib.testing.apiserver.internal.schema.Names;
import io.operatorlib.testing.apiserver.internal.schema.Path;
import java.util.List;
import java.util.function.BiConsumer;

/** Validates the spec of an Ingress. */
public final class IngressRules {
    private static final Path SPEC = Path.of("spec");

    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

    private IngressRules() {}

    /** @param comparesClasses whether the annotation must agree with the spec, as Kubernetes demands only of a new Ingress */
    public static List<Cause> check(JsonObject ingress, boolean comparesClasses) {
        var checks = new Checks();
        JsonObject spec = Json.object(ingress, "spec");
        if (spec.has("defaultBackend")) {
            checkBackend(checks, Json.object(spec, "defaultBackend"), SPEC.child("defaultBackend"));
        } else if (Json.objects(spec, "rules").isEmpty()) {
            checks.invalid(SPEC, spec, "needs rules or a defaultBackend");
        }
        forEach(spec, "rules", SPEC, (rule, at) -> checkRule(checks, rule, at));
        forEach(spec, "tls", SPEC, (tls, at) -> checkTls(checks, tls, at));
        if (spec.has("ingressClassName")) {
            String name = Json.text(spec, "ingressClassName");
            checks.invalid(SPEC.child("ingressClassName"), name, Names.subdomain(name));
            JsonObject annotations = Json.object(ingress, "metadata", "annotations");
            String annotated = Json.text(annotations, CLASS_ANNOTATION);
            if (comparesClasses && annotations.has(CLASS_ANNOTATION) && !annotated.equals(name)) {
                checks.invalid(
                        Path.of("annotations").child(CLASS_ANNOTATION),
                        annotated,
                        "differs from spec.ingressClassName");
            }
        }
        return checks.causes();
    }

    private static void forEach(JsonObject parent, String list, Path at, BiConsumer<JsonObject, Path> check) {
        List<JsonObject> items = Json.objects(parent, list);
        for (int i = 0; i < items.size(); i++) {
            check.accept(items.get(i), at.child(list).index(i));
        }
    }

    private static void checkRule(Checks checks, JsonObject rule, Path at) {
        String host = Json.text(rule, "host");
        if (Formats.isIpv4(host)) {
            checks.invalid(at.child("host"), host, "an IP address is no host name");
        } else if (!host.isEmpty()) {
            checkHost(checks, host, at.child("host"));
        }
        JsonObject http = Json.object(rule, "http");
        if (rule.has("http") && Json.objects(http, "paths").isEmpty()) {
            checks.required(at.child("http", "paths"), "");
        }
        forEach(http, "paths", at.child("http"), (path, inner) -> checkPath(checks, path, inner));
    }

    private static void checkHost(Checks checks, String host, Path at) {
        checks.invalid(at, host, Names.subdomain(host.replaceFirst("^[*][.]", "")));
    }

    private static void checkTls(Checks checks, JsonObject tls, Path at) {
        List<String> hosts = JsonValues.strings(tls, "hosts");
        for (int i = 0; i < hosts.size(); i++) {
            checkHost(checks, hosts.get(i), at.child("hosts").index(i));
        }
        String secret = Json.text(tls, "secretName");
        if (!secret.isEmpty()) {
            checks.invalid(at.child("secretName"), secret, Names.subdomain(secret));
        }
    }

    private static void checkPath(Checks checks, JsonObject entry, Path at) {
        if (!checks.present(entry, "pathType", at)) {
            return;
        }
        checks.supported(entry, "pathType", at, List.of("Exact", "ImplementationSpecific", "Prefix"));
        String path = Json.text(entry, "path");
        boolean literal = Json.text(entry, "pathType").matches("Exact|Prefix");
        if (!path.startsWith("/") && (literal || !path.isEmpty())) {
            checks.invalid(at.child("path"), path, "must begin with '/'");
        }
        if (literal && path.matches(".*(//|%2[fF]|/[.]{1,2}(/|$)).*")) {
            checks.invalid(at.child("path"), path, "must have no '//', no '%2F', and no segment '.' or '..'");
        }
        checkBackend(checks, Json.object(entry, "backend"), at.child("backend"));
    }

    private static void checkBackend(Checks checks, JsonObject backend, Path at) {
        if (backend.has("service") == backend.has("resource")) {
            checks.invalid(at, "", "needs either a service or a resource");
        } else if (backend.has("service")) {
            checkService(checks, Json.object(backend, "service"), at);
        } else {
            List.of("kind", "name")
                    .forEach(field -> checks.present(Json.object(backend, "resource"), field, at.child("resource")));
        }
    }

    private static void checkService(Checks checks, JsonObject service, Path backend) {
        Path at = backend.child("service");
        if (checks.present(service, "name", at)) {
            String name = Json.text(service, "name");
            checks.invalid(at.child("name"), name, Names.Form.LABEL_1035.errors(name));
        }
        JsonObject port = Json.object(service, "port");
        boolean named = !Json.text(port, "name").isEmpty();
        boolean numbered = Json.number(0, port, "number") != 0;
        if (named && numbered) {
            checks.invalid(backend, "", "the port has both a name and a number");
        } else if (named || numbered) {
            String field = named ? "name" : "number";
            checks.portOrName(port.get(field), at.child("port", field));
        } else {
            checks.required(backend, "the port needs a name or a number");
        }
    }
}
