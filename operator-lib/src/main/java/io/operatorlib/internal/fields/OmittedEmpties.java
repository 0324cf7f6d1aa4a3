package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.CustomObject;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts the empty lists and maps of a record back into a custom resource where its CRD would fill in a default. The codec leaves
 * them out unless the record declares a default, and a record for the kind of another operator often does not. Sending all of
 * them would change children that are right, and some CRDs refuse an empty list.
 *
 * <p><b>Flow.</b> A stored object without the field shows that there is no default. Where that does not tell, the dry run of a create does,
 * once for each field of a kind in each process.
 */
public final class OmittedEmpties {
    /** Answers about the object. The write itself then tells whether it is refused, too. */
    private static final Set<Integer> REFUSALS = Set.of(400, 403, 409, 422);

    /** The keys of a map are parts of a path, so paths are not limited by the schema. */
    private static final int MOST_PATHS = 10_000;

    private final Codec codec;
    private final Map<String, Boolean> defaulted = new ConcurrentHashMap<>();

    /**
     * One value that was left out.
     *
     * @param path names of members and indexes of items
     */
    private record Omitted(List<Object> path, JsonObject parent, String name, JsonElement empty) {
        String field(KindRef kind) {
            return kind
                    + path.stream()
                            .map(step -> step instanceof Integer ? "[]" : "." + step)
                            .collect(Collectors.joining())
                    + "." + name;
        }

        /** The object that has this value in another form of the resource; null if there is none. */
        @Nullable
        JsonObject parentIn(JsonObject resource) {
            JsonElement value = resource;
            for (Object step : path) {
                if (step instanceof Integer index) {
                    value = value instanceof JsonArray list && index < list.size() ? list.get(index) : null;
                } else {
                    value = value instanceof JsonObject object ? object.get(step.toString()) : null;
                }
            }
            return value instanceof JsonObject object ? object : null;
        }
    }

    public OmittedEmpties(Codec codec) {
        this.codec = codec;
    }

    /**
     * Changes the JSON of an object that is about to be written.
     *
     * @param live the stored object; empty if there is none
     * @param dryRun creates an object as a dry run, and returns the result
     */
    public void restore(
            KubernetesObject object,
            KindRef kind,
            JsonObject json,
            Optional<JsonObject> live,
            UnaryOperator<JsonObject> dryRun) {
        if (!(object instanceof CustomObject<?, ?> custom)
                || BuiltInKinds.known(kind).isPresent()) {
            return;
        }
        var omitted = new ArrayList<Omitted>();
        find(List.of("spec"), json.get("spec"), codec.encodeWithEmptyComponents(custom.spec()), omitted);
        var needed = new ArrayList<Omitted>();
        var doubtful = new ArrayList<Omitted>();
        for (Omitted value : omitted) {
            Boolean known = defaulted.get(value.field(kind));
            JsonObject stored = live.map(value::parentIn).orElse(null);
            if (known != null) {
                if (known) {
                    needed.add(value);
                }
            } else if (stored != null && value.empty().equals(stored.get(value.name()))) {
                needed.add(value);
            } else if (stored == null || stored.has(value.name())) {
                doubtful.add(value);
            }
        }
        if (!doubtful.isEmpty()) {
            needed.addAll(defaultedOf(doubtful, kind, () -> dryRun.apply(live.isEmpty() ? json : renamed(json))));
        }
        needed.forEach(value -> value.parent().add(value.name(), value.empty()));
    }

    private static JsonObject renamed(JsonObject json) {
        JsonObject other = json.deepCopy();
        JsonObject meta = Json.object(other, "metadata");
        meta.remove("name");
        meta.addProperty("generateName", "dry-run-");
        return other;
    }

    private List<Omitted> defaultedOf(List<Omitted> doubtful, KindRef kind, Supplier<JsonObject> dryRun) {
        JsonObject result;
        try {
            result = dryRun.get();
        } catch (ApiException e) {
            if (!REFUSALS.contains(e.code())) {
                throw e;
            }
            // the CRD may require some of them
            return doubtful.stream()
                    .filter(value ->
                            e.causes().stream().anyMatch(cause -> cause.field().endsWith("." + value.name())))
                    .toList();
        }
        var found = new ArrayList<Omitted>();
        for (Omitted value : doubtful) {
            JsonObject parent = value.parentIn(result);
            boolean filled = parent != null && parent.has(value.name());
            if (filled) {
                found.add(value);
            }
            if (defaulted.size() < MOST_PATHS) {
                defaulted.put(value.field(kind), filled);
            }
        }
        return List.copyOf(found);
    }

    private static void find(List<Object> path, @Nullable JsonElement sent, JsonElement whole, List<Omitted> found) {
        if (sent instanceof JsonObject object && whole instanceof JsonObject all) {
            all.asMap().forEach((name, value) -> {
                if (object.has(name)) {
                    find(below(path, name), object.get(name), value, found);
                } else if (value.isJsonArray() || value.isJsonObject()) {
                    found.add(new Omitted(path, object, name, value));
                }
            });
        } else if (sent instanceof JsonArray list && whole instanceof JsonArray all && list.size() == all.size()) {
            for (int i = 0; i < list.size(); i++) {
                find(below(path, i), list.get(i), all.get(i), found);
            }
        }
    }

    private static List<Object> below(List<Object> path, Object step) {
        return Stream.concat(path.stream(), Stream.of(step)).toList();
    }
}
