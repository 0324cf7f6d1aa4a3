package io.operatorlib.testing.apiproxy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Connection;
import io.operatorlib.testing.apiserver.PodConnections;
import io.operatorlib.testing.apiserver.internal.http.ErrorStatus;
import io.operatorlib.testing.apiserver.internal.http.ExecSession;
import io.operatorlib.testing.apiserver.internal.http.HttpExchange;
import io.operatorlib.testing.apiserver.internal.http.HttpRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import okhttp3.Response;

/**
 * Answers {@code exec} in the place of a kubelet.
 *
 * <p><b>Flow.</b> The API server gets the request without its upgrade. It checks the client's permission and looks for
 * the pod, and only then misses the upgrade, with 400. That reply is replaced; every other one goes back to the client.
 */
record ExecAnswers(KubeApi admin, PodConnections pods) {
    /** More than the {@code Status} of a missing upgrade takes. */
    private static final int STATUS_BYTES = 1024;

    private static final int BAD_REQUEST = 400;
    private static final int UPGRADED = 101;

    static boolean isExec(Call call) {
        return call.group().isEmpty()
                && call.resource().equals("pods")
                && call.subresource().equals("exec");
    }

    static HttpRequest withoutUpgrade(HttpRequest http) {
        var headers = new LinkedHashMap<>(http.headers());
        headers.remove("upgrade");
        headers.put("accept", List.of(ErrorStatus.JSON));
        return new HttpRequest(http.method(), http.path(), http.query(), http.repeated(), headers, http.body());
    }

    /** Only its message tells this reply from a 400 that comes before the permission is checked. */
    static boolean authorizes(Response response) throws IOException {
        if (response.code() != BAD_REQUEST) {
            return false;
        }
        try {
            return Json.text(
                            JsonParser.parseString(
                                    response.peekBody(STATUS_BYTES).string()),
                            "message")
                    .equals("Upgrade request required");
        } catch (JsonParseException _) {
            return false;
        }
    }

    /** Serves the connection until the command has ended, and returns the HTTP status. */
    int answer(Call call, HttpExchange exchange) throws IOException {
        JsonObject pod;
        String path = "/api/v1/namespaces/" + call.namespace() + "/pods/" + call.name();
        try (ApiResponse found = admin.send(ApiRequest.of(ApiRequest.Method.GET, path))) {
            if (!found.ok()) {
                return reply(exchange, found.status(), found.text());
            }
            pod = Json.parse(found.text());
        }
        Optional<JsonObject> error = ExecSession.refusal(pod, exchange.request());
        if (error.isEmpty() && exchange.request().header("upgrade").isEmpty()) {
            exchange.upgrade();
        } else if (error.isEmpty()) {
            error = ExecSession.serve(new Connection.Allowed(pod, pods), exchange);
        }
        return error.isEmpty()
                ? UPGRADED
                : reply(exchange, ErrorStatus.code(error.get()), error.get().toString());
    }

    private static int reply(HttpExchange exchange, int status, String body) throws IOException {
        exchange.reply(status, ErrorStatus.JSON, body.getBytes(StandardCharsets.UTF_8));
        return status;
    }
}
