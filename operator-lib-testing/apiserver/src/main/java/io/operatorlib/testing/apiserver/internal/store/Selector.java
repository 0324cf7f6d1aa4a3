package io.operatorlib.testing.apiserver.internal.store;

import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.ServedKind;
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
                labels.isEmpty() ? object -> true : LabelSelector.parse(labels),
                fields.isEmpty() ? object -> true : FieldSelector.parse(fields, kind),
                labels.isEmpty() && fields.isEmpty());
    }

    public boolean matches(JsonObject object) {
        return everything || (labels.test(object) && fields.test(object));
    }
}
