package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The fields whose values a CRD gives up on purpose. Its annotation lists their paths, separated by commas. */
public record DroppedFields(List<String> paths) {
    public static final String ANNOTATION = "operatorlib.io/dropped-fields";

    private static final Pattern PATH = Pattern.compile("(?!\\.(spec|status)$)(\\.[^.,\\s\\[\\]{}]+(\\[]|\\{})*)+");

    /** The fields that any of these manifests declares. */
    public static DroppedFields in(JsonObject... crds) {
        return new DroppedFields(Stream.of(crds)
                .map(crd -> Json.text(crd, "metadata", "annotations", ANNOTATION))
                .flatMap(text -> Stream.of(text.split(",", -1)))
                .map(String::strip)
                .filter(DroppedFields::isPath)
                .toList());
    }

    /** Tells whether a text names a field, and not the whole spec or status. */
    public static boolean isPath(String text) {
        return PATH.matcher(text).matches();
    }

    /** Tells whether a path such as {@code .spec.pages[].style} is dropped, or lies within a dropped field. */
    public boolean covers(String path) {
        return paths.stream()
                .anyMatch(dropped -> path.equals(dropped)
                        || (path.startsWith(dropped) && ".[{".indexOf(path.charAt(dropped.length())) >= 0));
    }
}
