package io.operatorlib.internal.kube;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.SpecialCharacters;
import io.operatorlib.spi.ApiRequest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the body of a request so that each text arrives unchanged.
 *
 * <p>The API server reads an apply with a YAML parser, which takes U+0085 for a line break, and refuses some other characters that JSON
 * allows. Their escapes mean the same in both formats. Other characters stay as they are, because YAML does not know JSON's escape
 * for a pair of surrogates. The parser also limits the length of a key.
 */
public final class JsonBody {
    private static final int UNPROCESSABLE = 422;

    /** YAML looks this many characters ahead for the colon after a key. The quotation marks and the escapes count. */
    private static final int LONGEST_YAML_KEY = 1024;

    /** The length of the longest escape of a character. */
    private static final int LONGEST_ESCAPE = 6;

    /** The characters of a long key that a message shows. */
    private static final int NAMED_OF_KEY = 20;

    private JsonBody() {}

    /**
     * The request with this body.
     *
     * @throws ApiException 422, as the server does for an invalid field, if a text has a lone surrogate, or an apply has a key that is too long
     */
    public static ApiRequest attach(ApiRequest request, String mediaType, JsonElement body) {
        String json = body.toString();
        String longKey = mediaType.equals(KubeClient.APPLY) ? findLongKey(body) : null;
        if (longKey != null) {
            throw refuse(
                    request,
                    "the key " + longKey.replaceFirst("^[.]", "") + " is too long for an apply, which allows "
                            + LONGEST_YAML_KEY + " characters with the quotation marks and escapes: shorten it");
        }
        if (isPlain(json)) {
            return request.withBody(mediaType, json);
        }
        Optional<String> lone = findLoneSurrogate(body);
        if (lone.isPresent()) {
            throw refuse(request, lone.get() + " " + SpecialCharacters.LONE_SURROGATE);
        }
        return request.withBody(mediaType, escape(json));
    }

    /** The path of the first key that YAML cannot read, with the beginning of that key; null if there is none. */
    private static @Nullable String findLongKey(JsonElement value) {
        if (value instanceof JsonObject object) {
            for (var member : object.entrySet()) {
                String key = member.getKey();
                if (isTooLong(key)) {
                    return "." + SpecialCharacters.escapeLoneSurrogates(escape(key.substring(0, NAMED_OF_KEY))) + "...";
                }
                String below = findLongKey(member.getValue());
                if (below != null) {
                    return "." + SpecialCharacters.escapeLoneSurrogates(key) + below;
                }
            }
        } else if (value instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                String below = findLongKey(list.get(i));
                if (below != null) {
                    return "[" + i + "]" + below;
                }
            }
        }
        return null;
    }

    private static boolean isTooLong(String key) {
        if (key.length() <= (LONGEST_YAML_KEY - 2) / LONGEST_ESCAPE) {
            return false;
        }
        String written = escape(new JsonPrimitive(key).toString());
        return written.codePointCount(0, written.length()) > LONGEST_YAML_KEY;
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

    private static ApiException refuse(ApiRequest request, String reason) {
        var status = new JsonObject();
        status.addProperty("kind", "Status");
        status.addProperty("code", UNPROCESSABLE);
        status.addProperty("reason", "Invalid");
        status.addProperty("message", "the request was not sent, because " + reason);
        return ApiException.of(request, UNPROCESSABLE, Map.of(), status.toString());
    }
}
