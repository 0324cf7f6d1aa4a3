package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Arrays;
import java.util.List;

/**
 * The schema of a quantity. Kubernetes' own kinds accept {@code cpu: 0.5}, but an int-or-string does not, and a structural
 * schema has no other union of types. So a quantity is any value that is neither an object, a list nor a boolean.
 *
 * <p>Rules cannot read such a value. A quantity that a rule may read stays an int-or-string, as does one that identifies
 * an item of a list.
 */
public final class QuantitySchemas {
    static final String INT_OR_STRING = "x-kubernetes-int-or-string";

    // k8s.io/apimachinery, api/resource: a number with a decimal or binary suffix, or an exponent
    private static final String NUMBER = "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|";

    static final String PATTERN = NUMBER + "([eE](\\+|-)?[0-9]{1,3}))?$";

    /** Earlier releases allowed exponents that cannot be read. */
    static final String FORMER_PATTERN = NUMBER + "([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$";

    private static final String SCALAR = """
            {"x-kubernetes-preserve-unknown-fields": true, "not": {"enum": [true, false]},
             "minProperties": 1, "maxProperties": 0, "minItems": 1, "maxItems": 0}""";

    private QuantitySchemas() {}

    /** Tells whether a schema is that of a quantity. */
    public static boolean isQuantity(JsonObject schema) {
        return Json.text(schema, "pattern").equals(PATTERN);
    }

    /** Lets the quantities in the schema of a whole object be decimal numbers. */
    static void allowDecimals(JsonObject schema) {
        allowDecimals(schema, "", false);
    }

    private static void allowDecimals(JsonObject schema, String outerRules, boolean typed) {
        boolean read = typed || schema.has(RuleDiff.KEYWORD);
        if (isQuantity(schema) && !read) {
            List.of("anyOf", INT_OR_STRING).forEach(schema::remove);
            Json.parse(SCALAR).asMap().forEach(schema::add);
            return;
        }
        var rules = new StringBuilder(outerRules);
        for (JsonObject rule : Json.objects(schema, RuleDiff.KEYWORD)) {
            rules.append(Json.text(rule, "rule")).append(' ').append(Json.text(rule, "messageExpression"));
        }
        String all = rules.toString();
        String keys = Json.list(schema, "x-kubernetes-list-map-keys").toString();
        if (Json.at(schema, "items") instanceof JsonObject items) {
            allowDecimals(
                    items,
                    all + keys,
                    read || Json.text(schema, "x-kubernetes-list-type").equals("set"));
        }
        if (Json.at(schema, "additionalProperties") instanceof JsonObject values) {
            allowDecimals(values, all, read);
        }
        Json.object(schema, "properties")
                .asMap()
                .forEach((name, property) -> allowDecimals(property.getAsJsonObject(), all, mentions(all, name)));
    }

    // a rule spells the other characters of a name as escapes
    private static boolean mentions(String rules, String name) {
        return Arrays.stream(name.split("[^A-Za-z0-9]+")).allMatch(rules::contains);
    }
}
