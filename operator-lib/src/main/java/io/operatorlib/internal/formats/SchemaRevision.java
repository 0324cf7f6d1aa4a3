package io.operatorlib.internal.formats;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;

/** The number by which the CRDs of one kind are ordered. */
public final class SchemaRevision {
    public static final String ANNOTATION = "operatorlib.io/schema-revision";

    /** The revision of a CRD that has none. It comes before all others. */
    public static final int NONE = 0;

    private SchemaRevision() {}

    /** The revision in the manifest of a CRD; {@link #NONE} if it is missing or not a number. */
    public static long of(JsonObject crd) {
        return parse(Json.text(crd, "metadata", "annotations", ANNOTATION));
    }

    public static long parse(String text) {
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : NONE;
    }
}
