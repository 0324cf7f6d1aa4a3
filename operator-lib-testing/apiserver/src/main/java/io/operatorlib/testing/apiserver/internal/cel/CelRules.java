package io.operatorlib.testing.apiserver.internal.cel;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.cel.common.types.CelType;
import dev.cel.compiler.CelCompiler;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.schema.Causes;
import io.operatorlib.testing.apiserver.internal.schema.Go;
import io.operatorlib.testing.apiserver.internal.schema.OldItems;
import io.operatorlib.testing.apiserver.internal.schema.Path;
import io.operatorlib.testing.apiserver.internal.schema.Schema;
import io.operatorlib.testing.apiserver.internal.schema.Schema.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The compiled CEL rules of a schema node and its children. Rules that use {@code oldSelf} apply only where the old
 * value is known: in fields, values of maps, and elements of list maps.
 */
public final class CelRules {
    private final Schema schema;
    private final boolean resource;
    private final List<CelRule> rules;
    private final Map<String, CelRules> properties;
    private final @Nullable CelRules additional;
    private final @Nullable CelRules items;

    private CelRules(
            Schema schema,
            boolean resource,
            List<CelRule> rules,
            Map<String, CelRules> properties,
            @Nullable CelRules additional,
            @Nullable CelRules items) {
        this.schema = schema;
        this.resource = resource;
        this.rules = rules;
        this.properties = properties;
        this.additional = additional;
        this.items = items;
    }

    /** Receives rules that do not compile. */
    public interface CompileErrors {
        /**
         * Reports a rule.
         *
         * @param at the rule's position in the schema
         */
        void add(Path at, CelRule.UncompilableException why, Rule rule);
    }

    /** The rules of a whole object; empty if its schema has none. Rules that do not compile are omitted. */
    public static Optional<CelRules> of(Schema schema) {
        return Optional.ofNullable(of(schema, Path.ROOT, true, (_, _, _) -> {}));
    }

    /**
     * Compiles the rules of a schema.
     *
     * @param path the schema's position in its definition
     * @return the rules, or null if there are none
     */
    public static @Nullable CelRules of(Schema schema, Path path, boolean resource, CompileErrors errors) {
        List<CelRule> rules = compiled(schema, path, resource, errors);
        Map<String, CelRules> properties = new LinkedHashMap<>();
        schema.children().properties().forEach((name, property) -> {
            CelRules below = of(
                    property,
                    path.child("properties").key(name),
                    property.extensions().embedded(),
                    errors);
            if (below != null) {
                properties.put(name, below);
            }
        });
        Schema values = schema.children().additional();
        CelRules additional = values == null
                ? null
                : of(
                        values,
                        path.child("additionalProperties"),
                        values.extensions().embedded(),
                        errors);
        Schema elements = schema.children().items();
        CelRules items = elements == null
                ? null
                : of(elements, path.child("items"), elements.extensions().embedded(), errors);
        boolean none = rules.isEmpty() && properties.isEmpty() && additional == null && items == null;
        return none ? null : new CelRules(schema, resource, rules, properties, additional, items);
    }

    public Schema schema() {
        return schema;
    }

    public List<CelRule> rules() {
        return rules;
    }

    public Map<String, CelRules> properties() {
        return properties;
    }

    public @Nullable CelRules additional() {
        return additional;
    }

    public @Nullable CelRules items() {
        return items;
    }

