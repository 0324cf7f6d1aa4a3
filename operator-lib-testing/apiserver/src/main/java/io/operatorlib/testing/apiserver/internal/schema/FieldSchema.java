package io.operatorlib.testing.apiserver.internal.schema;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The merge behaviour of a field, for server-side apply and strategic merge patches. */
public interface FieldSchema {
    /** How the value is divided among field managers. */
    Shape shape();

    /** The schema of an object's field or a map's value; {@link Shape#UNTYPED} if it is unknown. */
    FieldSchema field(String name);

    /** The schema of a list's elements; {@link Shape#UNTYPED} if it is unknown. */
    FieldSchema element();

    /** The key fields of a {@link Shape#LIST_MAP}; empty for every other shape. */
    List<String> listMapKeys();

    /** The default of the value; a list map uses it for absent keys. */
    Optional<JsonElement> defaultValue();

    /** The merge key of the list in a strategic merge patch; empty if it has none. */
    Optional<String> patchMergeKey();

    /** The strategies of a strategic merge patch; if empty, lists are replaced and objects merged. */
    Set<PatchStrategy> patchStrategies();

    /** How a value is divided among field managers. */
    enum Shape {
        /** A string, number or boolean. */
        SCALAR,
        /** An object or a map whose fields have separate owners. */
        GRANULAR,
        /** An object or a map that is owned as a whole. */
        ATOMIC_MAP,
        /** A list that is owned as a whole. */
        ATOMIC_LIST,
        /** A list of distinct scalars with separate owners. */
        LIST_SET,
        /** A list of objects with keys, whose fields have separate owners. */
        LIST_MAP,
        /** A value without schema: objects are granular, lists atomic. */
        UNTYPED
    }

    /** A strategy of a strategic merge patch. */
    enum PatchStrategy {
        MERGE,
        REPLACE,
        RETAIN_KEYS
    }
}
