package io.operatorlib.testing.apiserver.internal.store;

import com.google.gson.JsonObject;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.schema.Names;
import java.util.List;
import java.util.function.Predicate;

/** The label and field selectors of a request. */
public record Selector(Predicate<JsonObject> labels, Predicate<JsonObject> fields, boolean everything) {

    /**
     * Parses the selectors of a list, watch or deletion.
     *
     * @throws ApiError 400 if a selector is malformed or a field is not supported
     */
    public static Selector of(Call call, ServedKind kind) {
        String labels = call.query("labelSelector");
        String fields = call.query("fieldSelector");
        return new Selector(
                labels.isEmpty() ? _ -> true : parseLabels(labels)::matches,
                fields.isEmpty() ? _ -> true : FieldSelector.parse(fields, kind),
                labels.isEmpty() && fields.isEmpty());
    }

    private static LabelSelector parseLabels(String text) {
        try {
            var selector = LabelSelector.parse(text);
            for (var each : selector.requirements()) {
                requireValid("<nil>", each.key(), Names.qualified(each.key()));
                each.values()
                        .forEach(value -> requireValid("values[0][" + value + "]", value, Names.labelValue(value)));
            }
            return selector;
        } catch (IllegalArgumentException e) {
            throw ApiError.badRequest("unable to parse requirement: " + e.getMessage());
        }
    }

    private static void requireValid(String field, String value, List<String> errors) {
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(
                    field + ": Invalid value: \"" + value + "\": " + String.join("; ", errors));
        }
    }

    public boolean matches(JsonObject object) {
        return everything || (labels.test(object) && fields.test(object));
    }
}
