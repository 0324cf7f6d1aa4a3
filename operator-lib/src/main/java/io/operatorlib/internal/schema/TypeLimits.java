package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.custom.IntOrString;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.Json;
import java.net.URI;
import java.net.URL;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The constraints by which a schema refuses what its Java type cannot hold. An object with such a value cannot be decoded,
 * so no reconciler could remove its finalizer.
 *
 * <p>Earlier releases of this library lacked them. Adding one breaks nothing that has worked, and the API server lets
 * clients update a stored object as long as its invalid field stays unchanged (validation ratcheting).
 */
public final class TypeLimits {
    static final String PRESERVING = "x-kubernetes-preserve-unknown-fields";

    private static final String URI_CHARACTER = "[^\\x00-\\x20\\x7F-\\xA0\\p{Z}\"<>\\\\^`{|}%]";
    private static final String URI_CHARACTERS = "^" + URI_CHARACTER + "*(%[0-9A-Fa-f]{2}" + URI_CHARACTER + "*)*$";

    // RFC 2396: an opaque URI, one with an authority or an absolute path, or a relative path
    private static final String URI_PARTS = ("^(SCHEME:[^/#][^#]*"
                    + "|(SCHEME:)?(//([^@/END]*@)?\\[[0-9A-Fa-f.]*:[0-9A-Fa-f:.]+\\](:[0-9]{0,9})?(/[^END]*)?"
                    + "|/([^/END][^END]*|/[^END]+)?)(\\?[^#]*)?"
                    + "|([^:/END]+(/[^END]*)?)?(\\?[^#]*)?)(#[^#]*)?$")
            .replace("SCHEME", "[A-Za-z][A-Za-z0-9+.-]*")
            .replace("END", "?#\\[\\]");

    // the protocols that the JDK knows
    private static final String URL_PARTS =
            "^(?i)((https?|ftp)://([^/?#@]*@)?(\\[[0-9a-f.]*:[0-9a-f:.]+\\]|[^/?#:@\\[\\]]*)"
                    + "(:[0-9]{0,9})?([/?#].*)?|(file|jrt):(///.*|/|/?[^/].*|//[^/:\\[]+(/.*)?)|mailto:[^#\\s].*|jar:(file|https?):/.*!/.*)$";

    // RFC 3986 forbids these characters in the user and the host, and the JDK does not parse them
    private static final String URL_AUTHORITY =
            "^[^/?#]*([?#].*|/([^/].*)?|//(LEGAL*@)?(\\[LEGAL+\\])?LEGAL*([/?#].*)?)?$"
                    .replace("LEGAL", "[^\\x00-\\x20\\x7F\"<>\\\\^`{|}/?#@\\[\\]]");

    // the format date-time allows any offset, and a fraction of any length after any character
    private static final String TIME = "^[0-9-]{10}[Tt][0-9:]{8}(\\.[0-9]{1,9})?([Zz]|[+-](0[0-9]|1[0-7]):[0-5][0-9])$";

    /** They stand in {@code allOf}, which leaves {@code pattern} to the author. */
    private static final Map<Class<?>, List<String>> PATTERNS = Map.of(
            URI.class, List.of(URI_CHARACTERS, URI_PARTS),
            URL.class, List.of(URL_PARTS, URL_AUTHORITY),
            Instant.class, List.of(TIME),
            OffsetDateTime.class, List.of(TIME),
            char.class, List.of("^[\\x00-\\x{FFFF}]$"),
            Character.class, List.of("^[\\x00-\\x{FFFF}]$"));

    /** The API server does not check the format {@code int32}. */
    private static final Set<Class<?>> INTS = Set.of(int.class, Integer.class, IntOrString.class);

    private static final Map<String, Integer> INT_RANGE =
            Map.of("minimum", Integer.MIN_VALUE, "maximum", Integer.MAX_VALUE);

    /** A rule for the exact range would cost more, and could push an existing CRD over the API server's budget for rules. */
    private static final Map<Class<?>, Integer> KEY_DIGITS = Map.of(Integer.class, 10, Long.class, 19);

    /** How the message of a rule for the keys of a map begins. */
    private static final String KEYS = "each key must be ";

    /** What tells the type of the keys in such a rule: a word of an enum, or the digits of an integer. */
    private static final Pattern KEY_TYPE = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|\\{1,[0-9]+}");

    private TypeLimits() {}

    /** Adds the limits of a scalar type. */
    static void add(JsonObject schema, Class<?> type) {
        if (INTS.contains(type)) {
            schema.addProperty("minimum", Integer.MIN_VALUE);
            schema.addProperty("maximum", Integer.MAX_VALUE);
        }
        for (String pattern : PATTERNS.getOrDefault(type, List.of())) {
            var part = new JsonObject();
            part.addProperty("pattern", pattern);
            append(schema, "allOf", part);
        }
    }

