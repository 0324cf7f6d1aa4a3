package io.operatorlib.fabric8.internal;

import com.google.common.reflect.TypeToken;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.fabric8.kubernetes.api.model.AnyType;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.operatorlib.internal.json.BeanProperty;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.JacksonAnnotations;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells the nulls in Jackson's output apart, which only the Java types can do. A null in a free-form map or a JSON tree stays, one in a typed map
 * is refused, and a null field is removed.
 *
 * <p><b>Flow.</b> It collects the maps with a null from the value, and finds each in the output by its keys. It cannot follow the names of fields
 * instead, because annotations and a customized mapper can rename, unwrap and move them.
 */
final class MapNulls {
    /** A map with a null: all its keys, and whether its values have a declared type. */
    private record Holder(Set<String> keys, boolean typed) {}

    /** The nodes of Jackson 2 and 3. */
    private static final Pattern TREES =
            Pattern.compile("(com\\.fasterxml|tools)\\.jackson\\.databind\\.(JsonNode|node\\..*)");

    /** By the key of the null. */
    private final Map<String, List<Holder>> holders = new HashMap<>();

    /** An ignored field may lead back. A map can stand in places of different types, so the type is a part of a visit. */
    private final IdentityHashMap<Object, Set<TypeToken<?>>> visited = new IdentityHashMap<>();

    private final Function<Object, JsonElement> jackson;

    MapNulls(Object value, Function<Object, JsonElement> jackson) {
        this.jackson = jackson;
        collect(value, TypeToken.of(Object.class));
    }

    /**
     * Changes the output in place.
     *
     * @param keepsNulls whether a null in a typed map stays too
     */
    void sortOut(JsonElement json, String path, boolean keepsNulls) {
        if (json instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                sortOut(list.get(i), path + "[" + i + "]", keepsNulls);
            }
        } else if (json instanceof JsonObject object) {
            Set<String> names = new LinkedHashMap<>(object.asMap()).keySet();
            for (String name : names) {
                if (!object.get(name).isJsonNull()) {
                    sortOut(object.get(name), path + "." + name, keepsNulls);
                    continue;
                }
                // an @JsonAnyGetter adds the entries of a map to the fields of its bean
                List<Holder> found = holders.getOrDefault(name, List.of()).stream()
                        .filter(holder -> names.containsAll(holder.keys()))
                        .toList();
                if (found.isEmpty()) {
                    object.remove(name);
                } else if (!keepsNulls && found.stream().anyMatch(Holder::typed)) {
                    throw CodecException.ofNullInMap(path + "." + name);
                }
            }
        }
    }

    private void collect(@Nullable Object value, TypeToken<?> declared) {
        if (value == null
                || value instanceof Enum
                || !visited.computeIfAbsent(value, _ -> new HashSet<>()).add(declared)) {
            return;
        }
        // the declared type has the arguments, unless it is Object or a supertype
        TypeToken<?> type = declared.getRawType() == value.getClass()
                        || (declared.getRawType() != Object.class && isOfJdk(value.getClass()))
                ? declared
                : TypeToken.of(value.getClass());
        switch (value) {
            case Map<?, ?> map -> collectEntries(map, type.resolveType(Map.class.getTypeParameters()[1]));
            case Collection<?> items -> {
                TypeToken<?> item = type.resolveType(Collection.class.getTypeParameters()[0]);
                items.forEach(each -> collect(each, item));
            }
            case Object[] items -> {
                TypeToken<?> item = declared.getComponentType();
                for (Object each : items) {
                    collect(each, item == null ? TypeToken.of(Object.class) : item);
                }
            }
            case Optional<?> optional ->
                collect(optional.orElse(null), type.resolveType(Optional.class.getTypeParameters()[0]));
            case Object tree when isTree(tree.getClass()) -> collectTree(jackson.apply(tree));
            case Object bean -> collectMembers(bean, type);
        }
    }

    private void collectEntries(Map<?, ?> map, TypeToken<?> values) {
        var outline = new LinkedHashMap<Object, @Nullable Object>();
        map.forEach((key, value) -> {
            outline.put(key, isNull(value) ? null : 0);
            collect(value, values);
        });
        if (outline.containsValue(null)) {
            Class<?> raw = values.getRawType();
            boolean any = AnyType.class.isAssignableFrom(raw) && raw != IntOrString.class;
            // Jackson spells the keys
            add(jackson.apply(outline).getAsJsonObject(), raw != Object.class && !isTree(raw) && !any);
        }
    }

    private static boolean isNull(@Nullable Object value) {
        return value == null
                || (value instanceof AnyType any && any.getValue() == null)
                || (isTree(value.getClass()) && value.toString().equals("null"));
    }

    private void collectTree(JsonElement json) {
        if (json instanceof JsonArray list) {
            list.forEach(this::collectTree);
        } else if (json instanceof JsonObject object) {
            add(object, /* typed= */ false);
            object.asMap().values().forEach(this::collectTree);
        }
    }

    private void add(JsonObject map, boolean typed) {
        var holder = new Holder(map.keySet(), typed);
        map.asMap().forEach((key, value) -> {
            if (value.isJsonNull()) {
                holders.computeIfAbsent(key, _ -> new ArrayList<>()).add(holder);
            }
        });
    }

    /** Reads the fields, and the getters that compute a map. */
    private void collectMembers(Object bean, TypeToken<?> type) {
        try {
            for (Class<?> declaring : BeanProperty.hierarchy(bean.getClass())) {
                if (isOfJdk(declaring)) {
                    continue;
                }
                for (Field field : declaring.getDeclaredFields()) {
                    if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && !field.isSynthetic()
                            && field.trySetAccessible()) {
                        collect(field.get(bean), type.resolveType(field.getGenericType()));
                    }
                }
                for (Method method : declaring.getDeclaredMethods()) {
                    if (computesMap(method) && method.trySetAccessible()) {
                        collect(method.invoke(bean), type.resolveType(method.getGenericReturnType()));
                    }
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot read the maps of a " + bean.getClass().getName(), e);
        }
    }

    private static boolean computesMap(Method method) {
        if (!Map.class.isAssignableFrom(method.getReturnType())
                || method.getParameterCount() > 0
                || Modifier.isStatic(method.getModifiers())) {
            return false;
        }
        var annotations = JacksonAnnotations.on(method);
        boolean isGetter = annotations.all().isEmpty()
                ? method.getName().startsWith("get") && Modifier.isPublic(method.getModifiers())
                : annotations.value("JsonIgnore", "value").isEmpty();
        // a field is read by itself, and each level would double the work
        return isGetter
                && Arrays.stream(method.getDeclaringClass().getDeclaredFields())
                        .noneMatch(field -> method.getName().equalsIgnoreCase("get" + field.getName()));
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static boolean isTree(Class<?> type) {
        return TREES.matcher(type.getName()).matches();
    }
}
