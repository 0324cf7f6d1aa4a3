package io.operatorlib.testing.apiserver.internal.http;

import com.google.gson.JsonObject;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.Connection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Serves {@code exec} and {@code portforward} over WebSockets, which kubectl uses since 1.31, and {@code exec} over SPDY.
 *
 * <p><b>Limits:</b> no {@code attach} and no {@code proxy}.
 */
public final class PodSessions {
    private static final Pattern PATH = Pattern.compile(
            "/api/v1/namespaces/[^/]+/(pods/[^/]+/(exec|attach|portforward)|(pods|services)/[^/]+/proxy.*)");

    private final ApiServer server;

    public PodSessions(ApiServer server) {
        this.server = server;
    }

    public static boolean has(String path) {
        return PATH.matcher(path).matches();
    }

    /** Serves the connection until it ends, or returns an error. */
    public Optional<JsonObject> answer(Caller caller, ApiRequest.Method method, HttpExchange exchange)
            throws IOException {
        HttpRequest http = exchange.request();
        boolean exec = http.path().endsWith("/exec");
        if (!exec && !http.path().endsWith("/portforward")) {
            return Optional.of(ErrorStatus.notImplemented("this API server does not support attach and proxy"));
        }
        var request =
                new ApiRequest(method, http.path(), http.query(), "", "", ApiRequest.DEADLINE, OptionalLong.empty());
        return switch (server.connect(caller, request)) {
            case Connection.Allowed allowed -> upgrade(allowed, exec, exchange);
            case Connection.Refused(var reply) -> {
                try (reply) {
                    exchange.reply(
                            reply.status(), ErrorStatus.JSON, reply.text().getBytes(StandardCharsets.UTF_8));
                }
                yield Optional.empty();
            }
        };
    }

    private static Optional<JsonObject> upgrade(Connection.Allowed allowed, boolean exec, HttpExchange exchange)
            throws IOException {
        HttpRequest http = exchange.request();
        if (exec) {
            Optional<JsonObject> refusal = ExecSession.refusal(allowed.pod(), http);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        if (http.header("upgrade").isEmpty()) {
            return Optional.of(ErrorStatus.badRequest("Upgrade request required"));
        }
        return exec ? ExecSession.serve(allowed, exchange) : forward(allowed, exchange);
    }

    private static Optional<JsonObject> forward(Connection.Allowed allowed, HttpExchange exchange) throws IOException {
        if (!allowed.pods().hasPorts(allowed.pod())) {
            return Optional.of(ErrorStatus.notImplemented("simulated containers do not support port forwarding"));
        }
        Optional<String> key = exchange.request().header("sec-websocket-key");
        if (key.isEmpty()) {
            return Optional.of(ErrorStatus.notImplemented(
                    "this API server forwards ports only over a WebSocket: take a kubectl of 1.31 or newer"));
        }
        if (ExecSession.offered(exchange.request(), "sec-websocket-protocol", List.of(ForwardSession.PROTOCOL))
                .isEmpty()) {
            return Optional.of(
                    ErrorStatus.badRequest("no WebSocket protocol that this API server knows was asked for"));
        }
        ForwardSession.serve(allowed, exchange, key.get());
        return Optional.empty();
    }
}
