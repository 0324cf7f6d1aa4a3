package io.operatorlib.testing.apiserver.internal.http;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * Passes requests for resources to the API server, and converts its replies to the format that the client accepts.
 */
final class ResourceHandler {

    /** The interval at which a watch without events checks for a disconnected client. */
    private static final Duration LOOK_FOR_CLIENT = Duration.ofMillis(500);

    /** The maximum number of events in one write. */
    private static final int BURST = 100;

    /** A real server cuts a longer user agent to the limit for a field manager. */
    private static final int LONGEST_MANAGER = 128;

    private static final String APPLY = "application/apply-patch+yaml";

    private static final Set<String> YAML = Set.of("application/yaml", "application/x-yaml", "text/yaml", APPLY);
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

    private final Function<Caller, KubeApi> server;
    private final PodSessions connections;
    private final ReplyForms forms;
    private final ProtobufBody protobuf = new ProtobufBody();

    ResourceHandler(Function<Caller, KubeApi> server, PodSessions connections, ReplyForms forms) {
        this.server = server;
        this.connections = connections;
        this.forms = forms;
    }

    /** Serves the request, or returns an error. */
    Optional<JsonObject> answer(Caller caller, HttpExchange exchange) throws IOException {
        HttpRequest http = exchange.request();
        Optional<ApiRequest.Method> method = method(http.method());
        if (method.isEmpty()) {
            return Optional.of(ErrorStatus.methodNotAllowed());
        }
        String last = http.path().substring(http.path().lastIndexOf('/') + 1);
        if (PodSessions.has(http.path())) {
            return connections.answer(caller, method.get(), exchange);
        }
        ApiRequest request;
        try {
            request = request(http, method.get());
        } catch (ProtobufBody.UnreadableException e) {
            if (!forms.served(http.path())) {
                return Optional.of(ErrorStatus.notFound());
            }
            return Optional.of(ErrorStatus.unsupportedMediaType(String.valueOf(e.getMessage())));
        } catch (IllegalArgumentException e) {
            return Optional.of(ErrorStatus.badRequest(String.valueOf(e.getMessage())));
        }
        AcceptHeader accepted = AcceptHeader.of(http.headers().getOrDefault("accept", List.of()));
        Optional<AcceptHeader.Form> form = last.equals("log") ? Optional.of(AcceptHeader.Form.PLAIN) : accepted.form();
        if (form.isEmpty()) {
            return Optional.of(ErrorStatus.notAcceptable());
        }
        ReplyForms.Form way = forms.of(form.get(), request);
        boolean watch =
                method.get() == ApiRequest.Method.GET && truth(request.query().get("watch"));
        if (watch) {
            watch(caller, request, way, exchange);
        } else {
            send(caller, request, way, exchange);
        }
        return Optional.empty();
    }

    private static boolean truth(@org.jspecify.annotations.Nullable String text) {
        return text != null && Set.of("", "1", "t", "T", "true", "TRUE", "True").contains(text);
    }

    private static Optional<ApiRequest.Method> method(String name) {
        return List.of(ApiRequest.Method.values()).stream()
                .filter(method -> method.name().equals(name))
                .findFirst();
    }

    private ApiRequest request(HttpRequest http, ApiRequest.Method method) {
        String type = http.contentType();
        String body = http.text();
        if (type.equals(PROTOBUF)) {
            type = ErrorStatus.JSON;
            body = http.body().hasRemaining() ? protobuf.json(http.bytes()).toString() : "";
        }
        if (YAML.contains(type) && !body.isBlank()) {
            body = body.stripLeading().startsWith("{") && isJson(body) ? body : json(body);
            type = type.equals(APPLY) ? type : "application/json";
        }
        var request = new ApiRequest(
                method, http.path(), http.query(), type, body, ApiRequest.DEADLINE, OptionalLong.empty());
        boolean update = method.mutating() && method != ApiRequest.Method.DELETE && !type.equals(APPLY);
        return update && http.query().getOrDefault("fieldManager", "").isEmpty()
                ? request.with("fieldManager", defaultManager(http))
                : request;
    }

    /** The field manager of a write that names none: the user agent without its version. */
    private static String defaultManager(HttpRequest http) {
        String product = http.header("user-agent").orElse("").split("/", 2)[0].replaceAll("\\P{Print}", "");
        return product.substring(0, Math.min(product.length(), LONGEST_MANAGER));
    }

    private static String json(String yaml) {
        try {
            return YamlReader.STRICT.first(yaml).orElse(JsonNull.INSTANCE).toString();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("error converting YAML to JSON: " + e.getMessage(), e);
        }
    }

    private static boolean isJson(String text) {
        try {
            return JsonValues.parse(text).value().isJsonObject();
        } catch (JsonValues.MalformedException _) {
            return false;
        }
    }

    private void send(Caller caller, ApiRequest request, ReplyForms.Form form, HttpExchange exchange)
            throws IOException {
        try (ApiResponse response = server.apply(caller).send(request)) {
            String type = response.headers().getOrDefault("content-type", ErrorStatus.JSON);
            response.headers().forEach((name, value) -> {
                if (!name.equals("content-type") && !name.equals("content-length")) {
                    exchange.header(name, value);
                }
            });
            if (type.startsWith("application/json")) {
                String text = response.text();
                String answer = response.ok() ? form.answer(text) : text;
                exchange.reply(response.status(), type, answer.getBytes(StandardCharsets.UTF_8));
            } else {
                pump(response, type, exchange);
            }
        }
    }

    /** Forwards a body of unknown length as it arrives. */
    private static void pump(ApiResponse response, String type, HttpExchange exchange) throws IOException {
        OutputStream out = exchange.stream(response.status(), type);
        DisconnectMonitor client = DisconnectMonitor.over(exchange, response);
        try {
            InputStream in = response.body();
            byte[] part = new byte[8192];
            for (int length = in.read(part); length >= 0; length = in.read(part)) {
                out.write(part, 0, length);
                out.flush();
            }
        } finally {
            client.close();
        }
        out.close();
    }

    private void watch(Caller caller, ApiRequest request, ReplyForms.Form form, HttpExchange exchange)
            throws IOException {
        try (ApiWatch watch = server.apply(caller).watch(request)) {
            if (watch.status() != 200) {
                exchange.reply(watch.status(), ErrorStatus.JSON, watch.refusal().getBytes(StandardCharsets.UTF_8));
                return;
            }
            WatchReply client = WatchReply.of(exchange);
            int unsent = 0;
            while (true) {
                switch (watch.next(unsent > 0 ? Duration.ZERO : LOOK_FOR_CLIENT)) {
                    case ApiWatch.Line(var json) -> {
                        client.send(form.event(json));
                        if (++unsent == BURST) {
                            client.flush();
                            unsent = 0;
                        }
                    }
                    case ApiWatch.Idle _ -> {
                        if (unsent > 0) {
                            client.flush();
                            unsent = 0;
                        } else if (client.gone()) {
                            return;
                        }
                    }
                    case ApiWatch.Ended _ -> {
                        client.end();
                        return;
                    }
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
