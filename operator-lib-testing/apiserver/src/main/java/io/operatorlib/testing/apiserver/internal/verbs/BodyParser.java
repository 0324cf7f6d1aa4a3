package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.schema.Decoded;
import io.operatorlib.testing.apiserver.internal.schema.ModelDecoder;
import io.operatorlib.testing.apiserver.internal.schema.Schema;
import java.util.ArrayList;
import java.util.List;

/** Parses request bodies. */
final class BodyParser {
    static final String JSON = "application/json";
    static final String MERGE_PATCH = "application/merge-patch+json";
    static final String JSON_PATCH = "application/json-patch+json";
    static final String STRATEGIC_PATCH = "application/strategic-merge-patch+json";

    /** A real server shows this many characters of a body in an error. */
    private static final int SHOWN = 30;

    private BodyParser() {}

    /**
     * A parsed object.
     *
     * @param warnings for the client, for example about unknown fields
     */
    record Body(JsonObject object, List<String> warnings) {}

    /** Reads a whole object of the kind. */
    static Body object(Call call, ServedKind kind, Options options) {
        String type = Options.mediaType(call.request().contentType());
        if (!type.isEmpty() && !type.equals(JSON)) {
            throw ApiError.unsupportedMediaType(List.of(JSON));
        }
        String text = call.request().body();
        JsonValues.Parsed parsed;
        try {
            parsed = JsonValues.parse(text);
        } catch (JsonValues.MalformedException e) {
            throw unrecognized(kind, "couldn't get version/kind; json parse error: " + e.getMessage(), text);
        }
        if (!(parsed.value() instanceof JsonObject sent)) {
            throw unrecognized(kind, "couldn't get version/kind; json parse error: it is not an object", text);
        }
        if (kind.custom() && Json.text(sent, "kind").isEmpty()) {
            throw unrecognized(kind, "Object 'Kind' is missing in '" + text + "'", text);
        }
        checkType(kind, sent);
        return decoded(kind, sent, parsed.duplicates(), options);
    }

    private static ApiError unrecognized(ServedKind kind, String why, String text) {
        String shown = text.length() > SHOWN ? text.substring(0, SHOWN) + " ..." : text;
        return ApiError.badRequest("the object provided is unrecognized (must be of type " + kind.kind() + "): " + why
                + " (" + shown + ")");
    }

    /** Parses an object of any kind, for example options and reviews. */
    static JsonObject any(Call call) {
        String body = call.request().body();
        return !body.isBlank() && parse(body).value() instanceof JsonObject object ? object : new JsonObject();
    }

    static JsonValues.Parsed parse(String text) {
        try {
            return JsonValues.parse(text);
        } catch (JsonValues.MalformedException e) {
            throw ApiError.badRequest("the object provided is unrecognized (must be of type Status): couldn't get"
                    + " version/kind; json parse error: " + e.getMessage());
        }
    }

    private static void checkType(ServedKind kind, JsonObject sent) {
        String apiVersion = Json.text(sent, "apiVersion");
        String name = Json.text(sent, "kind");
        boolean same = (apiVersion.isEmpty() || apiVersion.equals(kind.apiVersion()))
                && (name.isEmpty() || name.equals(kind.kind()));
        if (same) {
            return;
        }
        if (kind.custom()) {
            throw ApiError.badRequest("the API version in the data (" + apiVersion
                    + ") does not match the expected API version (" + kind.apiVersion() + ")");
        }
        String version = apiVersion.substring(apiVersion.indexOf('/') + 1);
        String why = apiVersion.equals(kind.apiVersion())
                ? "converting (" + version + "." + name + ") to (" + goPackage(kind) + "." + kind.kind()
                        + "): unknown conversion"
                : "no kind \"" + name + "\" is registered for version \"" + apiVersion
                        + "\" in scheme \"pkg/runtime/scheme.go:110\"";
        throw ApiError.badRequest(describeMismatch(name, version, kind) + why);
    }

    private static String goPackage(ServedKind kind) {
        return kind.group().isEmpty() ? "core" : kind.group().split("\\.", 2)[0];
    }

    private static String describeMismatch(String name, String version, ServedKind kind) {
        return name + " in version \"" + version + "\" cannot be handled as a " + kind.kind() + ": ";
    }

    /**
     * Decodes an object by its kind's schema. Unknown fields are dropped, or rejected if validation is strict.
     *
     * @param duplicates warnings about duplicate fields
     */
    static Body decoded(ServedKind kind, JsonObject sent, List<String> duplicates, Options options) {
        JsonObject named = JsonValues.with(JsonValues.with(sent, "apiVersion", kind.apiVersion()), "kind", kind.kind());
        Decoded.Read read = switch (kind.rules().decode(named)) {
            case Decoded.Read decoded -> decoded;
            case Decoded.Refused(var message) -> throw ApiError.badRequest(message);
        };
        var warnings = new ArrayList<>(duplicates);
        warnings.addAll(read.complaints());
        if (options.fieldValidation().equals("Strict") && !warnings.isEmpty()) {
            throw ApiError.badRequest(describeMismatch(kind.kind(), kind.version(), kind) + "strict decoding error: "
                    + String.join(", ", warnings));
        }
        return new Body(read.object(), options.fieldValidation().equals("Warn") ? warnings : List.of());
    }

    /** Parses an applied configuration: an object of the kind, in JSON. It keeps its empty values, which the manager owns. */
    static Body configuration(Call call, ServedKind kind, Options options) {
        String text = call.request().body();
        if (!text.stripLeading().startsWith("{")) {
            throw ApiError.notImplemented("a configuration in YAML (JSON is taken)");
        }
        JsonValues.Parsed parsed = parse(text);
        if (!(parsed.value() instanceof JsonObject sent)) {
            throw ApiError.badRequest("error decoding YAML: not an object");
        }
        if (Json.text(sent, "kind").isEmpty()) {
            throw ApiError.badRequest("invalid object type: /, Kind=");
        }
        checkType(kind, sent);
        String name = Meta.name(sent);
        if (!name.isEmpty() && !name.equals(call.name())) {
            throw ApiError.badRequest(
                    "the name of the object (" + name + ") does not match the name on the URL (" + call.name() + ")");
        }
        JsonObject placed = inNamespace(kind, Meta.with(sent, "name", call.name()), call.namespace());
        Body body = decoded(kind, placed, parsed.duplicates(), options);
        if (!kind.custom() && kind.rules().fields() instanceof Schema model) {
            JsonObject versioned = JsonValues.with(placed, "apiVersion", kind.apiVersion());
            return new Body(ModelDecoder.knownFields(model, versioned), body.warnings());
        }
        return body;
    }

    /** Parses a patch, which may be any JSON value. */
    static JsonElement patch(Call call) {
        try {
            return JsonValues.parse(call.request().body()).value();
        } catch (JsonValues.MalformedException _) {
            throw ApiError.badRequest("invalid JSON patch");
        }
    }

    /** Sets the namespace of the path, and rejects an object with another one. A cluster-scoped object loses its own. */
    static JsonObject inNamespace(ServedKind kind, JsonObject sent, String namespace) {
        String own = Meta.namespace(sent);
        if (!kind.namespaced()) {
            return own.isEmpty() ? sent : Meta.with(sent, "namespace", (JsonElement) null);
        }
        if (own.equals(namespace)) {
            return sent;
        }
        if (!own.isEmpty()) {
            throw ApiError.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request");
        }
        return Meta.with(sent, "namespace", namespace);
    }
}
