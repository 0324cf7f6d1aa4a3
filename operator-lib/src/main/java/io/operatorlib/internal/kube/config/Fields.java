package io.operatorlib.internal.kube.config;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one object in a kubeconfig. A missing field and {@code null} are the same; a value of another type is
 * refused by the field's name. Fields that the schema does not know are ignored, as kubectl ignores them.
 *
 * @param place the file and the path of the object in it, for messages
 * @param folder the folder of the file: relative paths start there
 */
record Fields(String place, Path folder, Map<?, ?> values) {
    /** Says which field cannot be used, and why. */
    IllegalStateException refused(String field, String why) {
        return new IllegalStateException(place + field + ": " + why);
    }

    boolean has(String field) {
        return values.get(field) != null;
    }

    /** A text; empty if the field is missing. */
    String text(String field) {
        return text(field, values.get(field));
    }

    private String text(String field, @Nullable Object value) {
        if (value == null) {
            return "";
        }
        if (value instanceof String text) {
            return text;
        }
        throw refused(field, "has to be a text; put the value into quotes");
    }

    /** A text that becomes part of a header. */
    String headerText(String field) {
        return checked(field, text(field));
    }

    /** The text, if a header can contain it: a line break would start another header. */
    String checked(String field, String text) {
        if (text.chars().anyMatch(letter -> letter < ' ' || letter == 0x7f)) {
            throw refused(field, "contains a line break or another control character");
        }
        return text;
    }

    boolean flag(String field) {
        Object value = values.get(field);
        if (value == null) {
            return false;
        }
        if (value instanceof Boolean flag) {
            return flag;
        }
        throw refused(field, "has to be true or false, without quotes");
    }

    /** Several texts; none if the field is missing. */
    List<String> texts(String field) {
        return texts(field, values.get(field));
    }

    private List<String> texts(String field, @Nullable Object value) {
        if (value != null && !(value instanceof List<?>)) {
            throw refused(field, "has to be a list");
        }
        var texts = new ArrayList<String>();
        for (Object each : value instanceof List<?> list ? list : List.of()) {
            texts.add(text(field, each));
        }
        return texts;
    }

    /** Several texts for each key. */
    Map<String, List<String>> textsByKey(String field) {
        var all = new TreeMap<String, List<String>>();
        object(field)
                .ifPresent(object -> object.values.keySet().forEach(key -> {
                    String name = String.valueOf(key);
                    all.put(name, object.texts(name, object.values.get(key)));
                }));
        return all;
    }

    Optional<Fields> object(String field) {
        return Optional.ofNullable(values.get(field)).map(value -> object(field, value));
    }

    private Fields object(String field, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return new Fields(place + field + ".", folder, map);
        }
        throw refused(field, "has to be an object with fields");
    }

    /** Several objects. Their place in messages is their {@code name}. */
    List<Fields> objects(String field) {
        Object value = values.get(field);
        if (value != null && !(value instanceof List<?>)) {
            throw refused(field, "has to be a list");
        }
        var objects = new ArrayList<Fields>();
        for (Object each : value instanceof List<?> list ? list : List.of()) {
            Fields object = object(field, each);
            objects.add(new Fields(place + field + "[" + object.text("name") + "].", folder, object.values));
        }
        return objects;
    }

    /** A path, relative to the file that contains it; empty if the field is missing. */
    Optional<Path> path(String field) {
        String text = text(field);
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(folder.resolve(text));
        } catch (InvalidPathException _) {
            throw refused(field, "is not the path of a file");
        }
    }

    /** A text that stands in the field {@code name-data} in base64, or in the file that {@code name} names. */
    Material material(String name) {
        String inline = name + "-data";
        Optional<Path> file = path(name);
        String encoded = text(inline).replaceAll("[\r\n]", "");
        if (encoded.isEmpty()) {
            return new Material(place + name, "", file);
        }
        if (file.isPresent()) {
            throw refused(name, "remove it, or " + inline + ": only one of them can be used");
        }
        try {
            byte[] text = Base64.getDecoder().decode(encoded);
            return new Material(place + inline, new String(text, StandardCharsets.UTF_8), Optional.empty());
        } catch (IllegalArgumentException _) {
            throw refused(inline, "is not base64");
        }
    }

    /** The field as JSON. */
    JsonElement json(String field) {
        Object value = values.get(field);
        return value == null ? JsonNull.INSTANCE : new Gson().toJsonTree(value);
    }
}
