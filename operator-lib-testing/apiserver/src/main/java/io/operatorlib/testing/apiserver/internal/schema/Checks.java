package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the validation errors of an object of a built-in kind, with checks that many kinds share. */
public final class Checks {
    private static final int PORTS = 65535;
    private static final String PERCENT =
            "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used"
                    + " for validation is '[0-9]+%')";

    private final List<Cause> causes = new ArrayList<>();

    public List<Cause> causes() {
        return causes;
    }

    public boolean clean() {
        return causes.isEmpty();
    }

    public void add(Cause cause) {
        causes.add(cause);
    }

    public void addAll(List<Cause> others) {
        causes.addAll(others);
    }

    public void required(Path path, String detail) {
        causes.add(Cause.required(path.toString(), detail));
    }

    public void forbidden(Path path, String detail) {
        causes.add(Cause.forbidden(path.toString(), detail));
    }

    public void invalid(Path path, @Nullable JsonElement value, String detail) {
        causes.add(Cause.invalid(path.toString(), value, detail));
    }

    public void invalid(Path path, String value, String detail) {
        causes.add(Cause.invalid(path.toString(), value, detail));
    }

    /** Adds an error for each message. */
    public void invalid(Path path, String value, List<String> errors) {
        MetadataRules.object(causes, path, value, errors);
    }

    /** Requires a non-empty text. */
    public boolean present(JsonObject object, String field, Path path) {
        return present(object, field, path, "");
    }

    public boolean present(JsonObject object, String field, Path path, String detail) {
        boolean present = !Json.text(object, field).isEmpty();
        if (!present) {
            required(path.child(field), detail);
        }
        return present;
    }

    /** An optional text with a fixed set of values. */
    public void supported(JsonObject object, String field, Path path, List<String> supported) {
        String value = Json.text(object, field);
        if (!value.isEmpty()) {
            supported(value, path.child(field), supported);
        }
    }

    public void supported(String value, Path path, List<String> supported) {
        if (!supported.contains(value)) {
            causes.add(Causes.unsupported(path.toString(), new JsonPrimitive(value), supported));
        }
    }

    public void nonNegative(JsonObject object, String field, Path path) {
        Long value = JsonValues.integer(object, field);
        if (value != null && value < 0) {
            invalid(path.child(field), object.get(field), "must be greater than or equal to 0");
        }
    }

    /** A set for finding duplicates with {@link #unique}. */
    public Set<String> seen() {
        return new HashSet<>();
    }

    public void unique(Set<String> seen, String value, Path path) {
        if (!value.isEmpty() && !seen.add(value)) {
            causes.add(Cause.duplicate(path.toString(), new JsonPrimitive(value)));
        }
    }

    public void port(@Nullable JsonElement port, Path path) {
        long number = port == null ? 0 : port.getAsLong();
        if (number < 1 || number > PORTS) {
            invalid(path, port == null ? new JsonPrimitive(0) : port, between(1, PORTS));
        }
    }

    /** A port's number or name. */
    public void portOrName(@Nullable JsonElement port, Path path) {
        if (port != null && JsonValues.isString(port)) {
            invalid(path, port.getAsString(), Names.port(port.getAsString()));
        } else {
            port(port, path);
        }
    }

    public static String between(long least, long most) {
        return "must be between " + least + " and " + most + ", inclusive";
    }

    /** A non-negative number or percentage. */
    public void amount(JsonObject object, String field, Path path) {
        JsonElement value = object.get(field);
        if (value != null && JsonValues.isString(value)) {
            if (!value.getAsString().matches("[0-9]+%")) {
                invalid(path.child(field), value, PERCENT);
            }
        } else {
            nonNegative(object, field, path);
        }
    }

    /** A label selector. */
    public void selector(JsonObject selector, Path path) {
        addAll(MetadataRules.labels(Json.object(selector, "matchLabels"), path.child("matchLabels")));
        List<JsonObject> expressions = Json.objects(selector, "matchExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            expression(expressions.get(i), path.child("matchExpressions").index(i));
        }
    }

    private void expression(JsonObject expression, Path path) {
        List<String> values = JsonValues.strings(expression, "values");
        String operator = Json.text(expression, "operator");
        switch (operator) {
            case "In", "NotIn" -> {
                if (values.isEmpty()) {
                    required(path.child("values"), "must be specified when `operator` is 'In' or 'NotIn'");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (!values.isEmpty()) {
                    forbidden(
                            path.child("values"), "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                }
            }
            default -> invalid(path.child("operator"), operator, "not a valid selector operator");
        }
        String key = Json.text(expression, "key");
        invalid(path.child("key"), key, Names.qualified(key));
        for (int i = 0; i < values.size(); i++) {
            invalid(path.child("values").index(i), values.get(i), Names.labelValue(values.get(i)));
        }
    }

    public void ip(String address, Path path) {
        if (!Formats.isIpv4(address) && !Formats.isIpv6(address)) {
            invalid(path, address, "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
        }
    }
}