    private static List<CelRule> compiled(Schema schema, Path path, boolean resource, CompileErrors errors) {
        List<Rule> sources = schema.extensions().rules();
        if (sources.isEmpty()) {
            return List.of();
        }
        var types = new CelTypes();
        CelType self = types.of(schema, "self", resource);
        Map<Boolean, CelCompiler> compilers = new HashMap<>();
        List<CelRule> rules = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            Rule source = sources.get(i);
            Path at = path.child("x-kubernetes-validations").index(i);
            try {
                if (self == null) {
                    throw new CelRule.UncompilableException(
                            "rule", "failed to convert to declType for CEL validation rules");
                }
                if (!source.rule().isBlank()) {
                    rules.add(CelRule.compile(
                            source,
                            compilers.computeIfAbsent(
                                    source.optionalOldSelf(), optional -> CelRule.compiler(types, self, optional))));
                }
            } catch (CelRule.UncompilableException e) {
                errors.add(at, e, source);
            }
        }
        return List.copyOf(rules);
    }

    /** Validates an object and returns the errors. */
    public List<Cause> validate(JsonObject object, @Nullable JsonObject old) {
        List<Cause> causes = new ArrayList<>();
        validate(object, old, Path.ROOT, old != null && old.equals(object), causes);
        return causes;
    }

    /**
     * Validates one value.
     *
     * @param unchanged whether the value is known to be unchanged: then only rules that use {@code oldSelf} apply
     */
    private void validate(
            JsonElement value, @Nullable JsonElement old, Path path, boolean unchanged, List<Cause> causes) {
        if (value.isJsonNull()) {
            return;
        }
        if (!rules.isEmpty()) {
            check(value, JsonValues.isNull(old) ? null : old, path, unchanged, causes);
        }
        if (value instanceof JsonArray array && items != null) {
            OldItems before = OldItems.of(schema, old);
            for (int i = 0; i < array.size(); i++) {
                JsonElement item = array.get(i);
                JsonElement oldItem = before.of(item);
                boolean same = unchanged || (oldItem != null && oldItem.equals(item));
                items.validate(item, oldItem, path.index(i), same, causes);
            }
        } else if (value instanceof JsonObject object) {
            JsonObject before = old instanceof JsonObject oldObject ? oldObject : new JsonObject();
            if (additional != null) {
                object.asMap().forEach((name, part) -> {
                    if (!schema.children().properties().containsKey(name)) {
                        validate(additional, name, part, before, path.key(name), unchanged, causes);
                    }
                });
            }
            properties.forEach((name, below) -> {
                JsonElement part = object.get(name);
                if (part != null) {
                    validate(below, name, part, before, path.child(name), unchanged, causes);
                }
            });
        }
    }

    private static void validate(
            CelRules below,
            String name,
            JsonElement part,
            JsonObject before,
            Path path,
            boolean unchanged,
            List<Cause> causes) {
        JsonElement old = before.get(name);
        below.validate(part, old, path, unchanged || (old != null && old.equals(part)), causes);
    }

    private void check(JsonElement value, @Nullable JsonElement old, Path path, boolean unchanged, List<Cause> causes) {
        Object self = CelValues.of(schema, value, resource);
        Object oldSelf = old == null ? null : CelValues.of(schema, old, resource);
        for (CelRule rule : rules) {
            boolean optional = rule.rule().optionalOldSelf();
            if (rule.usesOldSelf() && oldSelf == null && !optional) {
                continue;
            }
            Map<String, Object> variables = new HashMap<>();
            variables.put("self", self);
            if (optional) {
                variables.put("oldSelf", Optional.ofNullable(oldSelf));
            } else if (oldSelf != null) {
                variables.put("oldSelf", oldSelf);
            }
            Optional<CelRule.Violation> violation = rule.violation(variables);
            if (violation.isPresent() && (rule.usesOldSelf() || !unchanged)) {
                causes.add(cause(rule.rule(), path, value, violation.get()));
            }
        }
    }

    private Cause cause(Rule rule, Path path, JsonElement value, CelRule.Violation violation) {
        String at = path.isRoot() && rule.fieldPath().isEmpty()
                ? "<nil>"
                : path + (path.isRoot() ? rule.fieldPath().replaceFirst("^\\.", "") : rule.fieldPath());
        String message = violation.message();
        JsonElement rejected = violation.evaluated() ? value : new JsonPrimitive(schema.type());
        // objects and lists are not shown
        String shown = rejected.isJsonPrimitive() ? ": " + Go.value(rejected) : "";
        return switch (rule.reason()) {
            case "FieldValueForbidden" -> Cause.forbidden(at, message);
            case "FieldValueRequired" -> Cause.required(at, message);
            case "FieldValueDuplicate" -> Causes.of("FieldValueDuplicate", "Duplicate value" + shown, at, "");
            default -> Causes.of("FieldValueInvalid", "Invalid value" + shown, at, message);
        };
    }
}
