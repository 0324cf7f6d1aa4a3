package io.operatorlib.enginetests.crd.generated;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.enginetests.crd.generated.Release.Version;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The objects of one sequence, through plain requests. A request that fails is a {@link Violation}.
 *
 * @param id the namespace, and the first part of the API group
 */
record Cluster(KubeApi api, String id) {
    /** JSON that may have single quotes, or none. */
    static JsonObject parse(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }

    /** The text at a path, with commas between the items of a list; empty if there is none. */
    static String text(JsonElement json, String... path) {
        return items(json, path).stream().map(JsonElement::getAsString).collect(Collectors.joining(","));
    }

    /** The items of the list at a path, or the one value there. */
    static List<JsonElement> items(JsonElement json, String... path) {
        for (String name : path) {
            if (!(json instanceof JsonObject object) || !object.has(name)) {
                return List.of();
            }
            json = object.get(name);
        }
        return json instanceof JsonArray list ? list.asList() : List.of(json);
    }

    String apiVersion(Version version) {
        return id + ".example.com/" + version.name();
    }

    String resources(Version version) {
        return "/apis/" + apiVersion(version) + "/namespaces/" + id + "/apps";
    }

    String children() {
        return "/api/v1/namespaces/" + id + "/configmaps";
    }

    String crd() {
        return "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/apps." + id + ".example.com";
    }

    JsonObject get(String path) {
        return send(ApiRequest.of(Method.GET, path));
    }

    Map<String, JsonObject> list(String path) {
        var byName = new TreeMap<String, JsonObject>();
        items(get(path), "items").forEach(item -> byName.put(text(item, "metadata", "name"), item.getAsJsonObject()));
        return byName;
    }

    void apply(String path, String manifest) {
        send(ApiRequest.of(Method.PATCH, path)
                .with("fieldManager", "gitops")
                .with("force", "true")
                .withBody("application/apply-patch+yaml", manifest));
    }

    /** Creates, replaces, or sends a merge patch. */
    void write(Method method, String path, JsonObject body) {
        send(ApiRequest.of(method, path)
                .with("fieldManager", "user")
                .withBody(
                        method == Method.PATCH ? "application/merge-patch+json" : "application/json", body.toString()));
    }

    private JsonObject send(ApiRequest request) {
        try (ApiResponse reply = api.send(request)) {
            if (!reply.ok()) {
                throw new Violation(
                        request.method() + " fails with " + reply.status(), request.path() + ": " + reply.text());
            }
            return parse(reply.text());
        }
    }
}
