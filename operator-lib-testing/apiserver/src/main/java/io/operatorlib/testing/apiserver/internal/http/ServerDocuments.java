package io.operatorlib.testing.apiserver.internal.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.kinds.Discovery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Read-only documents about the server: health, version, discovery, OpenAPI. */
final class ServerDocuments {
    private static final String AGGREGATED = "apidiscovery.k8s.io";

    private final ApiServer server;
    private final OpenApi openApi;

    ServerDocuments(ApiServer server, OpenApi openApi) {
        this.server = server;
        this.openApi = openApi;
    }

    /** Whether the path belongs to a document, existing or not. */
    boolean has(String path) {
        String[] parts = parts(path);
        return switch (parts[0]) {
            case "api" -> parts.length <= 2;
            case "apis" -> parts.length <= 3;
            default -> true;
        };
    }

    private static String[] parts(String path) {
        return path.replaceFirst("^/+", "").split("/");
    }

    /** Serves a document, or returns an error. */
    Optional<JsonObject> answer(Caller caller, HttpExchange exchange) throws IOException {
        HttpRequest request = exchange.request();
        var refusal = server.refusal(caller, request.method().toLowerCase(Locale.ROOT), request.path());
        if (refusal.isPresent()) {
            return Optional.of(JsonParser.parseString(refusal.get().text()).getAsJsonObject());
        }
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Optional.of(ErrorStatus.methodNotAllowed());
        }
        AcceptHeader accepted = AcceptHeader.of(request.headers().getOrDefault("accept", List.of()));
        String[] parts = parts(request.path());
        Optional<JsonObject> document = switch (parts[0]) {
            case "" -> Optional.of(paths());
            case "version" -> Optional.of(Discovery.version());
            case "api", "apis" -> {
                if (parts.length == 1 && accepted.prefers("APIGroupDiscoveryList", AGGREGATED, "v2")) {
                    reply(
                            exchange,
                            ErrorStatus.JSON + ";g=" + AGGREGATED + ";v=v2;as=APIGroupDiscoveryList",
                            server.aggregatedDiscovery(parts[0].equals("api")).toString());
                    yield Optional.empty();
                }
                yield Optional.of(server.discovery(request.path()).orElseGet(ErrorStatus::notFound));
            }
            case "healthz", "livez", "readyz" -> {
                reply(exchange, "text/plain; charset=utf-8", health(request));
                yield Optional.empty();
            }
            case "openapi" -> {
                if (request.path().equals("/openapi/v2")
                        && accepted.takes(OpenApi.V2_PROTOBUF)
                        && !accepted.takes(ErrorStatus.JSON)) {
                    exchange.reply(200, OpenApi.V2_REPLY, OpenApi.v2());
                    yield Optional.empty();
                }
                OpenApi.Answer answer = openApi.answer(request.path(), accepted, server.served());
                if (answer.refusal().isEmpty()) {
                    reply(exchange, ErrorStatus.JSON, answer.document());
                }
                yield answer.refusal();
            }
            default -> Optional.of(ErrorStatus.notFound());
        };
        if (document.isPresent() && document.get().has("code") && document.get().has("reason")) {
            return document;
        }
        if (document.isPresent()) {
            reply(exchange, ErrorStatus.JSON, document.get().toString());
        }
        return Optional.empty();
    }

    private static String health(HttpRequest request) {
        return request.query().containsKey("verbose")
                ? "[+]ping ok\n" + request.path().substring(1) + " check passed\n"
                : "ok";
    }

    private JsonObject paths() {
        JsonArray paths = new JsonArray();
        List.of("/api", "/api/v1", "/apis").forEach(paths::add);
        server.served().stream()
                .filter(kind -> !kind.group().isEmpty())
                .map(kind -> "/apis/" + kind.apiVersion())
                .distinct()
                .forEach(paths::add);
        List.of("/healthz", "/livez", "/openapi/v2", "/openapi/v3", "/readyz", "/version")
                .forEach(paths::add);
        JsonObject json = new JsonObject();
        json.add("paths", paths);
        return json;
    }

    private static void reply(HttpExchange exchange, String type, String text) throws IOException {
        exchange.reply(200, type, text.getBytes(StandardCharsets.UTF_8));
    }
}
