package io.operatorlib.fabric8.internal;

import com.google.common.reflect.TypeToken;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.operatorlib.Kind;
import io.operatorlib.UntypedKind;
import io.operatorlib.internal.json.ForeignClasses;
import io.operatorlib.internal.json.ForeignSerializer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.lang.reflect.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives kinds from the annotations and the supertypes of fabric8's model classes. */
public final class Kinds {
    private Kinds() {}

    /** The names and the scope that fabric8's client uses for a class. */
    public static UntypedKind describe(Class<? extends HasMetadata> type) {
        String group = HasMetadata.getGroup(type);
        String version = HasMetadata.getVersion(type);
        if (group == null || version == null) {
            throw new IllegalArgumentException(type.getName()
                    + " names no API: annotate it with fabric8's @Group and @Version, or use UntypedKind.of(...)");
        }
        return new UntypedKind(
                group.isEmpty() ? version : group + "/" + version,
                HasMetadata.getKind(type),
                HasMetadata.getPlural(type),
                Namespaced.class.isAssignableFrom(type));
    }

    /** The kind of a class, whose spec and status the serializer reads and writes from now on. */
    public static <S, T> Kind<S, T> declare(Class<? extends CustomResource<S, T>> type, ForeignSerializer serializer) {
        KindRef names = KindRef.of(describe(type));
        Type spec = resolveArgument(type, 0);
        Type status = resolveArgument(type, 1);
        ForeignClasses.declare(type, serializer);
        ForeignClasses.declare(spec, spec instanceof Class ? serializer : new GenericPart(serializer, type, "spec"));
        ForeignClasses.declare(
                status, status instanceof Class ? serializer : new GenericPart(serializer, type, "status"));
        return new Kind<>(
                names.group(), names.version(), names.kind(), names.plural(), names.namespaced(), spec, status);
    }

    private static Type resolveArgument(Class<?> type, int index) {
        return TypeToken.of(type)
                .resolveType(CustomResource.class.getTypeParameters()[index])
                .getType();
    }

    /** A spec or a status with type arguments. It is read within its resource, because fabric8's methods take only a class. */
    private record GenericPart(ForeignSerializer serializer, Class<?> resource, String name)
            implements ForeignSerializer {
        @Override
        public @Nullable Object read(Type type, JsonElement json) {
            var whole = (CustomResource<?, ?>)
                    Objects.requireNonNull(serializer.read(resource, Json.with(new JsonObject(), name, json)));
            return name.equals("spec") ? whole.getSpec() : whole.getStatus();
        }

        @Override
        public JsonElement write(Object value, boolean keepsNulls) {
            return serializer.write(value, keepsNulls);
        }
    }
}
