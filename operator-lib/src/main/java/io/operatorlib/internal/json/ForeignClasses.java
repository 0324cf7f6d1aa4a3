package io.operatorlib.internal.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.kubernetes.client.common.KubernetesObject;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The classes that the codec hands to fabric8's serializer, with everything in them. Without the module operator-lib-fabric8
 * there are none. With it, they are the types that a program has {@linkplain #declare declared}, and the classes with Jackson's
 * annotations, except records, enums, sealed types and classes that contain client-java's models.
 */
public final class ForeignClasses implements TypeAdapterFactory {
    private static final Optional<ForeignSerializer> INSTALLED = ServiceLoader.load(
                    ForeignSerializer.class, ForeignClasses.class.getClassLoader())
            .findFirst();

    /** Static, because a class must have one JSON form in all codecs of a process: the engine's, the webhooks' and a test's. */
    private static final ClassValue<Map<Type, ForeignSerializer>> DECLARED = new ClassValue<>() {
        @Override
        protected Map<Type, ForeignSerializer> computeValue(Class<?> raw) {
            return new ConcurrentHashMap<>();
        }
    };

    private final ExactWriting exact;

    ForeignClasses(ExactWriting exact) {
        this.exact = exact;
    }

    /** Hands the type of a spec, a status or a whole object to a serializer, in place of an earlier one. */
    public static void declare(Type type, ForeignSerializer serializer) {
        Class<?> raw = TypeToken.get(type).getRawType();
        if (!raw.getName().startsWith("java.")) {
            DECLARED.get(raw).put(type, serializer);
            DECLARED.get(raw).putIfAbsent(raw, serializer); // a value that is written has no type arguments
        }
    }

    /** The serializer that was declared for a type or its superclass. */
    public static Optional<ForeignSerializer> findDeclared(Type type) {
        Class<?> raw =
                type instanceof Class<?> plain ? plain : TypeToken.get(type).getRawType();
        ForeignSerializer own = DECLARED.get(raw).get(type);
        return own != null || raw.getSuperclass() == null
                ? Optional.ofNullable(own)
                : findDeclared(raw.getSuperclass());
    }

    /** Tells whether fabric8's serializer reads and writes a spec or a status of this type. */
    public static boolean includes(Type type) {
        return findDeclared(type).isPresent() || isMadeForJackson(type);
    }

    static boolean isMadeForJackson(Type type) {
        return INSTALLED.isPresent()
                && type instanceof Class<?> raw
                && !(raw.isRecord() || raw.isSealed() || Enum.class.isAssignableFrom(raw))
                && !(Fabric8Models.hasAdapter(raw) || KubernetesObject.class.isAssignableFrom(raw))
                && (JacksonClasses.isTree(raw)
                        || !JacksonClasses.findAnnotations(raw).isEmpty())
                && JacksonClasses.findReachable(raw).stream().noneMatch(JacksonClasses::needsGson);
    }

    @Override
    public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        if (!isMadeForJackson(type.getType())) {
            return null;
        }
        return new TypeAdapter<T>() {
            @Override
            @SuppressWarnings("unchecked") // the serializer reads that type
            public @Nullable T read(JsonReader in) throws IOException {
                String path = in.getPath();
                JsonElement json = gson.getAdapter(JsonElement.class).read(in);
                try {
                    return (T) INSTALLED.orElseThrow().read(type.getType(), json);
                } catch (CodecException e) {
                    throw e.below(path);
                }
            }

            @Override
            public void write(JsonWriter out, T value) throws IOException {
                ExactWriting.writeTree(out, INSTALLED.orElseThrow().write(value, exact.keepsNulls()));
            }
        }.nullSafe();
    }
}
