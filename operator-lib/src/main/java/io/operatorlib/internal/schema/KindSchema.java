package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.BeanProperty;
import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.SchemaChange.Category;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The schema of a whole object of a kind.
 *
 * @param hub whether this is the storage version, whose conditions follow Kubernetes' conventions
 * @param strict whether a spec is required
 * @param preserving whether the spec and the status keep fields that their types do not have
 */
public record KindSchema(Kind<?, ?> kind, boolean hub, boolean strict, boolean preserving) {

    /** The schema, with a description and rules over the whole object. */
    public JsonObject tree(String description, List<SchemaRule> rules, JavaNames names) {
        try {
            return tree(description, rules, new TypeSchemas(names), true);
        } catch (IllegalArgumentException first) {
            throw SchemaProblems.describeAll(kind, names, first);
        }
    }

    /** The schema of the objects that the codec writes: see {@link TypeSchemas#ofWrittenValues}. */
    public JsonObject treeOfWrittenValues() {
        return tree("", List.of(), TypeSchemas.ofWrittenValues(), false);
    }

    private JsonObject tree(String description, List<SchemaRule> rules, TypeSchemas schemas, boolean forServer) {
        var properties = new JsonObject();
        properties.add("apiVersion", text());
        properties.add("kind", text());
        properties.add("metadata", Json.parse("{\"type\":\"object\"}"));
        properties.add("spec", preserved(schemas.of(kind.spec(), "spec")));
        properties.add("status", preserved(status(schemas)));
        var tree = new JsonObject();
        tree.addProperty("type", "object");
        if (!description.isEmpty()) {
            tree.addProperty("description", description);
        }
        tree.add("properties", properties);
        // fabric8's generator never requires a spec, so resources without one may be stored
        boolean optional = kind.spec() instanceof Class<?> spec
                && BeanProperty.isBean(spec)
                && !Json.object(properties, "spec").has("required");
        if (strict && !optional) {
            tree.add("required", Json.array(List.of("spec")));
        }
        SchemaRule.add(tree, rules);
        if (forServer) {
            QuantitySchemas.allowDecimals(tree);
            OtherNameRules.add(Json.object(properties, "spec"));
        }
        return tree;
    }

    /** The paths of fields that only earlier releases of this library put into the schema. No operator read them. */
    public List<String> formerFields(JavaNames names) {
        var schemas = new TypeSchemas(names);
        schemas.of(kind.spec(), "spec");
        if (kind.status() != Void.class) {
            schemas.of(kind.status(), "status");
        }
        return schemas.computed();
    }

    private JsonObject preserved(JsonObject schema) {
        if (preserving) {
            schema.addProperty("x-kubernetes-preserve-unknown-fields", true);
        }
        return schema;
    }

    private static JsonObject text() {
        return Json.parse("{\"type\":\"string\"}");
    }

    private JsonObject status(TypeSchemas schemas) {
        JsonObject status = kind.status() == Void.class
                ? Json.parse("{\"type\":\"object\",\"properties\":{}}")
                : schemas.of(kind.status(), "status");
        // conditions are reported even before the rest of the status is known
        status.remove("required");
        var properties = status.getAsJsonObject("properties");
        if (properties == null) {
            throw new IllegalArgumentException(
                    "the status of " + kind + " must be a record, a bean or an Immutables value: " + kind.status());
        }
        if (hub || !properties.has("conditions")) {
            properties.add("conditions", conditions(Json.object(properties, "conditions", "items")));
        }
        if (hub || !properties.has("observedGeneration")) {
            properties.add("observedGeneration", Json.parse(OBSERVED_GENERATION));
        }
        return status;
    }

    /**
     * The schema of the conditions. A status may have a type of its own for them, with further fields. If that
     * does not require a reason, it does not follow Kubernetes' conventions, and a condition needs only its type.
     *
     * @param own the schema of that type; empty if there is none
     */
    private static JsonObject conditions(JsonObject own) {
        JsonObject conditions = Json.parse(CONDITIONS);
        JsonObject item = Json.object(conditions, "items");
        JsonObject standard = Json.object(item, "properties");
        JsonObject fields = Json.object(own, "properties");
        if (fields.has("type") && !Json.list(own, "required").contains(new JsonPrimitive("reason"))) {
            item.add("required", Json.array(List.of("type")));
            for (String name : List.of("status", "reason", "message", "lastTransitionTime")) {
                Json.object(standard, name).keySet().retainAll(List.of("type", "description"));
            }
        }
        fields.asMap().forEach(standard.asMap()::putIfAbsent);
        return conditions;
    }

