package io.operatorlib.testing.contract;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the cases of a script against an API, in one namespace. */
final class ScriptRun {
    /** How long a watch must be silent to have sent all events: a real server takes milliseconds, slow machines more. */
    private static final Duration QUIET = Duration.ofMillis(250);

    /** Attempts of {@code AWAIT}, for ten seconds: a real server needs up to one to serve a new custom resource. */
    private static final int ATTEMPTS = 200;

    private static final Duration BETWEEN = Duration.ofMillis(50);

    private final KubeApi api;
    private final String namespace;
    private final KubeApiContract.Waiting waiting;

    ScriptRun(KubeApi api, String namespace, KubeApiContract.Waiting waiting) {
        this.api = api;
        this.namespace = namespace;
        this.waiting = waiting;
    }

    /** Creates the namespace. */
    void begin() {
        String body = "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"" + namespace + "\"}}";
        ApiResponse reply =
                api.send(ApiRequest.of(Method.POST, "/api/v1/namespaces").withBody("application/json", body));
        if (!reply.ok()) {
            throw new AssertionError("the namespace of the script was not created: " + reply.text());
        }
    }

    /** Runs a case, and returns it with the new responses. */
    Script.Case run(Script.Case one) throws InterruptedException {
        var placeholders = new Placeholders(namespace);
        var answered = new ArrayList<Script.Step>();
        for (Script.Step step : one.steps()) {
            answered.add(answer(step, placeholders));
        }
        return new Script.Case(one.sentence(), answered);
    }

    private Script.Step answer(Script.Step step, Placeholders placeholders) throws InterruptedException {
        return switch (step.method()) {
            case "AWAIT" -> await(step, placeholders);
            case "WATCH" -> watch(step, placeholders);
            default -> {
                ApiResponse response = api.send(request(step, placeholders));
                yield step.answered(response.status(), List.of(replaced(response.text(), placeholders)));
            }
        };
    }

    private static String replaced(String text, Placeholders placeholders) {
        try {
            return placeholders.replace(JsonParser.parseString(text)).toString();
        } catch (JsonParseException _) {
            return new JsonPrimitive(text.strip()).toString();
        }
    }

    private Script.Step await(Script.Step step, Placeholders placeholders) throws InterruptedException {
        int code = 0;
        for (int i = 0; i < ATTEMPTS && code != 200; i++) {
            ApiResponse response = api.send(target(Method.GET, placeholders.resolve(step.target())));
            code = response.status();
            response.close();
            if (code != 200) {
                waiting.pause(BETWEEN);
            }
        }
        return step.answered(code, List.of());
    }

    private Script.Step watch(Script.Step step, Placeholders placeholders) throws InterruptedException {
        try (ApiWatch watch = api.watch(
                target(Method.GET, placeholders.resolve(step.target())).with("watch", "true"))) {
            if (watch.status() != 200) {
                return step.answered(watch.status(), List.of(replaced(watch.refusal(), placeholders)));
            }
            var events = new ArrayList<String>();
            while (watch.next(QUIET) instanceof ApiWatch.Line line) {
                events.add(replaced(line.json(), placeholders));
            }
            return step.answered(200, events);
        }
    }

    private static ApiRequest request(Script.Step step, Placeholders placeholders) {
        String method = step.method().replaceFirst("\\(.*", "");
        ApiRequest request = target(Method.valueOf(method), placeholders.resolve(step.target()));
        boolean writes = request.method().mutating() && request.method() != Method.DELETE;
        if (writes && !request.query().containsKey("fieldManager")) {
            request = request.with("fieldManager", "contract");
        }
        return step.body().isEmpty()
                ? request
                : request.withBody(mediaType(step.method()), placeholders.resolve(step.body()));
    }

    private static String mediaType(String method) {
        return switch (method) {
            case "PATCH(merge)" -> "application/merge-patch+json";
            case "PATCH(json)" -> "application/json-patch+json";
            case "PATCH(strategic)" -> "application/strategic-merge-patch+json";
            case "PATCH(apply)" -> "application/apply-patch+yaml";
            case "PATCH(unknown)" -> "application/unknown";
            default -> "application/json";
        };
    }

    private static ApiRequest target(Method method, String target) {
        int question = target.indexOf('?');
        ApiRequest request = ApiRequest.of(method, question < 0 ? target : target.substring(0, question));
        if (question >= 0) {
            for (String pair : target.substring(question + 1).split("&")) {
                int equals = pair.indexOf('=');
                String value = equals < 0 ? "" : URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8);
                request = request.with(equals < 0 ? pair : pair.substring(0, equals), value);
            }
        }
        return request;
    }

    /** The first difference between the recorded responses and the new ones. */
    static Optional<String> difference(Script.Case recorded, Script.Case now) {
        for (int i = 0; i < recorded.steps().size(); i++) {
            Script.Step wanted = recorded.steps().get(i);
            Script.Step step = now.steps().get(i);
            String where = step.method() + " " + step.target() + ": ";
            if (!wanted.code().equals(step.code())) {
                return Optional.of(where + "expected status " + wanted.code().orElse(0) + ", got "
                        + step.code().orElse(0) + ": " + step.answer());
            }
            if (wanted.answer().size() != step.answer().size()) {
                return Optional.of(where + "expected " + wanted.answer() + ", got " + step.answer());
            }
            for (int line = 0; line < wanted.answer().size(); line++) {
                JsonElement expected = JsonParser.parseString(wanted.answer().get(line));
                JsonElement actual = JsonParser.parseString(step.answer().get(line));
                if (recorded.steps().size() == 1) {
                    allowOwnListVersion(expected, actual);
                }
                Optional<String> difference = difference("", expected, actual);
                if (difference.isPresent()) {
                    return Optional.of(where + difference.get());
                }
            }
        }
        return Optional.empty();
    }

    /** A real server renews its own Leases between two cases. Then a list no longer has the version of its newest item. */
    private static void allowOwnListVersion(JsonElement expected, JsonElement actual) {
        if (Json.at(actual, "items") instanceof JsonArray items
                && Json.text(expected, "metadata", "resourceVersion").startsWith("$rv")
                && Json.text(actual, "metadata", "resourceVersion").equals("$rv" + (items.size() + 1))) {
            Json.object(actual, "metadata")
                    .addProperty("resourceVersion", Json.text(expected, "metadata", "resourceVersion"));
        }
    }

    private static Optional<String> difference(String path, JsonElement wanted, JsonElement is) {
        if (wanted instanceof JsonObject left && is instanceof JsonObject right) {
            var names = new java.util.TreeSet<>(left.keySet());
            names.addAll(right.keySet());
            for (String name : names) {
                if (!left.has(name) || !right.has(name)) {
                    return Optional.of(path + "." + name
                            + (left.has(name)
                                    ? " is missing, expected " + left.get(name)
                                    : " is not expected: " + right.get(name)));
                }
                Optional<String> below = difference(path + "." + name, left.get(name), right.get(name));
                if (below.isPresent()) {
                    return below;
                }
            }
            return Optional.empty();
        }
        if (wanted instanceof JsonArray left && is instanceof JsonArray right && left.size() == right.size()) {
            for (int i = 0; i < left.size(); i++) {
                Optional<String> below = difference(path + "[" + i + "]", left.get(i), right.get(i));
                if (below.isPresent()) {
                    return below;
                }
            }
            return Optional.empty();
        }
        return wanted.equals(is) ? Optional.empty() : Optional.of(path + " is " + is + ", expected " + wanted);
    }
}
