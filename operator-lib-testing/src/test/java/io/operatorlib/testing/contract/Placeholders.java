package io.operatorlib.testing.contract;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Replaces values that differ between runs by placeholders, and placeholders by values. Equal values get the same placeholder:
 * {@code $uid1}, {@code $rv1}, {@code $time}.
 */
final class Placeholders {
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
    private static final Pattern ADDRESS = Pattern.compile("10\\.\\d+\\.\\d+\\.\\d+");
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");
    private static final Pattern REVISIONS =
            Pattern.compile("(too old resource version: |version: |current: |in record \\(?)\\d+( \\(\\d+\\))?");

    /** An error message that contains the patched object, whose fields are in the order of a Go struct. */
    private static final Pattern PATCHED = Pattern.compile("Invalid value: \"\\{\\\\\"apiVersion.*\\}\": json:");

    /** A place in the sources of the API server, which depends on how it was built. */
    private static final Pattern SCHEME = Pattern.compile("in scheme \"[\\w/.]+:\\d+\"");

    private final String namespace;
    private final Map<String, String> names = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    Placeholders(String namespace) {
        this.namespace = namespace;
    }

    /** Replaces the placeholders in a text by the values of this run. */
    String resolve(String text) {
        String result = text.replace("$ns", namespace);
        for (Map.Entry<String, String> entry : names.entrySet()) {
            result = result.replaceAll(
                    Pattern.quote(entry.getValue()) + "(?!\\d)",
                    java.util.regex.Matcher.quoteReplacement(
                            entry.getKey().substring(entry.getKey().indexOf(':') + 1)));
        }
        return result;
    }

    /** Replaces the values of a response by placeholders. */
    JsonElement replace(JsonElement element) {
        return replace("", element);
    }

    private JsonElement replace(String key, JsonElement element) {
        if (element instanceof JsonObject object) {
            var result = new JsonObject();
            boolean generated = object.has("generateName") && object.has("name");
            boolean endsInitialEvents = object.get("annotations") instanceof JsonObject annotations
                    && annotations.has("k8s.io/initial-events-end");
            new TreeMap<>(object.asMap()).forEach((name, value) -> {
                if (generated && name.equals("name")) {
                    result.addProperty(name, named("generated", value.getAsString()));
                } else if (endsInitialEvents && name.equals("resourceVersion")) {
                    result.addProperty(name, "$rv"); // of any kind: the server itself may have written something since
                } else {
                    result.add(name, replace(name, value));
                }
            });
            return result;
        }
        if (element instanceof JsonArray array) {
            var items = new ArrayList<JsonElement>();
            array.forEach(items::add);
            if (key.equals("managedFields")) {
                // their order depends on the time of the writes
                items.sort(Comparator.comparing(
                        item -> String.valueOf(item.getAsJsonObject().get("operation"))
                                + item.getAsJsonObject().get("manager")
                                + item.getAsJsonObject().get("subresource")));
            }
            var result = new JsonArray();
            items.forEach(item -> result.add(replace(key, item)));
            return result;
        }
        return element instanceof JsonPrimitive text && text.isString()
                ? new JsonPrimitive(text(key, text.getAsString()))
                : element;
    }

    private String text(String key, String value) {
        if (key.equals("resourceVersion") && value.matches("\\d+") && !value.equals("0")) {
            return named("rv", value);
        }
        if (key.equals("continue") && !value.isEmpty()) {
            return named("continue", value);
        }
        if (key.equals("token") && value.length() > 100) {
            return named("token", value);
        }
        String result = TIME.matcher(value.replace(namespace, "$ns")).replaceAll("\\$time");
        result = UID.matcher(result).replaceAll(found -> "\\" + named("uid", found.group()));
        result = ADDRESS.matcher(result).replaceAll("\\$address");
        result = PATCHED.matcher(result).replaceAll("Invalid value: \"\\$object\": json:");
        result = SCHEME.matcher(result).replaceAll("in scheme \"\\$source\"");
        result = REVISIONS.matcher(result).replaceAll("$1\\$n");
        for (Map.Entry<String, String> entry : names.entrySet()) {
            if (entry.getValue().startsWith("$generated")) {
                result = result.replace(entry.getKey().substring("generated:".length()), entry.getValue());
            }
        }
        return result;
    }

    private String named(String type, String value) {
        return names.computeIfAbsent(type + ":" + value, _ -> "$" + type + counts.merge(type, 1, Integer::sum));
    }
}