    /** Restricts the keys of a map to those that can be read. That takes a rule, which cannot see untyped values. */
    static void addForKeys(JsonObject map, Class<?> keys) {
        JsonObject values = Json.object(map, "additionalProperties");
        boolean visible = !values.toString().contains(PRESERVING);
        if (visible && keys.isEnum() && !Codec.words(keys, JavaNames.DEFAULT).isEmpty()) {
            List<String> words = Codec.allWords(keys, JavaNames.DEFAULT);
            map.addProperty("maxProperties", words.size()); // bounds the estimated cost of the rule
            keyRule(
                    map,
                    "k in " + Json.array(words),
                    "one of " + String.join(", ", Codec.words(keys, JavaNames.DEFAULT)));
        } else if (visible && KEY_DIGITS.containsKey(keys)) {
            keyRule(map, "k.matches('^-?[0-9]{1," + KEY_DIGITS.get(keys) + "}$')", "an integer");
        }
    }

    private static void keyRule(JsonObject map, String condition, String expected) {
        var rule = new JsonObject();
        rule.addProperty("rule", "self.all(k, " + condition + ")");
        rule.addProperty("message", KEYS + expected);
        append(map, RuleDiff.KEYWORD, rule);
    }

    /** Requires a property under any of its names. */
    static void requireOneOf(JsonObject object, List<String> names) {
        var part = new JsonObject();
        for (String name : names) {
            var alternative = new JsonObject();
            alternative.add("required", Json.array(List.of(name)));
            append(part, "anyOf", alternative);
        }
        append(object, "allOf", part);
    }

    private static void append(JsonObject schema, String keyword, JsonObject item) {
        if (!schema.has(keyword)) {
            schema.add(keyword, new JsonArray());
        }
        schema.getAsJsonArray(keyword).add(item);
    }

    /** Tells whether a bound of a schema is only that of Java's {@code int}. */
    public static boolean ofInt(JsonObject schema, String bound) {
        return INT_RANGE.containsKey(bound) && Json.equal(schema.get(bound), new JsonPrimitive(INT_RANGE.get(bound)));
    }

    /** A shallow copy of a schema without those of these limits that an older schema lacks. */
    static JsonObject withoutNew(JsonObject old, JsonObject now) {
        var rest = new JsonObject();
        now.asMap().forEach(rest::add);
        // a type that was wider before has really been narrowed
        boolean wasLong = Json.text(old, "format").equals("int64");
        for (String bound : INT_RANGE.keySet()) {
            if (!old.has(bound) && !wasLong && ofInt(now, bound)) {
                rest.remove(bound);
            }
        }
        if (Json.objects(now, "allOf").stream().allMatch(part -> demandsNoMore(old, part)) && now.has("allOf")) {
            rest.remove("allOf");
            if (old.has("allOf")) {
                rest.add("allOf", old.get("allOf"));
            }
        }
        if (Json.text(old, "pattern").equals(QuantitySchemas.FORMER_PATTERN)
                && Json.text(now, "pattern").equals(QuantitySchemas.PATTERN)) {
            rest.add("pattern", old.get("pattern"));
        }
        List<JsonObject> rules = Json.objects(now, RuleDiff.KEYWORD);
        var kept = new JsonArray();
        List<JsonObject> former = Json.objects(old, RuleDiff.KEYWORD);
        rules.stream()
                .filter(rule -> !isKeyRule(rule)
                        || former.contains(rule)
                        || former.stream().anyMatch(had -> isKeyRule(had) && !allowsAllKeys(rule, had)))
                .forEach(kept::add);
        if (kept.size() < rules.size()) {
            rest.add(RuleDiff.KEYWORD, kept);
            if (!old.has("maxProperties") && rules.stream().anyMatch(rule -> boundsTheSize(rule, now))) {
                rest.remove("maxProperties");
            }
        }
        return rest;
    }

    private static boolean isKeyRule(JsonObject rule) {
        return Json.text(rule, "message").startsWith(KEYS)
                && Json.text(rule, "rule").startsWith("self.all(k, k");
    }

    private static boolean allowsAllKeys(JsonObject rule, JsonObject former) {
        List<String> has = keyType(rule);
        List<String> had = keyType(former);
        boolean intToLong = had.contains("{1,10}") && has.contains("{1,19}");
        return intToLong || has.containsAll(had);
    }

    private static List<String> keyType(JsonObject rule) {
        return KEY_TYPE.matcher(Json.text(rule, "rule"))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static boolean boundsTheSize(JsonObject rule, JsonObject map) {
        String expression = Json.text(rule, "rule");
        return isKeyRule(rule)
                && expression.contains(" in [")
                && expression.split("\",\"", -1).length == Json.number(0, map, "maxProperties");
    }

    private static boolean demandsNoMore(JsonObject old, JsonObject part) {
        if (part.size() != 1) {
            return false;
        }
        Set<JsonElement> names = alternatives(part);
        return PATTERNS.values().stream().anyMatch(known -> known.contains(Json.text(part, "pattern")))
                || Json.list(old, "required").stream().anyMatch(names::contains)
                || Json.objects(old, "allOf").stream()
                        .anyMatch(had -> had.equals(part)
                                || (!alternatives(had).isEmpty() && names.containsAll(alternatives(had))));
    }

    private static Set<JsonElement> alternatives(JsonObject part) {
        return Json.objects(part, "anyOf").stream()
                .filter(one -> one.size() == 1 && Json.list(one, "required").size() == 1)
                .map(one -> Json.list(one, "required").get(0))
                .collect(Collectors.toSet());
    }
}
