package compatibility.releases;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a program leaves behind with today's jars, and did not with a release's, or the reverse.
 *
 * @param text for example {@code edited secrets/default/a-secret: was present, is absent}
 */
record Difference(String program, String text) {
    static List<Difference> find(String program, @Nullable JsonElement released, @Nullable JsonElement today) {
        List<String> texts = new ArrayList<>();
        compare("", released, today, texts);
        return texts.stream().map(text -> new Difference(program, text)).toList();
    }

    /** For example {@code edited}. */
    String phase() {
        return text.split("[ :]", 2)[0];
    }

    private static void compare(
            String path, @Nullable JsonElement released, @Nullable JsonElement today, List<String> texts) {
        if (released instanceof JsonObject before && today instanceof JsonObject after) {
            var keys = new LinkedHashSet<>(before.keySet());
            keys.addAll(after.keySet());
            keys.forEach(key -> compare(path + " " + key, before.get(key), after.get(key), texts));
        } else if (released instanceof JsonArray before
                && today instanceof JsonArray after
                && before.size() == after.size()) {
            for (int i = 0; i < before.size(); i++) {
                compare(path + " " + i, before.get(i), after.get(i), texts);
            }
        } else if (!Objects.equals(released, today)) {
            texts.add(
                    (path.isEmpty() ? "the result" : path.strip()) + ": was " + show(released) + ", is " + show(today));
        }
    }

    private static String show(@Nullable JsonElement value) {
        if (value == null || value.isJsonNull()) {
            return "absent";
        }
        if (value.isJsonObject()) {
            return "present";
        }
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }
}
