package io.operatorlib.internal.json;

import com.google.gson.JsonElement;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Another library's conversion between JSON and {@link ForeignClasses}. The module operator-lib-fabric8 provides it as a service. */
public interface ForeignSerializer {
    /**
     * Reads a value, and ignores unknown fields.
     *
     * @throws CodecException with a path that begins with {@code $}
     */
    @Nullable
    Object read(Type type, JsonElement json);

    /**
     * Writes a value without its null fields, and with the nulls of its free-form maps: see {@link ExactWriting}.
     *
     * @param keepsNulls whether a null in a typed map is written too
     * @throws CodecException for such a null otherwise, with a path that begins with {@code $}
     */
    JsonElement write(Object value, boolean keepsNulls);
}