    /**
     * Tells whether the installed schema of a version has the conditions of a hub, and its schema as a spoke has another form of them.
     * After a rollback an operator writes its conditions in this version again, and the form of the author's type may refuse them.
     */
    public static boolean losesHubConditions(JsonObject installed, JsonObject spoke) {
        JsonObject own = Json.object(statusFields(spoke), "conditions");
        return areOfHub(Json.object(statusFields(installed), "conditions"))
                && !areOfHub(own)
                && Json.object(own, "items", "properties").has("type");
    }

    /** Gives the conditions of a hub to the schema of a spoke, which the caller owns. */
    public static void addHubConditions(JsonObject spoke) {
        JsonObject fields = statusFields(spoke);
        fields.add("conditions", conditions(Json.object(fields, "conditions", "items")));
    }

    /** The fields that a schema requires of each condition, and that the conditions of this library lack. */
    public static List<String> findRequiredExtras(JsonObject schema) {
        return Json.list(statusFields(schema), "conditions", "items", "required").stream()
                .map(name -> ".status.conditions[]." + name.getAsString())
                .filter(path -> !isStandardStatus(path))
                .toList();
    }

    private static boolean areOfHub(JsonObject conditions) {
        return Json.text(conditions, "description").equals(Json.text(Json.parse(CONDITIONS), "description"));
    }

    private static JsonObject statusFields(JsonObject schema) {
        return Json.object(schema, "properties", "status", "properties");
    }

    /** Tells whether a schema is the one that all releases of this library give to {@code observedGeneration}. */
    static boolean isOwnGeneration(JsonObject schema) {
        return Json.equal(schema, Json.parse(OBSERVED_GENERATION));
    }

    /** Tells whether a hub has this library's schema at a path, whatever the type of its status says. */
    static boolean isStandardStatus(String path) {
        return STANDARD_STATUS.matcher(path).matches();
    }

    /** Tells whether the same types can cause a change, just because their version becomes the hub or stops being it. */
    static boolean followsFromRole(SchemaChange change) {
        String path = change.path();
        return isStandardStatus(path)
                || (change.category() == Category.REQUIRED
                        && path.matches("\\.spec|\\.status\\.conditions\\[]\\.[^.]+"));
    }

    private static final Pattern STANDARD_STATUS = Pattern.compile("\\.status\\.(observedGeneration|conditions"
            + "(\\[](\\.(type|status|reason|message|lastTransitionTime|observedGeneration))?)?)");

    private static final String OBSERVED_GENERATION = """
            {"type": "integer", "format": "int64", "minimum": 0,
             "description": "The generation of the spec that the conditions are about."}
            """;

    // after Kubernetes' API conventions: k8s.io/apimachinery, meta/v1, Condition
    private static final String CONDITIONS = """
            {"type": "array",
             "description": "The observed state of this resource, one condition of each type.",
             "x-kubernetes-list-type": "map",
             "x-kubernetes-list-map-keys": ["type"],
             "items": {
               "type": "object",
               "required": ["lastTransitionTime", "message", "reason", "status", "type"],
               "properties": {
                 "type": {"type": "string", "minLength": 1, "maxLength": 316,
                   "description": "What the condition is about, for example Ready."},
                 "status": {"type": "string", "enum": ["True", "False", "Unknown"],
                   "description": "Whether the condition holds."},
                 "reason": {"type": "string", "minLength": 1, "maxLength": 1024,
                   "pattern": "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$",
                   "description": "Why the condition has this status, in one word for programs."},
                 "message": {"type": "string", "maxLength": 32768,
                   "description": "Why the condition has this status, in words for people."},
                 "lastTransitionTime": {"type": "string", "format": "date-time",
                   "description": "When the status last changed."},
                 "observedGeneration": {"type": "integer", "format": "int64", "minimum": 0,
                   "description": "The generation of the spec that the condition is about."}}}}
            """;
}
