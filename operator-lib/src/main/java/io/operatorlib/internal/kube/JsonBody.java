package io.operatorlib.internal.kube;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.SpecialCharacters;
import io.operatorlib.spi.ApiRequest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the body of a request so that each text arrives unchanged.
 *
 * <p>The API server reads an apply with a YAML parser, which takes U+0085 for a line break, and refuses some other characters that JSON
 * allows. Their escapes mean the same in both formats. Other characters stay as they are, because YAML does not know JSON's escape
 * for a pair of surrogates.
 */
public final class JsonBody {
    private static final int UNPROCESSABLE = 422;

    private JsonBody() {}

    /**
     * The request with this body.
     *
     * @throws ApiException 422, as the server does for an invalid field, if a text has a lone surrogate
     */
    public static ApiRequest attach(ApiRequest request, String mediaType, JsonElement body) {
        String json = body.toString();
        if (isPlain(json)) {
            return request.withBody(mediaType, json);
        }
        Optional<String> lone = findLoneSurrogate(body);
        if (lone.isPresent()) {
            throw refuse(request, lone.get());
        }
        return request.withBody(mediaType, escape(json));
    }

    private static boolean isPlain(String json) {
        for (int i = 0; i < json.length(); i++) {
            char each = json.charAt(i);
            if (each >= 0x7f && (SpecialCharacters.isUnsafeInYaml(each) || Character.isSurrogate(each))) {
                return false;
            }
        }
        return true;
    }

    private static String escape(String json) {
        var escaped = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char each = json.charAt(i);
            if (SpecialCharacters.isUnsafeInYaml(each)) {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                escaped.append(each);
            }
        }
        return escaped.toString();
    }

    /** For a JSON patch, the path is that in the object, and not that in the list of operations. */
    private static Optional<String> findLoneSurrogate(JsonElement body) {
        if (!(body instanceof JsonArray operations)) {
            return SpecialCharacters.findLoneSurrogate("", body);
        }
        for (JsonObject operation : Json.objects(operations)) {
            if (SpecialCharacters.findLoneSurrogate("", operation).isPresent()) {
                String field = Json.text(operation, "path")
                        .replaceFirst("^/", "")
                        .replace('/', '.')
                        .replace("~1", "/")
                        .replace("~0", "~");
                return Optional.ofNullable(Json.at(operation, "value"))
                        .flatMap(value -> SpecialCharacters.findLoneSurrogate(field, value))
                        .or(() -> Optional.of(SpecialCharacters.escapeLoneSurrogates(field)));
            }
        }
        return Optional.empty();
    }

    private static ApiException refuse(ApiRequest request, String field) {
        var status = new JsonObject();
        status.addProperty("kind", "Status");
        status.addProperty("code", UNPROCESSABLE);
        status.addProperty("reason", "Invalid");
        status.addProperty(
                "message", "the request was not sent, because " + field + " " + SpecialCharacters.LONE_SURROGATE);
        return ApiException.of(request, UNPROCESSABLE, Map.of(), status.toString());
    }
}
