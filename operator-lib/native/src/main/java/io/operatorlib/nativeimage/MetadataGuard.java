package io.operatorlib.nativeimage;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import io.operatorlib.internal.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * A service of the library's codec that refuses a class without metadata. A native image shows no members of such a class, so Gson
 * would write it as <code>{}</code>. On a JVM each class has a constructor, and nothing is refused.
 *
 * @hidden
 */
@InternalApi
public final class MetadataGuard implements TypeAdapterFactory {
    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        Class<?> raw = type.getRawType();
        if (raw.isInterface() || raw.isArray() || raw.isPrimitive()) {
            return null;
        }
        for (Class<?> at = raw; at != null && !at.getName().startsWith("java."); at = at.getSuperclass()) {
            if (at.getDeclaredConstructors().length == 0 && isReadByFields(gson, type)) {
                throw new IllegalArgumentException("the native image has no metadata for " + at.getName()
                        + ": add {\"type\": \"" + at.getName()
                        + "\", \"allDeclaredFields\": true, \"allDeclaredConstructors\": true}"
                        + " to \"reflection\" in META-INF/native-image/reachability-metadata.json");
            }
        }
        return null;
    }

    /** Gson has no public way to ask for this. */
    private boolean isReadByFields(Gson gson, TypeToken<?> type) {
        return gson.getDelegateAdapter(this, type).getClass().getName().contains(".ReflectiveTypeAdapterFactory");
    }
}
