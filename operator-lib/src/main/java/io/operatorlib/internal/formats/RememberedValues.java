package io.operatorlib.internal.formats;

import com.google.common.collect.Maps;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a resource remembers, and its stored format. Each value is an annotation, which a backup restores. All are copied into the
 * condition {@value #CONDITION}, which {@code kubectl replace} leaves alone.
 *
 * <p><b>Flow.</b> The copy is written first. Then the annotations follow, with a {@link #HEADER} that names the copy. If it does,
 * the annotations count, so a user can edit them. If not, they were replaced or have yet to be written, and the copy counts.
 *
 * @param origin the namespace in which the {@linkplain #keyOf keys about children} were first made
 * @param writtenFor the resource that had the values when they were last stored
 * @param uid the UID of that resource; empty if the values were stored in a format that has none
 */
public record RememberedValues(NavigableMap<String, String> values, String origin, ResourceKey writtenFor, String uid) {
    public static final String CONDITION = "Remembered";
    public static final String HEADER = "operatorlib.io/remembered";

    /** With this annotation a user confirms that a resource was restored into the namespace that it names. */
    public static final String RESTORED_INTO = "operatorlib.io/restored-into";

    /** With this annotation a user confirms that the resource has the data of the original. Its value is the resource's UID. */
    public static final String KEEP = "operatorlib.io/keep-remembered";

    /** With this annotation a user lets the resource start without the values of the original. Its value is the resource's UID. */
    public static final String DISCARD = "operatorlib.io/discard-remembered";

    /** Reads the annotations alone. */
    public static RememberedValues of(ResourceKey resource, Map<String, String> annotations) {
        return of(resource, annotations, parse(annotations.getOrDefault(HEADER, "")));
    }

    private static RememberedValues of(ResourceKey resource, Map<String, String> annotations, JsonObject header) {
        var values = new TreeMap<String, String>();
        annotations.forEach((name, value) -> {
            if (name.startsWith(Remembered.PREFIX)) {
                values.put(name.substring(Remembered.PREFIX.length()), value);
            }
        });
        return withHeader(values, header, resource);
    }

    /** Reads the annotations and the copy. */
    public static RememberedValues of(JsonObject resource) {
        Map<String, String> annotations = texts(Json.object(resource, "metadata", "annotations"));
        JsonObject header = readHeader(resource);
        JsonObject copy = parse(storedCopy(resource));
        RememberedValues annotated = of(Json.key(resource), annotations, header);
        if (!isBehind(header, copy)) {
            return annotated;
        }
        NavigableMap<String, String> values = texts(Json.object(copy, "values"));
        String omitted = Json.text(copy, "omitted");
        if (!annotations.containsKey(HEADER)) {
            annotated.values.forEach(values::putIfAbsent);
        } else if (!omitted.isEmpty()) {
            values.putAll(Maps.filterKeys(annotated.values, key -> key.startsWith(omitted)));
        }
        return withHeader(values, copy, Json.key(resource));
    }

    private static RememberedValues withHeader(
            NavigableMap<String, String> values, JsonObject header, ResourceKey own) {
        String name = Json.text(header, "name");
        if (name.equals(own.name())) {
            return new RememberedValues(
                    values,
                    Json.text(header, "origin"),
                    new ResourceKey(Json.text(header, "namespace"), name),
                    Json.text(header, "uid"));
        }
        // under another name the resource is a copy, and the values describe the children and the actions of its
        // original
        return new RememberedValues(name.isEmpty() ? values : new TreeMap<>(), own.namespace(), own, "");
    }

    /** Tells whether the annotations of a resource differ from the values that count. */
    public static boolean hasOutdatedAnnotations(JsonObject resource) {
        return isBehindCopy(resource) || findOriginal(resource).isPresent();
    }

    /** The name of the resource from which this one has its annotations; empty if that is its own name. */
    public static Optional<String> findOriginal(JsonObject resource) {
        return Optional.of(Json.text(readHeader(resource), "name"))
                .filter(name -> !name.isEmpty() && !name.equals(Json.text(resource, "metadata", "name")));
    }

    /** Tells whether a resource has a copy that its annotations do not reflect. An export that is applied again brings its header back. */
    private static boolean isBehindCopy(JsonObject resource) {
        return isBehind(readHeader(resource), parse(storedCopy(resource)));
    }

    private static boolean isBehind(JsonObject header, JsonObject copy) {
        if (!(copy.get("values") instanceof JsonObject copied)) {
            return false;
        }
        return !Remembered.hash(copied).equals(Json.text(header, "copy"))
                || !Json.text(copy, "name").equals(Json.text(header, "name"))
                || !Json.text(copy, "uid").equals(Json.text(header, "uid"));
    }

    /** Tells whether the annotations were written beside a copy that the resource lacks. A new resource has no status. */
    public static boolean hasLostCopy(JsonObject resource) {
        return storedCopy(resource).isEmpty()
                && !Json.text(readHeader(resource), "copy").isEmpty();
    }

    private static JsonObject readHeader(JsonObject resource) {
        return parse(Json.text(resource, "metadata", "annotations", HEADER));
    }

    private static String hashOfCopy(JsonObject resource) {
        return parse(storedCopy(resource)).get("values") instanceof JsonObject copied ? Remembered.hash(copied) : "";
    }

    /** The message of the condition; empty if there is none. */
    public static String storedCopy(JsonObject resource) {
        for (JsonObject condition : Json.objects(resource, "status", "conditions")) {
            if (isCopy(condition)) {
                return Json.text(condition, "message");
            }
        }
        return "";
    }

    public static boolean isCopy(JsonObject condition) {
        return Json.text(condition, "type").equals(CONDITION);
    }

    /** Tells whether an annotation belongs to this format. */
    public static boolean isAnnotation(String name) {
        return name.startsWith(Remembered.PREFIX) || name.equals(HEADER);
    }

    public Optional<String> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /** @param changes a null value removes its key */
    public RememberedValues with(ResourceKey resource, String ownUid, Map<String, @Nullable String> changes) {
        var changed = new TreeMap<>(values);
        changes.forEach((key, value) -> {
            if (value == null) {
                changed.remove(key);
            } else {
                changed.put(key, value);
            }
        });
        return new RememberedValues(changed, origin, resource, ownUid);
    }

    /** The key under which the library remembers something about a child, in whichever namespace the resource is now. */
    public String keyOf(String topic, ResourceKey child, ResourceKey resource) {
        if (!child.namespace().equals(resource.namespace())) {
            return Remembered.keyOf(topic, child);
        }
        String key = Remembered.keyOf(topic, new ResourceKey(origin, child.name()));
        if (!topic.equals("job") || values.containsKey(key)) {
            return key;
        }
        // a backup from before the header does not tell its namespace, but a Job can only be beside its resource
        String start = topic + "." + child.name() + "-";
        return values.keySet().stream()
                .filter(other -> Remembered.isHashed(other, start))
                .findFirst()
                .orElse(key);
    }

    /** The message of the condition. */
    public String toCopy() {
        return writeCopy(header(), values);
    }

    /** A shorter message. The keys with this prefix are then always read from the annotations. */
    public String toCopyWithout(String prefix) {
        return writeCopy(
                Json.with(header(), "omitted", new JsonPrimitive(prefix)),
                Maps.filterKeys(values, key -> !key.startsWith(prefix)));
    }

    private static String writeCopy(JsonObject header, Map<String, String> values) {
        var copied = new JsonObject();
        values.forEach(copied::addProperty);
        return Json.with(header, "values", copied).toString();
    }

    /** The annotations, for a resource that has received its copy if it can have one. */
    public Map<String, String> toAnnotations(JsonObject resource) {
        var annotations = new TreeMap<String, String>();
        values.forEach((key, value) -> annotations.put(Remembered.PREFIX + key, value));
        if (!values.isEmpty()
                || !Json.object(parse(storedCopy(resource)), "values").isEmpty()) {
            annotations.put(
                    HEADER,
                    Json.with(header(), "copy", new JsonPrimitive(hashOfCopy(resource)))
                            .toString());
        }
        return annotations;
    }

    private JsonObject header() {
        var header = new JsonObject();
        header.addProperty("namespace", writtenFor.namespace());
        header.addProperty("name", writtenFor.name());
        header.addProperty("origin", origin);
        if (!uid.isEmpty()) {
            header.addProperty("uid", uid);
        }
        return header;
    }

    /** The merge patch of a resource's annotations after which they hold these values; empty if they do. */
    public JsonObject toPatch(JsonObject resource) {
        JsonObject stored = Json.object(resource, "metadata", "annotations").deepCopy();
        stored.keySet().removeIf(name -> !isAnnotation(name));
        var wanted = new JsonObject();
        toAnnotations(resource).forEach(wanted::addProperty);
        return Json.diff(stored, wanted);
    }

    private static NavigableMap<String, String> texts(JsonObject object) {
        var texts = new TreeMap<String, String>();
        object.keySet().forEach(name -> texts.put(name, Json.text(object, name)));
        return texts;
    }

    private static JsonObject parse(String text) {
        try {
            return text.startsWith("{") ? Json.parse(text) : new JsonObject();
        } catch (CodecException _) {
            return new JsonObject();
        }
    }
}
