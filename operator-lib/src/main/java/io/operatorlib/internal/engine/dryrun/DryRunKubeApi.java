package io.operatorlib.internal.engine.dryrun;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A Kubernetes client that changes nothing: it sends each write as a dry run ({@code ?dryRun=All}), so that the server
 * validates it, adds defaults and checks permissions. The last result of each request is stored.
 */
final class DryRunKubeApi implements KubeApi {
    private final KubeApi api;
    private final Map<String, List<String>> would = new LinkedHashMap<>();

    DryRunKubeApi(KubeApi api) {
        this.api = api;
    }

    /** What each request since the last call would change, in the order of the requests. */
    synchronized Map<String, List<String>> takeChanges() {
        var taken = new LinkedHashMap<>(would);
        would.clear();
        return taken;
    }

    @Override
    public ApiResponse send(ApiRequest request) {
        if (!request.method().mutating() || request.path().endsWith("/selfsubjectaccessreviews")) {
            return api.send(request);
        }
        JsonObject before = before(request);
        ApiResponse response = api.send(request.with("dryRun", "All"));
        String text = response.text();
        if (response.ok()) {
            List<String> lines = change(request, before, Json.parse(text));
            // the empty patch with which the operator checks a resource is no write
            if (!lines.isEmpty() || !request.query().containsKey("dryRun")) {
                note(request, lines);
            }
        } else {
            var refusal = ApiException.of(request, response.status(), response.headers(), text);
            // an Event that was emitted before is not written again, and one that the core API forbids
            // goes to events.k8s.io
            boolean expected = refusal.alreadyExists()
                    || (refusal.code() == 403 && request.path().startsWith("/api/v1/"));
            if (!(expected && request.path().endsWith("/events"))) {
                note(request, List.of("! " + refusal.code() + " " + refusal.status()));
            }
        }
        return new ApiResponse(
                response.status(),
                response.headers(),
                ApiResponse.of(response.status(), text).body());
    }

    @Override
    public ApiWatch watch(ApiRequest request) {
        return api.watch(request);
    }

    private JsonObject before(ApiRequest request) {
        if (request.method() == Method.POST) {
            return new JsonObject();
        }
        String path = request.path().endsWith("/status")
                ? request.path().substring(0, request.path().length() - "/status".length())
                : request.path();
        try (ApiResponse response = api.send(ApiRequest.of(Method.GET, path))) {
            return response.ok() ? Json.parse(response.text()) : new JsonObject();
        }
    }

    private static List<String> change(ApiRequest request, JsonObject before, JsonObject after) {
        return request.method() == Method.DELETE ? List.of("- all of it") : JsonDiff.lines(before, after);
    }

    private void note(ApiRequest request, List<String> lines) {
        // all creates of a kind have the same path, so the name of the object is added
        String name = lines.stream()
                .filter(line -> line.startsWith("+ .metadata.name:"))
                .map(line -> " " + line.substring("+ .metadata.name: ".length()).replace("\"", ""))
                .findFirst()
                .filter(_ -> request.method() == Method.POST)
                .orElse("");
        synchronized (this) {
            would.put(request.method() + " " + request.path() + name, lines);
        }
    }
}
